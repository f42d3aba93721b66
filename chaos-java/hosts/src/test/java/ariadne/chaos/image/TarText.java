package ariadne.chaos.image;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** An archive of tar, as a text that names its files. */
final class TarText {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final TarArchiveOutputStream archive = new TarArchiveOutputStream(out);

  TarText() {
    archive.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
  }

  TarText file(String name, String text) {
    return file(name, text.getBytes(StandardCharsets.UTF_8));
  }

  TarText file(String name, byte[] bytes) {
    return add(entry(name, TarConstants.LF_NORMAL, 0644), bytes);
  }

  /** The name of the next file, as GNU's tar writes a long one. */
  TarText longName(byte[] name) {
    return add(entry("././@LongLink", TarConstants.LF_GNUTYPE_LONGNAME, 0), name);
  }

  TarText folder(String name) {
    return folder(name, 0755);
  }

  TarText folder(String name, int mode) {
    return add(entry(name, TarConstants.LF_DIR, mode), new byte[0]);
  }

  TarText link(String name, String to) {
    return link(name, TarConstants.LF_SYMLINK, to);
  }

  TarText hardLink(String name, String to) {
    return link(name, TarConstants.LF_LINK, to);
  }

  private TarText link(String name, byte type, String to) {
    TarArchiveEntry entry = entry(name, type, 0644);
    entry.setLinkName(to);
    return add(entry, new byte[0]);
  }

  private static TarArchiveEntry entry(String name, byte type, int mode) {
    TarArchiveEntry entry = new TarArchiveEntry(name, type, true);
    entry.setMode(mode);
    entry.setIds(7, 8);
    return entry;
  }

  private TarText add(TarArchiveEntry entry, byte[] bytes) {
    entry.setSize(bytes.length);
    try {
      archive.putArchiveEntry(entry);
      archive.write(bytes);
      archive.closeArchiveEntry();
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  byte[] bytes() {
    try {
      archive.close();
      return out.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
