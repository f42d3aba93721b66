package ariadne.chaos.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.TestFixture;
import ariadne.chaos.lab.DataDisks;
import ariadne.chaos.local.LocalLabChoice;
import ariadne.chaos.page.CounterexampleOperations;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.report.CounterexampleDrawing.Arrow;
import ariadne.chaos.report.CounterexampleDrawing.DrawnOperation;
import ariadne.chaos.runner.WholeTest;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.Contract;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.HistoryReader;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.command.BadInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files that a test writes to its directory. */
final class StoredFilesTest {
  @TempDir Path store;

  @Test
  void resultsHaveTheKeysOfJepsen() throws Exception {
    Path directory = write(TestFixture.valid());
    Path file = directory.resolve("results.edn");
    assertThat(Files.readString(file)).startsWith("{:valid? true");
    Map<?, ?> results = (Map<?, ?>) Edn.parse(Files.readString(file));
    assertThat(part(results, "stats"))
        .containsEntry(Keyword.of("count"), 5L)
        .containsEntry(Keyword.of("ok-count"), 3L)
        .containsEntry(Keyword.of("fail-count"), 1L)
        .containsEntry(Keyword.of("info-count"), 1L);
    assertThat(results.get(Keyword.of("longest-silence-nanos"))).isEqualTo(TestFixture.SECOND);
    assertThat((List<?>) results.get(Keyword.of("nemesis"))).hasSize(3);
    assertThat(HistoryReader.read(directory.resolve("history.edn")).size()).isEqualTo(10);
    assertThat(directory.resolve("n2/chain.edn")).content().startsWith("{:height 1");
  }

  @Test
  void resultsAndPageSayHowMuchWasServed() throws Exception {
    Path directory = write(TestFixture.valid().thatServedTooLittle());
    String text = Files.readString(directory.resolve("results.edn"));
    assertThat(text).startsWith("{:valid? :unknown");
    Map<?, ?> results = (Map<?, ?>) Edn.parse(text);
    assertThat(results.get(Keyword.of("why"))).isEqualTo("availability was too low");
    assertThat(part(results, "exercised"))
        .containsEntry(Keyword.of("served-share"), 0.05)
        .containsEntry(Keyword.of("majority-share"), 0.9)
        .containsEntry(Keyword.of("elections"), 2L)
        .containsEntry(Keyword.of("restarts"), 1L)
        .containsEntry(Keyword.of("faults-that-met-a-write"), 1L);
    assertThat(directory.resolve("index.html"))
        .content()
        .contains("availability was too low", "<b>5 %</b>");
  }

  @Test
  void thePageShowsTheCheckThatDecided() throws Exception {
    TestFixture repeated =
        TestFixture.of("register")
            .ok(1, "n1", "write", 7, "1")
            .ok(2, "n1", "write", 7, "1")
            .ok(3, "n1", "read", 7, "1");
    assertThat(write(repeated).resolve("index.html"))
        .content()
        .contains("<dt>zones</dt><dd>undecided", "<b>passed</b><span>check of the history");
  }

  @Test
  void resultsAndPageHaveTheCounterexample() throws Exception {
    Path directory = write(TestFixture.stale());
    Map<?, ?> results = (Map<?, ?>) Edn.parse(Files.readString(directory.resolve("results.edn")));
    assertThat(results.keySet().iterator().next()).isEqualTo(Keyword.of("valid?"));
    assertThat(results.get(Keyword.of("valid?"))).isEqualTo(false);
    assertThat((String) part(results, "counterexample").get(Keyword.of("sentence")))
        .contains("by process 1 returned 1; but process 0 had replaced it");
    assertThat(directory.resolve("index.html"))
        .content()
        .contains("<h1>Not linearizable: key 7</h1><p class=\"lead\">Lost write: n1 ")
        .containsOnlyOnce("by process 1 returned 1; but process 0 had replaced it");
  }

  @Test
  void thePageHasWhatTheNodesLoggedAroundTheCounterexample() throws Exception {
    Path directory =
        write(
            TestFixture.stale(),
            "2026-11-23 11:59:58.500 INFO  long before the first write",
            "2026-11-23 12:00:04.900 INFO  serves <b>reads</b>",
            "    from a cache",
            "2026-11-23 12:00:09.000 INFO  long after the read");
    assertThat(directory.resolve("index.html"))
        .content()
        .doesNotContain("n2 was leader") // Its last sample as the leader is at 3 s.
        .contains("from a cache")
        .doesNotContain("<b>reads");

    assertThat(directory.resolve("timeline.txt"))
        .content()
        .containsPattern("4.900 n1 .*INFO  serves <b>reads</b>")
        .containsPattern("4.900 n1 .*from a cache")
        .doesNotContain("long before", "long after");
  }

  @Test
  void aCycleOfTransactionsIsToldAndDrawn() throws Exception {
    JudgedTest result = TestFixture.missedUpdate().result(store);
    TestSummary summary = new TestSummary(result);
    assertThat(summary.headline()).isEqualTo("Not strictly serializable: lost update");
    assertThat(summary.sentence()).contains("process 0", "process 1", "(lost update).");
    CounterexampleOperations drawn =
        new CounterexampleOperations(
            result.counterexample().orElseThrow(),
            result.analysis().history(),
            SequentialModel.LIST_APPEND);
    assertThat(drawn.operations())
        .extracting(DrawnOperation::text)
        .containsExactlyInAnyOrder(
            "read key 7 → nil, append 1 to key 7", "read key 7 → nil, append 2 to key 7");
    assertThat(drawn.arrows()).hasSize(2).noneMatch(arrow -> arrow.reason().isEmpty());
    assertThat(drawn.arrows())
        .extracting(Arrow::from, Arrow::to)
        .contains(tuple(0, 1), tuple(1, 0));
  }

  @Test
  void theDrawingHasTheWritesOfBothValues() throws Exception {
    JudgedTest result = TestFixture.staleByAnotherProcess().result(store);
    Counterexample counterexample = result.analysis().report().counterexample().orElseThrow();
    assertThat(counterexample.operations())
        .extracting(CallFormatter::call)
        .doesNotContain("write of 1 by process 0");
    List<DrawnOperation> operations =
        new CounterexampleOperations(
                counterexample, result.analysis().history(), SequentialModel.CAS_REGISTER)
            .operations();
    assertThat(operations)
        .extracting(DrawnOperation::text)
        .startsWith("write of 1")
        .contains("write of 2")
        .endsWith("read of 1");
    assertThat(operations).filteredOn(DrawnOperation::wrong).containsExactly(operations.getLast());
  }

  @Test
  void theArrowStartsAtTheOperationThatTheSentenceNames() throws Exception {
    assertArrow(TestFixture.staleThoughSeen(), "had already seen its successor 2", "read of 2");
    assertArrow(TestFixture.staleThoughSeenLater(), "had replaced it with 2", "write of 2");
  }

  private void assertArrow(TestFixture run, String words, String from) throws Exception {
    JudgedTest result = run.result(store);
    Counterexample counterexample = result.analysis().report().counterexample().orElseThrow();
    assertThat(counterexample.sentence()).contains(words);
    CounterexampleOperations drawn =
        new CounterexampleOperations(
            counterexample, result.analysis().history(), SequentialModel.CAS_REGISTER);
    List<String> texts = drawn.operations().stream().map(DrawnOperation::text).toList();
    assertThat(texts).contains("write of 2", "read of 2");
    assertThat(drawn.arrows())
        .singleElement()
        .satisfies(arrow -> {
          assertThat(texts.get(arrow.from())).isEqualTo(from);
          assertThat(texts.get(arrow.to())).isEqualTo("read of 1");
        });
  }

  @Test
  void aFailedReadDoesNotShowNil() throws Exception {
    String page =
        Files.readString(write(TestFixture.staleByAnotherProcess()).resolve("index.html"));
    assertThat(page).contains("\"timed out\"").doesNotContain("\"nil\"");
  }

  @Test
  void aCrashMakesALinearizableHistoryInvalid() throws Exception {
    Path directory = write(TestFixture.valid().crashed("the <log> has a gap"));
    assertThat(directory.resolve("results.edn")).content().startsWith("{:valid? false");
    Map<?, ?> results = (Map<?, ?>) Edn.parse(Files.readString(directory.resolve("results.edn")));
    assertThat(part(results, "counterexample"))
        .containsEntry(Keyword.of("kind"), "unexplained-exit");
    assertThat((List<?>) results.get(Keyword.of("crashes"))).hasSize(1);
    assertThat(Edn.print(results.get(Keyword.of("findings"))))
        .contains(":kind :crash", ":standing :proved", ":nodes [\"n2\"]");
    assertThat(directory.resolve("index.html"))
        .content()
        .contains(
            "<h1>Invalid</h1>", "Processes and log of n2", "starting\nthe &lt;log&gt; has a gap")
        .contains("\"kind\":\"exited with code 3\"")
        .as("the kill of n2 was ordered, and never observed")
        .doesNotContain("killed by the lab");
    assertThat(RunResult.read(directory).findings().getFirst().tags()).contains("unexplained-exit");
  }

  @Test
  void thePageShowsVerdictFaultsAndCommand() throws Exception {
    Path directory = write(TestFixture.valid());
    String page = Files.readString(directory.resolve("index.html"));
    assertThat(page)
        .contains(
            "<h1>Linearizable</h1>",
            "cut by hand",
            "<dt>not tested</dt>",
            "<dt>witness</dt>",
            "timed out",
            "no leader",
            "the lab &quot;paper&quot;")
        .as("an election that overlaps a fault is not its effect")
        .doesNotContain("new leader n");
    assertThat(page.replaceAll("</?span>", "")).contains("./ariadne test --workload register");
  }

  @Test
  void theCommandsOfThePageCanBePasted() throws Exception {
    store = store.resolve("my tests");
    Path directory = write(TestFixture.valid());
    assertThat(Files.readString(directory.resolve("index.html")).replaceAll("</?span>", ""))
        .contains("./ariadne check &#39;" + directory + "/history.edn&#39;");
  }

  @Test
  void allLinkedFilesExist() throws Exception {
    Path directory = write(TestFixture.valid());
    String page = Files.readString(directory.resolve("index.html"));
    for (String name : List.of("history.edn", "results.edn", "test.edn", "n1/chain.edn")) {
      assertThat(page).contains(name);
      assertThat(directory.resolve(name)).isRegularFile();
    }
  }

  @Test
  void testEdnHasTheCommandThatRepeatsTheTest() throws Exception {
    Map<?, ?> test =
        (Map<?, ?>) Edn.parse(Files.readString(write(TestFixture.valid()).resolve("test.edn")));
    assertThat(test.get(Keyword.of("command"))).isEqualTo(TestFixture.PLAN.command());
    assertThat(test.get(Keyword.of("seed"))).isEqualTo(42L);
    assertThat(test.get(Keyword.of("nodes"))).isEqualTo(TestFixture.NODES);
    assertThat(test.get(Keyword.of("lab"))).isEqualTo("proxy");
  }

  @Test
  void theIndexHasAllTests() throws Exception {
    Path directory = write(TestFixture.stale());
    Files.createSymbolicLink(store.resolve("latest"), store.relativize(directory));
    Files.createDirectories(store.resolve("register/unfinished"));
    Files.writeString(
        Files.createDirectories(store.resolve("other/broken")).resolve("results.edn"), "{");
    Path odd = Files.createDirectories(store.resolve("other/odd"));
    Files.writeString(odd.resolve("results.edn"), "{}");
    Files.writeString(odd.resolve("test.edn"), "{:name \"a\" :workload \"register\"}");
    StoredTests.writeIndex(store);
    assertThat(Files.readString(store.resolve("index.html")))
        .containsOnlyOnce("\"directory\":\"" + store.relativize(directory) + "\"")
        .contains(
            "\"verdict\":\"invalid\"", "\"database\":\"Ariadne\"", "returned 1; but process 0")
        .contains("other/broken\"", "other/odd\"", "has no readable result")
        .doesNotContain("unfinished\"");
  }

  @Test
  void theIndexHasTheNumbersOfTheReport() throws Exception {
    Path directory = write(TestFixture.valid());
    Files.writeString(directory.resolve("rounds.edn"), "{:worked-nanos 2520000000}\n");
    Path results = directory.resolve("results.edn");
    Files.writeString(
        results, Files.readString(results).replaceFirst("(:available-share) [0-9.]+", "$1 0.996"));
    StoredTests.writeIndex(store);
    assertThat(store.resolve("index.html"))
        .content()
        .contains("\"length\":\"2.52 s of ", "\"available\":\"99 %\"");
  }

  @Test
  void aTestThatDidNotStartIsListedAndLinksItsLog() throws Exception {
    StoreDirectory directory = new StoreDirectory(write(TestFixture.valid()));
    Files.writeString(Files.createDirectories(directory.file("n1")).resolve("node.log"), "boom");
    new TestFiles(TestFixture.PLAN, directory)
        .writeBriefly(
            UnfinishedRun.result(
                "test", directory.path(), "n1 exited", List.of(), Optional.empty()));
    StoredTests.writeIndex(store);
    assertThat(store.resolve("index.html"))
        .content()
        .contains("\"verdict\":\"unknown\"", "\"figures\":null", "n1 exited");
    assertThat(directory.file("index.html"))
        .content()
        .contains("<title>" + TestFixture.PLAN.testName(), "href=\"./n1/node.log\"")
        .doesNotContain("Coverage");
  }

  @ParameterizedTest
  @CsvSource({
    "flood, --maelstrom /flood.py, nil, flood",
    "redis, --image redis:8, nil, redis",
    "h2, --client jdbc:h2:mem:x, nil, h2",
    "stale, --mutant stale, \"stale\", Ariadne stale"
  })
  void theIndexNamesTheDatabase(String name, String options, String mutant, String label)
      throws Exception {
    Path file = write(TestFixture.valid()).resolve("test.edn");
    Files.writeString(
        file,
        Files.readString(file)
            .replaceFirst(":name\\s+\"register", "$0-" + name)
            .replaceFirst(":mutant\\s+nil", ":mutant " + mutant)
            .replaceFirst(":options\\s+\"", "$0 " + options));
    StoredTests.writeIndex(store);
    assertThat(store.resolve("index.html")).content().contains("\"database\":\"" + label + "\"");
  }

  @Test
  void aStoreThatCannotBeWrittenIsBadInput() throws Exception {
    Path file = Files.writeString(store.resolve("file"), "mine");
    TestSpec plan = TestFixture.plan("register", 3, 5, 100, 2, List.of(), file, Contract.NONE);
    assertThatThrownBy(() ->
            new WholeTest(
                    plan, new VerdictPrinter(TestOutput.plain(System.out), false), stored -> {})
                .run(LocalLabChoice.of("proxy").factory(null, DataDisks.ORDINARY), null))
        .isInstanceOf(BadInput.class)
        .hasMessage(
            "the store can't be written: "
                + file
                + " is a file, not a directory; choose another with --store");
    assertThat(file).hasContent("mine");
  }

  /**
   * @param log of the first node
   */
  private Path write(TestFixture run, String... log) throws Exception {
    LocalDateTime now = LocalDateTime.of(2026, 11, 23, 12, 0);
    StoreDirectory directory = StoreDirectory.create(store, "register", now);
    for (String node : TestFixture.NODES) {
      Files.createDirectories(directory.file(node));
    }
    Files.write(directory.file("n1/node.log"), List.of(log));
    TestFiles files = new TestFiles(TestFixture.PLAN, directory);
    files.write(now, LocalLabChoice.of("proxy").factory(null, DataDisks.ORDINARY));
    JudgedTest judged = run.result(directory.path());
    new JournalFile(directory.path(), judged.recorded().journal(), index -> judged.recorded().ops())
        .end();
    files.prepare(judged, List.of()).write().run();
    return directory.path();
  }

  @SuppressWarnings("unchecked")
  private static Map<Object, Object> part(Map<?, ?> map, String name) {
    return (Map<Object, Object>) map.get(Keyword.of(name));
  }
}
