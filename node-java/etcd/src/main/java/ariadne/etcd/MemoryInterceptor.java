package ariadne.etcd;

import com.google.protobuf.MessageLite;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.inprocess.InProcessSocketAddress;
import java.util.concurrent.atomic.AtomicLong;

/** Gives each call its {@link CallMemory}, and counts large messages until they are sent. */
final class MemoryInterceptor implements ServerInterceptor {
  private final ReadBudget budget;

  MemoryInterceptor(ReadBudget budget) {
    this.budget = budget;
  }

  @Override
  public <Q, S> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, S> call, Metadata metadata, ServerCallHandler<Q, S> next) {
    ServiceRequestContext http = ServiceRequestContext.currentOrNull();
    boolean viaGateway =
        call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InProcessSocketAddress;
    CountedCall<Q, S> counted =
        new CountedCall<>(
            call,
            viaGateway
                ? ResponseEncoding.JSON
                : http == null ? ResponseEncoding.GRPC : ResponseEncoding.ARMERIA_GRPC);
    if (http != null) { // There, a call is complete before its response is sent.
      http.log().whenComplete().thenRun(counted::onEnded);
    }
    Context context = Context.current().withValue(CallMemory.CURRENT, counted.memory);
    return new SimpleForwardingServerCallListener<>(
        Contexts.interceptCall(context, counted, metadata, next)) {
      @Override
      public void onReady() {
        counted.releaseIfSent();
        super.onReady();
      }

      @Override
      public void onComplete() {
        if (http == null) {
          counted.onEnded();
        }
        super.onComplete();
      }

      @Override
      public void onCancel() {
        super.onCancel();
        counted.onEnded();
      }
    };
  }

  private final class CountedCall<Q, S> extends SimpleForwardingServerCall<Q, S> {
    private final ResponseEncoding encoding;
    private final CallMemory memory;
    private final AtomicLong unsentBytes = new AtomicLong();
    private volatile boolean ended;

    CountedCall(ServerCall<Q, S> call, ResponseEncoding encoding) {
      super(call);
      this.encoding = encoding;
      this.memory = new CallMemory(budget, encoding);
    }

    @Override
    public void sendMessage(S message) {
      super.sendMessage(message);
      long bytes = encoding.bytesToSend((MessageLite) message);
      if (bytes > CallMemory.SMALL_BYTES) {
        budget.charge(bytes);
        unsentBytes.addAndGet(bytes);
        releaseIfSent();
      }
    }

    void releaseIfSent() {
      if (ended || (!getMethodDescriptor().getType().serverSendsOneMessage() && isReady())) {
        budget.release(unsentBytes.getAndSet(0));
      }
    }

    void onEnded() {
      ended = true;
      memory.onEnded();
      releaseIfSent();
    }
  }
}
