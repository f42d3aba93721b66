package ariadne.paxos;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tells which leases may end, under one ballot of an established leader. The leader sends numbered
 * probes, and each member answers with its monotonic clock. A lease may end when a majority of the
 * members have each counted its whole TTL since its last renewal. So no lease ends early as long as
 * fewer clocks than a majority run too fast. PROTOCOL.md, rule 11.
 *
 * <p>It knows no clock itself: the caller sends the probes and passes on the answers, its own too.
 *
 * @param <L> identifies a lease. One that is granted again after its end must not be equal to it
 */
public class LeaseTimer<L> {
  /** The clock of a member. Clocks of different incarnations can't be compared. */
  private record ClockReading(Incarnation incarnation, long millis) {}

  /**
   * When a lease was renewed.
   *
   * @param probe the first one that was sent after the renewal
   */
  private record Renewal(long probe, long ttlMillis) {}

  /** The leases that were renewed between the same two probes. */
  private static final class RenewedLeases<L> {
    /** By member: its first clock after the renewals. */
    final Map<Integer, ClockReading> first = new HashMap<>();

    final TreeMap<Long, Set<L>> byTtlMillis = new TreeMap<>();
  }

  private final Ballot ballot;
  private final VoterSet voters;
  private long lastProbe;

  /** By member. */
  private final Map<Integer, ClockReading> latest = new HashMap<>();

  private final Map<L, Renewal> renewals = new HashMap<>();
  private final TreeMap<Long, RenewedLeases<L>> byProbe = new TreeMap<>();
  private final Set<L> ending = new HashSet<>();

  /**
   * A timer without leases. The leader must {@link #renew} all leases that exist, since it can't
   * know when they were renewed under earlier ballots.
   */
  public LeaseTimer(Ballot ballot, VoterSet voters) {
    this.ballot = ballot;
    this.voters = voters;
  }

  public final Ballot ballot() {
    return ballot;
  }

  /** Whether there is a lease to count for. Otherwise no probes are needed. */
  public final boolean hasLeases() {
    return !renewals.isEmpty();
  }

  /** The number of a new probe, which goes to all members at once. */
  public final long nextProbe() {
    return ++lastProbe;
  }

  /**
   * A member has answered a probe. Answers may be late, repeated or in another order.
   *
   * @param probed the ballot in the probe
   * @param clockMillis the member's monotonic clock at any time between probe and answer
   */
  public final void onClock(
      int member, Ballot probed, long probe, Incarnation incarnation, long clockMillis) {
    ClockReading last = latest.get(member);
    if (!isCurrent(probed)
        || !voters.has(member)
        || last != null && last.incarnation.number() > incarnation.number()) {
      return;
    }
    ClockReading reading = new ClockReading(incarnation, clockMillis);
    if (last == null || !last.incarnation.equals(incarnation) || last.millis < clockMillis) {
      latest.put(member, reading);
    }
    for (RenewedLeases<L> renewed : byProbe.headMap(probe, true).values()) {
      renewed.first.merge(
          member, reading, (first, next) -> first.incarnation.equals(incarnation) ? first : next);
    }
  }

  /** Probes have the same numbers under every ballot. */
  boolean isCurrent(Ballot probed) {
    return probed.equals(ballot);
  }

  /**
   * A lease was granted or renewed. Its count begins again, with the next probe. Do this when the
   * request comes, and answer it after a majority has confirmed the ballot.
   *
   * @return false when its end was proposed. Then the renewal must wait for the outcome
   */
  public final boolean renew(L lease, long ttlMillis) {
    if (isEnding(lease)) {
      return false;
    }
    remove(lease);
    Renewal renewal = new Renewal(firstProbeAfterNow(), ttlMillis);
    renewals.put(lease, renewal);
    byProbe
        .computeIfAbsent(renewal.probe, probe -> new RenewedLeases<>())
        .byTtlMillis
        .computeIfAbsent(ttlMillis, ttl -> new HashSet<>())
        .add(lease);
    return true;
  }

  /** An answer to an earlier probe may have been on its way since before the renewal. */
  long firstProbeAfterNow() {
    return lastProbe + 1;
  }

  /** Whether the end of a lease was proposed, and is not decided yet. */
  public boolean isEnding(L lease) {
    return ending.contains(lease);
  }

  /** The lease has ended. */
  public final void remove(L lease) {
    ending.remove(lease);
    Renewal renewal = renewals.remove(lease);
    if (renewal == null) {
      return;
    }
    RenewedLeases<L> renewed = byProbe.get(renewal.probe);
    Set<L> sameTtl = renewed.byTtlMillis.get(renewal.ttlMillis);
    sameTtl.remove(lease);
    if (sameTtl.isEmpty()) {
      renewed.byTtlMillis.remove(renewal.ttlMillis);
    }
    if (renewed.byTtlMillis.isEmpty()) {
      byProbe.remove(renewal.probe);
    }
  }

  /**
   * Leases that have expired. The caller must propose the end of each at once, and only under this
   * ballot. An end that is proposed later, or by another leader, could come after a renewal.
   *
   * @param most how many of them; the others come with the next call
   */
  public final List<L> takeExpired(int most) {
    List<L> expired =
        byProbe.values().stream()
            .flatMap(renewed ->
                renewed.byTtlMillis.headMap(elapsedMillis(renewed), true).values().stream())
            .flatMap(Set::stream)
            .limit(most)
            .toList();
    for (L lease : expired) {
      remove(lease);
      ending.add(lease);
    }
    return expired;
  }

  /** How long a lease has at least, if nobody renews it. 0 when there is no such lease. */
  public final long remainingMillis(L lease) {
    Renewal renewal = renewals.get(lease);
    return renewal == null
        ? 0
        : Math.max(0, renewal.ttlMillis - elapsedMillis(byProbe.get(renewal.probe)));
  }

  /** What enough members have each counted since these renewals. */
  private long elapsedMillis(RenewedLeases<L> renewed) {
    long[] counts =
        voters.members().stream()
            .mapToLong(member -> countMillis(renewed, member))
            .sorted()
            .toArray();
    return counts[counts.length - quorum()];
  }

  private long countMillis(RenewedLeases<L> renewed, int member) {
    ClockReading first = renewed.first.get(member);
    ClockReading last = latest.get(member);
    return first == null || !first.incarnation.equals(last.incarnation)
        ? 0
        : last.millis - first.millis;
  }

  /** How many members must have counted the whole TTL. */
  int quorum() {
    return voters.majority();
  }
}
