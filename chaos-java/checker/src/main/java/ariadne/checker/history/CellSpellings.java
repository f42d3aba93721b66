package ariadne.checker.history;

import ariadne.checker.edn.Keyword;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Handles cells that are the same number but different texts, such as 1.1 and 1.10. */
final class CellSpellings {
  private final List<String> remarks;
  private final Map<Object, String> spellings = new HashMap<>();
  private boolean hasRemarked;

  CellSpellings(List<String> remarks) {
    this.remarks = remarks;
  }

  /**
   * A key or a client stays as typed. Values compare as numbers, since a database may return 2.5
   * for 2.50, so the first two that merge get a remark.
   *
   * @param role of the column; null if it has none
   */
  Object read(Keyword role, String cell, Object parsed) {
    if (role == null || !(parsed instanceof Double)) {
      return parsed;
    } else if (role.equals(OpForm.KEY) || role.equals(OpForm.PROCESS)) {
      return cell;
    }
    String earlier = hasRemarked ? null : spellings.putIfAbsent(parsed, cell);
    if (earlier != null && !earlier.equals(cell)) {
      hasRemarked = true;
      remarks.add(
          "Assumed: "
              + earlier
              + " and "
              + cell
              + " are the same value. If they differ, log them with a prefix, such as v"
              + cell
              + ".");
    }
    return parsed;
  }
}
