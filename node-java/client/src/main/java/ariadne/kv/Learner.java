package ariadne.kv;

/**
 * A node that was announced and does not vote yet. It becomes a member under the same id.
 *
 * @param id 1 or more; never used again
 * @param address HOST:PORT where peers and clients will reach it
 * @param awaitsPromotion whether it becomes a member only when somebody promotes it; else as soon
 *     as it has caught up
 */
public record Learner(int id, String address, boolean awaitsPromotion) {}
