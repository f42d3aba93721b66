package ariadne.chaos.verdict;

import ariadne.chaos.evidence.CrashExplanation;
import ariadne.disk.FileDifference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences that explain a failed crash state. */
final class ExplanationText {
  private ExplanationText() {}

  /** Each sentence is followed by a space. */
  static String of(CrashExplanation facts) {
    return acknowledged(facts)
        + (facts.lastOutput().isEmpty()
            ? ""
            : "Its last output was \"" + facts.lastOutput() + "\". ")
        + (facts.lostDelete() ? "That key had been deleted, and is back. " : "")
        + sentence(
            "Compared with the control, ",
            facts.differences().stream().map(ExplanationText::difference),
            "; ")
        + sentence(
            "This state is ruled out by ",
            facts.missingSyncs().stream().map(ExplanationText::sync),
            ", and ")
        + facts.unseenSyncs().map(it -> unseenSyncs(it) + " ").orElse("");
  }

  static String unseenSyncs(String reason) {
    return "This is a false positive if the program relies on sync, syncfs or sync_file_range,"
        + " which the lab could not see ("
        + reason
        + ").";
  }

  private static String sentence(String start, Stream<String> clauses, String separator) {
    String text = clauses.collect(Collectors.joining(separator));
    return text.isEmpty() ? "" : start + text + ". ";
  }

  private static String acknowledged(CrashExplanation facts) {
    String count = facts.acknowledged() + " of " + facts.sent();
    if (!facts.ofCommands()) {
      return count + " writes had been acknowledged and had to survive. ";
    } else if (facts.acknowledged() == 0) {
      return "--run had not exited with 0. ";
    }
    return "--run had exited with 0" + (facts.sent() == 1 ? ". " : " in " + count + " runs. ");
  }

  private static String difference(FileDifference file) {
    String sizes = file.size() + " bytes instead of " + file.referenceSize();
    boolean sameSize = file.size() == file.referenceSize();
    return file.path()
        + switch (file.kind()) {
          case MISSING -> " is missing";
          case EXTRA -> " exists only here";
          case OTHER_FILE -> " is another file" + (sameSize ? "" : ", of " + sizes);
          case ZEROS -> " has only zeros" + (sameSize ? "" : ", " + sizes);
          case CONTENTS -> " has " + (sameSize ? "other contents" : sizes);
          case ATTRIBUTES -> " has other permissions, owners or attributes";
          case TIME -> " has another modification time";
        };
  }

  private static String sync(CrashExplanation.MissingSync sync) {
    return "an fsync of "
        + (sync.isDirectory() ? "the directory " : "")
        + sync.path()
        + " after the "
        + CrashText.call(sync.after());
  }
}
