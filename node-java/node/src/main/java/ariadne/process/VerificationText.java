package ariadne.process;

import ariadne.chain.ChainVerification;
import ariadne.chain.CorruptRange;
import ariadne.chain.Identity;
import ariadne.chain.LostBlock;
import ariadne.chain.Snapshot;
import java.io.PrintStream;

/** The output of {@code ariadne verify}. */
final class VerificationText {
  private VerificationText() {}

  static void print(ChainVerification found, PrintStream out) {
    Identity identity = found.identity();
    out.printf(
        "%s of cluster %s: %d segments, %d bytes%n",
        identity.name(), identity.cluster(), found.segments(), found.sizeBytes());
    out.printf(
        "height %d, decided %d, tip %s%n", found.tip(), found.decided(), found.tipHash().hex());
    if (found.firstHeight() > 1) {
      out.printf("the log has blocks from height %d on%n", found.firstHeight());
    }
    out.printf("promised %s, accepted %s%n", found.promised(), found.accepted());
    for (Snapshot snapshot : found.snapshots()) {
      out.printf(
          "snapshot of height %d, %d bytes, block %s%n",
          snapshot.height(), snapshot.sizeBytes(), snapshot.hash().hex());
    }
    if (found.archived() > 0) {
      out.printf("%d segments in the archive%n", found.archived());
    }
    found.gaps().forEach(gap -> out.println("not in this directory: " + gap));
    if (found.tornBytes() > 0) {
      out.printf(
          "a tail of %d bytes was never acknowledged; the next start truncates it, unless a"
              + " running node completes it%n",
          found.tornBytes());
    }
    printVerdict(found, out);
  }

  private static void printVerdict(ChainVerification found, PrintStream out) {
    found.archiveDamage().forEach(damage -> out.println("damaged: " + damage));
    for (CorruptRange damage : found.corruptRanges()) {
      out.println("damaged: " + damage);
    }
    for (LostBlock missing : found.lostBlocks()) {
      out.println("missing, to be fetched from a peer: block " + missing);
    }
    if (found.votesLost()) {
      out.println("this node's promises may be lost: it must rejoin as a new member");
    } else if (found.recovering()) {
      out.println("recovering: this node votes again once a leader has synced it");
    }
    out.println(
        found.isIntact()
            ? "sound"
            : found.corruptRanges().isEmpty()
                ? "not sound: the node can run, but its archive is damaged; restore the file,"
                    + " or let a scrub repair it from peers (docs/database/storage.md)"
                : "not sound: this node must not vote");
  }
}
