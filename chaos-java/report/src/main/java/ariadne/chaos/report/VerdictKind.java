package ariadne.chaos.report;

/** The kind of a verdict. */
public enum VerdictKind {
  VALID,
  /** Valid, but the run covered only a part of what it was asked to. */
  PARTIAL,
  INVALID,
  UNKNOWN
}
