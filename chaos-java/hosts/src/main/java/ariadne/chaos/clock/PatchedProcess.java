package ariadne.chaos.clock;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A process whose wall clock can be changed, until it ends or executes another program. */
final class PatchedProcess implements Closeable {
  private static final byte CLASS_64_BITS = 2;
  private static final int CLASS = 4;
  private static final long FIRST_WAIT_NANOS = 1_000_000;

  /** What all processes of a lab share. */
  static final class PatchTools implements AutoCloseable {
    private final ClockPatch vdso;
    private final ProcessStops stops = new ProcessStops();
    private final Map<String, Optional<TimedWaits>> libraries = new HashMap<>();

    PatchTools(ClockPatch vdso) {
      this.vdso = vdso;
    }

    private synchronized Optional<TimedWaits> waits(long pid, MappedFile library) {
      Optional<TimedWaits> known = libraries.get(library.identity());
      if (known != null) {
        return known;
      }
      try {
        Optional<TimedWaits> found = TimedWaits.find(pid, library);
        libraries.put(library.identity(), found);
        return found;
      } catch (IOException e) {
        return Optional.empty(); // It was replaced since the process began, or that has ended.
      }
    }

    @Override
    public void close() {
      stops.close();
    }
  }

  private final long pid;
  private final PatchTools tools;
  private final ProcessMemory memory;
  private final List<SettingPlace> settings = new ArrayList<>();
  private final Set<String> seen = new HashSet<>();

  /** When to look for a C library, which a program loads after its start, if at all. */
  private long nextLookNanos;

  private long waitNanos = FIRST_WAIT_NANOS;

  /** Null before the first change: a forked process has the clock that the other one had. */
  private WallClock shown;

  private PatchedProcess(long pid, PatchTools tools) throws IOException {
    this.pid = pid;
    this.tools = tools;
    memory = new ProcessMemory(pid);
  }

  /** Gives a process what it lacks; empty for a thread of the kernel, or one that is ending. */
  static Optional<PatchedProcess> of(long pid, PatchTools tools, WallClock clock)
      throws IOException {
    PatchedProcess process = new PatchedProcess(pid, tools);
    try {
      if (process.patch(clock)) {
        return Optional.of(process);
      }
      process.close();
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      process.close();
      throw e;
    }
  }

  /** The writes, by address and in order, that patch a process whose program has not run yet. */
  static Map<Long, byte[]> firstWrites(long pid, PatchTools tools, WallClock clock)
      throws IOException {
    Map<Long, byte[]> writes = new LinkedHashMap<>();
    try (PatchedProcess process = new PatchedProcess(pid, tools)) {
      for (LibraryPatch patch : process.newPatches()) {
        writes.putAll(patch.preparation(clock));
        writes.putAll(patch.jumps());
      }
    }
    return writes;
  }

  private boolean patch(WallClock clock) throws IOException {
    List<LibraryPatch> patches = newPatches();
    install(patches, clock);
    patches.forEach(patch -> settings.add(patch.setting()));
    nextLookNanos = System.nanoTime() + waitNanos;
    waitNanos *= 2;
    return !settings.isEmpty();
  }

  /** The patches for the libraries that the process has loaded since the last call. */
  private List<LibraryPatch> newPatches() throws IOException {
    List<LibraryPatch> patches = new ArrayList<>();
    for (MappedFile file : MappedFile.of(pid)) {
      if (file.isVdso() && seen.add(file.identity())) {
        if (memory.read(file.start() + CLASS, 1)[0] != CLASS_64_BITS) {
          throw new IOException("it is a 32-bit program");
        }
        patches.add(tools.vdso.at(file.start()));
      } else if (TimedWaits.mayBeIn(file) && seen.add(file.identity())) {
        tools.waits(pid, file).ifPresent(waits -> patches.add(waits.at(file.start())));
      }
    }
    return patches;
  }

  private void install(List<LibraryPatch> patches, WallClock clock) throws IOException {
    Map<Long, byte[]> jumps = new HashMap<>();
    for (LibraryPatch patch : patches) {
      if (!patch.isThere(memory)) { // A forked process has it.
        for (Map.Entry<Long, byte[]> part : patch.preparation(clock).entrySet()) {
          memory.write(part.getKey(), part.getValue());
        }
        jumps.putAll(patch.jumps());
      }
    }
    if (jumps.isEmpty()) {
      return;
    }
    tools.stops.whileStopped(
        pid,
        counters -> {
          if (counters.stream().anyMatch(counter -> isWithin(counter, jumps.keySet()))) {
            return false;
          }
          for (Map.Entry<Long, byte[]> jump : jumps.entrySet()) {
            memory.write(jump.getKey(), jump.getValue());
          }
          return true;
        });
  }

  /** Whether a thread is between instructions that a jump replaces. */
  private static boolean isWithin(long counter, Set<Long> places) {
    return places.stream().anyMatch(at -> counter > at && counter < at + LibraryPatch.JUMP);
  }

  /**
   * Makes its clock show something else. That stops nothing.
   *
   * @param mayStop whether it may be stopped to change a library that it has loaded meanwhile
   * @return whether there was something to change
   * @throws IOException if the process has ended, or executes another program
   */
  boolean change(WallClock clock, boolean mayStop) throws IOException {
    boolean changed = !clock.equals(shown);
    boolean isLookDue = mayStop && System.nanoTime() - nextLookNanos > 0;
    if (changed || isLookDue) {
      requireSameMemory();
    }
    if (changed) {
      for (SettingPlace place : settings) {
        place.change(memory, clock);
      }
      shown = clock;
    } else {
      memory.read(settings.getFirst().address(), 1);
    }
    if (isLookDue) {
      int before = settings.size();
      patch(clock);
      changed |= settings.size() > before;
    }
    return changed;
  }

  /** The memory of a vforked child is its parent's, so it stays readable after the child's exec. */
  private void requireSameMemory() throws IOException {
    try (ProcessMemory current = new ProcessMemory(pid)) {
      if (!settings.getFirst().isThere(current)) {
        throw new IOException("the process executes another program");
      }
    }
  }

  @Override
  public void close() throws IOException {
    memory.close();
  }
}
