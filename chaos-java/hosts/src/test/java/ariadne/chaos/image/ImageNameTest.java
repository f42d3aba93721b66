package ariadne.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImageNameTest {
  @ParameterizedTest
  @CsvSource({
    "redis, docker.io/library/redis:latest",
    "redis:8, docker.io/library/redis:8",
    "some/redis:8, docker.io/some/redis:8",
    "docker.io/redis:8, docker.io/library/redis:8",
    "127.0.0.1:5000/mine:1, 127.0.0.1:5000/mine:1",
    "localhost/a/b/c_d.e--f, localhost/a/b/c_d.e--f:latest",
    "[::1]:5000/mine, [::1]:5000/mine:latest",
    "example.org/a:1.2-x, example.org/a:1.2-x",
    "example:80/a, example:80/a:latest",
  })
  void namesMeanWhatTheyMeanToDocker(String text, String meaning) {
    assertThat(ImageName.parse(text)).hasToString(meaning);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "/a", "./a", "../a", "A", "a//b", "a:", "a b", "a@sha256:1", "a/../b"})
  void otherTextsAreRefused(String text) {
    assertThatThrownBy(() -> ImageName.parse(text)).isInstanceOf(BadInput.class);
  }

  @Test
  void aDigestWinsOverATag() {
    String digest = "sha256:" + "0a".repeat(32);
    assertThat(ImageName.parse("a:1@" + digest).version()).isEqualTo(digest);
  }

  @ParameterizedTest
  @CsvSource({
    "localhost/a, true",
    "127.0.0.1:5000/a, true",
    "[::1]/a, true",
    "127.0.0.1.example.org/a, false",
    "localhost.example.org/a, false",
    "a, false"
  })
  void onlyThisMachineIsAskedWithoutEncryption(String text, boolean isLocal) {
    assertThat(ImageName.parse(text).isLocal()).isEqualTo(isLocal);
  }
}
