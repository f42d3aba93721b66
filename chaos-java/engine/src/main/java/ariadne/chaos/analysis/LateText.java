package ariadne.chaos.analysis;

import ariadne.chaos.lab.LateMessage;
import ariadne.chaos.report.ReportFormatter;
import java.util.List;
import java.util.stream.Collectors;

/** Describes the messages that the fault {@code late} kept. */
public final class LateText {
  private LateText() {}

  /** A sentence without its period. */
  public static String delivery(LateMessage message) {
    String sender = message.link().from();
    return (message.isDatagram()
            ? "%s received a copy of %s that %s had sent by UDP %s earlier"
            : "%s received %s that %s had sent %s earlier, on a connection that %3$s had lost")
        .formatted(
            message.link().to(),
            ReportFormatter.counted(message.bytes(), "byte"),
            sender,
            ReportFormatter.duration(message.deliveredNanos() - message.keptNanos()));
  }

  static String deliveries(List<LateMessage> messages) {
    return messages.stream()
        .filter(LateMessage::isAccepted)
        .map(LateText::delivery)
        .collect(Collectors.joining("; "));
  }

  /** Why a fault with these messages tested nothing; empty if one of them was accepted. */
  static String whyIdle(List<LateMessage> messages) {
    if (messages.isEmpty()) {
      return "late had no effect: the links carried no large message";
    }
    return messages.stream().anyMatch(LateMessage::isAccepted)
        ? ""
        : "late had no effect beyond a reset: %s did not accept the message"
            .formatted(messages.getFirst().link().to());
  }
}
