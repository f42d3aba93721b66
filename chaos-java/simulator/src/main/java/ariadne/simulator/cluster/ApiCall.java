package ariadne.simulator.cluster;

import ariadne.simulator.Violation;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * One call of a client to a front end. The service sees it as its stream of responses. Messages
 * take their time and keep their order.
 */
final class ApiCall<S> extends ServerCallStreamObserver<S> {
  /** More responses must wait until the client has taken some. */
  private static final int MAX_ON_THE_WAY = 2;

  final SimulatedFrontEnd frontEnd;
  private final StreamObserver<S> client;
  private Runnable onCancel = () -> {};
  private Runnable onReady = () -> {};
  private long lastSentMicros;
  private long lastReceivedMicros;
  private int onTheWay;

  /** Whether the service has ended the call, or can't go on with it. */
  private boolean ended;

  private boolean cancelled;

  /** Whether the client waits for nothing more. */
  private boolean left;

  /**
   * @param client is told what comes, each thing as an event of its own
   */
  ApiCall(SimulatedFrontEnd frontEnd, StreamObserver<S> client) {
    this.frontEnd = frontEnd;
    this.client = client;
    frontEnd.add(this);
  }

  /** Makes a call with one request. */
  static <Q, S> ApiCall<S> of(
      SimulatedFrontEnd frontEnd,
      BiConsumer<Q, StreamObserver<S>> method,
      Q request,
      StreamObserver<S> client) {
    ApiCall<S> call = new ApiCall<>(frontEnd, client);
    call.send(() -> method.accept(request, call));
    return call;
  }

  /** A call with a stream of requests. */
  static final class RequestStream<Q, S> {
    final ApiCall<S> call;
    private StreamObserver<Q> service;

    RequestStream(
        SimulatedFrontEnd frontEnd,
        Function<StreamObserver<S>, StreamObserver<Q>> method,
        StreamObserver<S> client) {
      this.call = new ApiCall<>(frontEnd, client);
      call.send(() -> service = method.apply(call));
    }

    void send(Q request) {
      call.send(() -> service.onNext(request));
    }
  }

  private void send(Runnable arrival) {
    lastSentMicros =
        Math.max(lastSentMicros, frontEnd.eventQueue.nowMicros() + frontEnd.delayMicros());
    frontEnd.eventQueue.at(
        lastSentMicros,
        () -> {
          if (!ended) {
            frontEnd.run(arrival);
          }
        });
  }

  /**
   * The client waits no longer.
   *
   * @param heard runs when the service knows it
   * @param tooLate runs if it never does, since it has ended the call before
   */
  void cancel(Runnable heard, Runnable tooLate) {
    left = true;
    lastSentMicros =
        Math.max(lastSentMicros, frontEnd.eventQueue.nowMicros() + frontEnd.delayMicros());
    frontEnd.eventQueue.at(
        lastSentMicros,
        () -> {
          if (ended) {
            tooLate.run();
            return;
          }
          cancelled = true;
          end();
          frontEnd.run(onCancel);
          heard.run();
        });
  }

  /** The client has lost power. The front end does not notice. */
  void leave() {
    left = true;
  }

  private void end() {
    ended = true;
    frontEnd.remove(this);
  }

  /** The process of the front end has ended. */
  void onConnectionLost() {
    end();
    frontEnd.eventQueue.after(
        frontEnd.random.between(0, SimulationPlan.SECOND),
        () -> tell(() -> fail(Status.UNAVAILABLE.asRuntimeException())));
  }

  private void fail(Throwable failure) {
    left = true;
    client.onError(failure);
  }

  private void tell(Runnable news) {
    if (!left) {
      news.run();
    }
  }

  private void respond(Runnable arrival) {
    if (ended && !cancelled) {
      report("a response comes after the end of its call");
    } else if (!ended) {
      lastReceivedMicros =
          Math.max(lastReceivedMicros, frontEnd.eventQueue.nowMicros() + frontEnd.delayMicros());
      frontEnd.eventQueue.at(lastReceivedMicros, () -> tell(arrival));
    }
  }

  /** As an event of its own, since a future would swallow it here. */
  private void report(String wrong) {
    Violation violation = new Violation(wrong);
    frontEnd.eventQueue.after(
        0,
        () -> {
          throw violation;
        });
  }

  @Override
  public void onNext(S response) {
    onTheWay++;
    respond(() -> {
      client.onNext(response);
      if (onTheWay-- == MAX_ON_THE_WAY && !ended) {
        frontEnd.run(onReady);
      }
    });
  }

  @Override
  public void onError(Throwable failure) {
    if (!(failure instanceof StatusRuntimeException)) {
      report("a call ends with " + failure);
    }
    respond(() -> fail(failure));
    end();
  }

  @Override
  public void onCompleted() {
    respond(() -> {
      left = true;
      client.onCompleted();
    });
    end();
  }

  @Override
  public boolean isReady() {
    return onTheWay < MAX_ON_THE_WAY;
  }

  @Override
  public boolean isCancelled() {
    return cancelled;
  }

  @Override
  public void setOnCancelHandler(Runnable handler) {
    onCancel = handler;
  }

  @Override
  public void setOnReadyHandler(Runnable handler) {
    onReady = handler;
  }

  @Override
  public void setCompression(String compression) {}

  @Override
  public void setMessageCompression(boolean enable) {}

  @Override
  public void disableAutoInboundFlowControl() {}

  @Override
  public void request(int count) {}
}
