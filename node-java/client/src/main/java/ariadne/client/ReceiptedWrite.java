package ariadne.client;

import ariadne.kv.ExecutedRequest;
import ariadne.receipt.Receipt;
import java.util.Optional;

/**
 * A write that was executed, whether or not it got its receipt.
 *
 * @param receipt signed by a quorum, with keys that are not yet compared with a trust file
 * @param whyMissing empty if there is a receipt
 */
public record ReceiptedWrite(
    ExecutedRequest executed, Optional<Receipt> receipt, String whyMissing) {}
