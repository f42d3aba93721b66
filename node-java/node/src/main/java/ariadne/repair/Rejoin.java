package ariadne.repair;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.DiskReserve;
import ariadne.chain.FileSystem;
import ariadne.chain.LocalFileSystem;
import ariadne.chain.LostVotesException;
import ariadne.chain.Sha256Hasher;
import ariadne.chain.StartCounter;
import ariadne.chain.UnformattedException;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.ClusterConfig;
import ariadne.port.NodeClients;
import ariadne.settings.Environment;
import ariadne.settings.NodeConfig;
import ariadne.wire.ClientResponse;
import ariadne.wire.FrameCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * With {@code rejoin=auto}, replaces a lost directory before the node starts. A node whose
 * directory is empty, or may have lost its promises, can't continue as the same member. It asks the
 * others for the next id, moves the old directory away and formats a new one under that id. {@link
 * MembershipRequest} then makes it a member. Asking the others for the lost promises would not be
 * enough: a promise may still be in the network.
 */
public final class Rejoin {
  private static final long RESPONSE_TIMEOUT_MILLIS = 10_000;
  private static final long WAIT_MILLIS = 50;
  private static final Logger LOG = LogManager.getLogger(Rejoin.class);

  private Rejoin() {}

  /**
   * Returns the config with the id that this node has now.
   *
   * @param wait for space on a full disk
   * @throws IOException when the old directory can't be moved away
   */
  public static NodeConfig prepare(NodeConfig config, Environment environment, DiskSpaceWait wait)
      throws ChainException, IOException {
    NodeConfig own = config;
    try {
      own = config.withId(ChainStore.identity(config.data()).member());
      // A copy may be a moved directory. If the peers find it stale, they retire it.
      StartCounter.admitCopy(own.data());
      ChainStore.open(own.data(), own.cluster(), own.self().id(), RepairPeers::requireOtherMember)
          .close();
      return own;
    } catch (UnformattedException | LostVotesException e) {
      LOG.warn("this member can't rejoin: {}", e.getMessage());
    } catch (ChainException e) {
      return own; // Reported when the node opens the directory.
    }
    ClusterConfig current = fetchClusterConfig(config, environment);
    NodeConfig replacement = config.withId(current.nextId());
    if (ChainStore.isUnformatted(config.data()) && Files.exists(config.data().resolve("archive"))) {
      // Renaming the directory would take away the disk that is mounted there.
      ChainStore.format(new LocalFileSystem(), config.data(), replacement.identity(), wait);
    } else {
      setAside(config.data());
      format(new LocalFileSystem(), replacement, wait);
    }
    LOG.warn("rejoining as new member {}", current.nextId());
    return replacement;
  }

  /**
   * Formats the directory under a temporary name, then renames it. Otherwise a node that is killed
   * while it waits for space would leave a partial directory, and move it away at each start.
   */
  static void format(FileSystem fileSystem, NodeConfig config, DiskReserve.DiskFullHandler patience)
      throws ChainException, IOException {
    Path data = config.data().toAbsolutePath();
    Path draft = data.resolveSibling(data.getFileName() + ".new");
    if (fileSystem.exists(draft)) {
      for (Path file : fileSystem.list(draft)) {
        fileSystem.delete(file);
      }
    }
    ChainStore.format(fileSystem, draft, config.identity(), patience);
    fileSystem.rename(draft, data);
    fileSystem.forceDirectory(data.getParent());
  }

  /** Moves the directory away and keeps everything in it except the reserve. */
  public static void setAside(Path data) throws IOException {
    if (Files.exists(data)) {
      Path aside = setAsideName(data, setAsideDirectories(data).size() + 1);
      Files.move(data, aside);
      Files.deleteIfExists(aside.resolve(DiskReserve.NAME));
      LOG.warn("the old directory is kept as {}", aside);
    }
  }

  /** The directories that were set aside, up to the first unused name. */
  public static List<Path> setAsideDirectories(Path data) {
    return Stream.iterate(1, times -> times + 1)
        .map(times -> setAsideName(data, times))
        .takeWhile(Files::exists)
        .toList();
  }

  private static Path setAsideName(Path data, int times) {
    return data.resolveSibling(data.getFileName() + ".lost-" + times);
  }

  /** Waits, without a limit, until another node has told who the members are. */
  private static ClusterConfig fetchClusterConfig(NodeConfig config, Environment environment)
      throws IOException {
    LOG.warn("waiting for one of {} to report the current members", config.otherNodes());
    NodeClients clients =
        new NodeClients(
            config, environment, new FrameCodec(environment.limits().wire(), new Sha256Hasher()));
    AriadneClient client = clients.clientOfAny(config.otherNodes(), RESPONSE_TIMEOUT_MILLIS);
    while (true) {
      CompletableFuture<Outcome<ClientResponse.MemberList>> response = client.members();
      while (!response.isDone()) {
        environment.network().poll(environment.clock().timeoutMillis(WAIT_MILLIS));
        clients.tick();
      }
      if (response.join() instanceof Outcome.Ok<ClientResponse.MemberList> ok) {
        client.close();
        environment.network().flush();
        return ok.value().current();
      }
    }
  }
}
