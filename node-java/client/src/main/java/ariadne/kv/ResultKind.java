package ariadne.kv;

import java.util.Locale;

/** A {@link Result} without its details. Receipts and JSON output contain the {@link #word}. */
public enum ResultKind {
  OK,
  NOT_FOUND,
  /** The comparison of a cas or of a multi-key transaction failed. */
  MISMATCH,
  ABORTED,
  REJECTED;

  public static ResultKind of(Result result) {
    return switch (result) {
      case Result.Done done -> OK;
      case Result.Reconfigured reconfigured -> OK;
      case Result.Absent absent -> NOT_FOUND;
      case Result.Mismatch mismatch -> MISMATCH;
      case Result.Committed txn -> txn.succeeded() ? OK : MISMATCH;
      case Result.Aborted aborted -> ABORTED;
      case Result.Rejected rejected -> REJECTED;
    };
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
