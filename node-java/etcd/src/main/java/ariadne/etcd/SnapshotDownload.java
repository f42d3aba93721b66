package ariadne.etcd;

import ariadne.chain.Sha256Hasher;
import ariadne.etcd.api.EtcdApi.SnapshotResponse;
import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Streams the state to one client, as a file of bbolt followed by its hash. It uses no disk. */
final class SnapshotDownload {
  private static final int PART_BYTES = 1 << 16;
  private static final Logger LOG = LogManager.getLogger(SnapshotDownload.class);

  private final ResponseHeaders headers;
  private final ServerCallStreamObserver<SnapshotResponse> client;
  private final Semaphore wakeups = new Semaphore(0);
  private final MessageDigest digest = Sha256Hasher.newDigest();
  private volatile boolean cancelled;
  private long remainingBytes;

  SnapshotDownload(ResponseHeaders headers, ServerCallStreamObserver<SnapshotResponse> client) {
    this.headers = headers;
    this.client = client;
  }

  /** Sends from a thread of its own. The future completes when the versions are no longer used. */
  CompletableFuture<?> send(CompletableFuture<StoredVersions> versions) {
    client.setOnReadyHandler(wakeups::release);
    client.setOnCancelHandler(() -> {
      cancelled = true;
      wakeups.release();
    });
    return versions
        .thenAcceptAsync(this::stream, Thread.ofPlatform().daemon().name("snapshot")::start)
        .whenComplete((done, failure) -> {
          if (failure != null && !cancelled) {
            client.onError(Responses.cause(failure));
          }
        });
  }

  private void stream(StoredVersions versions) {
    try {
      OutputStream out = new BufferedOutputStream(new PartStream(), PART_BYTES);
      BoltWriter.write(versions::write, out, sizeBytes -> remainingBytes = sizeBytes);
      out.flush();
      sendPart(ByteString.copyFrom(digest.digest()));
      client.onCompleted();
    } catch (IOException e) {
      LOG.info("a client gave up receiving a snapshot");
    }
  }

  private final class PartStream extends OutputStream {
    @Override
    public void write(int oneByte) throws IOException {
      write(new byte[] {(byte) oneByte});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      digest.update(bytes, offset, length);
      for (int sent = 0; sent < length; sent += PART_BYTES) {
        int partBytes = Math.min(PART_BYTES, length - sent);
        remainingBytes -= partBytes;
        sendPart(ByteString.copyFrom(bytes, offset + sent, partBytes));
      }
    }
  }

  private void sendPart(ByteString part) throws IOException {
    while (!cancelled && !client.isReady()) {
      wakeups.acquireUninterruptibly();
    }
    if (cancelled) {
      throw new IOException("the client has left");
    }
    client.onNext(
        SnapshotResponse.newBuilder()
            .setHeader(headers.of(0))
            .setRemainingBytes(remainingBytes)
            .setBlob(part)
            .setVersion(EtcdVersion.SERVER)
            .build());
  }
}
