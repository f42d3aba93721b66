package ariadne.etcd;

import ariadne.process.WebPageGuard;
import ariadne.process.WebPageGuard.GuardedRequest;
import ariadne.process.WebPageGuard.RefusedHeader;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import com.linecorp.armeria.server.cors.CorsService;
import com.linecorp.armeria.server.cors.CorsServiceBuilder;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies {@code --cors} and {@code --host-whitelist} to the HTTP listeners. */
final class BrowserAccess {
  private static final String JSON_PATHS = "/v3/";

  private final List<String> origins;
  private final boolean hasWhitelist;
  private final Set<InetSocketAddress> loopbackListeners;
  private final WebPageGuard guard;

  BrowserAccess(ServiceFlags flags) {
    List<HostUrl> listeners =
        Stream.concat(flags.listenClientUrls().stream(), flags.listenMetricsUrls().stream())
            .toList();
    this.origins = flags.origins();
    this.hasWhitelist = !flags.hostWhitelist().isEmpty();
    this.loopbackListeners =
        listeners.stream()
            .filter(HostUrl::isLoopback)
            .map(HostUrl::socket)
            .collect(Collectors.toSet());
    Stream<String> ownHosts =
        Stream.concat(listeners.stream(), flags.givenAdvertisedUrls().stream()).map(HostUrl::host);
    this.guard =
        new WebPageGuard(origins, Stream.concat(ownHosts, flags.hostWhitelist().stream()).toList());
  }

  /** Answers the requests of other web pages with 403. Call it after adding other decorators. */
  void guard(ServerBuilder server) {
    // Armeria assumes this host if a request has none, as health checks in HTTP/1.0 do.
    server.defaultHostname("localhost").decorator(this::serve);
  }

  private HttpResponse serve(
      HttpService service, ServiceRequestContext context, HttpRequest request) throws Exception {
    boolean encrypted = context.sessionProtocol().isTls();
    // A gRPC client may name any authority. A page that imitates one still sends an Origin.
    boolean isGrpc = context.config().service().as(LateGrpcService.class) != null;
    boolean checksHost =
        !encrypted
            && !isGrpc
            && (hasWhitelist || loopbackListeners.contains(context.localAddress()));
    Optional<RefusedHeader> refused =
        guard.refusal(
            new GuardedRequest(
                encrypted,
                context.localAddress().getAddress(),
                Objects.requireNonNullElse(request.authority(), ""),
                request.headers()::getAll),
            checksHost);
    if (refused.isEmpty()) {
      return service.serve(context, request);
    }
    return HttpResponse.of(
        HttpStatus.FORBIDDEN,
        MediaType.PLAIN_TEXT_UTF_8,
        switch (refused.get()) {
          case HOST ->
              "wrong Host header: use the node's address, or add this name to --host-whitelist"
                  + " (etcd.host-whitelist in a node's file)\n";
          case ORIGIN ->
              "web pages may not use this port unless --cors lists their origin (etcd.cors in a"
                  + " node's file)\n";
        });
  }

  /** Adds the headers that let the pages of {@code --cors} read answers from the JSON paths. */
  void addCorsHeaders(ServerBuilder server) {
    if (!origins.isEmpty()) {
      CorsServiceBuilder cors =
          origins.contains(WebPageGuard.ANY)
              ? CorsService.builderForAnyOrigin()
              : CorsService.builder(origins);
      server.decoratorUnder(
          JSON_PATHS,
          cors.allowRequestMethods(
                  HttpMethod.POST,
                  HttpMethod.GET,
                  HttpMethod.OPTIONS,
                  HttpMethod.PUT,
                  HttpMethod.DELETE)
              .allowRequestHeaders("accept", "content-type", "authorization")
              .newDecorator());
    }
    server
        .route()
        .methods(HttpMethod.OPTIONS)
        .pathPrefix(JSON_PATHS)
        .build((context, request) -> HttpResponse.of(HttpStatus.OK));
  }
}
