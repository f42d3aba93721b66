package ariadne.faults.steps;

/** Something that a step needs beside its faults, and that not every lab or store has. */
public enum LabAbility {
  /** The lab sees when a node replaces a file. */
  SEES_FILES,
  /** Clients resend an unanswered update with the same id. */
  RESENDS
}
