package ariadne.chaos.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreeMemoryTest {
  private static final long GIB = 1L << 30;

  @TempDir Path root;

  private void write(String file, Object text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text + "\n");
  }

  private void hostWith128Gib() throws IOException {
    write("proc/meminfo", "MemTotal:  134217728 kB\nMemFree: 1 kB\nMemAvailable:  104857600 kB");
  }

  @Test
  void withoutLimitsTheHostCounts() throws IOException {
    assertThat(FreeMemory.below(root).fitting(32, GIB)).isEqualTo(32);
    hostWith128Gib();
    write("proc/self/cgroup", "4:memory:/a\n0::/a");
    write("sys/fs/cgroup/a/memory.max", "max");
    write("sys/fs/cgroup/memory/a/memory.limit_in_bytes", "9223372036854771712");
    assertThat(FreeMemory.below(root)).isEqualTo(new FreeMemory(100 * GIB, 128 * GIB));
  }

  @Test
  void theLimitOfThePodCountsAndItsCachedFilesAreFree() throws IOException {
    hostWith128Gib();
    write("proc/self/cgroup", "0::/kubepods/pod/container");
    write("sys/fs/cgroup/kubepods/pod/container/memory.max", "max");
    write("sys/fs/cgroup/kubepods/pod/memory.max", 6 * GIB);
    write("sys/fs/cgroup/kubepods/pod/memory.current", 5 * GIB);
    write(
        "sys/fs/cgroup/kubepods/pod/memory.stat",
        "inactive_file " + 3 * GIB + "\nactive_file " + GIB);
    assertThat(FreeMemory.below(root)).isEqualTo(new FreeMemory(5 * GIB, 6 * GIB));
    assertThat(FreeMemory.below(root).fitting(32, 2 * GIB)).isEqualTo(2);
  }

  @Test
  void aContainerOfVersion1SeesItsGroupAtTheTop() throws IOException {
    hostWith128Gib();
    write("proc/self/cgroup", "5:cpu,cpuacct:/docker/x\n4:memory:/docker/x");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", GIB);
    write("sys/fs/cgroup/memory/memory.usage_in_bytes", GIB / 4 * 3);
    assertThat(FreeMemory.below(root).share()).isEqualTo(0.25);
    assertThat(FreeMemory.below(root).fitting(32, 2 * GIB)).isEqualTo(1);
  }
}
