package ariadne.chaos.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.CheckSettings;
import ariadne.checker.generate.HistoryGenerator;
import ariadne.checker.generate.TransactionGenerator;
import ariadne.checker.history.HistoryWriter;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives the page histories in a browser, and compares its answers with those of this JVM. */
@Tag("browser")
@Tag("slow")
final class CheckPageBrowserTest {
  private static final CheckSettings NONE = new CheckSettings(null, null, false, null);

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"chromium", "firefox-esr"})
  void theBrowserSaysWhatTheJvmSays(String browser) throws Exception {
    long seed = Long.getLong("ariadne.seed", new SplittableRandom().nextLong());
    System.out.println("CheckPageBrowserTest: -Dariadne.seed=" + seed);
    Map<String, byte[]> files = stored();
    assertThat(files).hasSizeGreaterThan(10);
    files.putAll(generated(seed));
    try (BrowserAtWork page = BrowserAtWork.open(browser, directory, files)) {
      List<String> kinds = new ArrayList<>();
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        String name = file.getKey();
        List<String> expected = CheckPage.check(file.getValue(), name, NONE).text();
        assertThat(withoutTimes(page.answer(name)))
            .as("%s, seed %d", name, seed)
            .isEqualTo(withoutTimes(String.join("\n", expected)));
        kinds.add(page.kind(name));
        assertThat(name)
            .satisfiesAnyOf(
                known -> assertThat(known).startsWith("generated"),
                known -> assertThat(known).startsWith(page.kind(known)));
      }
      assertThat(kinds).contains("valid", "invalid", "refused");
    }
  }

  private static String withoutTimes(String text) {
    return text.replaceAll("\\(\\d+\\.\\d\\d s\\)", "");
  }

  /** Small files. Each name begins with the verdict. */
  private static Map<String, byte[]> stored() throws Exception {
    Map<String, byte[]> files = new LinkedHashMap<>();
    Path folder = Path.of(CheckPageBrowserTest.class.getResource("histories").toURI());
    try (Stream<Path> all = Files.list(folder)) {
      for (Path file : all.sorted().toList()) {
        files.put(file.getFileName().toString(), Files.readAllBytes(file));
      }
    }
    return files;
  }

  /** A hundred: registers with few values and many, and transactions; half have a wrong answer. */
  private static Map<String, byte[]> generated(long seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    Map<String, byte[]> files = new LinkedHashMap<>();
    for (int i = 0; i < 100; i++) {
      List<Op> ops =
          switch (i % 4) {
            case 0 -> new HistoryGenerator(random.nextLong(), 2, 3, 20, 3, 100).ops();
            case 1 -> new HistoryGenerator(random.nextLong(), 1, 4, 30, 2, 0).ops();
            case 2 -> new HistoryGenerator(random.nextLong(), 5, 5, 300, 0, 50).ops();
            default ->
                new TransactionGenerator(random.nextLong(), 4, 40, i % 8 == 3 ? 20 : -1).ops();
          };
      if (i % 8 < 3) {
        ops = withOtherRead(ops, random);
      }
      String text = ops.stream().map(HistoryWriter::line).collect(Collectors.joining("\n"));
      files.put("generated-" + i + ".edn", text.getBytes(UTF_8));
    }
    return files;
  }

  /** One read returns what another had returned. */
  private static List<Op> withOtherRead(List<Op> ops, SplittableRandom random) {
    List<Op> reads =
        ops.stream().filter(op -> op.type() == OpType.OK && op.f().equals("read")).toList();
    if (reads.isEmpty()) {
      return ops;
    }
    Op changed = reads.get(random.nextInt(reads.size()));
    Object value = reads.get(random.nextInt(reads.size())).value();
    return HistoryGenerator.withoutPositions(ops).stream()
        .map(op -> op.index() == changed.index() ? op.withKey(op.key(), value) : op)
        .toList();
  }
}
