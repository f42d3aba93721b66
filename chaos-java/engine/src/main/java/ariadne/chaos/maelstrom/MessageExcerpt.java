package ariadne.chaos.maelstrom;

import ariadne.chaos.json.JsonValues;
import ariadne.chaos.maelstrom.MessageJournal.JournaledMessage;
import ariadne.chaos.report.CounterexampleDrawing.DrawnOperation;
import ariadne.chaos.report.DrawnMessage;
import ariadne.chaos.report.MessageDrawing;
import ariadne.chaos.secrets.Secrets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Chooses the messages that explain a counterexample: the requests of its operations with their
 * answers, what else names their values, and what the asked nodes said meanwhile.
 *
 * @param startNanos when the clock of the test began
 * @param processes of the clients that the history knows, by their names in messages
 */
record MessageExcerpt(MessageJournal journal, long startNanos, Map<String, Long> processes) {
  static final int MOST_MESSAGES = 40;

  /** Of one operation. A client may ask often until it has all of a log. */
  private static final int MOST_REQUESTS = 6;

  /** A message leaves before its operation is recorded as over, and may arrive after that. */
  private static final long AROUND_NANOS = 2_000_000;

  private static final Set<String> NUMBERS_OF_MESSAGES = Set.of("msg_id", "in_reply_to");

  /** How much a message tells: the lower, the more. */
  private enum Reason {
    OPERATION,
    VALUE,
    MEANWHILE,
    NONE
  }

  /** Messages that say the same and have the same fate. */
  private record MessageKind(Reason reason, String from, String to, String text, String lost) {}

  MessageDrawing around(List<DrawnOperation> operations, Set<String> values) {
    if (operations.isEmpty()) {
      return MessageDrawing.NONE;
    }
    long first = operations.stream().mapToLong(DrawnOperation::invokeNanos).min().orElseThrow();
    long last = operations.stream().mapToLong(DrawnOperation::lastNanos).max().orElseThrow();
    Pattern named = named(values);
    List<JournaledMessage> entries = journal.entries();
    Map<MessageKind, List<JournaledMessage>> found = new LinkedHashMap<>();
    Map<DrawnOperation, Integer> requests = new LinkedHashMap<>();
    for (JournaledMessage entry : entries) {
      long sent = entry.sentNanos() - startNanos;
      if (sent < first - AROUND_NANOS || sent > last + AROUND_NANOS) {
        continue;
      }
      boolean namesValue =
          named.matcher(entry.json()).find() && named.matcher(text(entry.json())).find();
      Reason reason = reason(entry, sent, operations, requests, namesValue);
      if (reason != Reason.NONE) {
        MessageKind kind =
            new MessageKind(reason, entry.from(), entry.to(), text(entry.json()), entry.lost());
        found.computeIfAbsent(kind, it -> new ArrayList<>()).add(entry);
      }
    }
    String note =
        !journal.isWhole() && entries.getFirst().sentNanos() - startNanos > first
            ? String.format(
                Locale.ROOT,
                "Messages before %.1f s are gone: only the last %,d are kept. ",
                (entries.getFirst().sentNanos() - startNanos) / 1e9,
                entries.size())
            : "";
    return new MessageDrawing(
        mostTelling(found),
        found.size() <= MOST_MESSAGES
            ? note
            : note + (found.size() - MOST_MESSAGES) + " more are not shown.");
  }

  private List<DrawnMessage> mostTelling(Map<MessageKind, List<JournaledMessage>> found) {
    return found.keySet().stream()
        .sorted(Comparator.comparing(MessageKind::reason).thenComparing(it -> it.lost().isEmpty()))
        .limit(MOST_MESSAGES)
        .map(kind -> drawn(kind, found.get(kind)))
        .sorted(Comparator.comparingLong(DrawnMessage::sentNanos))
        .toList();
  }

  private Reason reason(
      JournaledMessage entry,
      long sent,
      List<DrawnOperation> operations,
      Map<DrawnOperation, Integer> requests,
      boolean namesValue) {
    String client = entry.from().startsWith("c") ? entry.from() : entry.to();
    boolean isOfClient = client.startsWith("c");
    for (DrawnOperation operation : operations) {
      if (sent < operation.invokeNanos() - AROUND_NANOS || sent > operation.lastNanos()) {
        continue;
      }
      if (!isOfClient && List.of(entry.from(), entry.to()).contains(operation.node())) {
        return namesValue ? Reason.VALUE : Reason.MEANWHILE;
      } else if (Long.valueOf(operation.process()).equals(processes.get(client))
          && requests.merge(operation, 1, Integer::sum) <= MOST_REQUESTS) {
        return Reason.OPERATION;
      }
    }
    return namesValue && !isOfClient ? Reason.VALUE : Reason.NONE;
  }

  private DrawnMessage drawn(MessageKind kind, List<JournaledMessage> repeats) {
    return new DrawnMessage(
        name(kind.from()),
        name(kind.to()),
        Secrets.mask(kind.text()),
        repeats.getFirst().sentNanos() - startNanos,
        repeats.getFirst().endNanos() - startNanos,
        kind.lost(),
        repeats.size());
  }

  /** As the verdict calls it. */
  private String name(String name) {
    Long process = processes.get(name);
    return process == null ? name : "process " + process;
  }

  /** Finds any of the values, but not as a part of a longer one. */
  private static Pattern named(Set<String> values) {
    return values.isEmpty()
        ? Pattern.compile("(?!)")
        : Pattern.compile(
            values.stream()
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![\\w.-])(?:", ")(?![\\w-]|[.]\\d)")));
  }

  /** The body for people: its type, then the other fields without the numbers of messages. */
  static String text(String json) {
    List<String> words = new ArrayList<>();
    int start = -1;
    String name = "";
    try (JsonParser parser = JsonValues.parser(json)) {
      parser.nextToken();
      while (parser.nextToken() != JsonToken.END_OBJECT) {
        name = parser.currentName();
        parser.nextToken();
        start = (int) parser.currentTokenLocation().getCharOffset();
        parser.skipChildren();
        parser.finishToken();
        add(words, name, json.substring(start, (int) parser.currentLocation().getCharOffset()));
      }
    } catch (JacksonException e) { // It is cut off.
      add(words, name, json.substring(Math.max(0, start)) + " ...");
    }
    return String.join(" ", words);
  }

  private static void add(List<String> words, String name, String value) {
    if (name.equals("type")) {
      words.addFirst(value.replace("\"", ""));
    } else if (!NUMBERS_OF_MESSAGES.contains(name)) {
      words.add(name + ": " + value);
    }
  }
}
