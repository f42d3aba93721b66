package ariadne.etcd;

import ariadne.etcd.api.ClusterGrpc;
import ariadne.settings.PortSettings;
import ariadne.transport.CommonName;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import javax.net.ssl.SSLSession;

/**
 * Applies {@code administrators=} to the Cluster service. The node can't, because the front end's
 * requests reach it with the rights of a member.
 */
record AdministratorCheck(PortSettings ports) implements ServerInterceptor {
  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (call.getMethodDescriptor()
            .getFullMethodName()
            .equals(ClusterGrpc.getMemberListMethod().getFullMethodName())
        || ports.mayChangeMembers(CommonName.ofPeer(session(call)))) {
      return next.startCall(call, headers);
    }
    call.close(EtcdError.PERMISSION_DENIED.exception().getStatus(), new Metadata());
    return new ServerCall.Listener<>() {};
  }

  /** The JSON gateway calls in process, in the context of its HTTP request. */
  private static SSLSession session(ServerCall<?, ?> call) {
    SSLSession direct = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    ServiceRequestContext http = ServiceRequestContext.currentOrNull();
    return direct != null || http == null ? direct : http.sslSession();
  }
}
