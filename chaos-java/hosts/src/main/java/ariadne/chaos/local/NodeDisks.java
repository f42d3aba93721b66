package ariadne.chaos.local;

import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.lab.CutDisks;
import ariadne.chaos.lab.DataDisks;
import ariadne.chaos.lab.DataFolders;
import ariadne.chaos.lab.FaultCapability;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.LabSettings;
import ariadne.chaos.lab.NoEffectException;
import ariadne.chaos.network.NamespaceSettings;
import ariadne.chaos.network.NetworkNamespaces;
import ariadne.command.FileTrees;
import ariadne.disk.AffectedCalls;
import ariadne.disk.CutKind;
import ariadne.disk.DiskCall;
import ariadne.disk.DiskControl;
import ariadne.disk.DiskEffect;
import ariadne.disk.DiskPlace;
import ariadne.disk.DiskProcess;
import ariadne.disk.SyncForwarder;
import ariadne.disk.UnforcedFile;
import ariadne.faults.kinds.CorruptionKind;
import ariadne.faults.kinds.DiskTrouble;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.PowerFault;
import ariadne.faults.kinds.PowerLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.IOFunction;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Where the nodes of a local lab have their data: in ordinary folders, or on disks that can fail. A
 * process of its own serves those, for all nodes.
 */
final class NodeDisks implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger(NodeDisks.class);

  /** The folder of a node that its programs know. */
  private static final long POLL_MILLIS = 200;

  /** A pattern that no path matches: each ends with a name. */
  private static final String NO_FILE = "/";

  private final LabSettings settings;
  private final CutDisks cutDisks;
  private final DiskUse use = new DiskUse();

  /** By node: those whose power will fail in a write. */
  private final Map<String, PowerCut> awaited = new ConcurrentHashMap<>();

  /** Null if the data is in ordinary folders. */
  private final DiskProcess process;

  /** A short path to the folder of the test: that of a socket must have less than 108 bytes. */
  private final Path link;

  private final String unavailableReason;
  private volatile boolean closed;

  private NodeDisks(LabSettings settings, DiskProcess process, Path link, String reason) {
    this.settings = settings;
    this.cutDisks = new CutDisks(settings.directory());
    this.process = process;
    this.link = link;
    this.unavailableReason = reason;
  }

  /**
   * Starts the disks if the settings ask for them. Where that fails, {@link #capabilities} has the
   * reason.
   *
   * @param test a name that no other lab has
   */
  static NodeDisks open(LabSettings settings, String test) {
    if (settings.disks() == DataDisks.ORDINARY || settings.disks() == DataDisks.RECORDED) {
      return new NodeDisks(settings, null, null, "this test began without disks that can fail");
    }
    if (!NetworkNamespaces.isInside()) {
      String advice = NamespaceSettings.HERE.advice();
      return new NodeDisks(
          settings,
          null,
          null,
          "disks that fail need --lab namespaces, and so "
              + (advice.isEmpty()
                  ? "Linux with user namespaces, or root"
                  : "namespaces: " + advice));
    }
    Path link = Path.of("/run", "disks-" + test);
    try {
      Files.createDirectories(settings.directory());
      Files.createSymbolicLink(link, settings.directory());
      DiskProcess process =
          settings.disks() == DataDisks.FAILING
              ? DiskProcess.start(link, "--gather")
              : DiskProcess.start(link);
      for (String node : settings.nodes()) {
        Files.createDirectories(process.mount().resolve(node));
      }
      return new NodeDisks(settings, process, link, "");
    } catch (IOException e) {
      return new NodeDisks(settings, null, link, e.getMessage());
    }
  }

  /** Where the node has its data; after the end, where the user finds it. */
  Path data(String node) {
    Path disk =
        process == null || closed
            ? settings.directory()
            : settings.directory().resolve(DataFolders.DISKS);
    return disk.resolve(node).resolve(DataFolders.DATA);
  }

  Map<FaultKind, FaultCapability> capabilities() {
    Map<FaultKind, FaultCapability> all = new EnumMap<>(FaultKind.class);
    String disks = "the data of the nodes is in a file system of the lab, which ";
    all.put(
        FaultKind.POWER,
        capability(
            "SIGKILL to the node; "
                + disks
                + "then loses unsynced data, as ext4 does"
                + SyncForwarder.unavailableReason()
                    .map(it -> ", but does not see sync, syncfs or sync_file_range (" + it + ")")
                    .orElse("")));
    all.put(FaultKind.DISK, capability(disks + "returns errors or is slow"));
    all.put(FaultKind.CORRUPTION, capability(disks + "changes it while the node is dead"));
    return all;
  }

  private FaultCapability capability(String mechanism) {
    return process == null
        ? new FaultCapability.Unavailable(unavailableReason)
        : new FaultCapability.Available(mechanism);
  }

  private void send(IOConsumer<DiskControl> command) {
    ask(control -> {
      command.accept(control);
      return true;
    });
  }

  private <T> T ask(IOFunction<DiskControl, T> question) {
    try {
      return question.apply(process.control());
    } catch (IOException e) {
      throw new LabException("a request to the lab's file system failed: " + e.getMessage(), e);
    }
  }

  void sync(boolean all) {
    use.beginWorkload(System.nanoTime());
    if (process != null) {
      for (String node : settings.nodes()) {
        send(all ? control -> control.sync(node) : control -> control.syncSettings(node));
      }
    }
  }

  Map<String, List<UnforcedFile>> unforcedFiles() {
    Map<String, List<UnforcedFile>> files = new LinkedHashMap<>();
    if (process != null) {
      for (String node : settings.nodes()) {
        files.put(
            node,
            ask(control -> control.unforced(node)).stream()
                .map(file -> file.below(DataFolders.DATA + "/"))
                .toList());
      }
    }
    return files;
  }

  /**
   * The power of a node fails.
   *
   * @param file pattern of file names: it fails in the next write to such a file; empty for now
   * @param kill ends all processes of the node, and returns for how long they have been dead
   */
  void cutPower(String node, PowerLoss loss, String file, Supplier<Duration> kill) {
    PowerCut cut = new PowerCut(node, loss, kill);
    if (file.isEmpty()) {
      cut.happen();
      return;
    }
    send(
        file.equals(PowerFault.REPLACEMENT)
            ? control -> control.cutAtReplacement(node, true)
            : control -> control.cutAt(node, file));
    awaited.put(node, cut);
    Thread.ofPlatform().daemon().name("power of " + node).start(cut::await);
  }

  OptionalLong replacements(String node) {
    return process == null
        ? OptionalLong.empty()
        : OptionalLong.of(ask(control -> control.replacements(node)));
  }

  /** If its power has failed in a write, the node is dead afterwards. */
  void restorePower(String node) {
    PowerCut cut = awaited.get(node);
    if (cut != null) {
      send(control -> control.cutAt(node, NO_FILE));
      send(control -> control.cutAtReplacement(node, false));
      cut.happenIfDue(0);
      awaited.remove(node, cut);
    }
  }

  /** What happens to a node when its power fails. */
  private final class PowerCut {
    private final String node;
    private final PowerLoss loss;
    private final Supplier<Duration> kill;

    PowerCut(String node, PowerLoss loss, Supplier<Duration> kill) {
      this.node = node;
      this.loss = loss;
      this.kill = kill;
    }

    /** First the processes end: one that still maps a file would get a signal. */
    void happen() {
      Duration killed = kill.get();
      CutKind kind =
          switch (loss) {
            case UNFORCED, YOUNG -> CutKind.ALL;
            case SOME -> CutKind.SOME;
            case TORN -> CutKind.TORN;
          };
      send(control -> {
        control.cut(node, kind, killed);
        cutDisks.keep(node, control);
      });
    }

    /** From the write on, the disk answers nothing until this is done. */
    synchronized boolean happenIfDue(long waitMillis) {
      boolean isDue = ask(control -> control.awaitCut(node, Duration.ofMillis(waitMillis)));
      if (isDue) {
        happen();
      }
      return isDue;
    }

    void await() {
      try {
        while (awaited.get(node) == this && !happenIfDue(POLL_MILLIS)) {
          LOG.trace("the power of {} has not failed yet", node);
        }
      } catch (LabException e) {
        LOG.debug("nobody waits for the power of {} to fail", node, e);
      }
    }
  }

  /**
   * Changes something on the disk of a dead node.
   *
   * @throws NoEffectException if no such file has anything to damage
   */
  void damage(String node, CorruptionKind kind, String file, long seed) {
    String pattern = file.isEmpty() ? "*" : file;
    DiskControl control = process.control();
    try {
      DiskPlace place =
          kind == CorruptionKind.BIT
              ? control.flip(node, pattern, seed)
              : control.old(node, pattern);
      LOG.info("{}: {} at byte {} of {}", node, kind.label(), place.offset(), place.file());
    } catch (IOException e) {
      requireSound();
      throw new NoEffectException(e.getMessage());
    }
  }

  void set(String node, DiskTrouble trouble, long amount) {
    int count = Math.clamp(amount, 0, Integer.MAX_VALUE);
    send(control -> {
      switch (trouble) {
        case READ_ERROR -> control.failing(node, DiskCall.READ, count);
        case WRITE_ERROR -> control.failing(node, DiskCall.WRITE, count);
        case FORCE_ERROR -> control.failing(node, DiskCall.FORCE, count);
        case FULL -> control.space(node, amount);
        case SLOW -> control.slow(node, count);
      }
    });
  }

  /** Whether the node has disks that can fail, and has written nothing there after this time. */
  boolean isUnusedSince(String node, Instant since) {
    return process != null && !ask(control -> control.lastWrite(node)).isAfter(since);
  }

  /** Whether the node has disks that can fail, and no process has written there while it served. */
  boolean isUnusedInService(String node) {
    return process != null && !use.hasWritten(node);
  }

  /** Takes the latest process of a node. */
  void noteUse(NodeRun run) {
    if (isUnusedInService(run.node())) {
      Instant write = ask(control -> control.lastWrite(run.node()));
      use.add(run, System.nanoTime() - Duration.between(write, Instant.now()).toNanos());
    }
  }

  AffectedCalls affectedCalls(String node, DiskTrouble trouble) {
    DiskEffect effect =
        switch (trouble) {
          case READ_ERROR -> DiskEffect.FAILED_READ;
          case WRITE_ERROR -> DiskEffect.FAILED_WRITE;
          case FORCE_ERROR -> DiskEffect.FAILED_FSYNC;
          case FULL -> DiskEffect.NO_SPACE;
          case SLOW -> DiskEffect.DELAYED_FSYNC;
        };
    return ask(control -> control.affected(node, effect));
  }

  void healAll() {
    if (process != null) {
      for (String node : settings.nodes()) {
        restorePower(node);
        for (DiskTrouble trouble : DiskTrouble.values()) {
          set(node, trouble, DiskTrouble.OVER);
        }
      }
    }
  }

  /** Without its disks a node may answer or end as it likes, which says nothing about it. */
  void requireSound() {
    if (process != null && !process.handle().isAlive()) {
      throw new LabException(
          "the lab's file system crashed, so this test says nothing about the database; see "
              + settings.directory().resolve("disks.log"));
    }
  }

  /** Call it when all nodes are dead. */
  @Override
  public void close() {
    closed = true;
    try {
      try (process) {
        export();
      } finally {
        if (link != null) {
          Files.deleteIfExists(link);
        }
      }
      if (process != null) {
        FileTrees.delete(settings.directory().resolve("disks.store"));
        Files.deleteIfExists(settings.directory().resolve("disks.socket"));
        Files.deleteIfExists(settings.directory().resolve(DataFolders.DISKS));
        Path log = settings.directory().resolve("disks.log");
        if (Files.size(log) == 0) {
          Files.delete(log);
        }
      }
    } catch (IOException e) {
      throw new LabException("the disks of the lab can't be closed: " + e.getMessage(), e);
    }
  }

  /** The data of the nodes as ordinary files. What can't be saved stays in the store. */
  private void export() throws IOException {
    if (process != null && process.handle().isAlive()) {
      for (String node : settings.nodes()) {
        process.control().export(node, settings.directory().resolve(node));
      }
    }
  }
}
