package ariadne.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

final class HelpLayoutTest {
  @Command(name = "sample", description = "A sample.")
  static final class LaidOutSample {
    @Option(names = "--a-name-beyond-the-column", description = "100 %%.")
    boolean longName;

    @Option(
        names = "--url",
        paramLabel = "URL",
        defaultValue = "http://localhost:2380",
        description = "The address at which the node listens (default: ${DEFAULT-VALUE}).")
    String url;

    @Option(names = "--unused")
    boolean unused;

    @Option(names = "--forgotten", description = "In no group.")
    boolean forgotten;
  }

  @Command(name = "sample")
  static final class SampleWithoutOptions {}

  @Test
  void printsGroupsInOrderAndThenUngroupedOptions() {
    CommandLine command = new CommandLine(new LaidOutSample());
    HelpLayout.install(command);
    assertThat(command.getUsageMessage())
        .isEqualTo(
            """
            A sample.

            Group:
              --url=URL               The address at which the node listens (default:
                                      http://localhost:2380).
              --a-name-beyond-the-column
                                      100 %.

            Other options:
              --forgotten             In no group.
            """);
    assertThat(command.parseArgs("--unused").hasMatchedOption("--unused")).isTrue();
  }

  @Test
  void rejectsALayoutThatNamesAnUnknownOption() {
    CommandLine command = new CommandLine(new SampleWithoutOptions());
    HelpLayout.install(command);
    assertThatThrownBy(command::getUsageMessage).hasMessageEndingWith("option: --url");
  }
}
