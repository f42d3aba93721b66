package ariadne.checker.checks;

import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.Op;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * In the end every process has every acknowledged message. Until then a read may lack some. The end
 * is what the reads marked by {@code :final? true} saw. Without them it is the last read of each
 * process, if that began after the last message was acknowledged.
 */
final class BroadcastCheck implements KeyCheck {
  /** For each message, the broadcast that began first. */
  private final Map<Object, Call> sent = new LinkedHashMap<>();

  private final List<Call> reads = new ArrayList<>();
  private Object key;
  private String unseen = "";

  /** Whether the read that began last has the message that another one lacks. */
  private boolean isSeenLast;

  @Override
  public Optional<Counterexample> check(Object theKey, List<Op> ops) {
    key = theKey;
    int lastAcknowledged = -1;
    for (Call call : Calls.paired(ops)) {
      String f = call.invocation().f();
      if (f.equals("read") && call.certain()) {
        reads.add(call);
      } else if (!f.equals("read") && !f.equals("topology") && !call.failed()) {
        sent.merge(call.invocation().value(), call, (a, b) -> a.certain() ? a : b);
        lastAcknowledged =
            call.certain() ? Math.max(lastAcknowledged, call.end()) : lastAcknowledged;
      }
    }
    for (Call read : reads) {
      for (Object message : messages(read)) {
        if (!sent.containsKey(message)) {
          return wrong(
              AnomalyKind.VALUE_FROM_NOWHERE,
              List.of(read),
              "%s read the message %s, which nobody had sent"
                  .formatted(CallFormatter.client(read), CallFormatter.value(message)));
        }
      }
    }
    Collection<Call> lastReads = lastReads(lastAcknowledged);
    if (sent.isEmpty()) {
      unseen = "no message was sent";
    } else if (lastAcknowledged < 0) {
      unseen = "no message was acknowledged";
    } else if (lastReads.isEmpty()) {
      unseen = "no read succeeded after the last message was acknowledged";
    }
    for (Call read : lastReads) {
      Set<?> messages = new HashSet<>(messages(read));
      for (Map.Entry<Object, Call> message : sent.entrySet()) {
        if (message.getValue().end() < read.start() && !messages.contains(message.getKey())) {
          isSeenLast = hasLastRead(message.getKey());
          return wrong(
              AnomalyKind.LOST_ELEMENT,
              List.of(described(message.getValue()), read),
              "%s lacks the message %s in the end, though %s had sent it,"
                      .formatted(
                          CallFormatter.client(read),
                          CallFormatter.value(message.getKey()),
                          CallFormatter.client(message.getValue()))
                  + " acknowledged "
                  + CallFormatter.span(message.getValue(), read)
                  + "before that read began");
        }
      }
    }
    return Optional.empty();
  }

  private boolean hasLastRead(Object message) {
    return reads.stream()
        .max(Comparator.comparingInt(Call::start))
        .map(read -> messages(read).contains(message))
        .orElse(false);
  }

  @Override
  public String unseen() {
    return unseen;
  }

  @Override
  public String notJudged() {
    return isSeenLast
        ? "Maelstrom passes this: the read that began last has the message, from whichever node."
        : "Not judged: when a message arrives, as long as it is there in the end.";
  }

  private Collection<Call> lastReads(int lastAcknowledged) {
    List<Call> marked = reads.stream().filter(read -> read.completion().isFinal()).toList();
    if (!marked.isEmpty()) {
      return marked;
    }
    Map<Object, Call> last = new LinkedHashMap<>();
    reads.forEach(read -> last.put(read.invocation().process(), read));
    return last.values().stream().filter(read -> read.start() > lastAcknowledged).toList();
  }

  private static Collection<?> messages(Call read) {
    return switch (read.completion().value()) {
      case null -> Collections.emptyList(); // Unlike List.of(), it can be asked for nil.
      case Collection<?> messages -> messages;
      default ->
          throw new BadHistoryException(
              "operation "
                  + read.completion().index()
                  + ": a read must return the list of all messages");
    };
  }

  private static Call described(Call broadcast) {
    String value = CallFormatter.value(broadcast.invocation().value());
    return broadcast.withAction(new Action.Described(broadcast.invocation().f() + " " + value));
  }

  /**
   * @param calls that show it, the guilty one last
   */
  private Optional<Counterexample> wrong(AnomalyKind kind, List<Call> calls, String text) {
    return Optional.of(Counterexample.ofKey(key, kind, text, calls.getLast(), calls));
  }
}
