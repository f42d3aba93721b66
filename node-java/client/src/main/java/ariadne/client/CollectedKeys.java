package ariadne.client;

import ariadne.receipt.TrustedKeys;
import java.util.List;

/**
 * The public keys of at least a quorum.
 *
 * @param missing one line for each member whose key is not among them
 */
public record CollectedKeys(TrustedKeys trusted, List<String> missing) {}
