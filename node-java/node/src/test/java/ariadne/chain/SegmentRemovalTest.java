package ariadne.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class SegmentRemovalTest {
  @Test
  void aSegmentStaysUntilTheArchiveIsADirectory() throws Exception {
    MemoryFileSystem disk = new MemoryFileSystem(new Random(1));
    Path data = Path.of("/data");
    Path segment = data.resolve("00000001.seg");
    disk.createDirectories(data);
    disk.create(segment).close();
    disk.create(data.resolve("archive")).close(); // A dangling link fails in the same way.
    SegmentRemoval removal = new SegmentRemoval(disk, data, List.of(segment), disk);

    removal.run();
    assertThat(removal.obstacle()).contains("mount its disk");
    assertThat(disk.exists(segment)).isTrue();

    disk.delete(data.resolve("archive"));
    removal.run();
    assertThat(removal.obstacle()).isEmpty();
    assertThat(disk.exists(data.resolve("archive/00000001.seg"))).isTrue();
  }
}
