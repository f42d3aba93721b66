package ariadne.server;

import ariadne.receipt.SigningKey;
import java.io.IOException;

/** Provides the key with which a member signs receipts. */
public interface SigningKeySource {
  /**
   * May block on the disk, so it is called in the background.
   *
   * @throws IOException if the key can't be read or created
   */
  SigningKey get() throws IOException;
}
