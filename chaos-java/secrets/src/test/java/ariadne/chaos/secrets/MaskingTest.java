package ariadne.chaos.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.secrets.SecretMask.KnownSecret;
import ariadne.chaos.secrets.SecretMask.Rarity;
import ariadne.chaos.secrets.SecretMask.SecretForm;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses none of the secrets that this process knows. */
final class MaskingTest {
  @Test
  void aSecretIsFoundBelowAnyEscapes() {
    Random random = new Random(1);
    int[] letters = "aZ7ä€<&'\" /\\😀".codePoints().toArray();
    for (int round = 0; round < 600; round++) {
      StringBuilder secret = new StringBuilder("Yk" + round + "q");
      random.ints(6, 0, letters.length).forEach(i -> secret.appendCodePoint(letters[i]));
      SecretMask mask =
          new SecretMask(
              new KnownSecret(secret.append("w9").toString(), "PW", "PW")
                  .texts()
                  .map(it -> new SecretForm(SecretMask.folded(it), Rarity.of(it), "pw"))
                  .toList());
      String text = secret.toString();
      for (int layer = 0; layer <= round % 3; layer++) {
        text = escaped(text, random.nextInt(4));
      }
      String line = "(" + text + ")";
      assertThat(SecretPlace.of(mask.find(line))).map(it -> it.in(line)).containsExactly(text);
    }
  }

  private static String escaped(String text, int kind) {
    return switch (kind) {
      case 0 -> URLEncoder.encode(text, StandardCharsets.UTF_8);
      case 1 -> escaped(text.chars().boxed(), "\\u%04x");
      case 2 -> escaped(text.codePoints().boxed(), "\\U%08x");
      default -> escaped(text.codePoints().boxed(), "&#%d;");
    };
  }

  private static String escaped(Stream<Integer> codes, String form) {
    return codes
        .map(it ->
            it < 128 && Character.isLetterOrDigit(it) ? Character.toString(it) : form.formatted(it))
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "user=app password=%s",
        "password=%s,user=app",
        "DB_PASSWORD: %s\nnext",
        "{\"user\":\"app\",\"apiKey\":\"%s\",\"port\":1}",
        "{'secret': b'%s'}",
        "msg=\"{\\\"token\\\":\\\"%s\\\"}\"",
        "GET /a?access_token=%s&b=1",
        "next=%%2Fa%%3Fx+token%%3D%s%%26b",
        "Authorization: Bearer %s",
        "map[Authorization:[Bearer %s] Host:[a]]",
        "{\"auth\": {\"clientSecret\": [\"%s\"]}}",
        "exec db --password %s --port 1",
        "connecting to postgres://app:%s@db/shop",
        "Config(password='%s', port=1)"
      })
  void aLogIsMaskedByName(String form) {
    for (String secret : new String[] {"hunter2", "Vx7-plum.Kq93", "a,b;c9!", "p@ss9word"}) {
      String log = form.formatted(secret);
      assertThat(LoggedSecrets.find(log)).map(it -> it.in(log)).containsExactly(secret);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lock granted token=3456789012 to session_id=0x1000a3f ok",
        "{\"token\":3,\"node\":\"n1\",\"secret\":null,\"n\":1}",
        "password: authentication failed",
        "token=expired auth=none secret=/run/secrets/db token: 30s",
        "password=<redacted> password = [hidden] password=***",
        "{\"initial-cluster-token\":\"etcd-cluster\",\"key\":\"k8f3a1c9e\"}",
        "peers tcp://n1:80,n2@rack http://[::1]:80?mail=a@b jdbc:x://n1:1433;user=a@b",
        "TokenManager: Broker1 started at http://127.0.0.1:80/a@b"
      })
  void theEvidenceInALogStaysReadable(String line) {
    assertThat(LoggedSecrets.find(line)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"token:1|", "token=.", ".", "\\", "a://b:", "password=\"", "-", "x "})
  @Timeout(20)
  void aLongLineTakesLinearTime(String part) {
    assertThat(LoggedSecrets.find("token=" + part.repeat(100_000))).hasSizeLessThan(100_001);
  }
}
