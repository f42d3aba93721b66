package ariadne.chaos.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ariadne.chaos.api.ChaosLab;
import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.tested.TestedStore;
import ariadne.command.Main;
import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plants a new secret at each {@code §}, and tests a faulty store that repeats all it is given. The
 * store must get the secrets, and nothing that the lab prints or stores may have one.
 */
@Tag("slow")
@Timeout(300)
final class PlantedSecretsTest {
  private static final String STORE =
      Path.of("src/test/python/telltale_store.py").toAbsolutePath().toString();

  private static final String ARGUMENTS =
      "--password § --api-key=§ -Dx.password=§ -u app:§ --requirepass § postgres://app:§@db/shop"
          + " ws://db/?access_token=§&a=1 db%3Fsecret%3D§ {\"token\":\"§\"} jdbc:h2:x;PWD=§";

  private static final String SHELL_ARGUMENTS =
      ShellQuotes.words(List.of(ARGUMENTS.split(" ")))
          + " --secret \"§ §\" -H 'Authorization: Bearer §' \"{\\\"pass\\\": \\\"§\\\"}\"";

  private static final List<String> VARIABLES =
      List.of(
          "DB_PASSWORD=§",
          "DATABASE_URL=postgres://app:§@db/shop",
          "JAVA_OPTS=-ea -Dssl.keyStorePassword=§ -Xmx1g",
          "CONFIG={\"auth\": {\"clientSecret\": \"§\"}}");

  private static final String READ = "GET /{key}?token=§";
  private static final String WRITE =
      "PUT /{key}?api_key=§ {\"value\":\"{value}\",\"password\":\"§\"}";
  private static final List<String> SMALL =
      List.of("--nodes=1", "--nemesis=none", "--time-limit=2", "--concurrency=3", "--rate=40");

  @TempDir Path inputs;
  @TempDir Path outputs;

  private final List<String> secrets = new ArrayList<>();

  /** Even the beginning of a secret is a leak, as in a line that was shortened. */
  private final List<String> beginnings = new ArrayList<>();

  private final Map<String, String> environment = new HashMap<>();
  private Random random;
  private int runs;

  @BeforeEach
  void printSeed() {
    long seed = Long.getLong("secrets.seed", new Random().nextLong());
    System.out.println("-Dsecrets.seed=" + seed);
    random = new Random(seed);
    environment.put("RECEIVED", inputs.resolve("received").toString());
  }

  private String planted(String form) {
    return Pattern.compile("§")
        .matcher(form)
        .replaceAll(found -> {
          secrets.add("Zq7" + Long.toString(random.nextLong(1L << 50, 1L << 51), 36));
          beginnings.add(secrets.getLast().substring(0, 8).toLowerCase(Locale.ROOT));
          return secrets.getLast();
        });
  }

  private static String command(String mode) {
    return "PGPASSWORD=§ " + ShellQuotes.quote(STORE) + " " + mode + SHELL_ARGUMENTS;
  }

  private List<String> options(String... forms) {
    return Stream.concat(Stream.of(forms), VARIABLES.stream().map(it -> "--env=" + it))
        .map(this::planted)
        .toList();
  }

  /** Runs a command in a JVM that knows no secret yet, and returns what it printed. */
  private String run(int exitCode, String command, List<String> options) throws Exception {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(options);
    Path terminal = outputs.resolve("terminal-" + ++runs);
    ProcessBuilder child = LabLauncher.child(words).directory(outputs.toFile());
    child.environment().keySet().removeIf(name -> name.startsWith("ARIADNE_SECRET_"));
    child.environment().putAll(environment);
    Process process = child.redirectErrorStream(true).redirectOutput(terminal.toFile()).start();
    try {
      assertThat(process.waitFor()).as(Files.readString(terminal)).isEqualTo(exitCode);
    } finally {
      process.destroy();
    }
    return Files.readString(terminal);
  }

  private static String small(String command) {
    return command + " " + String.join(" ", SMALL);
  }

  private void assertAllWereReceived() {
    assertThat(inputs.resolve("received")).content().contains(secrets).doesNotContain("${ARIADNE");
  }

  @AfterEach
  void noOutputHasASecret() throws IOException {
    List<String> leaks = new ArrayList<>();
    try (Stream<Path> files = Files.walk(outputs)) {
      for (Path file : files.toList()) {
        boolean isFile = Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
        String text = file + (isFile ? Files.readString(file, ISO_8859_1) : "");
        String lowerCase = text.toLowerCase(Locale.ROOT);
        beginnings.stream()
            .map(lowerCase::indexOf)
            .filter(at -> at >= 0)
            .findFirst()
            .ifPresent(at -> leaks.add(file + ": " + text.substring(Math.max(0, at - 60), at)));
      }
    }
    assertThat(leaks).isEmpty();
  }

  private List<String> httpOptions() {
    return options(
        "--start=" + command("http"),
        "--ready=" + command("0"),
        "--read=" + READ,
        "--write=" + WRITE,
        "--header=Authorization: Bearer §",
        "--header=X-Api-Key: §",
        "--log-file=own.log",
        "--env=BUG=stale-read");
  }

  /** These reach the store only in some tests. */
  private List<String> unusedOptions() {
    return Stream.of(
            "--delete=DELETE /{key}?token=§",
            "--append=POST /{key}?token=§ {\"value\":\"{value}\"}",
            "--local-read=GET /{key}?token=§",
            "--upgrade=NEXT_PASSWORD=§")
        .map(this::planted)
        .toList();
  }

  @Test
  void aTestIsRepeatedWithTheSecretsFromTheEnvironment() throws Exception {
    environment.put("INHERITED_TOKEN", planted("§"));
    run(1, small("test --markdown=summary.md --junit-xml=junit.xml"), httpOptions());
    assertAllWereReceived();
    assertThat(outputs.resolve("summary.md")).content().contains("BUG=stale-read", "/{key}?token=");
    assertThat(outputs.resolve("store/latest/history.edn")).content().contains("?token=***");
    run(1, "analyze --verbose", List.of());

    String command = EdnMap.read(outputs.resolve("store/latest/test.edn")).text("command");
    List<String> words = ShellQuotes.split(command);
    words = words.subList(words.indexOf("test") + 1, words.size());
    String refusal = run(Main.BAD_INPUT, "test", words);
    assertThat(run(Main.BAD_INPUT, "shrink", List.of())).contains("ARIADNE_SECRET_DB_PASSWORD");
    secrets.clear();
    Files.delete(inputs.resolve("received"));
    Pattern.compile("ARIADNE_SECRET_\\w+")
        .matcher(refusal)
        .results()
        .forEach(variable -> environment.put(variable.group(), planted("§")));
    assertThat(secrets).hasSizeGreaterThan(30);
    run(1, "test", words);
    assertAllWereReceived();
  }

  @Test
  void aReproducerHasNoSecretOfItsTarget() throws Exception {
    Path target = Files.createDirectory(inputs.resolve("mine"));
    for (Map.Entry<String, String> program :
        Map.of("start", "http", "fetch", "0", "setup", "0", "ready", "0").entrySet()) {
      String script = planted("#!/bin/sh\n" + command(program.getValue()) + "\n");
      Path file = Files.writeString(target.resolve(program.getKey()), script);
      assertThat(file.toFile().setExecutable(true)).isTrue();
    }
    String keys = "client=http\nread=%s\nwrite=%s\nheader=Authorization: Basic §\\nX-Api-Key: §\n";
    Path file =
        Files.writeString(
            target.resolve("target.properties"), planted(keys.formatted(READ, WRITE)));
    List<String> received = List.copyOf(secrets);
    Files.writeString(
        file,
        Files.readString(file)
            + planted(
                """
                # read=GET /{key}?token=§
                crash=ValueError
                upgrade=PASSWORD=§
                hunt-options=--env=PASSWORD=§ --failover-env=TOKEN=§
                """));
    environment.put("XDG_CACHE_HOME", inputs.resolve("cache").toString());
    run(1, small("test"), List.of("--target=" + target));
    assertThat(inputs.resolve("received")).content().contains(received);
    Files.writeString(target.resolve("known-bugs"), planted("1 1 --env PASSWORD=§\n"));
    assertThat(run(0, "known-bugs --list", List.of("" + target))).contains("--env 'PASSWORD=${");
    run(1, "analyze", List.of());
    Files.writeString(target.resolve("db.yaml"), planted("auth:\n  password: §\n"));
    run(0, "shrink --tries=1", List.of());
    assertThat(outputs.resolve("store/latest/shrunk/target/start")).isSymbolicLink().isExecutable();
    assertThat(outputs.resolve("store/latest/shrunk/target/target.properties"))
        .content()
        .contains("${ARIADNE_SECRET_API_KEY");
  }

  @Test
  void aHuntResumesAndCanBeRechecked() throws Exception {
    List<String> options = new ArrayList<>(httpOptions());
    options.addAll(unusedOptions().subList(3, 4));
    String hunt =
        "hunt --hours=0.0001 --clusters=1 --nodes=1 --nemesis=kill --time-limit=2"
            + " --rate=40 --workload=register --markdown=summary.md --junit-xml=junit.xml";
    assertThat(run(1, hunt, options)).contains("hunt --recheck");
    run(1, hunt, options);
    assertThat(outputs.resolve("store/hunt-PGPASSWORD/results.json"))
        .content()
        .containsAnyOf("seen-again", "not-seen"); // The store has two bugs; either may come first.
  }

  @Test
  void aTrialShowsCommandsWithoutTheirSecrets() throws Exception {
    String curl =
        "curl -fsS --noproxy '*' -u app:§ -H 'X-Api-Key: §' \"$LAB_ADDRESS/{key}?token=§\"";
    List<String> options =
        options(
            "--start=" + command("http"),
            "--client=command",
            "--crash=ValueError",
            "--read=" + curl,
            "--write=" + curl + " -X PUT -d '{\"value\":\"{value}\",\"secret\":\"§\"}'");
    environment.put("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + outputs);
    run(1, small("test"), options);
    List<String> ofTrial = options.stream().filter(it -> !it.startsWith("--crash")).toList();
    assertThat(run(0, "try", ofTrial)).contains("-u app:***");
  }

  @Test
  void aCrashTestHasNoSecretOfItsCommands() throws Exception {
    ScheduledRun.assumeFaultyDisks();
    List<String> options =
        options(
            "--setup=" + command("0") + "; echo old >f",
            "--run=" + command("0") + "; echo new >f",
            "--check=grep -q -e old -e new f || " + command("1"));
    String test =
        "crash-test --workers=1 --max-states=4 --markdown=summary.md --junit-xml=junit.xml";
    run(1, test, options);
    assertAllWereReceived();
    run(1, test + " --resume=store/latest", options);
    run(1, "crash-test --replay=store/latest/finding-1", options);
  }

  @Test
  void aMaelstromTestHasNoSecretOfItsArguments() throws Exception {
    List<String> options = new ArrayList<>(List.of("--bin=" + STORE, "--", "maelstrom"));
    options.addAll(List.of(planted(ARGUMENTS).split(" ")));
    run(1, "maelstrom test -w echo --node-count=1 --time-limit=2 --rate=20", options);
    assertAllWereReceived();
  }

  /** Its node exits at once, after it has printed its variables. */
  public static final class ExitingStore implements TestedStore {
    @Override
    public String start() {
      return ShellQuotes.quote(STORE) + " 3 \"$DB_PASSWORD\" \"$DATABASE_URL\" $LAB_IP";
    }

    @Override
    public StoreClient connect(String address) {
      throw new IllegalStateException("no node listens");
    }
  }

  @Test
  void anExceptionOfTheJavaApiHasNoSecret() throws Exception {
    List<String> options = options("--env=RECEIVED=" + environment.get("RECEIVED"));
    ChaosLab lab = ChaosLab.of(ExitingStore.class).nodes(1).faults("none").store(outputs);
    Throwable failure = catchThrowable(() -> lab.options(ShellQuotes.words(options)).run());
    assertThat(failure).hasMessageContaining("postgres://app:***@db/shop");
    Files.writeString(outputs.resolve("exception"), failure.toString());
    assertAllWereReceived();
  }

  @Test
  void anErrorHasNoSecret() throws Exception {
    List<String> options = new ArrayList<>(options("--start=" + command("3")));
    options.addAll(unusedOptions());
    run(Main.BAD_INPUT, small("test --markdown=summary.md --junit-xml=junit.xml"), options);
    for (String mistake :
        List.of(
            "--password=§",
            "--read=get /{key}?token=§",
            "--cas=PUT /{key}^?token=§",
            "--client=curl -u app:§ '",
            "--client=redis://:§@db",
            "--image=app:§@")) {
      CommandOutput output =
          CommandOutput.of("test", "--start=true", "--nodes=0", planted(mistake));
      assertThat(output.exitCode()).isEqualTo(Main.BAD_INPUT);
      Files.writeString(outputs.resolve("terminal-" + ++runs), output.out() + output.err());
    }
  }
}
