package ariadne.chaos.report;

/** The time at which a test enters another phase. Every chart draws it as a dashed line. */
public record PhaseMark(String label, long timeNanos) {
  /** Clients start no further operations of the workload. */
  public static PhaseMark workloadEnd(long timeNanos) {
    return new PhaseMark("workload ends", timeNanos);
  }

  /** The first of the reads that follow the last fault. */
  public static PhaseMark finalReads(long timeNanos) {
    return new PhaseMark("final reads begin", timeNanos);
  }
}
