package ariadne.chaos.crash;

import ariadne.chaos.evidence.CrashSymptom;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The program of a crash test: a database, or commands that write files. For one thread. */
interface CrashSubject extends AutoCloseable {
  /** How closely a state is looked at. */
  enum Scrutiny {
    /** With short timeouts, and in a running process if the database can reopen. */
    SCREEN,
    /** In a new process, with the timeouts that the user gave. */
    CONFIRM,
    /**
     * The same without the kill that follows the recovery, for the control of an earlier failure.
     */
    CONFIRM_WITHOUT_KILL
  }

  /**
   * A recovery that succeeded.
   *
   * @param changes a digest of what it did to the files, for each node of a cluster or else for the
   *     empty name; empty if nothing
   * @param repaired whether it needed the repair program
   * @param satisfies whether its data is also right for other writes, so that an equal state needs
   *     no second recovery
   */
  record RecoveredState(
      Map<String, String> changes, boolean repaired, Predicate<WriteLedger> satisfies) {
    RecoveredState(String changes, boolean repaired, Predicate<WriteLedger> satisfies) {
      this(Map.of("", changes), repaired, satisfies);
    }
  }

  /** How a write ended. */
  enum WriteOutcome {
    ACKNOWLEDGED,
    /** The answer looks like a success, but an error may look the same. */
    IN_DOUBT,
    FAILED,
    UNANSWERED;

    /** Whether a run goes on as after a success. */
    boolean seemsSuccessful() {
      return this == ACKNOWLEDGED || this == IN_DOUBT;
    }
  }

  /**
   * Finds out what the program can do, and how long it takes.
   *
   * @param empty a directory for its data
   * @throws BadInput if it can't be tested
   */
  CrashWorkload calibrate(Path empty) throws IOException, InterruptedException;

  /** Takes what an earlier {@link #calibrate} found. */
  void assume(CrashWorkload workload) throws IOException, InterruptedException;

  /**
   * Starts the program on a directory, and waits until it is available.
   *
   * @param isFirst the directory is empty, so the program has to be set up
   * @param scrutiny says how long to wait
   */
  void start(Path data, boolean isFirst, Scrutiny scrutiny)
      throws SubjectFailure, IOException, InterruptedException;

  /** Reads everything, and compares it with what was written. */
  void verify(WriteLedger ledger, Scrutiny scrutiny)
      throws SubjectFailure, IOException, InterruptedException;

  /** Sends the write after those of the ledger. */
  WriteOutcome write(WriteLedger ledger) throws IOException, InterruptedException;

  /**
   * After a failed write: whether it runs, but accepts no write. Blocks up to the start timeout.
   */
  boolean staysUnavailable(WriteOutcome last) throws InterruptedException;

  /** Of a database: the requests to the node that takes the writes. */
  default Optional<WorkloadRequests> writer() {
    return Optional.empty();
  }

  /** Of a cluster: kills the node whose turn it is, and waits until the others accept writes. */
  default void killNode(Scrutiny scrutiny) throws SubjectFailure, InterruptedException {}

  /** Of a cluster: starts that node again, and waits until it is available. */
  default void startNode(Scrutiny scrutiny) throws SubjectFailure, InterruptedException {}

  /** Of a cluster: the nodes that lead, as far as the database tells. */
  default List<String> leaders() throws InterruptedException {
    return List.of();
  }

  /** The nodes that have exited by themselves. A single node has the empty name. */
  default Map<String, CrashSymptom> exits() {
    return Map.of();
  }

  /** Whether {@link #start} may fail on a state that a new process or the repair program opens. */
  default boolean mayFailToStart() {
    return false;
  }

  /** Stops the program cleanly. */
  void stop() throws IOException, InterruptedException;

  /** Ends all its processes at once. */
  void kill();

  /** Ends its use of the directory, in the cheapest way. */
  void release() throws InterruptedException;

  /** Lets the program recover from a state, and checks its data. */
  RecoveredState recover(StateSource state, WriteLedger ledger, Scrutiny scrutiny)
      throws SubjectFailure, IOException, InterruptedException;

  /** Whether its screening reuses a process, which may fail for reasons of its own. */
  boolean reusesProcess();

  /** What the program printed in the last {@link #recover}. */
  Path log() throws IOException;

  @Override
  void close();
}
