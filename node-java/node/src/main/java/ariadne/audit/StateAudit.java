package ariadne.audit;

import ariadne.audit.StateFinding.StateSubject;
import ariadne.audit.StateFinding.StateVerdict;
import ariadne.chain.ChainException;
import ariadne.command.Main;
import ariadne.kv.Bytes;
import ariadne.kv.KeyRange;
import ariadne.kv.Store;
import ariadne.paxos.Block;
import ariadne.repair.LogReplay;
import ariadne.repair.RestoreBlock;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Replays a chain, and compares the result with the source's snapshots and live members.
 *
 * <p>Members keep applying blocks, so their keys are read in pages, each with its own height. The
 * next page is requested only when the replay has reached the last one. The replay is therefore
 * never ahead of a page, whether the member is busy or stuck.
 */
public final class StateAudit implements ChainReplay.ReplayObserver {
  /** How often deleted snapshots are replaced by newer ones; a busy cluster could go on forever. */
  private static final int MAX_REPLACEMENTS = 32;

  /** A member's page that waits for the replay. */
  private record AwaitedPage(ServedKeys member, Bytes first, ServedKeys.KeyPage page) {}

  private final ChainSource source;
  private final List<StateFinding> findings = new ArrayList<>();
  private final Queue<SnapshotCopy> snapshots =
      new PriorityQueue<>(Comparator.comparingLong(each -> each.after().height()));
  private final Queue<AwaitedPage> pages =
      new PriorityQueue<>(Comparator.comparingLong(each -> each.page.height()));
  private long base;
  private boolean restored;
  private int replacements;

  private StateAudit(ChainSource source) {
    this.source = source;
  }

  /**
   * Verifies the blocks as {@link ChainAudit#verify} does, and throws as it does. Differences of
   * the state are in the result. It needs the heap for two copies of the state.
   */
  public static StateReport verify(ChainSource source, BlockId anchor, LongConsumer progress)
      throws ChainException, IOException {
    StateAudit audit = new StateAudit(source);
    audit.snapshots.addAll(source.snapshots(audit.findings::add));
    for (ServedKeys member : source.members(audit.findings::add)) {
      audit.requestPage(member, KeyRange.ALL.first(), 0);
    }
    ChainReplay replay = ChainReplay.of(source, Long.MAX_VALUE, anchor, audit, progress);
    replay.requireComplete();
    if (!audit.snapshots.isEmpty() || !audit.pages.isEmpty()) {
      throw new ChainException(
          "the chain ends at height "
              + replay.head().height()
              + ", but "
              + (audit.pages.isEmpty()
                  ? audit.snapshots.peek().node()
                  : audit.pages.peek().member.node())
              + " has a later state");
    }
    audit.findings.sort(
        Comparator.comparing(StateFinding::node).thenComparing(StateFinding::subject));
    return new StateReport(replay.coverage(), List.copyOf(audit.findings), replay.store());
  }

  @Override
  public void onBlock(Block block) {
    restored |= RestoreBlock.matches(block);
  }

  @Override
  public void onSnapshot(long height, Store store) {
    base = height;
  }

  @Override
  public void onState(BlockId after, Store store) throws ChainException, IOException {
    while (!snapshots.isEmpty() && snapshots.peek().after().height() <= after.height()) {
      findings.add(compareSnapshot(snapshots.remove(), after, store));
    }
    while (!pages.isEmpty() && pages.peek().page.height() <= after.height()) {
      AwaitedPage next = pages.remove();
      if (next.page.height() == after.height()) {
        comparePage(next, store);
      } else { // A gap hid this page's height, but the member may have advanced.
        requestPage(next.member, next.first, after.height());
      }
    }
  }

  private StateFinding compareSnapshot(SnapshotCopy snapshot, BlockId after, Store store)
      throws ChainException, IOException {
    long height = snapshot.after().height();
    if (height < after.height()) {
      return StateFinding.uncompared(
          snapshot.node(), StateSubject.SNAPSHOT, height, StateVerdict.GAP, "");
    }
    try (InputStream body = snapshot.body().open()) {
      return compared(
          snapshot.node(),
          StateSubject.SNAPSHOT,
          height,
          StateComparison.ofSnapshot(store, new LogReplay(WireLimits.STANDARD).readImage(body))
              .orElse(
                  snapshot.after().equals(after)
                      ? null
                      : new StateDifference.BlockMismatch(after, snapshot.after())));
    } catch (ChainException | IOException e) {
      StateFinding unreadable = StateFinding.unreadable(snapshot, e);
      return unreadable.verdict() == StateVerdict.UNAVAILABLE && replaceIfDeleted(snapshot)
          ? StateFinding.uncompared(
              snapshot.node(), StateSubject.SNAPSHOT, height, StateVerdict.DELETED, "")
          : unreadable;
    }
  }

  /** Returns whether the node has deleted the snapshot. If so, its newest one takes the place. */
  private boolean replaceIfDeleted(SnapshotCopy old) throws ChainException, IOException {
    Predicate<SnapshotCopy> sameNode = each -> each.node().equals(old.node());
    List<SnapshotCopy> current =
        source.snapshots(problem -> {}).stream()
            .filter(sameNode)
            .filter(each -> each.after().height() >= old.after().height())
            .toList();
    if (current.isEmpty() || current.getFirst().after().equals(old.after())) {
      return false;
    }
    if (snapshots.stream().noneMatch(sameNode) && replacements++ < MAX_REPLACEMENTS) {
      snapshots.add(current.getLast());
    }
    return true;
  }

  private void requestPage(ServedKeys member, Bytes first, long replayed) {
    try {
      ServedKeys.KeyPage page = member.pageFrom(first);
      if (page.height() >= replayed) {
        pages.add(new AwaitedPage(member, first, page));
      } else if (replayed == base) {
        findings.add(
            StateFinding.uncompared(
                member.node(), StateSubject.LIVE_KEYS, page.height(), StateVerdict.GAP, ""));
      } else {
        throw new IOException("it went back to height " + page.height() + ", as after a restart");
      }
    } catch (IOException e) {
      findings.add(
          StateFinding.uncompared(
              member.node(), StateSubject.LIVE_KEYS, 0, StateVerdict.UNAVAILABLE, Main.message(e)));
    }
  }

  private void comparePage(AwaitedPage awaited, Store store) {
    ServedKeys.KeyPage page = awaited.page;
    Bytes end =
        page.more() && !page.keys().isEmpty()
            ? keyAfter(page.keys().getLast().key())
            : KeyRange.NO_END;
    StateDifference difference =
        StateComparison.ofRange(store, new KeyRange(awaited.first, end), page.keys()).orElse(null);
    if (difference != null || end.equals(KeyRange.NO_END)) {
      findings.add(
          compared(awaited.member.node(), StateSubject.LIVE_KEYS, page.height(), difference));
    } else {
      requestPage(awaited.member, end, page.height());
    }
  }

  /** The next key that is short enough for a request. */
  static Bytes keyAfter(Bytes key) {
    return key.length() < WireLimits.STANDARD.keyBytes()
        ? key.next()
        : KeyRange.startingWith(key).end();
  }

  private StateFinding compared(
      String node, StateSubject subject, long height, StateDifference difference) {
    StateVerdict verdict = StateVerdict.MATCHES;
    if (difference != null) {
      verdict = StateVerdict.DIFFERS;
    } else if (base > 0 && height == base) { // No block was replayed, so equality proves nothing.
      verdict = restored && base == 1 ? StateVerdict.RESTORED : StateVerdict.GAP;
    }
    return new StateFinding(node, subject, height, base, verdict, difference, "");
  }
}
