package ariadne.chaos.clock;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** What changes in the vDSO of a process: each function that tells the wall clock. */
final class ClockPatch {
  private static final MachineCode CODE = MachineCode.read("wall-clock");

  /** The functions, and their entries in the table of the code. Old kernels lack some. */
  private static final Map<String, Integer> FUNCTIONS =
      Map.of("__vdso_clock_gettime", 1, "__vdso_gettimeofday", 2, "__vdso_time", 3);

  /** The entry of the place for the beginning of the old clock_gettime. */
  private static final int OLD = 4;

  private final int room;
  private final byte[] code = CODE.instructions();
  private final Map<Integer, byte[]> jumps = new HashMap<>();

  ClockPatch(VdsoImage vdso) throws IOException {
    room = (vdso.end() + 63) / 64 * 64;
    Integer old = vdso.functions().get("__vdso_clock_gettime");
    if (old == null || room + CODE.length() > vdso.bytes().capacity()) {
      throw new IOException(
          "the vDSO of this kernel has no room, so the lab can't change the clock of a program");
    }
    int place = CODE.place(OLD);
    byte[] beginning = MovedCode.beginning(vdso.bytes(), old, room + place);
    // Without it the new code makes a system call, which is right and slower.
    System.arraycopy(beginning, 0, code, place, beginning.length);
    FUNCTIONS.forEach((name, entry) -> {
      Integer from = vdso.functions().get(name);
      if (from != null) {
        jumps.put(from, LibraryPatch.jump(from, room + CODE.place(entry)));
      }
    });
  }

  /** For a process that has the vDSO at this address. */
  LibraryPatch at(long start) {
    Map<Long, byte[]> placed = new HashMap<>();
    jumps.forEach((at, jump) -> placed.put(start + at, jump));
    return new LibraryPatch(
        Map.of(start + room, code), new SettingPlace(start + room + CODE.setting()), placed);
  }
}
