package ariadne.command;

/**
 * A command that is mostly given one operand and no option. {@link Main} then runs it without
 * picocli, which takes longer to start than a small job runs. The fields of its options must be
 * initialized with their defaults. Its exceptions are reported as those of any command.
 */
public interface QuickCommand extends Subcommand {
  String name();

  /** Takes the only argument, which is ASCII and does not begin with a hyphen. */
  void setOperand(String operand);
}
