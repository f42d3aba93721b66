package ariadne.checker;

/** A sentence of {@link CheckerReport#remarks}, with its meaning. */
public record CheckerRemark(RemarkKind kind, String sentence) {
  /** The meaning of a remark. */
  public enum RemarkKind {
    ASSUMED("remark"),
    NOT_JUDGED("not judged"),
    /** An isolation level was proved or disproved. */
    PROVED("level");

    /** The name of such a remark in {@link CheckerReport#checks}. */
    final String checkName;

    RemarkKind(String checkName) {
      this.checkName = checkName;
    }

    public CheckerRemark of(String sentence) {
      return new CheckerRemark(this, sentence);
    }
  }

  CheckResult asCheck() {
    return new CheckResult(kind.checkName, CheckResult.CheckOutcome.NOT_ASKED, sentence, 0);
  }
}
