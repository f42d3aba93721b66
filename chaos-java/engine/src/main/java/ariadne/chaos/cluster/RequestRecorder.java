package ariadne.chaos.cluster;

import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.evidence.RoundJournal;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.ObservedClient;
import ariadne.chaos.workload.SentRequest;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;

/** Records the requests that do not enter the history. Any thread may use it. */
public final class RequestRecorder {
  /** The limit on stored writes of the fault {@code lag}, and on stored comparisons. */
  private static final int MAX_UNJUDGED = 100_000;

  private static final Set<RequestPurpose> OF_ALL_ROUNDS =
      EnumSet.of(RequestPurpose.CALIBRATION, RequestPurpose.TRIAL, RequestPurpose.BASELINE);

  private final LongSupplier clock;
  private volatile RoundJournal journal = new RoundJournal();
  private int unjudged;

  public RequestRecorder(LongSupplier clock) {
    this.clock = clock;
  }

  long nowNanos() {
    return clock.getAsLong();
  }

  /** A client whose requests are recorded. */
  public Database recording(RequestPurpose purpose, Database client) {
    return new ObservedClient(client, request -> add(purpose, request));
  }

  /** Adds a request that has just ended, and returns it. */
  public synchronized RecordedRequest add(RequestPurpose purpose, SentRequest sent) {
    long now = clock.getAsLong();
    String asked = Objects.toString(sent.asked(), "");
    RecordedRequest request =
        new RecordedRequest(
            purpose,
            sent.function(),
            sent.key(),
            asked,
            Objects.toString(sent.responder(), asked),
            now - sent.elapsedNanos(),
            now,
            sent.outcome(),
            sent.error());
    boolean isJudged = purpose != RequestPurpose.BACKLOG && purpose != RequestPurpose.COMPARISON;
    if (isJudged || unjudged++ < MAX_UNJUDGED) {
      journal.add(request);
    }
    return request;
  }

  /**
   * Records in the journal of a new round, whose clock has been set back by this much. That journal
   * also gets the requests that prepared the test and the round.
   */
  public synchronized void continueIn(RoundJournal next, long setBackNanos) {
    all().stream()
        .filter(it ->
            OF_ALL_ROUNDS.contains(it.purpose())
                || (it.purpose() == RequestPurpose.SET_UP && it.startNanos() >= 0))
        .forEach(it -> next.add(it.shifted(-setBackNanos)));
    journal = next;
    unjudged = 0;
  }

  /** In the order of their ends. */
  public List<RecordedRequest> all() {
    return journal.all(RecordedRequest.class);
  }
}
