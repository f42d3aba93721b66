package ariadne.chaos.http;

import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.clients.Secrets;
import ariadne.chaos.http.RequestTemplate.RequestValues;
import ariadne.chaos.workload.Database.Exchange;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends the requests of one client, and follows redirects between the nodes of the test. */
final class HttpTransport {
  /** Far more than any value of a workload. */
  static final int MAX_ANSWER_MB = 4;

  private static final int MAX_REDIRECTS = 5;

  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .connectTimeout(Duration.ofMillis(500))
          .build();

  private final HttpApi api;
  private final ClientSite site;
  private Exchange lastExchange;

  HttpTransport(HttpApi api, ClientSite site) {
    this.api = api;
    this.site = site;
  }

  Exchange lastExchange() {
    return lastExchange;
  }

  HttpAnswer read(String key) throws NoHttpAnswer, InterruptedException {
    return send(api.read(), new RequestValues(key, "", ""), true);
  }

  HttpAnswer write(String key, String value) throws NoHttpAnswer, InterruptedException {
    return send(api.write(), new RequestValues(key, "", value), false);
  }

  HttpAnswer delete(String key) throws NoHttpAnswer, InterruptedException {
    return send(api.delete(), new RequestValues(key, "", ""), false);
  }

  HttpAnswer cas(String key, String old, String value) throws NoHttpAnswer, InterruptedException {
    return send(api.cas(), new RequestValues(key, old, value), false);
  }

  private HttpAnswer send(RequestTemplate template, RequestValues values, boolean isRead)
      throws NoHttpAnswer, InterruptedException {
    long deadlineNanos = System.nanoTime() + site.answerMillis() * 1_000_000;
    URI uri = URI.create("http://" + site.address() + template.path(values));
    try {
      for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
        long breaks = site.breaks().getAsLong();
        HttpResponse<String> response = await(request(uri, template, values), deadlineNanos);
        Optional<String> location = response.headers().firstValue("Location");
        if (location.isPresent() && HttpStatus.redirects(response.statusCode(), isRead)) {
          uri = redirected(uri, location.get());
          continue;
        }
        if (mayBeCutOff(response, isRead, site.breaks().getAsLong() != breaks)) {
          throw new NoHttpAnswer("the connection was closed before the end of the answer", true);
        }
        HttpAnswer answer = new HttpAnswer(response.statusCode(), response.body(), values);
        lastExchange = new Exchange(template.text(values), answer.shown());
        return answer;
      }
      throw new NoHttpAnswer("more than " + MAX_REDIRECTS + " redirects", false);
    } catch (NoHttpAnswer e) {
      lastExchange = new Exchange(template.text(values), e.getMessage());
      throw e;
    }
  }

  /** An old server ends its answer by closing the connection. So does a kill, or a fault. */
  private static boolean mayBeCutOff(
      HttpResponse<String> response, boolean isRead, boolean wasBroken) {
    return HttpStatus.hasValue(response.statusCode())
        && (wasBroken || (isRead && response.body().isEmpty()))
        && response.headers().firstValue("Content-Length").isEmpty()
        && response.headers().firstValue("Transfer-Encoding").isEmpty();
  }

  private URI redirected(URI from, String location) throws NoHttpAnswer {
    URI to;
    try {
      to = from.resolve(location);
    } catch (IllegalArgumentException e) {
      throw new NoHttpAnswer("a redirect has a malformed Location", false);
    }
    String target = to.getHost() + ":" + (to.getPort() < 0 ? 80 : to.getPort());
    String address =
        to.getRawAuthority() != null && to.getRawAuthority().equals(from.getRawAuthority())
            ? from.getRawAuthority()
            : site.nodeAddresses().get(target);
    if (address == null || !"http".equalsIgnoreCase(to.getScheme())) {
      String reason =
          "a redirect to "
              + to.getScheme()
              + "://"
              + target
              + " was not followed: that is no node of this test";
      site.remarks().accept(reason);
      throw new NoHttpAnswer(reason, false);
    }
    return URI.create(
        "http://"
            + address
            + to.getRawPath()
            + (to.getRawQuery() == null ? "" : "?" + to.getRawQuery()));
  }

  private HttpRequest request(URI uri, RequestTemplate template, RequestValues values) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri)
            .method(template.method(), HttpRequest.BodyPublishers.ofString(template.body(values)));
    api.headers().forEach(header -> request.header(header.getKey(), header.getValue()));
    if (api.headers().stream().noneMatch(it -> it.getKey().equalsIgnoreCase("Content-Type"))) {
      template.contentType().ifPresent(type -> request.header("Content-Type", type));
    }
    return request.build();
  }

  private HttpResponse<String> await(HttpRequest request, long deadlineNanos)
      throws NoHttpAnswer, InterruptedException {
    // The timeout of a request ends with the headers of its answer, and half an answer may stay.
    LimitedBody body = new LimitedBody(MAX_ANSWER_MB << 20);
    CompletableFuture<HttpResponse<String>> pending = HTTP.sendAsync(request, head -> body);
    try {
      return pending.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new NoHttpAnswer("no answer within " + site.answerMillis() + " ms", true);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause();
      if (body.isTooLong()) {
        String reason = "an answer is longer than the limit of " + MAX_ANSWER_MB + " MB";
        site.remarks().accept(reason + "; its outcome is unknown");
        throw new NoHttpAnswer(reason, true);
      } else if (cause instanceof ConnectException
          || cause instanceof HttpConnectTimeoutException) {
        throw new NoHttpAnswer("no connection to " + request.uri().getRawAuthority(), false);
      }
      throw new NoHttpAnswer(
          Secrets.mask(cause.getMessage() == null ? "" + cause : cause.getMessage()), true);
    } finally {
      pending.cancel(true); // Closes the connection, unless the answer has come.
    }
  }
}
