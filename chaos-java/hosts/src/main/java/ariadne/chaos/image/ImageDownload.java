package ariadne.chaos.image;

import static ariadne.chaos.image.ImageConfig.at;
import static ariadne.chaos.image.ImageConfig.list;

import ariadne.chaos.json.JsonValues;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Gets each part of an image from its registry when it is opened for the first time. */
final class ImageDownload implements ImageFiles {
  private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final int BUFFER = 1 << 16;
  private static final long MEGABYTE = 1_000_000;

  private final FetchedFiles fetched;
  private final Registry registry;
  private final Consumer<String> progress;
  private String index = "";
  private long allBytes;
  private long bytes;
  private long reportedNanos = System.nanoTime();

  /**
   * @param progress gets a line now and then
   */
  ImageDownload(FetchedFiles fetched, Registry registry, Consumer<String> progress) {
    this.fetched = fetched;
    this.registry = registry;
    this.progress = progress;
  }

  /** Gets all that is missing. What one attempt has got stays there for the next one. */
  void run(String machine) throws IOException {
    ContainerImage image = new ImageReader(fetched.name().toString(), this, machine).read("");
    for (String layer : image.layers()) {
      open(layer).close();
    }
    write(fetched.index(), new ByteArrayInputStream(index.getBytes(StandardCharsets.UTF_8)), "");
  }

  @Override
  public boolean has(String name) {
    return name.equals("index.json");
  }

  @Override
  public InputStream open(String name) throws IOException {
    if (name.equals("index.json")) {
      String digest = "sha256:" + keep(registry.manifest(fetched.name().version()));
      index = JsonValues.print(Map.of("manifests", List.of(Map.of("digest", digest))));
      return new ByteArrayInputStream(index.getBytes(StandardCharsets.UTF_8));
    }
    if (!fetched.has(name)) {
      String digits = name.replaceFirst(".*/", "");
      try (InputStream part = registry.part("sha256:" + digits)) {
        write(fetched.cache().resolve(name), part, digits);
      }
    }
    return fetched.open(name);
  }

  @Override
  public InputStream openManifest(String name) throws IOException {
    if (!fetched.has(name)) {
      keep(registry.manifest("sha256:" + name.replaceFirst(".*/", "")));
    }
    try (InputStream input = fetched.open(name)) {
      Object json = JsonValues.read(new String(input.readAllBytes(), StandardCharsets.UTF_8));
      allBytes =
          list(at(json, "layers"))
              .mapToLong(layer -> at(layer, "size") instanceof Long size ? size : 0)
              .sum();
    }
    return fetched.open(name);
  }

  /** Returns its sha256. */
  private String keep(byte[] manifest) throws IOException {
    String digits = Sha256.of(manifest);
    write(
        fetched.cache().resolve("blobs/sha256").resolve(digits),
        new ByteArrayInputStream(manifest),
        digits);
    return digits;
  }

  /** Another test may do the same at the same time, or read what is there. */
  private void write(Path file, InputStream input, String sha256) throws IOException {
    Files.createDirectories(file.getParent());
    Path draft = Files.createTempFile(file.getParent(), "new-", "");
    draft.toFile().deleteOnExit(); // By Ctrl-C.
    MessageDigest digest = Sha256.digest();
    try (OutputStream output = Files.newOutputStream(draft)) {
      byte[] buffer = new byte[BUFFER];
      for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
        output.write(buffer, 0, count);
        digest.update(buffer, 0, count);
        report(count);
      }
    }
    String found = HexFormat.of().formatHex(digest.digest());
    if (!sha256.isEmpty() && !found.equals(sha256)) {
      Files.delete(draft);
      throw new IOException("a part came with the sha256 " + found + " in place of " + sha256);
    }
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private void report(int count) {
    bytes += count;
    if (bytes >= MEGABYTE && System.nanoTime() - reportedNanos > REPORT_NANOS) {
      reportedNanos = System.nanoTime();
      progress.accept(
          String.format("%,d of %,d MB", bytes / MEGABYTE, Math.max(bytes, allBytes) / MEGABYTE));
    }
  }
}
