package ariadne.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.report.FindingCard.CardEvidence;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReportPageTest {
  private static final int MAX_BYTES = 3_000_000;
  private static final String HOSTILE = "</script><script>alert(1)</script>\u2028[[data]] & \"'";

  @Test
  void everyStyleVariableIsDefined() throws Exception {
    String page = ReportPage.of(empty());
    assertThat(
            Pattern.compile("var\\((--[a-z-]+)\\)").matcher(page).results().map(it -> it.group(1)))
        .isNotEmpty()
        .allMatch(name -> page.contains(name + ":"));
  }

  @Test
  void thePageLoadsNothing() throws Exception {
    for (VerdictKind kind : VerdictKind.values()) {
      String page = ReportPage.of(SampleReports.run(kind));
      Matcher links = Pattern.compile("https?://[^\\s\"'`)<,;]*").matcher(page);
      while (links.find()) {
        assertThat(links.group()).matches("https://d3js\\.org|http://www\\.w3\\.org/[0-9A-Za-z/]+");
      }
      assertThat(page).doesNotContain("@import", "src=\"", "<link", "url(\"", "fetch(\"");
    }
  }

  @Test
  void sectionsAreInOrder() throws Exception {
    String page = ReportPage.of(SampleReports.run(VerdictKind.INVALID));
    int index = 0;
    for (String next :
        List.of(
            "<h1>Not linearizable: key 7</h1>",
            "id=\"counterexample-title\"",
            "class=\"facts\"",
            "id=\"charts\"",
            "id=\"timeline\"",
            "id=\"faults\"",
            "id=\"chains\"",
            "id=\"run-it-again\"",
            "id=\"files\"")) {
      assertThat(page.indexOf(next, index)).as(next).isGreaterThan(index);
      index = page.indexOf(next, index);
    }
  }

  @Test
  void sectionsWithoutDataAreOmitted() throws Exception {
    String page = ReportPage.of(empty());
    assertThat(page)
        .doesNotContain(
            "id=\"counterexample-section\"", "id=\"chains\"", "id=\"run-it-again\"", "id=\"files\"")
        .contains("This test had no nemesis.");
  }

  @Test
  void textsAreEscaped() throws Exception {
    ReportData sample = SampleReports.run(VerdictKind.INVALID);
    OperationSpan hostile =
        new OperationSpan(
            1, HOSTILE, OperationOutcome.OK, 1, 2, HOSTILE, HOSTILE, HOSTILE, HOSTILE, HOSTILE);
    NodeState hostileState =
        new NodeState(HOSTILE, 1, 1, 1, HOSTILE, HOSTILE, 1, 1, HOSTILE, HOSTILE, 2);
    ReportData run =
        new ReportData(
            new TestTitle(HOSTILE, HOSTILE, 1, OptionalLong.of(1), HOSTILE),
            new TestRecord(
                Instant.EPOCH,
                60_000_000_000L,
                HOSTILE,
                List.of(HOSTILE),
                List.of(hostileFault()),
                List.of(new ElectedLeader(HOSTILE, 0)),
                List.of(hostileState),
                List.of(hostileState),
                new TimeSpan(0, 1),
                new Exercise(1, 1, false, 1, 1, 1, 0)),
            hostileVerdict(),
            Optional.of(
                new CounterexampleDrawing(
                    HOSTILE,
                    HOSTILE,
                    List.of(
                        new CounterexampleDrawing.DrawnOperation(
                            1, HOSTILE, HOSTILE, OperationOutcome.OK, 1, 2, true, false)),
                    List.of(),
                    1,
                    new MessageDrawing(
                        List.of(new DrawnMessage(HOSTILE, HOSTILE, HOSTILE, 1, 2, HOSTILE, 1)),
                        HOSTILE))),
            new TestFacts(
                1, 0, 0, 0, List.of(new TestFacts.CheckFact(HOSTILE, HOSTILE, 1, HOSTILE))),
            List.of(hostile),
            false,
            List.of(HOSTILE),
            List.of(HOSTILE),
            List.of(new FileLink(HOSTILE, HOSTILE)),
            new NodeFacts(
                List.of(hostileCard()),
                List.of(
                    new NodeFacts.ProcessRow(
                        HOSTILE, 0, Optional.of(1L), Optional.of(2L), HOSTILE)),
                List.of(
                    new NodeFacts.Downtime(HOSTILE, 1, 2, HOSTILE, SampleReports.look(HOSTILE)))),
            List.of(PhaseMark.workloadEnd(60_000_000_000L)),
            List.of(ScenarioViewsTest.attempt(HOSTILE, HOSTILE, HOSTILE, 0, 60)));
    String page = ReportPage.of(run);
    assertThat(page).doesNotContain("<script>alert");
    assertThat(scripts(page)).isEqualTo(scripts(ReportPage.of(sample)));
  }

  private static int scripts(String page) {
    return page.split("<script|</script", -1).length;
  }

  @Test
  void longValuesAreShortened() throws Exception {
    OperationSpan all =
        new OperationSpan(
            1, "read", OperationOutcome.OK, 1, 2, "k", "1 ".repeat(500_000), "n1", "", "");
    ReportData run = with(empty(), empty().title(), List.of(all));
    assertThat(ReportPage.of(run).getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(400_000);
  }

  @Tag("slow")
  @Test
  void aMillionOperationsMakeASmallPage() throws Exception {
    List<OperationSpan> million = new ArrayList<>();
    List<OperationSpan> minute = SampleReports.run(VerdictKind.VALID).operations();
    for (int i = 0; million.size() < 1_000_000; i++) {
      OperationSpan o = minute.get(i % minute.size());
      long later = 60_000_000_000L * (i / minute.size());
      million.add(
          new OperationSpan(
              o.process(),
              o.f(),
              o.outcome(),
              o.invokeNanos() + later,
              o.returnNanos() + later,
              o.key(),
              o.value(),
              o.node(),
              "" + i,
              o.error()));
    }
    ReportData valid = SampleReports.run(VerdictKind.VALID);
    ReportData run = with(valid, valid.title(), million);
    assertThat(ReportPage.of(run).getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(MAX_BYTES);
  }

  @Test
  void writingReplacesTheOldPageAndLeavesNoDraft(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("store/register/index.html");
    ReportPage.write(file, empty(), IncidentTimeline.NONE);
    ReportPage.write(file, SampleReports.run(VerdictKind.VALID), IncidentTimeline.NONE);
    assertThat(file).content().contains("<h1>Linearizable</h1>").endsWith("</html>\n");
    try (var files = Files.list(file.getParent())) {
      assertThat(files)
          .containsExactlyInAnyOrder(file, file.resolveSibling(IncidentTimeline.TEXT_FILE));
    }
  }

  @Test
  void linksAreRelative() throws Exception {
    ReportData run =
        empty(new FileLink("n1/a b#c.log", ""), new FileLink("javascript:alert(1)", ""));
    assertThat(ReportPage.of(run))
        .contains("href=\"./n1/a%20b%23c.log\"")
        .contains("href=\"./javascript:alert(1)\"");
  }

  static ReportData empty(FileLink... files) {
    return new ReportData(
        new TestTitle("nothing", "register", 0, OptionalLong.of(1), "0.1.0"),
        new TestRecord(
            Instant.EPOCH,
            1_000_000_000,
            "",
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            new TimeSpan(0, 0),
            new Exercise(0, 1, false, 0, 0, Exercise.UNKNOWN, 0)),
        new ReportVerdict(VerdictKind.UNKNOWN, "Unknown", "Nothing happened."),
        Optional.empty(),
        new TestFacts(0, 0, 0, TestFacts.NOT_SEARCHED, List.of()),
        List.of(),
        true,
        List.of(),
        List.of(),
        List.of(files),
        NodeFacts.NONE,
        List.of(PhaseMark.workloadEnd(1_000_000_000)),
        List.of());
  }

  static ReportData with(ReportData run, TestTitle title, List<OperationSpan> operations) {
    return new ReportData(
        title,
        run.test(),
        run.verdict(),
        run.counterexample(),
        run.facts(),
        operations,
        run.chainsAgree(),
        run.findings(),
        run.commands(),
        run.files(),
        run.nodes(),
        run.phases(),
        run.scenarios());
  }

  private static FindingCard hostileCard() {
    CardEvidence evidence = new CardEvidence(HOSTILE, List.of(HOSTILE), List.of(), List.of());
    List<FileLink> links = List.of(new FileLink(HOSTILE, HOSTILE));
    return new FindingCard(HOSTILE, HOSTILE, HOSTILE + ".", HOSTILE, evidence, HOSTILE, links);
  }

  private static FaultRecord hostileFault() {
    return new FaultRecord(
        HOSTILE,
        HOSTILE,
        HOSTILE,
        List.of(HOSTILE),
        HOSTILE,
        1,
        2,
        "",
        SampleReports.look(HOSTILE),
        HOSTILE,
        List.of(HOSTILE));
  }

  private static ReportVerdict hostileVerdict() {
    return new ReportVerdict(
        VerdictKind.INVALID,
        HOSTILE,
        HOSTILE,
        List.of(),
        new ReportVerdict.VerdictBrief(
            List.of(HOSTILE), List.of(NoteKind.WARNING.note(HOSTILE, HOSTILE)), HOSTILE));
  }
}
