package ariadne.chaos.cluster;

import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.ObservedClient;
import ariadne.chaos.workload.SentRequest;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;

/** Records the requests that do not enter the history. Any thread may use it. */
public final class RequestRecorder {
  /** The limit on stored requests that no rule reads. Further ones are left out. */
  private static final int MAX_UNJUDGED = 100_000;

  private static final int MAX_ERROR_CHARS = 1_000;

  private static final Set<RequestPurpose> OF_ALL_ROUNDS =
      EnumSet.of(RequestPurpose.CALIBRATION, RequestPurpose.TRIAL, RequestPurpose.BASELINE);

  private final LongSupplier clock;
  private final List<RecordedRequest> requests = new ArrayList<>();

  public RequestRecorder(LongSupplier clock) {
    this.clock = clock;
  }

  /** A client whose requests are recorded. */
  public Database recording(RequestPurpose purpose, Database client) {
    return new ObservedClient(client, request -> add(purpose, request));
  }

  /** Adds a request that has just ended. */
  public synchronized void add(RequestPurpose purpose, SentRequest sent) {
    if (requests.size() < MAX_UNJUDGED
        || purpose == RequestPurpose.RECOVERY
        || purpose == RequestPurpose.QUORUM) {
      long now = clock.getAsLong();
      String asked = Objects.toString(sent.asked(), "");
      String error = sent.error().substring(0, Math.min(sent.error().length(), MAX_ERROR_CHARS));
      requests.add(
          new RecordedRequest(
              purpose,
              sent.function(),
              sent.key(),
              asked,
              Objects.toString(sent.responder(), asked),
              now - sent.elapsedNanos(),
              now,
              sent.outcome(),
              error));
    }
  }

  /** Forgets the requests of the previous round, but not those from before the first. */
  public synchronized void beginRound() {
    requests.removeIf(it -> !OF_ALL_ROUNDS.contains(it.purpose()));
  }

  /** Adjusts the times after the clock has been set back by this much. */
  public synchronized void setBack(long nanos) {
    requests.replaceAll(it -> it.shifted(-nanos));
  }

  /** In the order of their ends. */
  public synchronized List<RecordedRequest> all() {
    return List.copyOf(requests);
  }
}
