package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.FreePorts;
import com.google.gson.JsonParser;
import com.linecorp.armeria.client.ClientFactory;
import com.linecorp.armeria.client.WebClient;
import com.linecorp.armeria.client.grpc.GrpcClients;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** Each client reaches a server that speaks its protocol, at one port. */
@Tag("slow")
class FirstBytesTest {
  private static final int RECORD_AND_MESSAGE_HEADER_BYTES = 5 + 4;

  private static final class Flags {
    @Mixin private ServiceFlags service;
  }

  /** Tells which server took the last call. */
  private static final class CallKind implements ServerInterceptor {
    volatile String server;

    @Override
    public <Q, S> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, S> call, Metadata metadata, ServerCallHandler<Q, S> next) {
      server = call.getClass().getPackageName().startsWith("io.grpc") ? "gRPC" : "Armeria";
      return next.startCall(call, metadata);
    }
  }

  private static final CallKind CALLS = new CallKind();
  private static final ClientFactory INSECURE = ClientFactory.insecure();
  private static int clear;
  private static int secure;
  private static ClientPort port;

  @BeforeAll
  static void start() throws Exception {
    clear = FreePorts.next();
    secure = FreePorts.next();
    port = listen("http://127.0.0.1:" + clear + ",https://127.0.0.1:" + secure);
  }

  private static ClientPort listen(String urls) throws IOException {
    Flags flags = new Flags();
    new CommandLine(flags).parseArgs("--listen-client-urls=" + urls);
    PemFiles files = new PemFiles(null, null, null, true);
    BindableService health = new HealthStatusManager().getHealthService();
    Monitoring none = new Monitoring(null, null);
    ClientPort started =
        new ClientPort(flags.service, files, List.of(health), List.of(CALLS), none);
    started.start();
    return started;
  }

  /** etcd's clients would take any other status for the end of a watch. */
  @Test
  void aNodeThatStopsIsUnavailableForItsStreams() throws Exception {
    int free = FreePorts.next();
    ClientPort stopped = listen("http://127.0.0.1:" + free);
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", free).usePlaintext().build();
    Iterator<HealthCheckResponse> watch =
        HealthGrpc.newBlockingStub(channel).watch(HealthCheckRequest.getDefaultInstance());
    watch.next();
    stopped.close();
    assertThatThrownBy(watch::hasNext)
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE));
    channel.shutdownNow();
  }

  @AfterAll
  static void stop() {
    port.close();
    INSECURE.close();
  }

  private static String serverOf(HealthGrpc.HealthBlockingStub client) {
    CALLS.server = "";
    assertThat(client.check(HealthCheckRequest.getDefaultInstance()).getStatus())
        .isEqualTo(ServingStatus.SERVING);
    return CALLS.server;
  }

  @Test
  void clientsOfGrpcReachItsOwnServer() throws Exception {
    for (NettyChannelBuilder client :
        List.of(
            NettyChannelBuilder.forAddress("127.0.0.1", clear).usePlaintext(),
            NettyChannelBuilder.forAddress("127.0.0.1", secure)
                .sslContext(
                    GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                        .trustManager(InsecureTrustManagerFactory.INSTANCE)
                        .build()))) {
      ManagedChannel channel = client.build();
      assertThat(serverOf(HealthGrpc.newBlockingStub(channel))).isEqualTo("gRPC");
      channel.shutdownNow();
    }
  }

  /** Such a client offers HTTP/1.1 too, so it may ask for anything. */
  @Test
  void otherClientsGetBothGrpcAndPages() {
    String address = "https://127.0.0.1:" + secure;
    assertThat(
            serverOf(
                GrpcClients.builder("gproto+" + address)
                    .factory(INSECURE)
                    .build(HealthGrpc.HealthBlockingStub.class)))
        .isEqualTo("Armeria");
    for (String each : List.of(address, "h1c://127.0.0.1:" + clear)) {
      String version =
          WebClient.builder(each)
              .factory(INSECURE)
              .build()
              .blocking()
              .get("/version")
              .contentUtf8();
      assertThat(JsonParser.parseString(version).getAsJsonObject().get("etcdserver").getAsString())
          .isEqualTo(EtcdVersion.SERVER);
    }
  }

  @Test
  void theNamesInTheFirstMessageOfAClientAreFound() throws Exception {
    for (List<String> names :
        List.of(List.<String>of(), List.of("h2"), List.of("h2", "http/1.1"), List.of("x", "h2"))) {
      SSLEngine client = SSLContext.getDefault().createSSLEngine("localhost", 1);
      client.setUseClientMode(true);
      SSLParameters parameters = client.getSSLParameters();
      parameters.setApplicationProtocols(names.toArray(String[]::new));
      client.setSSLParameters(parameters);
      ByteBuffer record = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
      client.wrap(ByteBuffer.allocate(0), record);
      ByteBuf hello = Unpooled.wrappedBuffer(record.flip());
      assertThat(FirstBytes.offeredProtocols(hello.skipBytes(RECORD_AND_MESSAGE_HEADER_BYTES)))
          .isEqualTo(Set.copyOf(names));
    }
  }

  @Test
  void anyOtherBytesEndWithOneKindOfError() {
    long seed = Long.getLong("ariadne.seed", System.nanoTime());
    System.out.println("FirstBytesTest: replay with -Dariadne.seed=" + seed);
    Random random = new Random(seed);
    int refused = 0;
    for (int i = 0; i < 10_000; i++) {
      byte[] bytes = new byte[random.nextInt(100)];
      random.nextBytes(bytes);
      try {
        FirstBytes.offeredProtocols(Unpooled.wrappedBuffer(bytes));
      } catch (IndexOutOfBoundsException e) {
        refused++;
      }
    }
    assertThat(refused).isBetween(1, 10_000);
  }
}
