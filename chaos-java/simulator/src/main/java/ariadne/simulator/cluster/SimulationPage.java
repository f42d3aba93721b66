package ariadne.simulator.cluster;

import ariadne.simulator.RunOutcome;
import ariadne.simulator.cluster.Trace.Event;
import ariadne.wire.Frame;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Draws the end of a run as one HTML file: a lane for each host, a row for each event, then the
 * steps of the schedule. Heartbeats and greetings are left out.
 */
public final class SimulationPage implements Consumer<Event> {
  private static final int MAX_ROWS = 500;

  /** How the event of a killed node begins; its id follows. */
  private static final String KILL = "kill n";

  private static final int ROW_HEIGHT = 20;
  private static final int LANE_WIDTH = 42;
  private static final int LEFT_WIDTH = 104;
  private static final int HEADER_HEIGHT = 34;
  private static final int TEXT_WIDTH = 560;
  private static final int MAX_TEXT = 90;

  private final SimulationSchedule schedule;
  private final int nodes;
  private final int lanes;
  private final ArrayDeque<Event> rows = new ArrayDeque<>();
  private long omittedEvents;

  /** Whether the process of a lane runs: first at the first row, later at the row being drawn. */
  private final boolean[] up;

  /** The page of a run of this schedule. It must receive the events of the run. */
  public SimulationPage(SimulationSchedule schedule) {
    this.schedule = schedule;
    this.nodes = schedule.plan().machines();
    this.lanes = nodes + schedule.plan().clients() + 1;
    this.up = new boolean[lanes + 1];
    for (int client = nodes + 1; client <= lanes; client++) {
      up[client] = true;
    }
  }

  @Override
  public void accept(Event event) {
    if (event instanceof Event.FrameDelivered delivered
        && (delivered.isHeartbeat()
            || delivered.frame() instanceof Frame.Hello
            || delivered.frame() instanceof Frame.Challenge
            || delivered.frame() instanceof Frame.Proof
            || delivered.frame() instanceof Frame.HelloResponse response && response.ok())) {
      return;
    }
    rows.addLast(event);
    if (rows.size() > MAX_ROWS) {
      trackProcess(rows.removeFirst());
      omittedEvents++;
    }
  }

  /** Tracks which processes run. */
  private void trackProcess(Event event) {
    if (event instanceof Event.HostEvent h && h.host() > 0) {
      up[h.host()] = h.text().startsWith("starts") || up[h.host()] && !h.text().startsWith("stops");
    } else if (event instanceof Event.HostEvent h && h.text().startsWith(KILL)) {
      up[Integer.parseInt(h.text().substring(KILL.length()).split(" ")[0])] = false;
    }
  }

  /** The text of the page, once the run is over. */
  public String text(RunOutcome outcome) {
    boolean failed = !outcome.passed();
    String message =
        failed
            ? outcome.violation().getMessage().replaceFirst("^seed -?\\d+ at [\\d.]+ s: ", "")
            : "No violation was found";
    StringBuilder page =
        new StringBuilder(
            "<!doctype html>\n<html lang=\"en\">"
                + "<meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width,"
                + "initial-scale=1\">\n<title>Ariadne: seed "
                + outcome.seed()
                + "</title>\n"
                + "<style>\n"
                + style()
                + "</style>\n<main>\n");
    writeVerdict(page, outcome, message);
    writeSteps(page);
    page.append("<h2>The events</h2>\n<p class=\"soft\">Time runs downwards. An arrow is a frame")
        .append(" that arrives; heartbeats and greetings are left out. A square is an fsync,")
        .append(" a dotted lane a process that does not run.");
    if (omittedEvents > 0) {
      page.append(" The first ").append(omittedEvents).append(" events are left out.");
    }
    page.append("</p>\n<div class=\"card\" tabindex=\"0\">");
    draw(page, failed ? message : null);
    return page.append("</div>\n</main></html>\n").toString();
  }

  private void writeVerdict(StringBuilder page, RunOutcome outcome, String message) {
    boolean failed = !outcome.passed();
    page.append(
        String.format(
            Locale.ROOT,
            "<div class=\"verdict%s\"><h1>%s</h1>\n<p>%s</p>"
                + "<p class=\"soft\">seed %d, %d nodes, %d clients, %d blocks decided, %d of %d"
                + " operations acknowledged, trace hash %016x</p></div>\n",
            failed ? " bad" : "",
            escaped(message),
            failed
                ? String.format(
                    Locale.ROOT,
                    "An oracle stopped the run at %.6f simulated seconds.",
                    outcome.simulatedMicros() / 1e6)
                : "The run went to its end.",
            outcome.seed(),
            nodes,
            schedule.plan().clients(),
            outcome.decidedBlocks(),
            outcome.acknowledged(),
            outcome.operations(),
            outcome.traceHash()));
  }

  private void writeSteps(StringBuilder page) {
    page.append("<h2>The steps</h2>\n<p class=\"soft\">All faults and operations of the schedule: ")
        .append(schedule.steps().size())
        .append(". All else is drawn from the seed.</p>")
        .append("<div class=\"card\"><ol>\n");
    schedule
        .steps()
        .forEach(step ->
            page.append(
                String.format(
                    Locale.ROOT,
                    "<li><b>%.3f s</b><code>%s</code></li>%n",
                    step.atMicros() / 1e6,
                    escaped(schedule.plan().withHostNames(step.action().line())))));
    page.append("</ol></div>\n");
  }

  private static String style() {
    try (InputStream in = SimulationPage.class.getResourceAsStream("page.css")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void draw(StringBuilder svg, String violation) {
    int height = HEADER_HEIGHT + (rows.size() + (violation == null ? 1 : 3)) * ROW_HEIGHT;
    int width = textX() + TEXT_WIDTH;
    svg.append(
        String.format(
            Locale.ROOT,
            "<svg width=\"%d\" height=\"%d\" viewBox=\"0 0 %d"
                + " %d\" role=\"img\" aria-label=\"messages between hosts over time\">%n",
            width,
            height,
            width,
            height));
    for (int lane = 1; lane <= lanes; lane++) {
      svg.append(
          String.format(
              Locale.ROOT,
              "<text class=\"ink\" x=\"%d\" y=\"18\"" + " text-anchor=\"middle\">%s</text>%n",
              x(lane),
              lane <= nodes ? "n" + lane : lane < lanes ? "c" + (lane - nodes) : "op"));
    }
    int y = HEADER_HEIGHT;
    String last = "";
    for (Event event : rows) {
      trackProcess(event);
      drawLanes(svg, y);
      String time = String.format(Locale.ROOT, "%.6f s", event.atMicros() / 1e6);
      if (!time.equals(last)) {
        label(svg, "", LEFT_WIDTH - 24, y, "end", time);
      }
      last = time;
      row(svg, y, event);
      y += ROW_HEIGHT;
    }
    if (violation != null) {
      drawLanes(svg, y);
      svg.append(
          String.format(
              Locale.ROOT,
              "<rect class=\"wash\" x=\"0\" y=\"%d\"" + " width=\"%d\" height=\"%d\" rx=\"4\"/>%n",
              y + 4,
              width,
              ROW_HEIGHT + 8));
      label(svg, "bad", 10, y + 8, "start", cut(violation, 140));
    }
    svg.append("</svg>");
  }

  private int textX() {
    return LEFT_WIDTH + lanes * LANE_WIDTH;
  }

  private static int x(int lane) {
    return LEFT_WIDTH + (lane - 1) * LANE_WIDTH;
  }

  private void drawLanes(StringBuilder svg, int y) {
    for (int lane = 1; lane <= lanes; lane++) {
      svg.append(
          String.format(
              Locale.ROOT,
              "<path class=\"%s\" d=\"M%d %dv%d\"/>",
              up[lane] ? "rail" : "down",
              x(lane),
              y - ROW_HEIGHT / 2,
              ROW_HEIGHT));
    }
  }

  private void row(StringBuilder svg, int y, Event event) {
    switch (event) {
      case Event.FrameDelivered c -> {
        int from = x(c.from());
        int to = x(c.to());
        int side = to > from ? -7 : 7;
        String kind =
            c.from() <= nodes && c.to() <= nodes && c.frame() instanceof Frame.PeerMessage
                ? "peer"
                : "client";
        svg.append(
            String.format(
                Locale.ROOT,
                "<path class=\"%s\" d=\"M%d %dH%d\"/>"
                    + "<path class=\"%s\" d=\"M%d %dl%d -4v8z\"/>%n",
                kind,
                from,
                y,
                to,
                kind,
                to,
                y,
                side));
        label(svg, "", textX(), y, "start", FrameFormatter.of(c.frame()));
      }
      case Event.DiskForced f -> {
        svg.append(
            String.format(
                Locale.ROOT,
                "<rect class=\"force\" x=\"%d\" y=\"%d\"" + " width=\"8\" height=\"8\"/>%n",
                x(f.host()) - 4,
                y - 4));
        label(svg, "", textX(), y, "start", "n" + f.host() + " completed an fsync");
      }
      case Event.HostEvent h -> {
        if (h.host() > 0) {
          svg.append(
              String.format(
                  Locale.ROOT,
                  "<circle class=\"client\" cx=\"%d\"" + " cy=\"%d\" r=\"4\"/>%n",
                  x(h.host()),
                  y));
        }
        boolean operation = h.host() == 0 && h.text().matches("p\\d+ .*");
        label(
            svg,
            operation ? "ink" : "fault",
            textX(),
            y,
            "start",
            (h.host() > 0 ? "n" + h.host() + " " : "") + h.text());
      }
    }
  }

  private static void label(
      StringBuilder svg, String kind, int x, int y, String anchor, String text) {
    svg.append(
        String.format(
            Locale.ROOT,
            "<text class=\"%s\" x=\"%d\" y=\"%d\"" + " text-anchor=\"%s\">%s</text>%n",
            kind,
            x,
            y + 4,
            anchor,
            escaped(kind.equals("bad") ? text : cut(text, MAX_TEXT))));
  }

  private static String cut(String text, int most) {
    return text.length() <= most ? text : text.substring(0, most - 3) + "...";
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
