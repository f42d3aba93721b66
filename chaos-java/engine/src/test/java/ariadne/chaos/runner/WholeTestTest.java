package ariadne.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.analysis.TestFixture;
import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.LabFactory;
import ariadne.chaos.nemesis.RecordingLab;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.results.VerdictPrinter;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.history.HistoryReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WholeTestTest {
  @TempDir private Path store;

  @Test
  void aLabThatCannotBeClosedDoesNotCostTheHistory() throws Exception {
    assertHistoryIsKept(
        new RecordingLab(3) {
          @Override
          public void close() {
            throw new LabException("no network left");
          }
        });
  }

  /** As of a machine that is gone at the end. */
  @Test
  void aLabThatCannotTellHowNodesEndedDoesNotCostTheHistory() throws Exception {
    assertHistoryIsKept(
        new RecordingLab(3) {
          @Override
          public String description() {
            throw new LabException("no network left");
          }

          @Override
          public List<NodeRun> runs(String node) {
            throw new LabException("no way to ask");
          }
        });
  }

  @Test
  void aLabThatBrokeDoesNotCostTheHistory() throws Exception {
    assertHistoryIsKept(
        new RecordingLab(3) {
          @Override
          public String description() {
            throw new LabException("due to the disks");
          }

          @Override
          public void requireSound() {
            throw new LabException("no network left");
          }
        });
  }

  private void assertHistoryIsKept(Lab lab) throws Exception {
    TestSpec plan = TestFixture.plan("register", 3, 0, 100, 2, List.of(), store, Contract.NONE);
    TestOutput output =
        TestOutput.plain(
            new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8));
    assertThatThrownBy(() ->
            new WholeTest(plan, new VerdictPrinter(output, false), stored -> {})
                .run(
                    new LabFactory("recording", "a test", (nodes, id, directory, blocks) -> lab),
                    (opened, asked, events) -> new EmptyCluster()))
        .isInstanceOf(LabException.class)
        .hasMessage("no network left");
    assertThat(store.resolve("latest/results.json"))
        .content()
        .contains("\"verdict\":\"unknown\"", "no network left");
    try (Stream<Path> files = Files.walk(store)) {
      assertThat(files.filter(file -> file.endsWith("history.edn")))
          .singleElement()
          .satisfies(history -> assertThat(HistoryReader.read(history).ops()).isNotEmpty());
    }
  }

  /** All keys are absent. */
  private static final class EmptyCluster implements ClusterUnderTest {
    @Override
    public Database open(long process) {
      return new Database() {
        @Override
        public Reply get(String key) {
          return new Reply(ReplyStatus.OK, null, null, null, "");
        }

        @Override
        public Reply put(String key, String value) {
          return new Reply(ReplyStatus.FAILED, null, null, null, "it reads only");
        }

        @Override
        public Reply cas(String key, String expected, String value) {
          return put(key, value);
        }

        @Override
        public String node() {
          return "n1";
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public void awaitServing(long timeoutMillis) {}

    @Override
    public void close() {}
  }
}
