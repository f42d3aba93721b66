package ariadne.chaos.image;

import ariadne.command.BadInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.io.input.BoundedInputStream;

/** The file of {@code docker save} or {@code podman save}: an archive of tar. */
final class SavedImage implements ImageFiles {
  private static final int MOST_LINKS = 5;

  private final Path file;
  private final Map<String, PackedFile> files = new HashMap<>();

  private record PackedFile(String link, long at, long size) {}

  /**
   * Reads where its files lie.
   *
   * @throws BadInput if it is no such archive
   */
  SavedImage(Path file) {
    this.file = file;
    try (BufferedInputStream start = new BufferedInputStream(Files.newInputStream(file))) {
      if (Compression.isGzip(start)) {
        throw new BadInput(file + " is compressed; unpack it first: gunzip " + file);
      }
      LimitedHeaders headers = new LimitedHeaders(start);
      TarArchiveInputStream archive = new TarArchiveInputStream(headers);
      for (TarArchiveEntry entry = headers.next(archive);
          entry != null;
          entry = headers.next(archive)) {
        files.put(
            entry.getName(),
            new PackedFile(entry.getLinkName(), headers.position(), entry.getSize()));
      }
      if (files.isEmpty()) {
        throw new IOException("it has no files");
      }
    } catch (IOException e) {
      throw new BadInput(file + " is not a file from docker save: " + e.getMessage());
    }
  }

  /** Null if there is none. Layers that several images share are links in some archives. */
  private PackedFile find(String name) {
    String at = name;
    for (int i = 0; i < MOST_LINKS; i++) {
      PackedFile found = files.get(at);
      if (found == null || found.link().isEmpty()) {
        return found;
      }
      at = Path.of(at).resolveSibling(found.link()).normalize().toString();
    }
    return null;
  }

  @Override
  public boolean has(String name) {
    return find(name) != null;
  }

  @Override
  public InputStream open(String name) throws IOException {
    PackedFile found = find(name);
    if (found == null) {
      throw new NoSuchFileException(file + " has no " + name);
    }
    InputStream input = Files.newInputStream(file);
    input.skipNBytes(found.at());
    return BoundedInputStream.builder().setInputStream(input).setMaxCount(found.size()).get();
  }
}
