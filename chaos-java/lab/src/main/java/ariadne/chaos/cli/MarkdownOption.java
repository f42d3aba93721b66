package ariadne.chaos.cli;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option for a {@link MarkdownSummary}. */
final class MarkdownOption {
  static final String NAME = "--markdown";

  @Option(
      names = NAME,
      paramLabel = "FILE",
      description =
          "Also append the result to a file as Markdown. With \"$GITHUB_STEP_SUMMARY\", it appears"
              + " in the summary of a GitHub job.")
  Path file;
}
