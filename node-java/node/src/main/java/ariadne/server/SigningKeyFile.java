package ariadne.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import ariadne.chain.AtomicOutputFile;
import ariadne.receipt.ReceiptException;
import ariadne.receipt.SigningKey;
import ariadne.receipt.VerifierKey;
import ariadne.settings.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** The key with which a member signs receipts, created on first use. Thread-safe; it blocks. */
final class SigningKeyFile {
  static final String NAME = "signing.key";
  private static final Logger LOG = LogManager.getLogger(SigningKeyFile.class);

  private final Path file;
  private final String keyName;
  private SigningKey key;

  SigningKeyFile(NodeConfig config) {
    file = config.data().resolve(NAME);
    keyName = VerifierKey.nameOf(config.cluster(), config.self());
  }

  synchronized SigningKey get() throws IOException {
    if (key == null) {
      if (Files.notExists(file)) {
        create();
      }
      key = read();
    }
    return key;
  }

  private SigningKey read() throws IOException {
    String remedy = "; restore the file, or delete it to get a new key";
    try {
      SigningKey stored = SigningKey.parse(Files.readString(file, ISO_8859_1));
      if (!stored.verifier().name().equals(keyName)) {
        throw new IOException(NAME + " belongs to " + stored.verifier().name() + remedy);
      }
      return stored;
    } catch (ReceiptException e) {
      throw new IOException(NAME + " is damaged: " + e.getMessage() + remedy, e);
    }
  }

  private void create() throws IOException {
    SigningKey created = SigningKey.generate(keyName);
    try (AtomicOutputFile output = new AtomicOutputFile(file)) {
      output.stream().write(created.secretText().getBytes(UTF_8));
      output.commit();
    }
    LOG.info("created the signing key {}; earlier trust files lack it", created.verifier());
  }
}
