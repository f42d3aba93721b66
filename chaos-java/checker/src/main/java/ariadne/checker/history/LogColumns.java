package ariadne.checker.history;

import ariadne.checker.edn.Keyword;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** How the columns of a log were read. */
final class LogColumns {
  /** A log with more has data in their names. */
  static final int MAX_COLUMNS = 1000;

  /** The role of each column, in the order of the file; null for one that the reader ignored. */
  private final Map<String, Keyword> roles = new LinkedHashMap<>();

  /** Notes a cell. A column has a role if any of its cells had one. */
  void note(String column, Keyword role) {
    if (roles.get(column) == null && roles.size() < MAX_COLUMNS) {
      roles.put(column, role);
    }
  }

  /** The first column with this role. */
  Optional<String> with(Keyword role) {
    return roles.keySet().stream().filter(column -> role.equals(roles.get(column))).findFirst();
  }

  /** Every role that a log of requests needs and this one lacks, as an addition to a refusal. */
  String advice() {
    List<String> needs = new ArrayList<>();
    for (Keyword role : List.of(OpForm.F, OpForm.KEY, OpForm.VALUE)) {
      if (with(role).isEmpty()) {
        needs.add("NAME=" + role.name() + (role.equals(OpForm.KEY) ? " if it has keys" : ""));
      }
    }
    List<Keyword> times =
        Stream.of(EntryNames.START, EntryNames.END, EntryNames.DURATION)
            .filter(role -> with(role).isEmpty())
            .toList();
    if (times.size() > 1 && with(OpForm.TYPE).isEmpty()) {
      String column = with(OpForm.TIME).orElse("NAME");
      needs.add(
          times.size() == 2
              ? "%s=%s or %s=%s".formatted(column, times.get(0).name(), column, times.get(1).name())
              : "two of NAME=start, NAME=end and NAME=duration");
    }
    return needs.isEmpty()
        ? ""
        : " (it needs --columns with "
            + String.join("; ", needs)
            + (unexplained().isEmpty()
                ? ""
                : ". Without a role are " + String.join(", ", unexplained()))
            + ")";
  }

  /** Those that neither the reader nor the user has given a role. */
  List<String> unexplained() {
    return roles.keySet().stream().filter(column -> roles.get(column) == null).toList();
  }

  /**
   * @throws BadHistoryException if the user has named a column that the file lacks
   */
  void requireAll(LogMapping mapping, String source) {
    for (String column : mapping.columns()) {
      if (!roles.containsKey(column)) {
        throw new BadHistoryException(
            "--columns: %s has no column %s; it has: %s"
                .formatted(source, column, String.join(", ", roles.keySet())));
      }
    }
  }

  /** All of it as a sentence, in the syntax of the option that changes it. */
  String description() {
    List<String> read = new ArrayList<>();
    List<String> ignored = new ArrayList<>();
    roles.forEach((column, role) -> {
      if (role == null || role.equals(LogMapping.IGNORE)) {
        ignored.add(column);
      } else {
        read.add(column + "=" + role.name());
      }
    });
    return "Columns were read as "
        + String.join(", ", read)
        + (ignored.isEmpty() ? "" : "; ignored: " + String.join(", ", ignored))
        + ". --columns changes that.";
  }
}
