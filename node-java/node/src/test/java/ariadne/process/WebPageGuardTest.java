package ariadne.process;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.process.WebPageGuard.GuardedRequest;
import ariadne.process.WebPageGuard.RefusedHeader;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebPageGuardTest {
  private final WebPageGuard guard =
      new WebPageGuard(words("https|Listed.example"), List.of("Proxy.example:80", "fd00::1"));

  private static GuardedRequest request(boolean tls, String host, String origins, String site) {
    Map<String, List<String>> headers =
        Map.of("origin", words(origins), "sec-fetch-site", words(site));
    return new GuardedRequest(
        tls, new InetSocketAddress("10.0.0.1", 1).getAddress(), host, headers::get);
  }

  /** A bar stands for "://", because the sources may contain no foreign URL. */
  private static List<String> words(String text) {
    return text == null ? List.of() : List.of(text.replace("|", "://").split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "localhost, true",
    "LOCALHOST:1, true",
    "127.1.2.3:9, true",
    "[::1]:1, true",
    "10.0.0.1:1, true",
    "proxy.example:8080, true",
    "[fd00::1]:1, true",
    "10.0.0.2:1, false",
    "page.example:1, false",
    "localhost.page.example, false",
    "127.0.0.1.page.example:1, false",
    "proxy.example.page.example, false",
    "'localhost:1,page.example', false",
    "'', false"
  })
  void onlyKnownHostsPassTheCheck(String host, boolean allowed) {
    GuardedRequest request = request(false, host, null, null);
    assertThat(guard.refusal(request, true).orElse(null))
        .isEqualTo(allowed ? null : RefusedHeader.HOST);
    assertThat(guard.refusal(request, false)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "false, localhost:1, http|localhost:1, , true",
    "false, LocalHost:1, HTTP|localhost:1, , true",
    "false, 10.9.9.9:7, http|10.9.9.9:7, , true",
    "false, [fd00::9]:7, http|[fd00::9]:7, , true",
    "true, db.example:1, https|db.example:1, , true",
    "false, localhost:1, https|listed.example, cross-site, true",
    "false, localhost:1, , none, true",
    "false, localhost:1, , cross-site, false",
    "false, localhost:1, , same-site, false",
    "false, localhost:1, http|localhost:2, , false",
    "false, localhost:1, http|localhost, , false",
    "false, localhost:1, https|localhost:1, , false",
    "false, localhost:1, null, , false",
    "false, localhost:1, http|listed.example, , false",
    "false, localhost:1, https|listed.example.page.example, , false",
    "false, localhost:1, https|listed.example https|page.example, , false",
    "true, db.example:1, https|page.example, , false",
    "false, rebound.example:1, http|rebound.example:1, same-origin, false"
  })
  void onlyOwnAndListedOriginsPass(
      boolean tls, String host, String origins, String site, boolean allowed) {
    assertThat(guard.refusal(request(tls, host, origins, site), false).orElse(null))
        .isEqualTo(allowed ? null : RefusedHeader.ORIGIN);
  }

  @Test
  void eachWildcardLiftsOnlyItsOwnRule() {
    GuardedRequest rebound = request(false, "page.example", "http|page.example", null);
    WebPageGuard anyHost = new WebPageGuard(List.of(), List.of("*"));
    assertThat(anyHost.refusal(request(false, "page.example", null, null), true)).isEmpty();
    assertThat(anyHost.refusal(rebound, true)).contains(RefusedHeader.ORIGIN);
    WebPageGuard anyOrigin = new WebPageGuard(List.of("*"), List.of());
    assertThat(anyOrigin.refusal(rebound, false)).isEmpty();
    assertThat(anyOrigin.refusal(rebound, true)).contains(RefusedHeader.HOST);
  }
}
