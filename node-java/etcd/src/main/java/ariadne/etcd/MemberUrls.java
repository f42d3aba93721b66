package ariadne.etcd;

import java.io.IOException;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * What each member said last of itself. Clients replace the addresses that they know by a list of
 * the members, so it must have those that are down, too. A file keeps it for the next start.
 */
final class MemberUrls {
  private static final String FILE = "client-urls.properties";

  /** A member that has answered before is not waited for longer. */
  private static final long ANSWER_MILLIS = 100;

  private static final Logger LOG = LogManager.getLogger(MemberUrls.class);

  /**
   * One member.
   *
   * @param id in the chain; 0 if it did not answer
   */
  record Advertised(int id, String name, List<String> clientUrls) {
    static Advertised of(NodeStatus status) {
      return new Advertised(status.id(), status.name(), status.clientUrls());
    }
  }

  private final Path file;
  private final Map<Integer, Advertised> known = new ConcurrentHashMap<>();

  MemberUrls(Path directory) {
    this.file = directory.resolve(FILE);
    Properties lines = new Properties();
    if (Files.exists(file)) {
      try (Reader reader = Files.newBufferedReader(file)) {
        lines.load(reader);
      } catch (IOException | IllegalArgumentException e) {
        LOG.warn("can't read {}, so the members are asked again: {}", file, e.getMessage());
      }
    }
    for (String line : lines.stringPropertyNames()) {
      String[] words = lines.getProperty(line).split(" ", -1);
      if (line.matches("[1-9]\\d{0,8}") && words.length > 1) {
        int id = Integer.parseInt(line);
        known.put(id, new Advertised(id, words[0], List.of(words).subList(1, words.length)));
      }
    }
  }

  boolean knows(int id) {
    return known.containsKey(id);
  }

  /**
   * What a member says now, or else what it said last.
   *
   * @param ask it
   */
  CompletableFuture<Advertised> of(int id, Supplier<CompletableFuture<Advertised>> ask) {
    CompletableFuture<Advertised> answer =
        ask.get()
            .thenApply(said -> {
              if (said.id() != id) {
                return known.getOrDefault(id, said);
              }
              if (!said.equals(known.put(id, said))) {
                CompletableFuture.runAsync(this::write);
              }
              return said;
            });
    Advertised last = known.get(id);
    return last == null
        ? answer
        : answer.completeOnTimeout(last, ANSWER_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Writes the file as a whole. Without it nothing is lost but the time to ask. */
  synchronized void write() {
    Properties lines = new Properties();
    known.forEach((id, member) ->
        lines.setProperty(
            Integer.toString(id), member.name() + " " + String.join(" ", member.clientUrls())));
    Path draft = file.resolveSibling(FILE + ".new");
    try {
      try (OutputStream out = Files.newOutputStream(draft)) {
        lines.store(out, "Where each member serves clients, as it said last.");
      }
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      LOG.warn("can't write {}: {}", file, e.getMessage());
    }
  }
}
