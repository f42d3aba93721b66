package ariadne.chaos.network;

import ariadne.chaos.lab.JvmExit;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.SystemTool;
import ariadne.chaos.process.InterruptHandler;
import ariadne.chaos.process.SubordinateIds;
import ariadne.command.BadInput;
import ariadne.command.ProcessSignal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Network namespaces without the rights of root. A process restarts itself in its own user, network
 * and mount namespaces. There it may create bridges and more namespaces, without a route to any
 * other network.
 */
public final class NetworkNamespaces {
  /** Set to 1 in the environment of a process in such namespaces. */
  public static final String INSIDE = "ARIADNE_LAB_INSIDE";

  /** A node that arms a watchdog and is then killed or paused would reset the host. */
  private static final String HIDE_WATCHDOGS =
      """
      for device in /dev/watchdog*; do
        [ ! -e "$device" ] || [ -d "$device" ] || mount --bind /dev/null "$device" || exit
      done
      """;

  // ip keeps the names of namespaces in /run, where ordinary users can't write.
  private static final String SETUP =
      HIDE_WATCHDOGS + "mount -t tmpfs tmpfs /run && ip link set lo up && ";
  private static final String PROBE =
      SETUP
          + """
          ip netns add probe &&
          ip link add br0 type bridge &&
          ip link add v0 type veth peer name eth0 netns probe &&
          ip link set v0 master br0 up &&
          ip -n probe link set eth0 up &&
          ip -n probe neigh replace 10.77.0.12 lladdr 02:00:00:00:de:ad dev eth0 nud permanent &&
          ip netns exec probe true
          """;
  // Root needs no user namespace, and may not get one. Other users need it.
  private static final List<String> AS_ROOT = List.of("unshare", "-nm");
  private static final List<List<String>> UNSHARE_COMMANDS =
      List.of(AS_ROOT, List.of("unshare", "-Urnm"));

  /**
   * Starts a command in a user namespace where this user is root, and others exist, too. Only from
   * outside can they be given to it, so a first process waits there for them.
   */
  private static final String WITH_USERS =
      """
      t=$(mktemp -d) && mkfifo "$t/in" "$t/out" || exit 1
      unshare --user /bin/sh -c 'echo >&3; exec 3>&-; read -r line <"$0"' "$t/in" 3>"$t/out" &
      holder=$!
      read -r line <"$t/out" &&
        newuidmap "$holder" 0 "$(id -u)" 1 1 "$1" "$3" &&
        newgidmap "$holder" 0 "$(id -g)" 1 1 "$2" "$3" &&
        exec 9<"/proc/$holder/ns/user" || { kill "$holder"; rm -r "$t"; exit 1; }
      echo >"$t/in"
      wait "$holder"
      rm -r "$t"
      shift 3
      exec nsenter --user=/proc/self/fd/9 /bin/sh -c 'exec 9<&-; exec "$@"' sh "$@"
      """;

  private static final long STOP_SECONDS = 30;
  private static final long PARENT_POLL_NANOS = 200_000_000;

  private static NamespaceProbe cachedProbe;

  private record NamespaceProbe(List<String> unshare, Optional<String> unavailableReason) {}

  private NetworkNamespaces() {}

  /** Whether this process already runs in its own namespaces. */
  public static boolean isInside() {
    return "1".equals(System.getenv(INSIDE));
  }

  /** Whether everything that the lab needs works here. The first call tries it in some ten ms. */
  public static boolean isAvailable() {
    return unavailableReason().isEmpty();
  }

  /** Why the lab can't use namespaces here; empty if it can. */
  public static Optional<String> unavailableReason() {
    return isInside() ? Optional.empty() : probe().unavailableReason();
  }

  private static synchronized NamespaceProbe probe() {
    if (cachedProbe == null) {
      cachedProbe = tryToEnter();
    }
    return cachedProbe;
  }

  private static NamespaceProbe tryToEnter() {
    String failure = "";
    for (List<String> unshare : UNSHARE_COMMANDS) {
      List<String> command = new ArrayList<>(unshare);
      command.addAll(List.of("/bin/sh", "-c", PROBE));
      SystemTool.ToolResult result = SystemTool.attempt(command);
      if (result.exitCode() == 0) {
        return new NamespaceProbe(unshare, Optional.empty());
      }
      failure = String.join(" ", unshare) + ": " + result.output().strip().replace('\n', ' ');
    }
    if (System.getProperty("os.name").equals("Linux")
        && SystemTool.attempt(List.of("/bin/sh", "-c", "command -v unshare && ! command -v ip"))
                .exitCode()
            == 0) {
      return new NamespaceProbe(
          List.of(), Optional.of("the program ip is missing; install the package iproute2"));
    }
    String advice = NamespaceSettings.HERE.advice();
    return new NamespaceProbe(
        List.of(), Optional.of(advice.isEmpty() ? failure : advice + "; " + failure));
  }

  /**
   * A command that runs the given one in new namespaces.
   *
   * @param withUsers whether programs there can be other users than root
   * @throws BadInput if the kernel refuses them
   */
  public static List<String> command(List<String> command, boolean withUsers) {
    NamespaceProbe probe = probe();
    if (probe.unavailableReason().isPresent()) {
      throw new BadInput("no network namespaces here: " + probe.unavailableReason().get());
    }
    // In another session the child gets no Ctrl-C from the terminal, only the one forwarded below.
    List<String> words = new ArrayList<>(List.of("setsid"));
    if (withUsers && !probe.unshare().equals(AS_ROOT)) {
      SubordinateIds ids = SubordinateIds.here();
      words.addAll(List.of("/bin/sh", "-c", WITH_USERS, "sh"));
      words.addAll(List.of("" + ids.users(), "" + ids.groups(), "" + SubordinateIds.COUNT));
      words.addAll(AS_ROOT);
    } else {
      words.addAll(probe.unshare());
    }
    words.addAll(List.of("/bin/sh", "-c", SETUP + "exec env " + INSIDE + "=1 \"$@\"", "sh"));
    words.addAll(command);
    return words;
  }

  /**
   * Runs a {@link #command} on the same terminal, and waits for its end. Forwards Ctrl-C. When this
   * process is told to exit, the child gets time to clean up.
   *
   * @return the exit code of the child
   */
  public static int reexec(ProcessBuilder command) {
    try {
      Process child = command.inheritIO().start();
      JvmExit.addHook(new Thread(() -> stop(child), "stop the lab"));
      InterruptHandler.onEach(() -> ProcessSignal.INT.send(child.pid()));
      return child.waitFor();
    } catch (IOException e) {
      throw new LabException("cannot start in new namespaces: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while the lab ran in its namespaces", e);
    }
  }

  private static void stop(Process child) {
    // setsid, unshare, sh, nsenter and env replace themselves by exec: this process is the JVM.
    child.destroy();
    try {
      if (!child.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
        child.destroyForcibly();
      }
    } catch (InterruptedException e) {
      child.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Exits when the parent process is gone. Without this, a parent that gets SIGKILL leaves this JVM
   * and its nodes behind.
   */
  public static void endWithParent() {
    Optional<ProcessHandle> parent = ProcessHandle.current().parent();
    Thread.ofPlatform()
        .daemon()
        .name("end with the parent")
        .start(() -> {
          // A dead parent looks alive until its own parent asks for its exit code. But this
          // process gets another parent at once.
          while (ProcessHandle.current().parent().equals(parent)) {
            LockSupport.parkNanos(PARENT_POLL_NANOS);
          }
          System.exit(255);
        });
  }
}
