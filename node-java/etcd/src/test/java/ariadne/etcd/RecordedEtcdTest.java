package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.StartCounter;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Data directories that {@code ./ariadne etcd} of releases has written, see {@code .ci/record}. On
 * them today's code gives the same answers to the same questions, and goes on.
 */
@Tag("slow")
class RecordedEtcdTest {
  @TempDir Path temp;

  private Path unpacked(Path recording) throws Exception {
    Path folder = temp.resolve(recording.getParent().getFileName().toString());
    try (FileSystem packed = FileSystems.newFileSystem(recording);
        Stream<Path> files = Files.walk(packed.getPath("/"))) {
      for (Path file : files.toList()) {
        Files.copy(file, folder.resolve(file.toString().substring(1)));
      }
    }
    return folder;
  }

  /** Without what changes with each leader, each second, and the flags of each start. */
  private static String lasting(String answer) {
    return answer
        .replaceAll("\"(raft_term|TTL)\":\"\\d+\"", "\"$1\"")
        .replaceAll(",\"clientURLs\":\\[[^]]*]", "");
  }

  static Stream<Path> recordings() throws IOException {
    return Files.list(Path.of("../../recordings"))
        .map(each -> each.resolve("etcd.zip"))
        .filter(Files::exists);
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource("recordings")
  void theSameQuestionsGetTheSameAnswers(Path recording) throws Exception {
    Path folder = unpacked(recording);
    Path data = folder.resolve("data");
    StartCounter.takeAsNewest(data.resolve("ariadne"));
    List<String> lines = Files.readAllLines(folder.resolve("answers.txt"));
    assertThat(lines).hasSizeGreaterThan(10);
    try (ServedNode node = new ServedNode(data)) {
      for (int i = 0; i < lines.size(); i += 2) {
        String[] question = lines.get(i).split(" ", 2);
        assertThat(lasting(node.ask("/v3/" + question[0], question[1])))
            .as(lines.get(i))
            .isEqualTo(lasting(lines.get(i + 1)));
      }
      assertThat(node.ask("/v3/kv/put", "{\"key\":\"bmV3\",\"value\":\"MQ==\"}"))
          .contains("revision");
    }
    try (ServedNode node = new ServedNode(data)) {
      assertThat(node.ask("/v3/kv/range", "{\"key\":\"bmV3\"}")).contains("\"value\":\"MQ==\"");
    }
  }
}
