package ariadne.chaos.runner;

import ariadne.chaos.lab.Lab;
import ariadne.chaos.logs.NodeLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts the declared events that the nodes log from its creation on. */
final class EventCounter {
  private final Map<String, String> texts;
  private final Map<Path, Long> offsets = new HashMap<>();

  /**
   * @param texts a part of a log line, by the name of the event
   */
  EventCounter(Lab lab, Map<String, String> texts) {
    this.texts = texts;
    if (!texts.isEmpty()) {
      lab.nodes().stream()
          .map(lab::logFile)
          .forEach(log -> offsets.put(log, log.toFile().length()));
    }
  }

  /** Has an entry for every event, also for those that never happened. */
  Map<String, Long> counts() {
    Map<String, Long> counts = new TreeMap<>();
    texts.keySet().forEach(name -> counts.put(name, 0L));
    for (Map.Entry<Path, Long> log : offsets.entrySet()) {
      try (Stream<String> lines = new NodeLog(log.getKey()).lines(log.getValue())) {
        lines.forEach(
            line ->
                counts.replaceAll(
                    (name, count) -> line.contains(texts.get(name)) ? count + 1 : count));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return counts;
  }
}
