package ariadne.chaos.image;

import static ariadne.chaos.image.ImageConfig.at;
import static ariadne.chaos.image.ImageConfig.list;
import static ariadne.chaos.image.ImageConfig.text;
import static ariadne.chaos.image.ImageConfig.texts;

import ariadne.chaos.json.JsonValues;
import ariadne.command.BadInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the image for this machine, in either form in which tools store images.
 *
 * @param name for messages
 * @param machine as images name it
 */
record ImageReader(String name, ImageFiles files, String machine) {
  /** Of a text in an image; each has some KB. */
  private static final int MOST_BYTES = 1 << 22;

  private static final int MOST_INDEXES = 3;

  /** What Java calls a machine, and images. */
  private static final Map<String, String> MACHINES =
      Map.of("x86_64", "amd64", "aarch64", "arm64", "x86", "386", "i386", "386");

  /** What images call this machine. */
  static String thisMachine() {
    String java = System.getProperty("os.arch").toLowerCase(Locale.ROOT);
    return MACHINES.getOrDefault(java, java);
  }

  /**
   * Reads what the image says of itself.
   *
   * @param tag of the image, where several are stored; may be empty
   * @throws BadInput if it is broken, or for other machines
   */
  ContainerImage read(String tag) {
    try {
      Object index = files.has("index.json") ? json(files.open("index.json"), "") : null;
      // Docker 25 leaves the index empty if it saves an image by its digest.
      if (index != null
          && (list(at(index, "manifests")).findAny().isPresent() || !files.has("manifest.json"))) {
        return fromIndex(index, tag);
      }
      if (files.has("manifest.json")) {
        return fromSaved(list(json(files.open("manifest.json"), "")).toList(), tag);
      }
    } catch (IOException e) {
      throw new BadInput("the image " + name + " is broken: " + e.getMessage());
    }
    throw new BadInput(name + " has no image: neither an index.json nor a manifest.json");
  }

  private ContainerImage fromSaved(List<?> saved, String tag) throws IOException {
    List<?> wanted =
        saved.stream()
            .filter(image ->
                tag.isEmpty()
                    || texts(at(image, "RepoTags")).stream().anyMatch(t -> hasTag(t, tag)))
            .toList();
    requireOne(wanted.size());
    return image(
        json(files.open(text(at(wanted.getFirst(), "Config"))), ""),
        texts(at(wanted.getFirst(), "Layers")));
  }

  private ContainerImage fromIndex(Object first, String tag) throws IOException {
    Object index = first;
    for (int i = 0; i < MOST_INDEXES; i++) {
      String digest = chosen(index, i == 0 ? tag : "", i == 0);
      Object manifest = json(files.openManifest(file(digest)), Sha256.digits(digest));
      if (at(manifest, "manifests") == null) {
        List<String> layers = new ArrayList<>();
        list(at(manifest, "layers")).forEach(layer -> layers.add(file(text(at(layer, "digest")))));
        String config = text(at(at(manifest, "config"), "digest"));
        return image(json(files.open(file(config)), Sha256.digits(config)), layers);
      }
      index = manifest;
    }
    throw new IOException("its indexes lead to others");
  }

  /**
   * The digest of the entry to use. Of several for this machine, that with the lowest variant runs
   * on every processor.
   *
   * @param isTop whether the entries may be different images, among which only the user can choose
   */
  private String chosen(Object index, String tag, boolean isTop) {
    List<?> wanted =
        list(at(index, "manifests"))
            .filter(this::isForThisMachine)
            .filter(image -> annotation(image, "io.containerd.manifest.subject").isEmpty())
            .filter(image -> tag.isEmpty() || names(image).anyMatch(it -> hasTag(it, tag)))
            .sorted(Comparator.comparing(ImageReader::variant))
            .toList();
    long images =
        wanted.stream()
            .filter(image -> variant(image).equals(variant(wanted.getFirst())))
            .map(image -> at(image, "digest"))
            .distinct()
            .count();
    if (images == 0 && !tag.isEmpty()) {
      throw new BadInput(name + " has no image with the tag " + tag + " for linux/" + machine);
    }
    requireOne((int) (isTop ? images : Math.min(1, images)));
    return text(at(wanted.getFirst(), "digest"));
  }

  private static String variant(Object image) {
    return text(at(at(image, "platform"), "variant"));
  }

  private static String annotation(Object image, String name) {
    return text(at(at(image, "annotations"), name));
  }

  private static Stream<String> names(Object image) {
    return Stream.of("org.opencontainers.image.ref.name", "io.containerd.image.name")
        .map(it -> annotation(image, it));
  }

  /** A user may write {@code 8} or {@code redis:8} for {@code docker.io/library/redis:8}. */
  private static boolean hasTag(String name, String tag) {
    return name.equals(tag)
        || name.endsWith(":" + tag)
        || (tag.contains(":") && name.endsWith("/" + tag));
  }

  /** What names no machine may be for this one. */
  private boolean isForThisMachine(Object image) {
    Object platform = at(image, "platform");
    String architecture = text(at(platform, "architecture"));
    String system = text(at(platform, "os"));
    return (architecture.isEmpty() || architecture.equals(machine))
        && (system.isEmpty() || system.equals("linux"));
  }

  private void requireOne(int found) {
    if (found == 0) {
      throw new BadInput(name + " has no image for linux/" + machine);
    }
    if (found > 1) {
      throw new BadInput(name + " has " + found + " images; name one: " + name + ":TAG");
    }
  }

  private ContainerImage image(Object json, List<String> layers) throws IOException {
    ImageConfig config = ImageConfig.of(json);
    if (!config.machine().equals(machine) && !config.machine().isEmpty()) {
      throw new BadInput(
          name + " is for machines of the kind " + config.machine() + "; this one is " + machine);
    }
    if (layers.size() != config.layers().size()) {
      throw new IOException(
          "it has " + layers.size() + " layers, and names " + config.layers().size());
    }
    return new ContainerImage(files, config, layers);
  }

  private static String file(String digest) {
    return "blobs/sha256/" + Sha256.digits(digest);
  }

  /**
   * Reads a text.
   *
   * @param sha256 that it must have; empty for any
   */
  private static Object json(InputStream input, String sha256) throws IOException {
    try (input) {
      byte[] bytes = input.readNBytes(MOST_BYTES);
      if (!sha256.isEmpty() && !sha256.equals(Sha256.of(bytes))) {
        throw new IOException("a part has another sha256 than its name " + sha256);
      }
      return JsonValues.read(new String(bytes, StandardCharsets.UTF_8));
    }
  }
}
