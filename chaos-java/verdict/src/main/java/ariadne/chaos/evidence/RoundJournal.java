package ariadne.chaos.evidence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the lab has observed in one round, in the order in which it learned it. Each entry is a
 * record, and its class is its type. Any thread may use it.
 */
public final class RoundJournal {
  private final List<Record> entries = new ArrayList<>();
  private final Map<Class<?>, List<Record>> byType = new HashMap<>();

  public synchronized RoundJournal add(Record entry) {
    entries.add(entry);
    byType.computeIfAbsent(entry.getClass(), type -> new ArrayList<>()).add(entry);
    return this;
  }

  public RoundJournal addAll(List<? extends Record> all) {
    all.forEach(this::add);
    return this;
  }

  public synchronized <T extends Record> List<T> all(Class<T> type) {
    return byType.getOrDefault(type, List.of()).stream().map(type::cast).toList();
  }

  public synchronized <T extends Record> Optional<T> last(Class<T> type) {
    return Optional.ofNullable(byType.get(type)).map(List::getLast).map(type::cast);
  }

  public boolean has(Class<? extends Record> type) {
    return last(type).isPresent();
  }

  /** The entries from this place on. */
  public synchronized List<Record> since(int place) {
    return List.copyOf(entries.subList(place, entries.size()));
  }
}
