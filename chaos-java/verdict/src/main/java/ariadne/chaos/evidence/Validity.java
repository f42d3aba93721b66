package ariadne.chaos.evidence;

import ariadne.command.Main;

/** The three values of Jepsen's {@code :valid?}. */
public enum Validity {
  VALID,
  INVALID,
  UNKNOWN;

  public int exitCode() {
    return switch (this) {
      case VALID -> Main.DONE;
      case INVALID -> Main.NOT_DONE;
      case UNKNOWN -> Main.UNKNOWN;
    };
  }

  /** The value of {@code :valid?}. */
  public Object toEdn() {
    return this == UNKNOWN ? EdnRecords.keyword(this) : (Object) (this == VALID);
  }
}
