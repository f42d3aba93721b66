package ariadne.checker;

import static ariadne.checker.Accesses.steps;

import ariadne.checker.edn.Keyword;
import ariadne.checker.edn.Symbol;
import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.history.SeenValue;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.model.Step;
import ariadne.checker.verdict.CallFormatter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out that a guessed model is wrong: reads returned something, and nothing of it has the form
 * of what was written. Then nobody knows what the reads mean, so no database may be accused. If all
 * reads returned nil, everything may be lost, which says nothing about the model.
 */
final class WrongGuess {
  /** What registers often begin with: it tells as little as nil. */
  private static final Set<Object> BEGINNINGS = Set.of(0L, "");

  private static final Set<String> READS = Set.of("read", "count");
  private static final Set<String> ADDS = Set.of("add", "broadcast", "enqueue", "echo");

  private final SequentialModel model;

  /** Only the values until somebody read one of them. */
  private final Set<Object> written = new LinkedHashSet<>();

  /** The keys and values of the maps that were written; null until it is needed. */
  private Set<Object> entries;

  /** Whether there is any update, though it may not say what it wrote. */
  private boolean hasUpdates;

  /** The reads that returned something else. */
  private final List<Op> others = new ArrayList<>();

  private WrongGuess(SequentialModel model) {
    this.model = model;
  }

  /**
   * Compares what was read with what was written.
   *
   * @throws BadHistoryException if the model can't be right; the message says what may help
   */
  static void refuse(History history, SequentialModel model) {
    if (new WrongGuess(model).isFound(history.withoutKeys().orElse(history))) {
      WrongGuess found = new WrongGuess(model);
      if (found.isFound(history)) {
        throw found.refusal(history);
      }
    }
  }

  /** Usually one of the first reads shows that the model may be right. */
  private boolean isFound(History history) {
    Object beginning = history.startValue().map(SeenValue::value).orElse(null);
    for (Op op : history.ops()) {
      if (op.byClient() && op.type() == OpType.INVOKE) {
        written(op).filter(Objects::nonNull).forEach(written::add);
        hasUpdates |= isUpdate(op);
      } else if (op.byClient() && op.type() == OpType.OK) {
        if (returned(op).anyMatch(this::isWritten)) {
          return false;
        }
        if (returned(op).anyMatch(v -> !BEGINNINGS.contains(v) && !v.equals(beginning))) {
          others.add(op);
        }
      }
    }
    if (written.isEmpty()) {
      return hasUpdates && !others.isEmpty() && !countsOnly();
    }
    Set<String> forms = written.stream().map(WrongGuess::form).collect(Collectors.toSet());
    return !written.isEmpty()
        && !others.isEmpty()
        && others.stream()
            .flatMap(this::returned)
            .noneMatch(value -> forms.contains(form(value)) && !holdsWritten(value));
  }

  private boolean isWritten(Object value) {
    return countsOnly() ? value instanceof Number : written.contains(value);
  }

  private boolean countsOnly() {
    return model == SequentialModel.COUNTER || model == SequentialModel.BANK;
  }

  private boolean isUpdate(Op op) {
    return model.isTransactional()
        ? steps(op).anyMatch(step -> !step.isRead())
        : !READS.contains(op.f()) && !op.f().equals("dequeue") && !op.f().equals("drain");
  }

  /** What an operation puts into the database. */
  private Stream<?> written(Op op) {
    if (countsOnly()) {
      return Stream.of(1L); // Any number will do.
    }
    if (model.isTransactional()) {
      return steps(op).filter(step -> !step.isRead()).map(Step::value);
    }
    return op.f().equals("cas") && op.value() instanceof List<?> pair
        ? pair.stream()
        : one(op.f().equals("write") || ADDS.contains(op.f()) ? op.value() : null);
  }

  /** What the database returned of that, without nil. */
  private Stream<?> returned(Op op) {
    Stream<?> values =
        switch (model) {
          case REGISTER, CAS_REGISTER, COUNTER ->
              READS.contains(op.f()) ? one(op.value()) : Stream.empty();
          case SET, BROADCAST -> op.f().equals("read") ? parts(op.value()) : Stream.empty();
          case QUEUE, QUEUE_TWICE ->
              switch (op.f()) {
                case "dequeue" -> one(op.value());
                case "drain" -> parts(op.value());
                default -> Stream.empty();
              };
          case BANK ->
              op.f().equals("read") && op.value() instanceof Map<?, ?> balances
                  ? balances.values().stream()
                  : Stream.empty();
          case LIST_APPEND -> steps(op).filter(Step::isRead).flatMap(step -> parts(step.value()));
          case RW_REGISTER -> steps(op).filter(Step::isRead).map(Step::value);
          default -> Stream.empty();
        };
    return values.filter(Objects::nonNull);
  }

  /** Not {@code Stream.ofNullable}, which the page lacks. */
  private static Stream<?> one(Object value) {
    return value == null ? Stream.empty() : Stream.of(value);
  }

  private static Stream<?> parts(Object value) {
    return value instanceof Collection<?> parts ? parts.stream() : Stream.empty();
  }

  private static String form(Object value) {
    return switch (value) {
      case Number number -> "number";
      case String text -> "text";
      case Keyword keyword -> "keyword";
      case Symbol symbol -> "keyword";
      case Set<?> set -> "set";
      case Collection<?> list -> "list";
      case Map<?, ?> map -> "map";
      default -> value.getClass().getName();
    };
  }

  /** Whether something has a written value inside, and more: a list of them, or a version. */
  private boolean holdsWritten(Object value) {
    Stream<?> parts =
        switch (value) {
          case Collection<?> list -> list.stream();
          case Map<?, ?> map -> map.values().stream();
          case String text -> Stream.concat(words(text), decoded(text));
          default -> Stream.empty();
        };
    return value instanceof Map<?, ?> map && isMerged(map)
        || parts
            .filter(part -> part != null && !part.equals(value))
            .anyMatch(part -> written.contains(part) || holdsWritten(part));
  }

  private static Stream<String> words(String text) {
    return Stream.of(text.split("[^\\p{L}\\p{Nd}]+")).filter(word -> !word.isEmpty());
  }

  /** Gateways to binary protocols, such as that of etcd, encode what they return. */
  private static Stream<String> decoded(String text) {
    try {
      return Stream.of(new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
    } catch (IllegalArgumentException e) {
      return Stream.empty();
    }
  }

  /** Whether a map has what several writes wrote, each under other keys. */
  private boolean isMerged(Map<?, ?> map) {
    if (entries == null) {
      entries = new HashSet<>();
      for (Object one : written) {
        if (one instanceof Map<?, ?> fields) {
          entries.addAll(fields.entrySet());
        }
      }
    }
    return !map.isEmpty() && entries.containsAll(map.entrySet());
  }

  private BadHistoryException refusal(History history) {
    Op read = others.getFirst();
    Object value = returned(read).findFirst().orElseThrow();
    if (written.isEmpty()) {
      return history.located(
          history.ops().indexOf(read),
          new BadHistoryException(
              "operation %d: this returned %s, but no entry says what was written: an update has"
                      .formatted(read.index(), CallFormatter.value(value))
                  + " its value in its :invoke entry; what was there before is --initial VALUE"));
    }
    Object example = written.stream().filter(one -> looksLike(one, value)).findFirst().orElse(null);
    String what =
        "operation %d: this returned %s, but what was written looks like %s"
            .formatted(
                read.index(),
                CallFormatter.value(value),
                CallFormatter.value(example == null ? written.iterator().next() : example));
    return history.located(
        history.ops().indexOf(read),
        new BadHistoryException(
            "%s: %s; to judge it as it is, add --model %s"
                .formatted(what, advice(value, example != null), model.label())));
  }

  private String advice(Object value, boolean differsByType) {
    if (differsByType) {
      return "note both as numbers, or both as texts";
    }
    if (countsOnly()) {
      return "note the number alone";
    }
    if (value instanceof String text && decoded(text).anyMatch(written::contains)) {
      return "decode it (Base64) before you note it";
    }
    if (value instanceof Map<?, ?> map && isMerged(map)) {
      return "if each key has a value of its own, write transactions: :f :txn, :value [[:w 1 5]]";
    }
    if (value instanceof Map<?, ?> fields) {
      return fields.entrySet().stream()
          .filter(field -> field.getValue() != null && isWritten(field.getValue()))
          .findFirst()
          .map(field -> "note the value alone, here " + CallFormatter.value(field.getKey()))
          .orElse("note the value alone");
    }
    boolean isRegister = model == SequentialModel.REGISTER || model == SequentialModel.CAS_REGISTER;
    return (isRegister ? "if the writes add to it, call them :add" : "")
        + (isRegister && value instanceof String ? " and note a list" : "")
        + (isRegister ? "; if it has more than the value, " : "")
        + "note the value alone";
  }

  private static boolean looksLike(Object one, Object other) {
    return !form(one).equals(form(other)) && text(one).equals(text(other));
  }

  private static String text(Object value) {
    return value instanceof Keyword keyword ? keyword.name() : String.valueOf(value);
  }
}
