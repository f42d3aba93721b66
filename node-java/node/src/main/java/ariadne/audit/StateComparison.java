package ariadne.audit;

import ariadne.audit.StateDifference.KeyMismatch;
import ariadne.kv.Item;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyTable;
import ariadne.kv.KeyValue;
import ariadne.kv.Lease;
import ariadne.kv.StateImage;
import ariadne.kv.Store;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Compares states byte by byte. Whoever edits a state can also make its 64-bit hash fit. */
final class StateComparison {
  private StateComparison() {}

  static Optional<StateDifference> ofSnapshot(Store replayed, StateImage snapshot) {
    KeyTable expected = replayed.entries();
    KeyTable found = snapshot.entries();
    return firstKey(keys(expected, KeyRange.ALL), keys(found, KeyRange.ALL), false)
        .or(() -> firstKey(versions(expected.endedItems()), versions(found.endedItems()), true))
        .or(() -> firstLease(Set.copyOf(replayed.leases()), Set.copyOf(snapshot.leases())))
        .or(() ->
            expected.revision() == found.revision()
                ? Optional.empty()
                : Optional.of(
                    new StateDifference.RevisionMismatch(expected.revision(), found.revision())));
  }

  static Optional<StateDifference> ofRange(Store replayed, KeyRange range, List<KeyValue> found) {
    return firstKey(keys(replayed.entries(), range), found.stream(), false);
  }

  static Stream<KeyValue> keys(KeyTable table, KeyRange range) {
    return versions(table.items(range, table.revision()));
  }

  private static Stream<KeyValue> versions(Supplier<Item> items) {
    return Stream.iterate(items.get(), Objects::nonNull, last -> items.get()).map(Item::keyValue);
  }

  private static Optional<StateDifference> firstKey(
      Stream<KeyValue> ofChain, Stream<KeyValue> ofNode, boolean oldVersions) {
    Iterator<KeyValue> replayed = ofChain.iterator();
    Iterator<KeyValue> stored = ofNode.iterator();
    while (replayed.hasNext() || stored.hasNext()) {
      KeyValue expected = replayed.hasNext() ? replayed.next() : null;
      KeyValue found = stored.hasNext() ? stored.next() : null;
      if (!Objects.equals(expected, found)) {
        int order = expected == null || found == null ? 0 : expected.key().compareTo(found.key());
        return Optional.of(
            new KeyMismatch(order > 0 ? null : expected, order < 0 ? null : found, oldVersions));
      }
    }
    return Optional.empty();
  }

  private static Optional<StateDifference> firstLease(Set<Lease> expected, Set<Lease> found) {
    return Stream.concat(expected.stream(), found.stream())
        .filter(lease -> expected.contains(lease) != found.contains(lease))
        .map(Lease::id)
        .min(Long::compare)
        .map(StateDifference.LeaseMismatch::new);
  }
}
