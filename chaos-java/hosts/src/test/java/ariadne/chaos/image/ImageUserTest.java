package ariadne.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageUserTest {
  @TempDir private Path root;

  @BeforeEach
  void writeUsers() throws IOException {
    Files.createDirectory(root.resolve("etc"));
    Files.writeString(
        root.resolve("etc/passwd"), "root:x:0:0::/root:/bin/sh\nredis:x:999:998::/data:/bin/sh\n");
    Files.writeString(root.resolve("etc/group"), "root:x:0:\nredis:x:998:\ndisk:x:6:redis,other\n");
  }

  private ImageUser find(String said) throws IOException {
    return ImageUser.find(said, new ImageTree(root, (file, user, group) -> {}));
  }

  @Test
  void namesAndNumbersAreTheSameUser() throws IOException {
    ImageUser redis = new ImageUser(999, 998, List.of(6L), "/data");
    assertThat(find("redis")).isEqualTo(redis);
    assertThat(find("999")).isEqualTo(redis);
    assertThat(find("")).isEqualTo(new ImageUser(0, 0, List.of(), "/root"));
  }

  @Test
  void aNamedGroupIsTheOnlyOne() throws IOException {
    assertThat(find("redis:root")).isEqualTo(new ImageUser(999, 0, List.of(), "/data"));
    assertThat(find("1000:0")).isEqualTo(new ImageUser(1000, 0, List.of(), "/"));
  }

  @Test
  void anUnknownNameIsRefused() {
    assertThatThrownBy(() -> find("nobody")).hasMessage("the image has no user or group nobody");
    assertThatThrownBy(() -> find("70000")).hasMessageContaining("no user or group 70000");
  }
}
