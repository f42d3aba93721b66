package ariadne.chaos.image;

import ariadne.command.FileTrees;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.NoSuchElementException;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Puts the layers of an image into one folder, one after the other. */
final class LayerUnpacker {
  /** Begins the name of a file which says that an earlier layer's file is gone. */
  private static final String WHITE_OUT = ".wh.";

  /** Says that all which earlier layers had in its folder is gone. */
  private static final String OPAQUE = ".wh..wh..opq";

  private static final int BUFFER = 1 << 16;

  private final ImageTree tree;

  /** Of the current layer. */
  private final Set<Path> placed = new HashSet<>();

  LayerUnpacker(ImageTree tree) {
    this.tree = tree;
  }

  /**
   * Adds a layer.
   *
   * @param layer an archive of tar, compressed or not
   * @param sha256 of the archive when it is not compressed
   * @throws IOException if it is broken or another one. Then the folder is of no use
   */
  void unpack(InputStream layer, String sha256) throws IOException {
    placed.clear();
    MessageDigest digest = Sha256.digest();
    try (InputStream plain = Compression.open(layer);
        InputStream input = new BufferedInputStream(counted(plain, digest), BUFFER)) {
      // Some tools don't fill the last block.
      InputStream filled =
          new SequenceInputStream(
              input, new ByteArrayInputStream(new byte[TarConstants.DEFAULT_RCDSIZE - 1]));
      LimitedHeaders headers = new LimitedHeaders(filled);
      TarArchiveInputStream archive = new TarArchiveInputStream(headers);
      for (TarArchiveEntry entry = headers.next(archive);
          entry != null;
          entry = headers.next(archive)) {
        if (!entry.isCheckSumOK()) {
          throw new IOException("this is not a tar archive, or it is corrupt");
        }
        add(entry, archive);
      }
      filled.transferTo(OutputStream.nullOutputStream()); // The end counts for the digest, too.
    } catch (InvalidPathException e) {
      throw new IOException("a layer has an invalid file name: " + e.getReason(), e);
    }
    String found = HexFormat.of().formatHex(digest.digest());
    if (!found.equals(sha256)) {
      throw new IOException("a layer has the sha256 " + found + " in place of " + sha256);
    }
  }

  /** What is skipped counts for the digest, too. */
  private static InputStream counted(InputStream input, MessageDigest digest) {
    return new DigestInputStream(input, digest) {
      @Override
      public long skip(long count) throws IOException {
        return readNBytes((int) Math.min(count, BUFFER)).length;
      }
    };
  }

  private void add(TarArchiveEntry entry, TarArchiveInputStream archive) throws IOException {
    Path place;
    try {
      place = tree.place(entry.getName());
    } catch (NoSuchElementException e) { // The folder of the whole image.
      if (entry.getLinkFlag() == TarConstants.LF_DIR) {
        tree.own(
            tree.root(), entry.getLongUserId(), entry.getLongGroupId(), entry.getMode() & 07777);
      }
      return;
    }
    String name = place.getFileName().toString();
    if (name.startsWith(WHITE_OUT)) {
      whiteOut(place.getParent(), name);
      return;
    }
    boolean isThere = entry.getLinkFlag() == TarConstants.LF_DIR && ImageTree.isFolder(place);
    if (!isThere && !make(place, entry, archive)) {
      return;
    }
    if (!entry.isLink()) { // It has what the other name has.
      tree.own(place, entry.getLongUserId(), entry.getLongGroupId(), entry.getMode() & 07777);
    }
    if (Files.isRegularFile(place, LinkOption.NOFOLLOW_LINKS) && !entry.isLink()) {
      Files.setLastModifiedTime(place, entry.getLastModifiedTime());
    }
    for (Path made = place; !made.equals(tree.root()) && placed.add(made); ) {
      made = made.getParent();
    }
  }

  /** Returns false for devices and pipes, which images don't need. */
  private boolean make(Path place, TarArchiveEntry entry, TarArchiveInputStream archive)
      throws IOException {
    Path source = entry.isLink() ? linked(entry, place) : place;
    if (entry.isLink() && source.equals(place)) {
      return false;
    }
    FileTrees.delete(place);
    switch (entry.getLinkFlag()) {
      case TarConstants.LF_NORMAL,
          TarConstants.LF_OLDNORM,
          TarConstants.LF_CONTIG,
          TarConstants.LF_GNUTYPE_SPARSE ->
          Files.copy(archive, place);
      case TarConstants.LF_DIR -> Files.createDirectory(place);
      case TarConstants.LF_SYMLINK -> Files.createSymbolicLink(place, Path.of(entry.getLinkName()));
      case TarConstants.LF_LINK -> Files.createLink(place, source);
      default -> {
        return false;
      }
    }
    return true;
  }

  /**
   * The file to which a hard link gives another name. That may be a link itself, but can't lie in a
   * folder which the new name replaces.
   */
  private Path linked(TarArchiveEntry entry, Path place) throws IOException {
    try {
      Path source = tree.place(entry.getLinkName());
      boolean isLost = source.startsWith(place) && !source.equals(place);
      if (ImageTree.exists(source) && !ImageTree.isFolder(source) && !isLost) {
        return source;
      }
    } catch (NoSuchElementException e) {
      // The folder of all can have no other name.
    }
    throw new IOException(
        "a layer links " + entry.getName() + " to " + entry.getLinkName() + ", no file");
  }

  private void whiteOut(Path folder, String name) throws IOException {
    String gone = name.substring(WHITE_OUT.length());
    if (name.equals(OPAQUE)) {
      deleteEarlier(folder);
    } else if (!gone.startsWith(WHITE_OUT) && !gone.matches("[.]{0,2}")) {
      FileTrees.delete(folder.resolve(gone));
    }
  }

  /** What this layer has put there stays, wherever it stands in the archive. */
  private void deleteEarlier(Path folder) throws IOException {
    try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
      for (Path each : all) {
        if (!placed.contains(each)) {
          FileTrees.delete(each);
        } else if (ImageTree.isFolder(each)) {
          deleteEarlier(each);
        }
      }
    }
  }
}
