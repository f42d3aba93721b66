package ariadne.chaos.report;

import static ariadne.chaos.report.ReportFormatter.count;
import static ariadne.chaos.report.ReportFormatter.counted;
import static ariadne.chaos.report.ReportFormatter.html;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** The head of the page as HTML: the verdict, the counterexample if there is one, the numbers. */
final class PageHead {
  private static final DateTimeFormatter MINUTES =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneId.systemDefault());

  private PageHead() {}

  static String title(ReportData page) {
    return html(page.verdict().headline() + " · " + page.title().test() + " · Ariadne");
  }

  static String verdict(ReportData page) {
    TestTitle title = page.title();
    TestRecord test = page.test();
    StringJoiner details =
        new StringJoiner("</li><li>", "<ul class=\"test-details\"><li>", "</li></ul>");
    details.add(html(title.workload()));
    details.add(ReportFormatter.duration(test.workedNanos()));
    details.add(
        "<span title=\""
            + html(String.join(", ", test.nodes()))
            + "\">"
            + counted(test.nodes().size(), "node")
            + "</span>");
    details.add(counted(title.clients(), "client"));
    title.seed().ifPresent(seed -> details.add("seed " + seed));
    details.add(html(MINUTES.format(test.start())));
    details.add(html(test.lab()));
    return VerdictHead.verdict(page.verdict(), title.test(), details.toString());
  }

  static String counterexample(ReportData page) {
    return page.counterexample()
        .map(drawing ->
            VerdictHead.counterexample(drawing, page.verdict().sentence(), context(page, drawing))
                + drawing.messages().html())
        .orElse("");
  }

  private static String context(ReportData page, CounterexampleDrawing drawing) {
    return drawing.operations().isEmpty()
        ? ""
        : OperationContext.of(drawing.mainOperation(), page.test(), page.leaderships()).text();
  }

  static String facts(ReportData page) {
    TestFacts facts = page.facts();
    StringBuilder tiles = new StringBuilder();
    tile(tiles, count(facts.ok()), "ok", "ok: took effect");
    tile(tiles, count(facts.failed()), "fail", failed(page));
    tile(tiles, count(facts.indeterminate()), "info", indeterminate(facts));
    Exercise exercise = page.test().exercise();
    if (exercise.isMeasured()) {
      tile(tiles, Exercise.percent(exercise.availableShare()), "", "of the time available");
    }
    outages(tiles, page.test());
    List<FaultRecord> real =
        page.test().faults().stream().filter(it -> it.notReal().isEmpty()).toList();
    int idle = page.test().faults().size() - real.size();
    tile(
        tiles,
        count(real.size()),
        "",
        faults(real, exercise)
            + (idle == 0 ? "" : "; " + count(idle) + " more had no observed effect"));
    if (exercise.isMeasured()) {
      recoveries(tiles, exercise);
    }
    if (!facts.checks().isEmpty()) {
      tile(tiles, html(facts.checks().getFirst().outcome()), "", "check of the history");
    }
    return "<section class=\"facts\" aria-label=\"Numbers\">\n"
        + tiles
        + "</section>\n"
        + checkDetails(facts.checks());
  }

  private static void recoveries(StringBuilder tiles, Exercise exercise) {
    if (exercise.elections() == Exercise.UNKNOWN) {
      tile(
          tiles,
          count(exercise.restarts()),
          "",
          exercise.restarts() == 1 ? "node restart" : "node restarts");
    } else {
      tile(
          tiles,
          count(exercise.elections()),
          "",
          (exercise.elections() == 1 ? "leader change" : "leader changes")
              + " seen, from any cause; "
              + counted(exercise.restarts(), "node restart"));
    }
  }

  /** The longest outage, and the long ones of single kinds of operation. */
  private static void outages(StringBuilder tiles, TestRecord test) {
    StringJoiner text = new StringJoiner("; ");
    String start = ", from " + ReportFormatter.time(test.unavailable().startNanos(), 1);
    text.add(test.outageLabel() + (test.outageNanos() > 0 ? start + test.outageEnd() : ""));
    test.exercise().silences().forEach(it -> text.add(it.words()));
    if (!test.longerGap().isEmpty()) {
      text.add(test.longerGap());
    }
    tile(tiles, ReportFormatter.duration(test.outageNanos()), "", html(text.toString()));
  }

  private static void tile(StringBuilder out, String value, String outcome, String text) {
    String shape =
        outcome.isEmpty()
            ? ""
            : "<i class=\"shape %s\" aria-hidden=\"true\"></i>".formatted(outcome);
    out.append("<div><b>%s%s</b><span>%s</span></div>%n".formatted(shape, value, text));
  }

  private static String indeterminate(TestFacts facts) {
    if (facts.indeterminateInChain() < 0 || facts.indeterminate() == 0) {
      return "indeterminate: may have taken effect";
    }
    return "indeterminate: %s found in the chain, %s not"
        .formatted(
            count(facts.indeterminateInChain()),
            count(facts.indeterminate() - facts.indeterminateInChain()));
  }

  private static String faults(List<FaultRecord> faults, Exercise exercise) {
    Map<String, Integer> kinds = new LinkedHashMap<>();
    for (FaultRecord fault : faults) {
      kinds.merge(fault.kind(), 1, Integer::sum);
    }
    List<String> counts = new ArrayList<>();
    kinds.forEach((kind, n) -> counts.add(n + " " + html(kind)));
    String noun = faults.size() == 1 ? "fault" : "faults";
    return counts.isEmpty()
        ? noun
        : noun
            + ": "
            + String.join(", ", counts)
            + (exercise.isMeasured()
                ? "; " + count(exercise.faultsThatMetAWrite()) + " overlapped an in-flight write"
                : "");
  }

  private static String failed(ReportData page) {
    long mismatches =
        page.operations().stream()
            .filter(it ->
                it.outcome() == OperationOutcome.FAIL
                    && it.f().equals("cas")
                    && it.error().isEmpty())
            .count();
    return mismatches == 0
        ? "failed: did not take effect"
        : "did not take effect; " + count(mismatches) + " of them are cas mismatches, not errors";
  }

  private static String checkDetails(List<TestFacts.CheckFact> checks) {
    StringJoiner list =
        new StringJoiner(
            "",
            "<details><summary>How the history was checked</summary><dl class=\"mechanisms\">",
            "</dl></details>\n");
    for (TestFacts.CheckFact check : checks) {
      list.add(
          "<dt>%s</dt><dd>%s in %s: %s</dd>"
              .formatted(
                  html(check.name()),
                  html(check.outcome()),
                  ReportFormatter.duration((long) (check.seconds() * 1e9)),
                  html(check.summary())));
    }
    return list.setEmptyValue("").toString();
  }
}
