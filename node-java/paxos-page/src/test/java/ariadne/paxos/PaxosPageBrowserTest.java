package ariadne.paxos;

import static ariadne.paxos.StepStory.name;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays in the page with a headless browser, then does the same with the replicas in this JVM. Each
 * state that was shown must be one of theirs.
 */
@Tag("browser")
@Tag("slow")
final class PaxosPageBrowserTest {
  private static final int TIMEOUT_SECONDS = 120;
  private static final int CLICKS = 150;

  /** A phone's. The page shows three blocks of each chain there. */
  private static final int WIDTH = 390;

  private static final int BLOCKS = 3;

  @TempDir Path directory;

  private Scene scene;
  private List<String> done;
  private Play play;
  private StepStory story;

  @BeforeEach
  void requireBrowser() {
    boolean found = false;
    for (String place : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator)) {
      found |= Files.isExecutable(Path.of(place, "chromium"));
    }
    Assumptions.assumeTrue(found, "chromium is not on the PATH");
  }

  /** {@code -Dseed=N} repeats the clicks of another run. */
  @Test
  void eachStateThatIsShownIsOneOfTheReplicas() throws Exception {
    long seed = Long.getLong("seed", 1);
    System.out.println("seed " + seed);
    String dom = domOf(seed);
    assertThat(dom).contains("data-error=\"none\"");
    String recorded =
        dom.substring(dom.indexOf("id=\"recorded\">") + 14, dom.indexOf("</pre>"))
            .replace("&lt;", "<")
            .replace("&gt;", ">")
            .replace("&amp;", "&");
    List<String> lines = recorded.lines().toList();
    assertThat(lines).hasSizeGreaterThan(CLICKS);
    for (String line : lines) {
      String[] step = line.split("\t");
      String actions = step[1];
      replay(Scene.valueOf(step[0]), actions.isEmpty() ? List.of() : List.of(actions.split("\\|")));
      assertThat(step[2]).as(line).isEqualTo(PlayJson.of(play, story));
      assertThat(step[3]).as(line).isEqualTo(shown());
      assertThat(step[4]).as(line).isEqualTo(story.text());
      assertThat(step[5]).as("whether it fits a phone: %s", line).isEqualTo("true");
    }
  }

  /** Goes on from the last replayed step, if that led here. */
  private void replay(Scene next, List<String> actions) {
    if (next != scene
        || done.size() > actions.size()
        || !actions.subList(0, done.size()).equals(done)) {
      scene = next;
      play = next.begin();
      story = new StepStory(0, next.beginning);
      done = new ArrayList<>();
    }
    for (String action : actions.subList(done.size(), actions.size())) {
      story = play.act(action);
      done.add(action);
    }
  }

  /** What the page shows of the nodes, as the replicas say it. */
  private String shown() {
    long top = BLOCKS;
    for (int node = 1; node <= PlayCluster.SIZE; node++) {
      top = Math.max(top, play.cluster().replica(node).acceptorState().tip());
    }
    List<String> rows = new ArrayList<>();
    for (int node = 1; node <= PlayCluster.SIZE; node++) {
      Replica replica = play.cluster().replica(node);
      AcceptorState state = replica.acceptorState();
      List<String> row = new ArrayList<>(List.of(shown(state.promised()), shown(state.accepted())));
      for (long height = top - BLOCKS + 1; height <= state.tip(); height++) {
        Block block = replica.block(height);
        String text =
            block.transactions().isEmpty()
                ? "empty"
                : new String(block.transactions().getFirst(), StandardCharsets.UTF_8);
        row.add(
            "Block %d, %s: %s, hash %s"
                .formatted(
                    height,
                    height <= state.decided() ? "decided" : "accepted",
                    text,
                    block.hash()));
      }
      rows.add(String.join(", ", row));
    }
    return String.join("; ", rows);
  }

  private static String shown(Ballot ballot) {
    return ballot.equals(Ballot.ZERO) ? "\u2013" : name(ballot);
  }

  /** The document after the script has played. The page is in a frame, as wide as a phone. */
  private String domOf(long seed) throws IOException, InterruptedException {
    String script;
    try (InputStream in = getClass().getResourceAsStream("record.js")) {
      script = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
    script = script.replace("SEED", "" + seed).replace("CLICKS", "" + CLICKS);
    String page = new String(PaxosCommand.page(), StandardCharsets.UTF_8);
    page = page.replace("</body>\n</html>", "<script>" + script + "</script></body></html>");
    Path file =
        Files.writeString(
            directory.resolve("index.html"),
            """
            <!doctype html><body><iframe width="%d" height="800" srcdoc="%s"></iframe>
            <pre id="recorded"></pre></body>
            """
                .formatted(WIDTH, page.replace("&", "&amp;").replace("\"", "&quot;")));
    Path dom = directory.resolve("dom.html");
    Process browser =
        new ProcessBuilder(
                "chromium",
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--virtual-time-budget=3000",
                "--user-data-dir=" + directory.resolve("profile"),
                "--dump-dom",
                file.toUri().toString())
            .redirectOutput(dom.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      assertThat(browser.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS))
          .as("chromium ends within %d s", TIMEOUT_SECONDS)
          .isTrue();
    } finally {
      browser.descendants().forEach(ProcessHandle::destroyForcibly);
      browser.destroyForcibly();
    }
    return Files.readString(dom);
  }
}
