package ariadne.settings;

/**
 * What an operator does when a node needs help, in the words of the command that runs the node.
 * Each ends a sentence.
 *
 * @param listen the setting for the address at which a node listens
 * @param comeBack for a member that never votes again under its id
 * @param sameSecret for two nodes of which one lacks the cluster's secret
 * @param moreMemory for a full memory
 * @param lessHistory for a disk that the archive fills
 * @param start for a node that is not up though it is to become a member; {@code %d} is its id
 * @param join for a node with an id that is not its own; {@code %s} is its name
 * @param showKey for a key that is not printed
 */
public record Remedies(
    String listen,
    String comeBack,
    String sameSecret,
    String moreMemory,
    String lessHistory,
    String start,
    String join,
    String showKey) {
  /** For {@code ./ariadne server}. */
  static final Remedies SERVER =
      new Remedies(
          "listen",
          "set rejoin=auto, and it comes back as a new member",
          "its cluster.secret differs from this node's: copy the file from one node to the other",
          "raise quota.bytes and the heap on every node",
          "limit the history with log=archive and " + ArchiveSettings.RETENTION,
          "start it first, with id=%d in its config file",
          "./ariadne member join %s",
          "./ariadne get KEY shows one");
}
