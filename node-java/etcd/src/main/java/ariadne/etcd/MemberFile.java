package ariadne.etcd;

import ariadne.chain.AtomicOutputFile;
import ariadne.chain.Sha256Hasher;
import ariadne.command.BadInput;
import ariadne.command.Main;
import ariadne.kv.Member;
import ariadne.settings.ClusterSecret;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;

/**
 * What a member keeps of its first start: which cluster it belongs to, and who the first members
 * were. From then on the flags that say so are ignored, as in etcd.
 *
 * @param clusterId random or computed, so that two clusters are not confused
 * @param token as it was given; members prove with it that they belong together
 * @param scheme of the URLs of the first members
 * @param settings of the node, see {@link ariadne.settings.NodeConfig}
 */
record MemberFile(String clusterId, String token, String scheme, Properties settings) {
  private static final String NAME = "member.properties";
  private static final String CLUSTER_ID = "cluster.id";
  private static final String TOKEN = "token";
  private static final String SCHEME = "scheme";
  private static final int ID_BYTES = 16;

  /** An id that follows from these texts alone. */
  static String clusterId(String... texts) {
    return HexFormat.of().formatHex(Arrays.copyOf(hash(String.join("\n", texts)), ID_BYTES));
  }

  private static byte[] hash(String text) {
    return Sha256Hasher.newDigest().digest(text.getBytes(StandardCharsets.UTF_8));
  }

  ClusterSecret secret() {
    return new ClusterSecret(clusterId, hash(token + "\n" + clusterId));
  }

  ApiIds ids(List<Member> first) {
    return new ApiIds(first, scheme, token);
  }

  /** Reads the file of a data directory; null if there is none. */
  static MemberFile read(Path directory) {
    Path file = directory.resolve(NAME);
    if (!Files.exists(file)) {
      return null;
    }
    Properties lines = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      lines.load(reader);
    } catch (IOException | IllegalArgumentException e) {
      throw new BadInput("can't read " + file + ": " + Main.message(e));
    }
    if (!lines.stringPropertyNames().containsAll(List.of(CLUSTER_ID, TOKEN, SCHEME))) {
      throw new BadInput(
          file + " is damaged: copy it from another member, and change the name after node=");
    }
    String clusterId = String.valueOf(lines.remove(CLUSTER_ID));
    String token = String.valueOf(lines.remove(TOKEN));
    return new MemberFile(clusterId, token, String.valueOf(lines.remove(SCHEME)), lines);
  }

  /** Writes the file as a whole or not at all. Others may not read it, since it has the token. */
  void write(Path directory) {
    Properties lines = new Properties();
    lines.putAll(settings);
    lines.setProperty(CLUSTER_ID, clusterId);
    lines.setProperty(TOKEN, token);
    lines.setProperty(SCHEME, scheme);
    Path file = directory.resolve(NAME);
    try (AtomicOutputFile out = new AtomicOutputFile(file)) {
      lines.store(out.stream(), "Written at the first start. Later ones read it.");
      out.commit();
    } catch (IOException e) {
      throw new BadInput("can't write " + file + ": " + Main.message(e));
    }
  }
}
