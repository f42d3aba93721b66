package ariadne.receipt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.kv.Bytes;
import ariadne.kv.Position;
import ariadne.kv.ResultKind;
import ariadne.kv.SingleKeyWrite;
import ariadne.testing.Scale;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The recordings of format 1 come from a cluster of three nodes that no longer exists. */
@Timeout(60)
class ReceiptTest {
  private static String recorded(String name) throws IOException {
    try (InputStream in = ReceiptTest.class.getResourceAsStream(name + "-1.txt")) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static List<VerifierKey> verify(String note) throws Exception {
    return Receipt.parse(note).verify(TrustedKeys.parse(recorded("keys")));
  }

  @Test
  void format1IsReadAndWritten() throws Exception {
    assertThat(verify(recorded("receipt"))).hasSize(3);
    assertThat(TrustedKeys.parse("# ours\n" + recorded("keys").replace("\n", " \r\n")).text())
        .isEqualTo(recorded("keys"));
    SigningKey key = SigningKey.parse(recorded("signing-key"));
    assertThat(key.secretText()).isEqualTo(recorded("signing-key"));
    Receipt receipt = Receipt.parse(recorded("receipt"));
    assertThat(receipt.signatures())
        .contains(new Receipt.NoteSignature(key.verifier(), key.sign(receipt.statement().text())));
  }

  @Test
  void aBareQuorumIsAcceptedButNoEditOrTruncationOfIt() throws Exception {
    long seed = Long.getLong("ariadne.seed", System.nanoTime());
    System.out.println("ReceiptTest: replay with -Dariadne.seed=" + seed);
    Random random = new Random(seed);
    String note = recorded("receipt").substring(0, recorded("receipt").lastIndexOf('—'));
    assertThat(verify(note)).hasSize(2);
    for (int i : Scale.sample(note.length(), seed)) {
      char[] edited = note.toCharArray();
      edited[i] ^= (char) random.nextInt(1, 128);
      for (String wrong : List.of(new String(edited), note.substring(0, i))) {
        if (!withoutLayout(wrong).equals(withoutLayout(note))) {
          assertThatThrownBy(() -> verify(wrong), "%s", wrong).isInstanceOf(ReceiptException.class);
        }
      }
    }
  }

  private static String withoutLayout(String note) {
    return note.replaceAll("[\\p{javaWhitespace}\\P{ASCII}>?-]", "");
  }

  @Test
  void changesOfLayoutAreUndoneInAnyCombination() throws Exception {
    long seed = Long.getLong("ariadne.seed", System.nanoTime());
    System.out.println("ReceiptTest: replay with -Dariadne.seed=" + seed);
    Random random = new Random(seed);
    List<UnaryOperator<String>> changes =
        List.of(
            text -> text.replaceAll(" (\\S{60,})", "\n$1"),
            text -> text.replace(" \n", "\n"),
            text -> text.replace("\n\n", "\n"),
            text -> text.replace("—", List.of("--", "?", "â€”").get(random.nextInt(3))),
            text -> text.replaceAll("(?m)^", "> "),
            text -> text.indent(4),
            text -> text.replace("\n", " \t\n"),
            text -> text.replace(' ', '\u00a0'),
            text -> "\n" + text + "\n ",
            String::stripTrailing,
            text -> text.replace("\n", "\r\n"),
            text -> "\uFEFF" + text);
    String emptyValues =
        recorded("receipt")
            .replaceFirst(
                "(?s)operation .*outcome", "operation cas\nkey >k\nexpected \nvalue \noutcome");
    for (int i = 0; i < 100; i++) {
      String original = i % 2 == 0 ? recorded("receipt") : emptyValues;
      String note = original;
      String keys = recorded("keys");
      for (UnaryOperator<String> change : changes) {
        if (random.nextBoolean()) {
          note = change.apply(note);
          keys = change.apply(keys);
        }
      }
      assertThat(Receipt.parse(note).text()).isEqualTo(original);
      assertThat(TrustedKeys.parse(keys).text()).isEqualTo(recorded("keys"));
    }
  }

  @Test
  void otherDamageIsNamed() throws Exception {
    String note = recorded("receipt");
    String keys = recorded("keys");
    assertThatThrownBy(() -> verify("Dear Bob,\n" + note)).hasMessageContaining("line 1 (\"Dear");
    assertThatThrownBy(() -> verify(note + "value 999\n")).hasMessageContaining("malformed");
    assertThatThrownBy(() -> verify(note.replaceAll(".{72}", "$0\n")))
        .hasMessageContaining("wrapped");
    assertThatThrownBy(() -> verify(note.replace("—", "=E2=80=94")))
        .hasMessageContaining("quoted-printable");
    assertThatThrownBy(() -> TrustedKeys.parse(keys.replaceAll(".{75}", "$0=\n")))
        .hasMessageContaining("quoted-printable");
    assertThatThrownBy(() -> verify("\n")).hasMessage("it is empty");
  }

  @Test
  void malformedAndMismatchedKeysAreRejected() throws Exception {
    String keys = recorded("keys");
    String secret = recorded("signing-key");
    assertThatThrownBy(() -> VerifierKey.parse("c/n1/1+00+AA")).hasMessageContaining("NAME+ID+KEY");
    assertThatThrownBy(() -> TrustedKeys.parse(keys.replace("/n1/", "/n7/")))
        .hasMessageContaining("does not match its id");
    assertThatThrownBy(() -> TrustedKeys.parse(keys.replace("threshold 2\n", "")))
        .hasMessageContaining("not a trust file");
    assertThatThrownBy(() -> TrustedKeys.parse(keys.replace("cluster ", "cluster x")))
        .hasMessageContaining("another cluster");
    assertThatThrownBy(() -> SigningKey.parse(secret.substring(1)))
        .hasMessageContaining("not a signing key");
    assertThatThrownBy(
            () -> SigningKey.parse(secret.replaceFirst("private .*", "private " + "0".repeat(64))))
        .hasMessageContaining("do not match");
  }

  @Test
  void oneMemberIsNoQuorum() throws Exception {
    Receipt receipt = Receipt.parse(recorded("receipt"));
    Receipt twice =
        new Receipt(receipt.statement(), Collections.nCopies(2, receipt.signatures().getFirst()));
    assertThatThrownBy(() -> verify(twice.text())).hasMessageContaining("signed twice");
    String keys = recorded("keys");
    assertThatThrownBy(() -> TrustedKeys.parse(keys.replace("threshold 2", "threshold 1")))
        .hasMessageContaining("not a majority");
    assertThatThrownBy(() -> TrustedKeys.parse(keys.replaceFirst("(key .*\n)key .*\n", "$1$1")))
        .hasMessageContaining("twice");
  }

  @Test
  void everyByteOfAValueSurvivesTheText() throws Exception {
    byte[] value = new byte[256];
    IntStream.range(0, value.length).forEach(i -> value[i] = (byte) i);
    String hash = ReceiptStatement.hashOf(new byte[0]);
    var write = new SingleKeyWrite("put", Bytes.of(" !%~".getBytes(UTF_8)), null, Bytes.of(value));
    var statement = new ReceiptStatement("c", new Position(1, 0), hash, hash, write, ResultKind.OK);
    assertThat(statement.text()).contains("key %20!%25~\n", ":e3b0c44298fc1c14");
    assertThat(ReceiptStatement.parse(statement.text())).isEqualTo(statement);
    assertThatThrownBy(() -> ReceiptStatement.parse(statement.text().replace("!", "%21")))
        .hasMessageContaining("edited");
  }

  @Test
  void linesBeyondTheLimitsAreNeverIgnored() throws Exception {
    String note = recorded("receipt");
    String longest = note + "\n".repeat(10_000 - (int) note.lines().count());
    assertThat(verify(longest)).hasSize(3);
    assertThatThrownBy(() -> verify(longest + "\nvalue 9")).hasMessageContaining("more than");
    assertThatThrownBy(() -> verify(note + "— stranger AAAAAAAA\n".repeat(100)))
        .hasMessageContaining("edited");
  }

  @Test
  void aReceiptNeedsTheKeysOfItsOwnCluster() throws Exception {
    SigningKey key = SigningKey.generate("other/n1/1");
    ReceiptStatement statement = Receipt.parse(recorded("receipt")).statement();
    var signature = new Receipt.NoteSignature(key.verifier(), key.sign(statement.text()));
    TrustedKeys trusted = new TrustedKeys("other", 0, 1, List.of(key.verifier()));
    assertThat(key.verifier().member()).isEqualTo("n1/1");
    assertThatThrownBy(() -> new Receipt(statement, List.of(signature)).verify(trusted))
        .hasMessageContaining("is from cluster");
  }

  /** Deterministic simulation depends on this. */
  @Test
  void aKeyFollowsFromItsRandomSource() throws Exception {
    Set<String> keys = new HashSet<>();
    for (long seed : new long[] {1, 1, 2}) {
      SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
      random.setSeed(seed);
      keys.add(SigningKey.generate("c/n1/1", random).secretText());
    }
    assertThat(keys).hasSize(2);
  }

  @Test
  void aTrustFileNeedsEnoughDistinctMembersAndKeys() {
    VerifierKey key = SigningKey.generate("c/n1/1").verifier();
    for (VerifierKey twin :
        List.of(
            SigningKey.generate(key.name()).verifier(), new VerifierKey("c/n2/2", key.encoded()))) {
      assertThatThrownBy(() -> new TrustedKeys("c", 0, 2, List.of(key, twin)))
          .hasMessageContaining("twice");
    }
    assertThatThrownBy(() -> new TrustedKeys("c", 0, 2, List.of(key)))
        .hasMessageContaining("not a majority");
  }
}
