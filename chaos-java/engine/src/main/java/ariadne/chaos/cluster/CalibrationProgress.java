package ariadne.chaos.cluster;

import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.terminal.TestOutput;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Prints the progress of the calibration until it is closed: each second on a terminal, and every
 * ten seconds elsewhere. The calibration of a slow database takes minutes.
 */
record CalibrationProgress(ScheduledExecutorService timer) implements AutoCloseable {

  static CalibrationProgress start(TestOutput output, RequestRecorder requests) {
    ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("calibration progress").factory());
    long startNanos = requests.nowNanos();
    long period = output.isLive() ? 1 : 10;
    var _ =
        timer.scheduleAtFixedRate(
            () -> output.status(line(requests.nowNanos() - startNanos, requests.all())),
            period,
            period,
            TimeUnit.SECONDS);
    return new CalibrationProgress(timer);
  }

  /** Leaves out the messages with which a client learns the answers, since many must fail. */
  static String line(long nanos, List<RecordedRequest> requests) {
    List<RecordedRequest> sent =
        requests.stream().filter(it -> it.purpose() != RequestPurpose.CALIBRATION).toList();
    List<RecordedRequest> answered = sent.stream().filter(RecordedRequest::isAnswered).toList();
    String line = "calibrating for " + Math.round(nanos / 1e9) + " s: ";
    if (answered.isEmpty()) {
      return line + "no request answered yet";
    }
    RecordedRequest last = answered.getLast();
    return line
        + "%s of %s answered, the last in %s"
            .formatted(
                ReportFormatter.count(answered.size()),
                ReportFormatter.counted(sent.size(), "request"),
                ReportFormatter.duration(last.endNanos() - last.startNanos()));
  }

  /** Blocks until a line that is being printed is complete. */
  @Override
  public void close() {
    timer.close();
  }
}
