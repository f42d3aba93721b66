package ariadne.audit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import ariadne.chain.NewerStateException;
import ariadne.chain.Sha256Hasher;
import ariadne.command.Main;
import ariadne.paxos.Block;
import ariadne.wire.WireException;
import ariadne.wire.WireLimits;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The chain in an export. Each read covers the whole file, because its checksum comes last. */
public final class ExportedChain implements ChainSource {
  private static final Pattern VERSION = Pattern.compile(ExportWriter.MAGIC + "(\\d{1,9})\n");
  private static final Pattern HEADER = Pattern.compile(VERSION.pattern() + "([\\w.-]{1,128})\n");
  static final int MAX_HEADER_BYTES = 256;
  private static final int MAX_COPIES = 256;
  static final int MAX_NAME_BYTES = 256;
  static final int MAX_RECORD_BYTES = WireLimits.STANDARD.frameBytes();

  private final Path file;
  private final String cluster;
  private final int headerBytes;
  private final int format;

  /** Reads the header, and fails if the file is no export in a known format. */
  public ExportedChain(Path file) throws ChainException {
    this.file = file;
    if (!Files.isRegularFile(file)) {
      throw new ChainException(
          file + (Files.exists(file) ? " is not a regular file" : " does not exist"));
    }
    String start;
    try (InputStream in = Files.newInputStream(file)) {
      start = new String(in.readNBytes(MAX_HEADER_BYTES), ISO_8859_1);
    } catch (IOException e) {
      throw new ChainException(Main.message(e), e);
    }
    Matcher version = VERSION.matcher(start);
    Matcher header = HEADER.matcher(start);
    format = version.lookingAt() ? Integer.parseInt(version.group(1)) : ExportWriter.FORMAT;
    if (format < ExportWriter.FORMAT || format > ExportWriter.FORMAT_SHARED) {
      throw new ChainException(
          file + " has export format " + version.group(1) + "; use the release that wrote it");
    } else if (!header.lookingAt()) {
      throw new ChainException(file + " is not a chain export");
    }
    cluster = header.group(2);
    headerBytes = header.end();
  }

  private ExportedChain(Path file, String cluster) {
    this.file = file;
    this.cluster = cluster;
    headerBytes = 0;
    format = ExportWriter.FORMAT;
  }

  /** Opens the state whose first part is at this offset, even if the file's header is damaged. */
  static InputStream stateAt(Path file, long offset) throws IOException {
    return new ExportedChain(file, "").new ExportPass(offset);
  }

  @Override
  public String cluster() {
    return cluster;
  }

  @Override
  public BlockId head() throws ChainException, IOException {
    return ChainAudit.verify(this, null, height -> {}).head();
  }

  @Override
  public void read(HeightRange wanted, ChainVisitor visitor) throws ChainException, IOException {
    try (ExportPass pass = new ExportPass(0)) {
      pass.run(visitor, blocks -> readShared(blocks, visitor));
    }
  }

  /** Whether the blocks are in {@link BlockFile}s. */
  public boolean sharesBlocks() {
    return format == ExportWriter.FORMAT_SHARED;
  }

  /** Lists the files that this export needs, without opening them. */
  public List<BlockFile> blockFiles() throws ChainException, IOException {
    List<BlockFile> files = new ArrayList<>();
    try (ExportPass pass = new ExportPass(0)) {
      pass.run(
          new ChainVisitor() {
            @Override
            public void onBlock(Block block) {}

            @Override
            public void onSnapshot(BlockId after, InputStream state) {}
          },
          files::add);
    }
    return files;
  }

  private void readShared(BlockFile blocks, ChainVisitor visitor)
      throws ChainException, IOException {
    Path path = blocks.in(file.toRealPath().getParent());
    if (!Files.exists(path)) {
      throw new ChainException(
          file + " needs " + path + ", which is missing; copy the directory blocks with it");
    }
    try (ExportPass pass = new ExportedChain(path).new ExportPass(0)) {
      pass.run(
          visitor,
          nested -> {
            throw new ChainException(path + " is not a block file");
          });
      ExportPass.require(pass.last.equals(blocks.last()), path + " has other blocks");
    }
  }

  private interface BlockFileVisitor {
    void onFile(BlockFile blocks) throws ChainException, IOException;
  }

  @Override
  public List<SnapshotCopy> snapshots(Consumer<StateFinding> problems)
      throws ChainException, IOException {
    try (ExportPass pass = new ExportPass(0)) {
      try {
        pass.readCopies();
      } catch (IOException e) {
        throw pass.invalid(e);
      }
      return pass.copies;
    }
  }

  @Override
  public void close() {}

  /** One read of the file. As a stream, it yields the state of the current snapshot. */
  private final class ExportPass extends InputStream {
    private final MessageDigest digest = Sha256Hasher.newDigest();
    private final InputStream in;
    private BlockId last = BlockId.genesis(cluster);
    private ByteBuffer body = ByteBuffer.allocate(0);
    private boolean inState;
    private final List<SnapshotCopy> copies = new ArrayList<>();
    private long offsetBytes;

    /**
     * @param start 0, or the offset of a snapshot's first part to read only that state
     */
    ExportPass(long start) throws IOException {
      InputStream bytes = Channels.newInputStream(Files.newByteChannel(file).position(start));
      in = new DigestInputStream(new BufferedInputStream(bytes, ExportWriter.BUFFER_BYTES), digest);
      inState = start > 0;
    }

    /** Reads up to the chain, and returns the type of its first record. */
    int readCopies() throws IOException {
      take(headerBytes);
      int type = nextRecord();
      for (; type == ExportWriter.COPY && format != ExportWriter.FORMAT; type = nextRecord()) {
        int nameBytes = body.remaining() - ExportWriter.ID_BYTES;
        require(nameBytes > 0 && nameBytes <= MAX_NAME_BYTES, "a record has the wrong length");
        require(copies.size() < MAX_COPIES, "it has too many snapshots");
        BlockId after = new BlockId(body.getLong(), Sha256Hasher.get(body));
        require(after.height() > 0, "a snapshot has no height");
        long start = offsetBytes;
        copies.add(
            new SnapshotCopy(
                StandardCharsets.UTF_8.decode(body).toString(),
                after,
                () -> new ExportPass(start)));
        inState = true;
        transferTo(OutputStream.nullOutputStream());
      }
      return type;
    }

    void run(ChainVisitor visitor, BlockFileVisitor shared) throws ChainException, IOException {
      try {
        for (int type = readCopies(); type != ExportWriter.END; type = nextRecord()) {
          if (type == ExportWriter.BLOCK) {
            Block block = Sha256Hasher.decode(body, WireLimits.STANDARD.blockTransactions());
            require(block != null, "a block is malformed");
            visitor.onBlock(block);
            last = BlockId.of(block);
          } else if (type == ExportWriter.REFERENCE && sharesBlocks()) {
            require(body.remaining() == BlockFile.RECORD_BYTES, "a record has the wrong length");
            BlockFile blocks = BlockFile.decode(body);
            shared.onFile(blocks);
            last = blocks.last();
          } else {
            require(type == ExportWriter.SNAPSHOT, "a record has an unknown type");
            last = blockId();
            inState = true;
            visitor.onSnapshot(last, this);
            transferTo(OutputStream.nullOutputStream());
          }
        }
        require(blockId().equals(last), "the last block is not the recorded head");
        byte[] checksum = digest.digest();
        require(Arrays.equals(checksum, take(checksum.length)), "its checksum is wrong");
        require(in.read() < 0, "data follows its end");
      } catch (IOException e) {
        throw invalid(e);
      }
    }

    /** Describes damage, and rethrows any other failure. */
    ChainException invalid(IOException e) throws IOException {
      if (!(e.getCause() instanceof WireException || e instanceof NewerStateException)) {
        throw e;
      }
      return new ChainException(
          file + " is invalid after height " + last.height() + ": " + e.getMessage(), e);
    }

    private int nextRecord() throws IOException {
      ByteBuffer header = ByteBuffer.wrap(take(1 + Integer.BYTES));
      int length = header.getInt(1);
      require(length >= 0 && length <= MAX_RECORD_BYTES, "a record is too long");
      body = ByteBuffer.wrap(take(length));
      return header.get(0);
    }

    private byte[] take(int length) throws IOException {
      byte[] bytes = new byte[length];
      require(in.readNBytes(bytes, 0, length) == length, "it is truncated");
      offsetBytes += length;
      return bytes;
    }

    private BlockId blockId() throws IOException {
      require(body.remaining() == ExportWriter.ID_BYTES, "a record has the wrong length");
      return new BlockId(body.getLong(), Sha256Hasher.get(body));
    }

    /** Reports damage as the decoder of a state does, so that it can pass through a stream. */
    private static void require(boolean condition, String problem) throws IOException {
      if (!condition) {
        throw new IOException(problem, new WireException(problem));
      }
    }

    private boolean hasState() throws IOException {
      if (inState && !body.hasRemaining()) {
        require(nextRecord() == ExportWriter.STATE, "a snapshot is incomplete");
        inState = body.hasRemaining();
      }
      return inState;
    }

    @Override
    public int read() throws IOException {
      return hasState() ? body.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      if (length > 0 && !hasState()) {
        return -1;
      }
      int count = Math.min(length, body.remaining());
      body.get(into, from, count);
      return count;
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
