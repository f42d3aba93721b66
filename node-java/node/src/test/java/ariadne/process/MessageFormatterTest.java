package ariadne.process;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.Sha256Hasher;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.Transaction;
import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.Message;
import ariadne.wire.Frame;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireLimits;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageFormatterTest {
  private final MessageFormatter formatter = new MessageFormatter();

  private static byte[] put(String key, String value) {
    Command put =
        new Command.Put(
            Bytes.of(key.getBytes(StandardCharsets.UTF_8)),
            Bytes.of(value.getBytes(StandardCharsets.UTF_8)));
    return new TransactionCodec(WireLimits.STANDARD).encode(new Transaction(7, 2, 0, put));
  }

  private static Frame accept(byte[] transaction) {
    Block block = new Sha256Hasher().block(5, Hash.ZERO, List.of(transaction));
    return new Frame.PeerMessage(
        new Message.Accept(new Ballot(0, 1, 3), 4, Hash.ZERO, List.of(block), 4));
  }

  @Test
  void aMessageShowsItsRequests() {
    assertThat(formatter.format(accept(put("alice", "5"))))
        .isEqualTo("Accept: ballot 0.1.3, block 5: put alice 5");
    assertThat(formatter.format(new Frame.Forward(1, 1, put("alice", "5"))))
        .isEqualTo("Forward: put alice 5");
  }

  @Test
  void keysAndValuesCannotControlTheTerminal() {
    byte[] transaction = put("a\033[2J\nb", "\u009b\u202e".repeat(500));
    for (Frame frame : List.of(accept(transaction), new Frame.Forward(1, 1, transaction))) {
      assertThat(formatter.format(frame)).matches("[ -~]{1,400}").contains("[2J");
    }
  }
}
