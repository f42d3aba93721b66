package ariadne.audit;

import ariadne.chain.Sha256Hasher;
import ariadne.paxos.Block;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Reads the records of an export at any offset. It keeps no file open. */
final class ExportRecords {
  private static final int HEADER_BYTES = 1 + Integer.BYTES;

  /** A record, with the offset of the next one. */
  record ExportRecord(int type, ByteBuffer body, long end) {
    /** Null unless this is a well-formed block. */
    Block block() {
      return type == ExportWriter.BLOCK
          ? Sha256Hasher.decode(body.duplicate(), WireLimits.STANDARD.blockTransactions())
          : null;
    }
  }

  final Path file;
  final long sizeBytes;
  private ByteBuffer window = ByteBuffer.allocate(0);
  private long windowOffset;

  ExportRecords(Path file) throws IOException {
    this.file = file;
    sizeBytes = Files.size(file);
  }

  /** Null unless a known type and a length that fits it begin here. */
  ExportRecord at(long offset) throws IOException {
    if (offset + HEADER_BYTES > sizeBytes) {
      return null;
    }
    ByteBuffer header = bytes(offset, HEADER_BYTES);
    int type = header.get();
    long length = Integer.toUnsignedLong(header.getInt());
    boolean fits =
        switch (type) {
          case ExportWriter.BLOCK -> length <= ExportedChain.MAX_RECORD_BYTES;
          case ExportWriter.STATE -> length <= ExportWriter.BUFFER_BYTES;
          case ExportWriter.COPY ->
              length > ExportWriter.ID_BYTES
                  && length <= ExportWriter.ID_BYTES + ExportedChain.MAX_NAME_BYTES;
          case ExportWriter.SNAPSHOT, ExportWriter.END -> length == ExportWriter.ID_BYTES;
          case ExportWriter.REFERENCE -> length == BlockFile.RECORD_BYTES;
          default -> false;
        };
    long end = offset + HEADER_BYTES + length;
    return fits && end <= sizeBytes
        ? new ExportRecord(type, bytes(offset + HEADER_BYTES, (int) length), end)
        : null;
  }

  private ByteBuffer bytes(long offset, int length) throws IOException {
    if (offset < windowOffset || offset + length > windowOffset + window.limit()) {
      try (InputStream in = Files.newInputStream(file)) {
        in.skipNBytes(offset);
        window = ByteBuffer.wrap(in.readNBytes(Math.max(length, ExportWriter.BUFFER_BYTES)));
        windowOffset = offset;
      }
    }
    return window.slice((int) (offset - windowOffset), length);
  }

  /** The offset after the state that begins here; empty if one of its records is missing. */
  OptionalLong endOfState(long offset) throws IOException {
    for (ExportRecord part = at(offset);
        part != null && part.type == ExportWriter.STATE;
        part = at(part.end)) {
      if (!part.body.hasRemaining()) {
        return OptionalLong.of(part.end);
      }
    }
    return OptionalLong.empty();
  }
}
