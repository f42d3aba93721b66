package ariadne.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.FileTrees;
import ariadne.testing.Scale;
import com.github.luben.zstd.ZstdOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LayerUnpackerTest {
  @TempDir private Path home;

  private Path root;
  private Path secret;
  private final Map<String, String> owners = new HashMap<>();
  private LayerUnpacker unpacker;

  @BeforeEach
  void makeFolders() throws IOException {
    root = Files.createDirectory(home.resolve("image"));
    secret = Files.writeString(home.resolve("secret"), "mine");
    unpacker =
        new LayerUnpacker(
            new ImageTree(
                root,
                (file, user, group) ->
                    owners.put(root.relativize(file).toString(), user + ":" + group)));
  }

  private void unpack(TarText layer) throws IOException {
    unpack(layer.bytes());
  }

  private void unpack(byte[] layer) throws IOException {
    unpacker.unpack(new ByteArrayInputStream(layer), Sha256.of(layer));
  }

  private TreeSet<String> files() throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      TreeSet<String> names = new TreeSet<>();
      all.filter(file -> !file.equals(root))
          .forEach(file -> names.add(root.relativize(file).toString()));
      return names;
    }
  }

  private String text(String name) throws IOException {
    return Files.readString(root.resolve(name));
  }

  @Test
  void laterLayersReplaceAndTakeAway() throws IOException {
    unpack(
        new TarText()
            .folder("./")
            .folder("etc/")
            .file("etc/a", "1")
            .file("etc/b", "1")
            .file("old/x/y", "1")
            .file("gone/x", "1"));
    unpack(
        new TarText()
            .file("etc/a", "2")
            .file("etc/.wh.b", "")
            .file("old/x/new", "2")
            .file("old/.wh..wh..opq", "")
            .file(".wh.gone", "")
            .file(".wh..wh.plnk", ""));
    assertThat(files()).containsExactly("etc", "etc/a", "old", "old/x", "old/x/new");
    assertThat(text("etc/a")).isEqualTo("2");
    assertThat(owners).containsEntry("etc/a", "7:8").containsEntry("old", "0:0");
  }

  @Test
  void hardLinksAreOneFile() throws IOException {
    unpack(new TarText().file("bin/a", "text").hardLink("b", "/bin/a").hardLink("b", "b"));
    assertThat(Files.isSameFile(root.resolve("b"), root.resolve("bin/a"))).isTrue();
    assertThatThrownBy(() -> unpack(new TarText().hardLink("c", "../secret")))
        .hasMessageContaining("links c to ../secret, no file");
  }

  @Test
  void modesAndFoldersStay() throws IOException {
    unpack(new TarText().folder("data").file("data/a", "1"));
    unpack(new TarText().folder("data", 0700));
    assertThat(Files.getAttribute(root.resolve("data"), "unix:mode")).isEqualTo(040700);
    assertThat(files()).containsExactly("data", "data/a");
  }

  /** Each tries to write or delete something beside the folder of the image. */
  @Test
  void linksLeadNowhereElse() throws IOException {
    String outside = home.toString();
    unpack(new TarText().link("a", outside).link("b", "..").link("c", "/../..").link("d", "a"));
    unpack(
        new TarText()
            .file("a/secret", "1")
            .file("b/secret", "2")
            .file("c/secret", "3")
            .file("../secret", "4")
            .file("../../e/secret", "5")
            .file("d/.wh.secret", "")
            .file("/.wh...", "")
            .file("b/.wh..", "")
            .file("a/.wh..wh..opq", "")
            .file("a/../.wh.secret", ""));
    assertThat(secret).hasContent("mine");
    try (Stream<Path> beside = Files.list(home)) {
      assertThat(beside).containsExactlyInAnyOrder(root, secret);
    }
    assertThat(text("e/secret")).isEqualTo("5");
  }

  @Test
  void aCircleOfLinksIsRefused() {
    assertThatThrownBy(() -> unpack(new TarText().link("a", "b").link("b", "a").file("a/c", "")))
        .hasMessageContaining("circle of links");
  }

  @Test
  void anotherLayerThanTheImageNamesIsRefused() {
    byte[] bytes = new TarText().file("a", "1").bytes();
    assertThatThrownBy(
            () -> unpacker.unpack(new ByteArrayInputStream(bytes), Sha256.of(new byte[1])))
        .hasMessageContaining("in place of");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void compressedLayersAreTheSame(boolean zstd) throws IOException {
    byte[] bytes = new TarText().file("a", "1").file("b", "2".repeat(100_000)).bytes();
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = zstd ? new ZstdOutputStream(packed) : new GZIPOutputStream(packed)) {
      out.write(bytes);
    }
    unpacker.unpack(new ByteArrayInputStream(packed.toByteArray()), Sha256.of(bytes));
    assertThat(files()).containsExactly("a", "b");
    byte[] cut = Arrays.copyOf(packed.toByteArray(), packed.size() / 2);
    assertThatThrownBy(() -> unpacker.unpack(new ByteArrayInputStream(cut), Sha256.of(bytes)))
        .isInstanceOf(IOException.class);
  }

  /** It ends, or says what is wrong. Nothing else may come out of a strange file. */
  @Test
  void brokenArchivesAreRefusedOrRead() {
    long seed = new Random().nextLong();
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    int refused = 0;
    for (int i = 0; i < Scale.rounds(200); i++) {
      byte[] bytes =
          new TarText()
              .file("a".repeat(1 + random.nextInt(200)), "some text")
              .link("b", "c".repeat(1 + random.nextInt(200)))
              .bytes();
      byte[] broken = Arrays.copyOf(bytes, 1 + random.nextInt(bytes.length));
      for (int changes = random.nextInt(3); changes > 0; changes--) {
        broken[random.nextInt(broken.length)] = (byte) random.nextInt();
      }
      try {
        unpack(broken);
      } catch (IOException e) {
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(Scale.rounds(60));
  }

  @Test
  void aNulInALongNameIsRefused() {
    String name = "c".repeat(150) + "\0c";
    for (TarText layer : List.of(new TarText().file(name, ""), new TarText().link("b", name))) {
      assertThatThrownBy(() -> unpack(layer))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("invalid file name");
    }
  }

  @Test
  void anArchiveThatEndsInAFileIsRefused() {
    byte[] bytes = new TarText().file("a", "x".repeat(600)).bytes();
    assertThatThrownBy(() -> unpack(Arrays.copyOf(bytes, 1000)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("Truncated");
  }

  /** Else a small file can fill the memory. */
  @Test
  void aNameOfMegabytesIsRefused() throws IOException {
    unpack(new TarText().file("a", "x".repeat(3 << 20)).file("b", ""));
    assertThatThrownBy(() -> unpack(new TarText().longName(new byte[2 << 20]).file("b", "")))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("more than a megabyte");
  }

  /** Some tools write no end, and don't fill the last block. */
  @Test
  void anArchiveMayEndBehindItsLastFile() throws IOException {
    byte[] bytes = new TarText().file("a", "x".repeat(600)).bytes();
    unpack(Arrays.copyOf(bytes, 512 + 600));
    assertThat(text("a")).hasSize(600);
  }

  /** Whatever names and links a layer has, what is beside the image stays as it is. */
  @Test
  void noLayerReachesWhatIsBesideTheImage() throws IOException {
    long seed = new Random().nextLong();
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    int made = 0;
    for (int i = 0; i < Scale.rounds(180); i++) {
      if (i % 3 == 0) { // Each image has three layers.
        FileTrees.delete(root);
        Files.createDirectory(root);
      }
      TarText layer = new TarText();
      for (int entries = 1 + random.nextInt(6); entries > 0; entries--) {
        String name = path(random);
        switch (random.nextInt(5)) {
          case 0 -> layer.file(name, "changed");
          case 1 -> layer.folder(name);
          case 2 -> layer.hardLink(name, path(random));
          case 3 -> layer.file(name + "/.wh." + List.of("a", ".", "secret").get(entries % 3), "");
          default -> layer.link(name, path(random));
        }
      }
      try {
        unpack(layer);
        made++;
      } catch (IOException e) {
        assertThat(e).hasMessageMatching("(?s).*(circle of links|file in place of|, no file).*");
      }
      assertThat(secret).hasContent("mine");
      try (Stream<Path> beside = Files.list(home)) {
        assertThat(beside).containsExactlyInAnyOrder(root, secret);
      }
    }
    assertThat(made).isGreaterThan(Scale.rounds(20));
  }

  private String path(Random random) {
    StringBuilder path = new StringBuilder();
    for (int names = 1 + random.nextInt(3); names > 0; names--) {
      path.append(
          List.of("a/", "b/", "../", "./", "/", "secret/", home + "/").get(random.nextInt(7)));
    }
    return path.append(List.of("a", "b", "secret", "..").get(random.nextInt(4))).toString();
  }
}
