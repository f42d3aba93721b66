package ariadne.chaos.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.results.TestPrivacy;
import ariadne.chaos.secrets.EarlierSecrets;
import ariadne.chaos.secrets.SecretFiles;
import ariadne.chaos.secrets.Secrets;
import ariadne.command.ShellQuotes;
import ariadne.testing.Scale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The converse of {@link PlantedSecretsTest}: masking does no harm to a test without a secret. */
@Isolated
final class PublicInputsTest {
  /** The lab reads a log in chunks of this size. */
  private static final int CHUNK_BYTES = 1 << 20;

  /** The names of secrets and the start of a login that are short enough to occur by chance. */
  private static final Pattern BY_CHANCE = Pattern.compile("(?i)pw|pat|sig|jwt|auth|pass|://");

  /** Each begins or ends like the name of a secret, and is none. */
  private static final String NEAR_NAMES =
      "bypass compass compat xsig max_token no_password tokens_per_node session_id author path";

  private static final String URLS =
      """
      http://localhost:2380/a tcp://n1:80,n2@rack akka://kv@n1:2552/user \
      http://localhost:80?mail=a@b.org \
      jdbc:sqlserver://n1:1433;user=a@b http://[::1]:80?mail=a@b.org nats://n1:4222,nats://n2:4222\
      """;

  private static final String ESCAPES =
      "%3D %zz % \\\" \\\\ \\u00e4 \\U000fffff \\x00 &#999999; &amp;";

  @TempDir Path test;
  private Random random;

  @BeforeEach
  void printSeed() {
    long seed = Long.getLong("secrets.seed", new Random().nextLong());
    System.out.println("-Dsecrets.seed=" + seed);
    random = new Random(seed);
    EarlierSecrets.forget();
  }

  @AfterEach
  void forgetTheEnvironment() {
    EarlierSecrets.forget();
  }

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String anyWord(String words) {
    return any(words.split(" "));
  }

  private String several(int most, String separator, Supplier<String> part) {
    return Stream.generate(part)
        .limit(1 + random.nextInt(most))
        .collect(Collectors.joining(separator));
  }

  private String field(String name, Object value) {
    return any("%s=%s", "%s: %s", "\"%s\":\"%s\"", "{'%s': '%s'}", "--%s %s", "\\\"%s\\\":%s")
        .formatted(name, value);
  }

  private String nearSecret() {
    return field(anyWord(NEAR_NAMES), "x7" + Long.toHexString(random.nextLong()));
  }

  /** Each character stands for one byte. */
  private String logPart() {
    byte[] bytes = new byte[random.nextInt(40)];
    random.nextBytes(bytes);
    return switch (random.nextInt(7)) {
      case 0 -> BY_CHANCE.matcher(new String(bytes, ISO_8859_1)).replaceAll("?");
      case 1 -> any("\303", "\342\202", "\355\240\200", "\377\376", "\303\244", "\0", "\033[1m");
      case 2 -> several(3, "", () -> anyWord(ESCAPES));
      case 3 -> anyWord(URLS + " http://localhost:2380/a@b"); // In an option, that may be a login.
      case 4 -> any("" + random.nextLong(), "" + random.nextDouble(), "10.0.0.1:80", "30s");
      case 5 -> field(any("token", "fencing_token", "lockToken"), random.nextLong(1L << 40));
      default -> nearSecret();
    };
  }

  private void assertIsStoredAsItIs(String text) throws IOException {
    Path log = Files.createDirectories(test.resolve("n1")).resolve("node.log");
    Files.writeString(log, text, ISO_8859_1);
    TestPrivacy privacy = new TestPrivacy(test);
    assertThat(privacy.withdraw(List.of())).isEmpty();
    privacy.mask();
    SecretFiles.maskLog(log); // As in a test that has some other secret.
    int at = Arrays.mismatch(Files.readAllBytes(log), text.getBytes(ISO_8859_1));
    String around = text.substring(Math.max(0, at - 40), Math.min(text.length(), at + 40));
    assertThat(at).as(around).isEqualTo(-1);
    assertThat(Secrets.areKnown()).isFalse();
  }

  @Test
  void aLogIsStoredByteForByte() throws IOException {
    for (int round = 0; round < Scale.rounds(30); round++) {
      assertIsStoredAsItIs(several(30, any("\n", "\r\n"), () -> several(6, " ", this::logPart)));
    }
  }

  @Test
  void aChunkMayEndAnywhereInALine() throws IOException {
    for (int round = 0; round < Scale.rounds(1); round++) {
      String line = nearSecret() + " " + logPart();
      for (int before = 1; before < Math.min(line.length(), 12); before++) {
        assertIsStoredAsItIs(any(" ", "\n").repeat(CHUNK_BYTES - before) + line);
      }
    }
  }

  private String text() {
    String parts = "' \" \\ $HOME `id` $(id) * ~ # ; & | ( > ! ä 😀 a=b %20 {a,b} 12 quorum";
    return several(4, any("", " "), () -> anyWord(parts));
  }

  private String argument() {
    return any(
        text(), "--tokens-per-node=8", "--bypass=" + text(), anyWord(URLS), "-p 80", "a\n\tb");
  }

  private List<String> options() {
    String header =
        any(
            "X-Consistency: " + any("quorum", "one", "bounded-staleness-500ms"),
            "Cache-Control: " + any("no-cache", "max-age=" + random.nextInt(99_999)),
            "If-Match: \"" + random.nextInt(999) + "\"",
            "X-Note: it's a \"$b\"  `c` \\ d");
    String name = anyWord("MODE TOKENS_PER_NODE XDG_SESSION_ID TOKEN_TTL COMPAT PEERS");
    String value = name.matches("MODE|COMPAT|PEERS") ? argument() : "" + random.nextInt(99_999);
    return List.of(
        "--start", "true " + several(4, " ", () -> ShellQuotes.quote(argument())),
        "--header", header,
        "--env", name + "=" + value,
        "--read",
            "GET /{key}?" + any("consistency=quorum&r=2", "note=it's%20$a", "token={lab:seq}"));
  }

  /** The words that /bin/sh reads in a command, which must not depend on any variable. */
  private List<String> wordsInShell(String command) throws Exception {
    Path script = Files.writeString(test.resolve("words"), "set -u; printf '%s\\0' " + command);
    ProcessBuilder shell = new ProcessBuilder("/bin/sh", script.toString());
    shell.environment().clear();
    Process process = shell.directory(test.toFile()).redirectErrorStream(true).start();
    String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(printed).isZero();
    return List.of(printed.split("\0"));
  }

  @Test
  void aPrintedCommandRepeatsTheTestWithoutAnyVariable() throws Exception {
    for (int round = 0; round < Scale.rounds(20); round++) {
      List<String> options = options();
      TestSpec spec = TestOptions.parse(options).resolve();
      String printed = Secrets.maskResult(Secrets.hideCommandLine(spec.command()));
      assertThat(Secrets.variables(printed)).as("%s", options).isEmpty();

      List<String> words = wordsInShell(printed);
      List<String> arguments = words.subList(words.indexOf("test") + 1, words.size());
      assertThat(arguments).isEqualTo(spec.arguments());
      assertThat(separated(arguments)).containsAll(options);
      assertThat(TestOptions.parse(arguments).resolve().arguments()).isEqualTo(arguments);
    }
  }

  /** The lab may join an option and its value by an equals sign. */
  private static List<String> separated(List<String> arguments) {
    List<String> words = new ArrayList<>();
    arguments.forEach(it -> words.addAll(List.of(it.split("=", it.startsWith("--") ? 2 : 1))));
    return words;
  }
}
