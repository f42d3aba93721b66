package ariadne.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.json.JsonValues;
import ariadne.command.BadInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageReaderTest {
  private static final byte[] LAYER = new TarText().file("a", "1").bytes();

  private static final Map<String, Object> CONFIG =
      Map.of(
          "architecture",
          "amd64",
          "config",
          Map.of(
              "User", "redis",
              "Cmd", List.of("a", "b"),
              "Volumes", Map.of("/data", Map.of()),
              "ExposedPorts", Map.of("6379/tcp", Map.of())),
          "rootfs",
          Map.of("diff_ids", List.of("sha256:" + Sha256.of(LAYER))));

  @TempDir private Path folder;

  /** Writes a part, and returns how others name it. */
  private String part(byte[] bytes) throws IOException {
    String digits = Sha256.of(bytes);
    Files.createDirectories(folder.resolve("blobs/sha256"));
    Files.write(folder.resolve("blobs/sha256").resolve(digits), bytes);
    return "sha256:" + digits;
  }

  private String part(Object json) throws IOException {
    return part(JsonValues.print(json).getBytes(StandardCharsets.UTF_8));
  }

  private String manifest() throws IOException {
    return part(
        Map.of(
            "config",
            Map.of("digest", part(CONFIG)),
            "layers",
            List.of(Map.of("digest", part(LAYER)))));
  }

  private static Object image(String digest, String machine, String tag) {
    return Map.of(
        "digest",
        digest,
        "platform",
        Map.of("architecture", machine, "os", "linux"),
        "annotations",
        Map.of("org.opencontainers.image.ref.name", tag));
  }

  private void index(Object... images) throws IOException {
    Files.writeString(
        folder.resolve("index.json"), JsonValues.print(Map.of("manifests", List.of(images))));
  }

  private ContainerImage read(String tag) {
    return new ImageReader("some", new ImageFolder(folder), "amd64").read(tag);
  }

  @Test
  void theImageOfThisMachineIsFoundInAnIndexOfIndexes() throws IOException {
    String inner =
        part(
            Map.of(
                "manifests",
                List.of(
                    image("sha256:" + "0".repeat(64), "arm64", "x"),
                    image(manifest(), "amd64", "x"))));
    index(Map.of("digest", inner));
    ContainerImage image = read("");
    assertThat(image.config().user()).isEqualTo("redis");
    assertThat(image.config().command()).containsExactly("a", "b");
    assertThat(image.config().volumes()).containsExactly("/data");
    assertThat(image.config().ports()).containsExactly("6379/tcp");
    try (InputStream layer = image.files().open(image.layers().getFirst())) {
      assertThat(layer.readAllBytes()).isEqualTo(LAYER);
    }
  }

  @Test
  void ofSeveralImagesOneIsNamed() throws IOException {
    index(image(part(Map.of()), "amd64", "one"), image(manifest(), "amd64", "two"));
    assertThat(read("two").layers()).hasSize(1);
    assertThatThrownBy(() -> read("")).hasMessage("some has 2 images; name one: some:TAG");
    assertThatThrownBy(() -> read("three")).isInstanceOf(BadInput.class);
  }

  @Test
  void whatIsChangedOrForOthersIsRefused() throws IOException {
    index(image(manifest(), "arm64", "x"));
    assertThatThrownBy(() -> read("")).hasMessage("some has no image for linux/amd64");
    String digest = manifest();
    Files.writeString(folder.resolve("blobs/sha256").resolve(digest.substring(7)), "{}");
    index(image(digest, "amd64", "x"));
    assertThatThrownBy(() -> read("")).hasMessageContaining("has another sha256 than its name");
    index(image("sha256:../../secret", "amd64", "x"));
    assertThatThrownBy(() -> read("")).hasMessageContaining("which is not a sha256 digest");
    Files.writeString(folder.resolve("index.json"), "[");
    assertThatThrownBy(() -> read("")).isInstanceOf(BadInput.class);
  }

  @Test
  void aSavedFileHasTheSame() throws IOException {
    TarText archive = new TarText();
    archive.file("config.json", JsonValues.print(CONFIG));
    archive.file("abc/layer.tar", LAYER);
    archive.link("def/layer.tar", "../abc/layer.tar");
    archive.file(
        "manifest.json",
        JsonValues.print(
            List.of(Map.of("Config", "config.json", "Layers", List.of("def/layer.tar")))));
    Path file = Files.write(folder.resolve("saved.tar"), archive.bytes());
    ContainerImage image = new ImageReader("saved", new SavedImage(file), "amd64").read("");
    try (InputStream layer = image.files().open(image.layers().getFirst())) {
      assertThat(layer.readAllBytes()).isEqualTo(LAYER);
    }
    Files.writeString(file, "something else");
    assertThatThrownBy(() -> new SavedImage(file))
        .hasMessageContaining("not a file from docker save");
    Files.write(file, new TarText().longName(new byte[2 << 20]).file("a", "").bytes());
    assertThatThrownBy(() -> new SavedImage(file)).hasMessageContaining("more than a megabyte");
  }

  @Test
  void twoTagsOfOneImageAndItsSignatureAreOneImage() throws IOException {
    Object signature =
        Map.of(
            "digest",
            part(Map.of()),
            "annotations",
            Map.of("io.containerd.manifest.subject", manifest()));
    index(
        image(manifest(), "amd64", "docker.io/library/db:1"),
        image(manifest(), "amd64", "latest"),
        signature);
    for (String tag : List.of("", "1", "db:1", "latest")) {
      assertThat(read(tag).layers()).hasSize(1);
    }
  }

  @Test
  void theLowestVariantOfThisMachineIsTaken() throws IOException {
    Object newer =
        Map.of(
            "digest", part(Map.of()), "platform", Map.of("architecture", "amd64", "variant", "v3"));
    index(
        Map.of(
            "digest", part(Map.of("manifests", List.of(newer, image(manifest(), "amd64", ""))))));
    assertThat(read("").layers()).hasSize(1);
  }

  @Test
  void anEmptyIndexLeavesTheManifestOfDocker() throws IOException {
    index();
    String config = "blobs/sha256/" + Sha256.digits(part(CONFIG));
    Files.writeString(
        folder.resolve("manifest.json"),
        JsonValues.print(List.of(Map.of("Config", config, "Layers", List.of("a")))));
    assertThat(read("").layers()).containsExactly("a");
  }

  @Test
  void onlyAFolderWithImagesHidesAName() throws IOException {
    assertThat(ImageStore.isHere(folder + ":8")).isFalse();
    index(image(manifest(), "amd64", "8"));
    assertThat(ImageStore.isHere(folder + ":8")).isTrue();
    assertThat(ImageStore.isHere(Files.createFile(folder.resolve("saved.tar")) + ":db:8")).isTrue();
  }
}
