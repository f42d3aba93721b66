package ariadne.chaos.evidence;

/**
 * The state of a node's process when the lab had probed it.
 *
 * @param activity measured only once the node has failed a probe for some seconds
 */
public record NodeCheck(
    String node, long nanos, boolean running, boolean listening, NodeActivity activity) {}
