package ariadne.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.report.IncidentTimeline.IncidentView;
import ariadne.chaos.report.TimelineEvent.EventRole;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the page in a headless browser and checks that everything is drawn. */
@Tag("browser")
@Tag("slow")
final class ReportPageBrowserTest {
  private static final int TIMEOUT_SECONDS = 60;

  /**
   * Functions for a page's script: the boxes of the counterexample's labels, and their overlaps.
   */
  private static final String OVERLAPS =
      """
      const labels = () => [...document
        .querySelectorAll("#counterexample text:not(.pill-text), #counterexample .pill")]
        .map(e => e.getBoundingClientRect());
      const overlaps = boxes => boxes.flatMap((a, i) => boxes.slice(i + 1)
        .filter(b => a.left < b.right - 1 && b.left < a.right - 1
          && a.top < b.bottom - 3 && b.top < a.bottom - 3)).length;
      """;

  @TempDir Path directory;

  @BeforeEach
  void requireBrowser() {
    boolean found = false;
    for (String place : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator)) {
      found |= Files.isExecutable(Path.of(place, "chromium"));
    }
    Assumptions.assumeTrue(found, "chromium is not on the PATH");
  }

  @Test
  void allChartsAreDrawnAndShareZoomAndCrosshair() throws Exception {
    String dom =
        domOf(
            withScript(
                ReportPage.of(SampleReports.run(VerdictKind.VALID)),
                """
                Charts.zoom(10, 24);
                Charts.redraw();
                setTimeout(() => {
                  const svg = document.querySelector("#chart-rate svg");
                  const box = svg.getBoundingClientRect();
                  svg.dispatchEvent(new PointerEvent("pointermove",
                    { clientX: box.left + box.width / 2, clientY: box.top + 60 }));
                  document.body.dataset.view = Charts.view().join();
                }, 300);
                """));
    assertThat(body(dom)).contains("data-ready=\"true\"").doesNotContain("data-error");
    assertThat(body(dom)).contains("data-view=\"10,24\"");
    for (String chart : List.of("latency", "quantiles", "rate", "nodes", "clocks")) {
      assertThat(count(dom, "id=\"chart-" + chart + "\"")).as(chart).isEqualTo(1);
    }
    assertThat(count(dom, "class=\"points ")).isBetween(3, 5);
    assertThat(count(dom, "class=\"quantile ")).isEqualTo(3);
    assertThat(count(dom, "class=\"band "))
        .as("four visible faults in four charts, and all eight in the strip")
        .isEqualTo(4 * 4 + 8);
    assertThat(count(dom, "class=\"lead\"")).isEqualTo(2);
    assertThat(count(dom, "class=\"down ")).isEqualTo(2);
    assertThat(count(dom, "class=\"op ")).isGreaterThan(100);
    assertThat(count(dom, "class=\"active\"")).as("values at the crosshair").isEqualTo(5);
    assertThat(count(dom, "n2 down (kill)")).isEqualTo(1);
    assertThat(count(dom, "class=\"offset\""))
        .as("three clocks had an offset; a line has a gap when its node was down")
        .isEqualTo(2 + 3 + 2);
  }

  private static FaultRecord clockFault(String node, long endNanos, String notReal) {
    List<String> nodes = List.of(node);
    FaultLook look = SampleReports.look("clock");
    return new FaultRecord("clock", "", node, nodes, "", 0, endNanos, notReal, look, "", nodes);
  }

  @Test
  void phasesLeadersAndIneffectiveFaultsAreDrawn() throws Exception {
    ReportData empty = ReportPageTest.empty();
    List<FaultRecord> faults =
        List.of(clockFault("n1", 100_000_000, ""), clockFault("n2", 200_000_000, "undone"));
    TestRecord test = empty.test();
    ReportData page =
        new ReportData(
            empty.title(),
            new TestRecord(
                test.start(),
                test.workedNanos(),
                "",
                List.of("n1", "n2"),
                faults,
                List.of(),
                List.of(),
                List.of(),
                test.unavailable(),
                test.exercise()),
            empty.verdict(),
            empty.counterexample(),
            empty.facts(),
            List.of(),
            true,
            List.of(),
            List.of(),
            List.of(),
            new NodeFacts(
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(new Leadership("n2", 0, 500_000_000, "1.2.3"))),
            List.of(PhaseMark.workloadEnd(600_000_000), PhaseMark.finalReads(900_000_000)),
            List.of());
    String dom = domOf(ReportPage.of(page));
    int start = dom.indexOf("id=\"chart-nodes\"");
    String chart = dom.substring(start, dom.indexOf("</figure>", start));
    assertThat(dom).contains(">workload ends<", ">final reads begin<");
    assertThat(count(chart, "class=\"phase\"")).isEqualTo(2);
    assertThat(chart).contains(">leads 1.2.3<", "C1 clock: n1", "C2 clock (no effect): n2");
    assertThat(count(chart, "class=\"tab earth\"")).isEqualTo(1);
    assertThat(count(chart, "class=\"tab earth ineffective\"")).isEqualTo(1);
    assertThat(count(dom, "badge earth ineffective")).isEqualTo(1);
  }

  @Test
  void aScenarioIsExplainedAndZoomedTo() throws Exception {
    String script =
        """
        const seen = document.body.dataset;
        const band = [...document.querySelectorAll("#scenario-band button")];
        const caption = () => document.querySelector("#scenario-band .caption").textContent;
        seen.names = band.map(b => b.textContent.length + b.className).join();
        band[0].click();
        seen.first = Charts.view() + " " + caption();
        document.querySelector(".faults [data-attempt='2']").click();
        Charts.redraw();
        seen.fromFault = [Charts.view(), document.activeElement === band[2], band[2].ariaCurrent];
        Charts.reset();
        Charts.redraw();
        seen.current = document.querySelectorAll("#scenario-band [aria-current]").length;
        seen.markup = document.querySelectorAll("u").length;
        """;
    String page = ReportPage.of(SampleReports.runWithScenarios(ScenarioViewsTest.ATTEMPTS));
    assertThat(body(domOf(withScript(page, script))))
        .contains(
            "data-names=\"5missed,11,5\"",
            "data-first=\"1.8,4.2 alone, at 2.0 s, did not happen: missed the leader. The leader",
            "data-from-fault=\"19,31,true,true\"",
            "data-current=\"0\"",
            "data-markup=\"0\"")
        .doesNotContain("data-error");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 12})
  void scenariosDoNotOverlapInANarrowBand(int stepSeconds) throws Exception {
    List<ScenarioAttempt> attempts =
        IntStream.iterate(1, at -> at < 60, at -> at + stepSeconds)
            .mapToObj(at -> ScenarioViewsTest.attempt("a-rather-long-name", "", "", at, at + 1))
            .toList();
    String script =
        """
        document.querySelector("main").style.width = "360px";
        Charts.redraw();
        const seen = document.body.dataset;
        const band = document.getElementById("scenario-band");
        const boxes = [...band.querySelectorAll("button")].map(b => b.getBoundingClientRect());
        seen.covered = overlaps(boxes);
        seen.cut = boxes.filter(b => b.right > band.getBoundingClientRect().right).length;
        seen.named = !band.querySelector("span[hidden]");
        """;
    String page = ReportPage.of(SampleReports.runWithScenarios(attempts));
    assertThat(body(domOf(withScript(page, OVERLAPS + script))))
        .contains("data-covered=\"0\"", "data-cut=\"0\"", "data-named=\"" + (stepSeconds > 2));
  }

  private static TimelineEvent line(long second, String node, String text, int series) {
    long nanos = second * 1_000_000_000;
    return new TimelineEvent(EventRole.LOG, List.of(node), nanos, nanos, text, 1, series, true);
  }

  private static TimelineEvent unplaced() {
    long open = TimelineEvent.UNBOUNDED_NANOS;
    return new TimelineEvent(EventRole.LOG, List.of("n2"), 40_000_000_000L, open, "e", 1, 5, false);
  }

  @Test
  void theIncidentTimelineIsWidenedSearchedAndPaged() throws Exception {
    IncidentTimeline timeline =
        new IncidentTimeline(
            List.of("n1", "n2"),
            "<b>two</b>",
            List.of(
                new IncidentView("<b>one</b>", 0, 0, new TimeSpan(0, 5_000_000_000L), Set.of(1)),
                new IncidentView(
                    "two", 0, 0, new TimeSpan(29_000_000_000L, 31_000_000_000L), Set.of(4))),
            List.of(
                line(1, "n2", "a1", 1),
                line(2, "n2", "a2", 1),
                line(3, "n1", "b", 2),
                line(7, "n1", "c", 3),
                line(30, "n1", "d</script><b>", 4),
                unplaced()),
            List.of(),
            List.of());

    String dom =
        domOf(
            withScript(
                ReportPage.of(SampleReports.run(VerdictKind.INVALID), timeline),
                """
                const control = name => document.getElementById("incident-" + name);
                const cells = () => [...document.querySelectorAll(".is-log > div")];
                const seen = [];
                const note = () => seen.push(cells().map(c => c.lastChild.data[0]).join(""));
                const column = document.querySelector(".is-head").lastChild;
                note();
                const left = element => element.getBoundingClientRect().left;
                seen.push(left(cells()[0]) === left(column));
                document.querySelector(".event button").click();
                note();
                for (const name of ["reset", "widen", "widen", "next", "previous"]) {
                  control(name).click();
                  note();
                }
                control("search").value = "SCRIPT";
                control("search").dispatchEvent(new Event("input"));
                note();
                seen.push(document.querySelectorAll("#incidents b").length);
                control("search").value = "N2";
                control("search").dispatchEvent(new Event("input"));
                note();
                seen.push(document.querySelector(".is-unplaced").textContent);
                document.body.dataset.seen = seen.join(" ");
                """));

    assertThat(body(dom))
        .contains("data-seen=\"a true aa a ab abc d a d 0 ae ?unplaced, after 40.000 s: e\"");
  }

  @Test
  void longLinesDoNotPushTheWrongAnswerOutOfTheFirstView() throws Exception {
    List<TimelineEvent> events = new ArrayList<>();
    IntStream.range(0, 40).forEach(i -> events.add(line(i, "n3", "word ".repeat(80), i)));
    long nanos = 40_000_000_000L;
    events.add(
        new TimelineEvent(EventRole.PROOF, List.of("n1"), nanos, nanos, "wrong", 1, 40, true));
    events.add(line(41, "n1", "hidden", 41));
    Set<Integer> key = IntStream.rangeClosed(0, 40).boxed().collect(Collectors.toSet());
    IncidentView view = new IncidentView("one", 0, nanos, new TimeSpan(0, 2 * nanos), key);
    IncidentTimeline timeline =
        new IncidentTimeline(
            List.of("n1", "n2", "n3"), "", List.of(view), events, List.of(), List.of());

    String dom =
        domOf(
            withScript(
                ReportPage.of(SampleReports.run(VerdictKind.INVALID), timeline),
                """
                const box = selector => document.querySelector(selector).getBoundingClientRect();
                document.body.dataset.seen = [
                  box(".is-proof").bottom <= box("#incident-rows").bottom,
                  box(".is-log").height < 2.5 * box(".is-proof").height].join(" ");
                """));

    assertThat(body(dom)).contains("data-seen=\"true true\"");
  }

  @Test
  void anEmptyRunIsDrawn() throws Exception {
    String body = body(domOf(ReportPage.of(ReportPageTest.empty())));
    assertThat(body).contains("data-ready=\"true\"").doesNotContain("data-error");
  }

  /** Uses a frame, since a browser window has a minimum width. */
  @Test
  void thePageFitsAPhone() throws Exception {
    String page = ReportFormatter.html(ReportPage.of(SampleReports.run(VerdictKind.INVALID)));
    String dom =
        domOf(
            """
            <!doctype html><body><iframe style="width:360px;height:800px"></iframe>
            <div id="page" hidden>%s</div><script>
            const frame = document.querySelector("iframe");
            frame.onload = () => {
              const page = frame.contentDocument;
              const root = page.documentElement;
              document.body.dataset.fits = root.scrollWidth <= root.clientWidth;
              document.body.dataset.ready = page.body.dataset.ready;
              document.body.dataset.operations = page.querySelectorAll(".operation").length;
              document.body.dataset.arrows = page.querySelectorAll(".arrow").length;
            };
            frame.srcdoc = document.getElementById("page").textContent;
            </script></body>
            """
                .formatted(page));
    assertThat(body(dom))
        .contains(
            "data-ready=\"true\"",
            "data-fits=\"true\"",
            "data-operations=\"3\"",
            "data-arrows=\"1\"");
  }

  @Test
  void labelsDoNotOverlapWhicheverProcessesRanTheOperations() throws Exception {
    String script =
        """
        document.querySelector("main").style.width = "1100px";
        const covered = [];
        for (const processes of ["111", "112", "121", "122", "123"]) {
          for (const at of [[0, 1, 2, 3, 4, 5], [0, 0.1, 0.62, 1.94, 1.967, 2.02]]) {
            Data.counterexample.operations.forEach((o, i) => Object.assign(o,
              { process: processes[i], start: at[2 * i], end: at[2 * i + 1] }));
            Counterexample.draw();
            if (overlaps(labels())) covered.push(processes + " at " + at);
          }
        }
        document.body.dataset.covered = covered.join("; ") || "none";
        """;
    String page = ReportPage.of(SampleReports.run(VerdictKind.INVALID));
    assertThat(body(domOf(withScript(page, OVERLAPS + script)))).contains("data-covered=\"none\"");
  }

  @Test
  void allClocksShareAScale() throws Exception {
    String script =
        """
        const skewed = Data.clocks.filter(c => c.samples.some(s => Math.abs(s.millis) >= 1));
        const lines = [...document.querySelectorAll("#chart-clocks .offset")];
        const scales = skewed.flatMap(c => c.segments).flatMap((segment, i) => {
          const [low, high] = d3.extent(segment, s => s.millis);
          return high > low + 1 ? [lines[i].getBBox().height / (high - low)] : [];
        });
        document.body.dataset.shared = scales.length > 2 && d3.max(scales) < 1.2 * d3.min(scales);
        """;
    String page = ReportPage.of(SampleReports.run(VerdictKind.VALID));
    assertThat(body(domOf(withScript(page, script)))).contains("data-shared=\"true\"");
  }

  @ParameterizedTest
  @ValueSource(ints = {360, 1100})
  void longValuesDoNotOverlapInTheCounterexample(int width) throws Exception {
    String page = ReportPage.of(SampleReports.run(VerdictKind.INVALID));
    String data = "\"text\":\"";
    assertThat(page).contains(data + "write 8\"", data + "read 5\"");
    String dom =
        domOf(
            withScript(
                page.replace(
                        data + "write 8\"",
                        data + "cas " + "5".repeat(60) + " to " + "8 ".repeat(30) + "\"")
                    .replace(data + "read 5\"", data + "read of " + "5".repeat(60) + "\""),
                OVERLAPS
                    + """
                    document.querySelector("main").style.width = "%dpx";
                    Counterexample.draw();
                    const boxes = labels();
                    const svg = document.querySelector("#counterexample svg")
                      .getBoundingClientRect();
                    document.body.dataset.labels = boxes.length;
                    document.body.dataset.covered = overlaps(boxes);
                    document.body.dataset.cut = boxes
                      .filter(b => b.left < svg.left - 1 || b.right > svg.right + 1).length;
                    """
                        .formatted(width)));
    assertThat(body(dom))
        .contains("data-covered=\"0\"", "data-cut=\"0\"")
        .containsPattern("data-labels=\"\\d+\"")
        .doesNotContain("data-labels=\"0\"");
  }

  @ParameterizedTest
  @ValueSource(ints = {320, 1100})
  void aCycleHasAnArrowAndAReasonForEachDependency(int width) throws Exception {
    String dom =
        domOf(
            withScript(
                ReportPage.of(SampleReports.runWithCycle()),
                """
                document.querySelector("main").style.width = "%dpx";
                Counterexample.draw();
                const svg = document.querySelector("#counterexample svg");
                const frame = svg.getBoundingClientRect();
                const boxes = [...svg.querySelectorAll("tspan, .operation rect")]
                  .map(e => e.getBoundingClientRect());
                document.body.dataset.arrows = svg.querySelectorAll(".arrow").length;
                document.body.dataset.reasons = svg.querySelectorAll(".reason").length;
                document.body.dataset.covered = boxes.flatMap((a, i) => boxes.slice(i + 1)
                  .filter(b => a.left < b.right - 1 && b.left < a.right - 1
                    && a.top < b.bottom - 3 && b.top < a.bottom - 3)).length;
                document.body.dataset.cut = boxes.filter(b => b.left < frame.left
                  || b.right > frame.right || b.bottom > frame.bottom).length;
                """
                    .formatted(width)));
    assertThat(body(dom))
        .contains(
            "data-arrows=\"3\"", "data-reasons=\"3\"", "data-covered=\"0\"", "data-cut=\"0\"");
    assertThat(count(dom, "class=\"op ok wrong\"")).as("A, in the timeline").isEqualTo(1);
  }

  /** Programs may say much, and there may be many of them. */
  @ParameterizedTest
  @ValueSource(ints = {360, 1100})
  void messagesAreDrawnWithTheirTexts(int width) throws Exception {
    List<DrawnMessage> messages = new ArrayList<>();
    for (int i = 0; i < 25; i++) {
      String text = i % 2 == 0 ? "<b>gossip</b> " + "1234567890 ".repeat(150) : "ok";
      messages.add(
          new DrawnMessage(
              "n" + i,
              i == 3 ? "n3" : "process 7",
              text,
              20_000_000_000L + i * 1_000_000,
              20_010_000_000L + i * 1_000_000,
              i == 4 ? "the link was cut" : "",
              1));
    }
    String dom =
        domOf(
            withScript(
                ReportPage.of(SampleReports.runWithMessages(messages)),
                """
                document.querySelector("main").style.width = "%dpx";
                Messages.draw();
                const svg = document.querySelector("#messages svg");
                const frame = svg.getBoundingClientRect();
                const seen = document.body.dataset;
                seen.ways = svg.querySelectorAll(".way").length;
                seen.crosses = svg.querySelectorAll(".cross").length;
                seen.cut = [...svg.querySelectorAll("text")].map(e => e.getBoundingClientRect())
                  .filter(b => b.left < frame.left - 1 || b.right > frame.right + 1).length;
                seen.bold = document.querySelectorAll("#messages b").length;
                """
                    .formatted(width)));
    assertThat(body(dom))
        .contains(
            "data-ready=\"true\"",
            "data-ways=\"25\"",
            "data-crosses=\"1\"",
            "data-cut=\"0\"",
            "data-bold=\"0\"")
        .doesNotContain("data-error");
  }

  private static StorePage.StoredRow stored(int day, String database, VerdictKind verdict) {
    return new StorePage.StoredRow(
        "register-" + database + "/day " + day,
        true,
        "register",
        database,
        day == 8 ? "failover" : "classic",
        "2026-12-%02dT12:00:00.5".formatted(day),
        verdict,
        3,
        OptionalLong.of(Long.MAX_VALUE),
        Optional.of(new StorePage.RowFigures(Map.of("kill", day), 2_520_000_000L, 60, 1000, 0.5)),
        "Key <b>: lost");
  }

  @ParameterizedTest
  @ValueSource(ints = {390, 1100})
  void allTestsAreSortedFilteredAndCompared(int width) throws Exception {
    List<StorePage.StoredRow> tests =
        List.of(
            stored(9, "redis", VerdictKind.INVALID),
            stored(8, "mykv", VerdictKind.VALID),
            stored(2, "redis", VerdictKind.VALID),
            stored(1, "mykv", VerdictKind.UNKNOWN));
    String page = ReportFormatter.html(withScript(StorePage.of(tests, 0), USE_STORE));
    String dom =
        domOf(
            """
            <!doctype html><body><iframe style="width:%dpx;height:800px"></iframe>
            <div id="page" hidden>%s</div><script>
            const frame = document.querySelector("iframe");
            frame.onload = () => Object.assign(document.body.dataset,
              frame.contentDocument.body.dataset);
            frame.srcdoc = document.getElementById("page").textContent;
            </script></body>
            """
                .formatted(width, page));
    assertThat(body(dom))
        .contains(
            "data-ready=\"true\"",
            "data-fits=\"true\"",
            "data-news=\"Since yesterday: 1 test, 1 invalid; register on redis was valid and is"
                + " invalid.\"",
            "data-order=\"9 8 2 1\"",
            "data-by-database=\"mykv mykv redis redis\"",
            "data-found=\"1\"",
            "data-recent=\"1\"",
            "data-pair=\"2\"",
            "data-focus=\"true,true\"",
            "data-words=\"2,1\"",
            "data-remembered=\"failover\"",
            "data-link=\"register-redis/day%209/index.html\"");
  }

  /** What a visitor does, with the page's answers as attributes of its body. */
  private static final String USE_STORE =
      """
      const seen = document.body.dataset;
      const cells = n => [...document.querySelectorAll(`.tests tbody td:nth-child(${n})`)]
        .map(cell => cell.textContent);
      const type = (id, change) => {
        Object.assign(document.getElementById(id), change);
        document.getElementById(id).dispatchEvent(new Event("input"));
      };
      Store.showAt(Date.parse("2026-12-10T00:00"));
      const root = document.documentElement;
      seen.fits = root.scrollWidth <= root.clientWidth;
      seen.news = document.getElementById("news").textContent;
      seen.order = cells(5).map(text => text.replace("kill ", "")).join(" ");
      seen.link = document.querySelector(".tests a").getAttribute("href");
      document.querySelectorAll(".tests th button")[1].click();
      seen.byDatabase = cells(3).join(" ");
      type("words", { value: "REDIS lost" });
      type("verdict", { value: "invalid" });
      seen.found = cells(2).length;
      type("words", { value: "" });
      type("verdict", { value: "" });
      type("recent", { checked: true });
      seen.recent = cells(2).length;
      type("recent", { checked: false });
      document.querySelectorAll(".tests input")[0].click();
      document.querySelectorAll(".tests input")[3].click();
      seen.pair = document.querySelectorAll("#pair tr:first-child td").length;
      seen.focus = [".tests th button", ".tests input"].map(selector => {
        const control = document.querySelector(selector);
        control.focus();
        control.click();
        return document.activeElement === control;
      });
      seen.words = ["valid", "failover"].map(value => {
        type("words", { value });
        return cells(2).length;
      });
      seen.remembered = history.state.words;
      """;

  private static String withScript(String page, String script) {
    return page.replace("</body>\n</html>", "<script>" + script + "</script></body></html>");
  }

  /** The document after the scripts of the page have run. */
  private String domOf(String page) throws Exception {
    Path file = Files.writeString(directory.resolve("index.html"), page);
    Path dom = directory.resolve("dom.html");
    List<String> command =
        new ArrayList<>(
            List.of(
                "chromium",
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--window-size=1280,900",
                "--virtual-time-budget=3000",
                "--user-data-dir=" + directory.resolve("profile"),
                "--dump-dom",
                file.toUri().toString()));
    Process browser =
        new ProcessBuilder(command)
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

  private static String body(String dom) {
    int start = dom.indexOf("<body");
    assertThat(start).as("the output of chromium has a body").isNotNegative();
    return dom.substring(start, dom.indexOf('>', start) + 1);
  }

  private static int count(String dom, String what) {
    return dom.split(Pattern.quote(what), -1).length - 1;
  }
}
