package ariadne.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.function.LongBinaryOperator;
import org.junit.jupiter.api.Test;

/** Systems differ in what a new modification time does to the creation time that they report. */
final class CreationTimeTest {
  private static final long CREATED_MILLIS = 1_000_000;

  @Test
  void linuxKeepsIt() throws IOException {
    TimedFile file = new TimedFile((created, modified) -> created);
    assertThat(LocalFileSystem.creationTime(file)).contains(FileTime.fromMillis(CREATED_MILLIS));
    assertThat(file.modifiedMillis).isEqualTo(CREATED_MILLIS);
  }

  @Test
  void macOsLowersItToAnEarlierModificationTime() throws IOException {
    assertThat(LocalFileSystem.creationTime(new TimedFile(Math::min)))
        .contains(FileTime.fromMillis(CREATED_MILLIS));
  }

  @Test
  void aSubstituteIsNoCreationTime() throws IOException {
    assertThat(LocalFileSystem.creationTime(new TimedFile((created, modified) -> modified)))
        .isEmpty();
    assertThat(LocalFileSystem.creationTime(new TimedFile((created, modified) -> 0))).isEmpty();
  }

  private static final class TimedFile implements BasicFileAttributeView {
    private final LongBinaryOperator nextCreationTime;
    private long modifiedMillis = CREATED_MILLIS;
    private long createdMillis;

    TimedFile(LongBinaryOperator nextCreationTime) {
      this.nextCreationTime = nextCreationTime;
      createdMillis = nextCreationTime.applyAsLong(CREATED_MILLIS, modifiedMillis);
    }

    @Override
    public String name() {
      return "basic";
    }

    @Override
    public BasicFileAttributes readAttributes() {
      Map<String, Long> times =
          Map.of("creationTime", createdMillis, "lastModifiedTime", modifiedMillis);
      return (BasicFileAttributes)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {BasicFileAttributes.class},
              (proxy, method, arguments) -> FileTime.fromMillis(times.get(method.getName())));
    }

    @Override
    public void setTimes(FileTime modified, FileTime accessed, FileTime created) {
      modifiedMillis = modified.toMillis();
      createdMillis = nextCreationTime.applyAsLong(createdMillis, modifiedMillis);
    }
  }
}
