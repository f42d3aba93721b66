package ariadne.settings;

import ariadne.command.BadInput;
import ariadne.command.TextFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret that all nodes of a cluster share. Formatting the first node creates the file; the
 * operator copies it to the other machines.
 *
 * @param id random, so that two clusters of one name are not confused
 * @param key proves that a node belongs to the cluster; never sent
 */
@SuppressWarnings("ArrayRecordComponent")
public record ClusterSecret(String id, byte[] key) {
  /** Name of the file. By default it lies next to the data directory. */
  public static final String NAME = "cluster.secret";

  private static final String ALGORITHM = "HmacSHA256";
  private static final int ID_BYTES = 16;
  private static final int KEY_BYTES = 32;
  private static final String COMMENT =
      "# Keep this file private. Each node of a cluster needs the same cluster.secret.\n";
  private static final Pattern CONTENT =
      Pattern.compile("(?:#.*\n)*id=([0-9a-f]{32})\\s*\nkey=([0-9a-f]{64})\\s*");

  /**
   * The name of the cluster with its random id. The first block's parent hash contains it, and each
   * handshake compares it.
   */
  String clusterId(String name) {
    return name.endsWith("-" + id) ? name : name + "-" + id;
  }

  /** A message authentication code of these parts, valid for one purpose only. */
  public byte[] proof(String purpose, byte[]... parts) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      mac.update((purpose + "\n").getBytes(StandardCharsets.UTF_8));
      for (byte[] part : parts) {
        mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).array());
        mac.update(part);
      }
      return mac.doFinal();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + ALGORITHM, e);
    }
  }

  public static ClusterSecret read(Path file) {
    try {
      if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
        throw new BadInput(
            "every user of this machine can read the cluster's secret " + file + ": chmod 600 it");
      }
      return parse(file, TextFile.read(file, "cluster's secret"));
    } catch (NoSuchFileException e) {
      throw new BadInput(
          "the cluster's secret "
              + file
              + " is missing: copy it from"
              + " another node; for a new cluster ./ariadne format makes it");
    } catch (IOException e) {
      throw ioError("read", file, e);
    }
  }

  /** Reads the file, or creates it. The lock lets only one of several processes create it. */
  public static synchronized ClusterSecret readOrCreate(Path file) {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
    } catch (IOException e) {
      throw ioError("make", file, e);
    }
    try (FileChannel channel =
        FileChannel.open(
            file,
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
      channel.lock(); // Closing the channel releases it.
      if (channel.size() == 0) {
        channel.write(ByteBuffer.wrap(newContent().getBytes(StandardCharsets.UTF_8)));
        channel.force(true);
      }
    } catch (IOException e) {
      throw ioError("make", file, e);
    }
    return read(file);
  }

  private static String newContent() {
    SecureRandom random = new SecureRandom();
    byte[] id = new byte[ID_BYTES];
    byte[] key = new byte[KEY_BYTES];
    random.nextBytes(id);
    random.nextBytes(key);
    return COMMENT
        + "id="
        + HexFormat.of().formatHex(id)
        + "\nkey="
        + HexFormat.of().formatHex(key)
        + "\n";
  }

  private static ClusterSecret parse(Path file, String text) {
    Matcher matcher = CONTENT.matcher(text);
    if (!matcher.matches()) {
      throw new BadInput(
          "the cluster's secret " + file + " is damaged: copy it from" + " another node");
    }
    return new ClusterSecret(matcher.group(1), HexFormat.of().parseHex(matcher.group(2)));
  }

  private static BadInput ioError(String what, Path file, IOException why) {
    return new BadInput(
        "can't "
            + what
            + " the cluster's secret "
            + file
            + ": "
            + why.getClass().getSimpleName()
            + " "
            + why.getMessage());
  }

  @Override
  public String toString() {
    return "the secret of cluster " + id;
  }
}
