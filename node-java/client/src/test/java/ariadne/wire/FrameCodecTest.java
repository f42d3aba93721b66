package ariadne.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import ariadne.kv.Bytes;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.Message;
import ariadne.testing.Scale;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class FrameCodecTest {
  private static final long GOLDEN_SEED = 126;
  private final FrameCodec codec = new FrameCodec(WireLimits.STANDARD, SampleFrames.HASHER);

  /** A rolling upgrade needs these bytes, so the lines of the file never change. */
  @Test
  void recordedFramesAreReadAndWrittenAgain() throws Exception {
    for (String line : lines()) {
      String[] parts = line.split(" ", 2);
      Frame frame = codec.decode(ByteBuffer.wrap(HexFormat.of().parseHex(parts[1])));
      assertThat(HexFormat.of().formatHex(codec.encode(frame))).as(parts[0]).isEqualTo(parts[1]);
    }
  }

  /** A change of these lines is a change of {@link FrameCodec#VERSION}. */
  @Test
  void goldenBytesAreUnchanged() throws Exception {
    Map<String, byte[]> golden = golden();
    Map<String, Frame> frames = new SampleFrames(GOLDEN_SEED).all();
    assertThat(golden.keySet()).isEqualTo(frames.keySet());
    for (Map.Entry<String, Frame> each : frames.entrySet()) {
      byte[] bytes = golden.get(each.getKey());
      assertThat(HexFormat.of().formatHex(codec.encode(each.getValue())))
          .as(each.getKey())
          .isEqualTo(HexFormat.of().formatHex(bytes));
      assertThat(codec.decode(ByteBuffer.wrap(bytes)))
          .usingRecursiveComparison()
          .isEqualTo(each.getValue());
    }
  }

  @Test
  void responseWithNewEpochHasGoldenBytes() throws Exception {
    Frame frame =
        new Frame.Response(
            7,
            new ClientResponse.Executed(
                new ExecutedRequest(new Result.Reconfigured(3), new Position(9, 0), false)));
    byte[] bytes = codec.encode(frame);
    assertThat(HexFormat.of().formatHex(bytes))
        .isEqualTo("500000000000000007" + "0500000003" + "0000000000000009" + "0000000000");
    assertThat(codec.decode(ByteBuffer.wrap(bytes))).isEqualTo(frame);
  }

  @Test
  void responseForAbsentKeyHasGoldenBytes() throws Exception {
    Frame frame =
        new Frame.Response(
            7,
            new ClientResponse.Executed(
                new ExecutedRequest(new Result.Absent(), new Position(9, 0), true)));
    byte[] bytes = codec.encode(frame);
    assertThat(HexFormat.of().formatHex(bytes))
        .isEqualTo("500000000000000007" + "07" + "0000000000000009" + "0000000001");
    assertThat(codec.decode(ByteBuffer.wrap(bytes))).isEqualTo(frame);
  }

  @Test
  void everyTypeHasGoldenBytes() throws Exception {
    Set<String> types = new TreeSet<>();
    for (Class<?> type : Frame.class.getPermittedSubclasses()) {
      types.add(type.getSimpleName());
    }
    types.removeAll(List.of("PeerMessage", "Request", "Response"));
    for (Class<?> type : Message.class.getPermittedSubclasses()) {
      types.add(type.getSimpleName());
    }
    for (Class<?> type : ClientRequest.class.getPermittedSubclasses()) {
      types.add("Request." + type.getSimpleName());
    }
    for (Class<?> type : ClientResponse.class.getPermittedSubclasses()) {
      types.add("Response." + type.getSimpleName());
    }
    assertThat(golden().keySet()).containsExactlyInAnyOrderElementsOf(types);
  }

  @Test
  void randomFramesSurviveARoundTrip() throws Exception {
    long seed = new Random().nextLong();
    System.out.println("FrameCodecTest round trips: seed " + seed);
    SampleFrames samples = new SampleFrames(seed);
    for (int i = 0; i < Scale.rounds(40); i++) {
      for (Frame frame : samples.all().values()) {
        byte[] bytes = codec.encode(frame);
        assertThat(FrameCodec.sizeBytes(frame)).as("%s", frame).isIn(0, bytes.length);
        Frame back = codec.decode(ByteBuffer.wrap(bytes));
        assertThat(codec.encode(back)).isEqualTo(bytes);
        if (i < Scale.rounds(4)) {
          assertThat(back).usingRecursiveComparison().isEqualTo(frame);
        }
      }
    }
  }

  @Test
  void truncatedFramesThrowWireExceptions() throws Exception {
    for (Map.Entry<String, byte[]> each : golden().entrySet()) {
      byte[] bytes = each.getValue();
      for (int length = 0; length < bytes.length; length++) {
        ByteBuffer cut = ByteBuffer.wrap(bytes, 0, length);
        assertThatThrownBy(() -> codec.decode(cut))
            .as("%s cut to %d", each.getKey(), length)
            .isInstanceOf(WireException.class);
      }
      ByteBuffer longer = ByteBuffer.allocate(bytes.length + 1).put(bytes).rewind();
      assertThatThrownBy(() -> codec.decode(longer))
          .as(each.getKey())
          .isInstanceOf(WireException.class);
    }
  }

  @Test
  void invalidBytesThrowOnlyWireExceptions() throws Exception {
    long seed = new Random().nextLong();
    System.out.println("FrameCodecTest bad bytes: seed " + seed);
    Random random = new Random(seed);
    for (Map.Entry<String, byte[]> each : golden().entrySet()) {
      for (int i = 0; i < Scale.rounds(400); i++) {
        byte[] bytes = each.getValue().clone();
        for (int j = random.nextInt(4); j >= 0; j--) {
          bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        assertDecodesOrThrowsWireException(bytes);
        byte[] noise = new byte[random.nextInt(200)];
        random.nextBytes(noise);
        if (noise.length > 0) {
          noise[0] = each.getValue()[0];
        }
        assertDecodesOrThrowsWireException(noise);
      }
    }
  }

  private void assertDecodesOrThrowsWireException(byte[] bytes) {
    try {
      Frame frame = codec.decode(ByteBuffer.wrap(bytes));
      assertThat(codec.encode(frame)).isEqualTo(bytes);
    } catch (WireException e) {
      boolean quotable = new String(bytes, StandardCharsets.ISO_8859_1).contains("%");
      assertThat(e.getMessage().contains("%")).as("%s", e.getMessage()).isIn(false, quotable);
    } catch (RuntimeException e) {
      fail(HexFormat.of().formatHex(bytes), e);
    }
  }

  @Test
  void decodingKeepsThePositionOfTheBuffer() throws Exception {
    byte[] bytes = codec.encode(new Frame.PeerMessage(new Message.ReadIndexRequest(5)));
    ByteBuffer direct = ByteBuffer.allocateDirect(40).put(3, bytes);
    direct.position(3).limit(3 + bytes.length);
    assertThat(codec.decode(direct))
        .isEqualTo(new Frame.PeerMessage(new Message.ReadIndexRequest(5)));
    assertThat(direct.position()).isEqualTo(3);
  }

  @Test
  void unlinkedBlocksAreRefused() {
    Block first = SampleFrames.HASHER.block(4, Hash.ZERO, List.of(new byte[] {1}));
    Block next = SampleFrames.HASHER.block(5, first.hash(), List.of());
    Block gap = SampleFrames.HASHER.block(6, first.hash(), List.of());
    Block unrelated = SampleFrames.HASHER.block(5, Hash.ZERO, List.of());
    assertThat(decodingError(3, Hash.ZERO, List.of(first, next))).isEmpty();
    assertThat(decodingError(3, Hash.ZERO, List.of(first, gap))).contains("does not follow");
    assertThat(decodingError(3, Hash.ZERO, List.of(first, unrelated))).contains("does not follow");
    assertThat(decodingError(2, Hash.ZERO, List.of(first, next))).contains("does not follow");
    assertThat(decodingError(3, next.hash(), List.of(first))).contains("does not follow");
    assertThat(
            decodingError(
                0, Hash.ZERO, List.of(SampleFrames.HASHER.block(0, Hash.ZERO, List.of()))))
        .contains("height 0");
  }

  private String decodingError(long parent, Hash parentHash, List<Block> blocks) {
    byte[] bytes =
        codec.encode(
            new Frame.PeerMessage(
                new Message.Accept(new Ballot(0, 1, 1), parent, parentHash, blocks, 0)));
    try {
      codec.decode(ByteBuffer.wrap(bytes));
      return "";
    } catch (WireException e) {
      return e.getMessage();
    }
  }

  @Test
  void decoderEnforcesTheLimits() {
    WireLimits small = new WireLimits(2000, 10, 100, 2, 300, 2);
    FrameCodec narrow = new FrameCodec(small, SampleFrames.HASHER);
    assertRefused(
        narrow, new Frame.Request(1, new ClientRequest.Get(Bytes.of(new byte[11]))), "limit is 10");
    assertRefused(narrow, new Frame.Forward(1, 1, new byte[2500]), "a frame of");
    assertRefused(narrow, new Frame.HelloResponse(false, 1, "x".repeat(400)), "limit is 300");
    assertRefused(
        narrow,
        new Frame.Response(
            1, new ClientResponse.StatusReport(Map.of("a", "1", "b", "2", "c", "3"))),
        "limit is 2");
    byte[] one = {1};
    Block three = SampleFrames.HASHER.block(1, Hash.ZERO, List.of(one, one, one));
    assertRefused(
        narrow,
        new Frame.Response(1, new ClientResponse.ChainPart(1, List.of(three))),
        "limit is 2");
    Block fat =
        SampleFrames.HASHER.block(1, Hash.ZERO, List.of(new byte[small.transactionBytes() + 1]));
    assertRefused(
        narrow,
        new Frame.Response(1, new ClientResponse.ChainPart(1, List.of(fat))),
        "limit is " + small.transactionBytes());
    assertThatThrownBy(() -> narrow.encode(new Frame.Forward(1, 1, new byte[2500])))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("2000");
  }

  private void assertRefused(FrameCodec narrow, Frame frame, String why) {
    ByteBuffer bytes = ByteBuffer.wrap(codec.encode(frame));
    assertThatThrownBy(() -> narrow.decode(bytes))
        .isInstanceOf(WireException.class)
        .hasMessageContaining(why);
  }

  @Test
  void longTextIsTruncatedBetweenCharacters() throws Exception {
    FrameCodec narrow =
        new FrameCodec(new WireLimits(9000, 10, 100, 2, 256, 2), SampleFrames.HASHER);
    byte[] bytes = narrow.encode(new Frame.HelloResponse(false, 1, "x" + "中".repeat(300)));
    Frame.HelloResponse back = (Frame.HelloResponse) narrow.decode(ByteBuffer.wrap(bytes));
    assertThat(back.why()).isEqualTo("x" + "中".repeat(85));
  }

  @Test
  void refusedHelloNamesTheReason() {
    Frame.Hello hello = new Frame.Hello(FrameCodec.VERSION, "blue", Frame.DialerKind.PEER, 2, "n2");
    assertThat(hello.responseFrom("blue", 1, 0)).isEqualTo(new Frame.HelloResponse(true, 1, ""));
    assertThat(hello.responseFrom("red", 1, 0).ok()).isFalse();
    assertThat(hello.responseFrom("red", 1, 0).why()).contains("'blue'").contains("'red'");
    Frame.Hello newer = new Frame.Hello(99, "blue", Frame.DialerKind.PEER, 2, "n2");
    assertThat(newer.responseFrom("blue", 1, 0).why()).contains("version 99");
  }

  /** Whoever formats three nodes without copying the secret has three clusters of one name. */
  @Test
  void nodesWithTwoSecretsAreToldToCopyOne() {
    String one = "blue-" + "1".repeat(32);
    String other = "blue-" + "2".repeat(32);
    Frame.Hello hello = new Frame.Hello(FrameCodec.VERSION, one, Frame.DialerKind.PEER, 2, "n2");
    assertThat(hello.responseFrom(other, 1, 0).why())
        .contains("copy of the others' cluster.secret");
    assertThat(hello.responseFrom("red", 1, 0).why()).endsWith("this is cluster 'red'");
  }

  @Test
  void aDialerTakesTheVersionOfAnOlderNode() {
    Frame.Hello hello = new Frame.Hello(15, "blue", Frame.DialerKind.PEER, 2, "n2");
    Frame.HelloResponse refusal = hello.responseFrom(14, "blue", 1, 0);
    assertThat(refusal.ok()).isFalse();
    assertThat(refusal.why())
        .as("the words of every release")
        .isEqualTo("you speak version 15, this node speaks 14");
    assertThat(refusal.versionInsteadOf(15)).isEqualTo(14);
    assertThat(refusal.versionInsteadOf(14)).as("it would go on for ever").isZero();
    assertThat(hello.responseFrom(15, "red", 1, 0).versionInsteadOf(15)).isZero();
    assertThat(hello.responseFrom(15, "blue", 1, 0).versionInsteadOf(15)).isZero();
    for (String spoken : List.of("13", "15", "16", "-1", "14 or 15", "99999999999")) {
      String why = "you speak version 15, this node speaks " + spoken;
      assertThat(new Frame.HelloResponse(false, 1, why).versionInsteadOf(15)).as(why).isZero();
    }
  }

  @Test
  void aDialerOfARetiredVersionIsRefused() {
    Frame.Hello hello = new Frame.Hello(13, "blue", Frame.DialerKind.PEER, 2, "n2");
    assertThat(hello.responseFrom("blue", 1, 0))
        .isEqualTo(new Frame.HelloResponse(false, 1, "you speak version 13, this node speaks 14"));
  }

  /** The first recorded frame of each type. */
  private static Map<String, byte[]> golden() throws IOException {
    Map<String, byte[]> golden = new LinkedHashMap<>();
    for (String line : lines()) {
      String[] parts = line.split(" ", 2);
      golden.putIfAbsent(parts[0], HexFormat.of().parseHex(parts[1]));
    }
    return golden;
  }

  /** Each line has a type and the bytes of a frame. */
  private static List<String> lines() throws IOException {
    String file = "frames-" + FrameCodec.VERSION + ".txt";
    try (InputStream in = FrameCodecTest.class.getResourceAsStream(file)) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII).lines().toList();
    }
  }
}
