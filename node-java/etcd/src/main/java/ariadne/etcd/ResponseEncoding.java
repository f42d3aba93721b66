package ariadne.etcd;

import ariadne.kv.ResultSize;
import com.google.protobuf.MessageLite;

/** Estimates the heap that a response takes in each protocol of the client port. */
enum ResponseEncoding {
  GRPC(20, 1.25, 1.25),

  /** Armeria copies a message to frame it. */
  ARMERIA_GRPC(20, 2.25, 2),

  /** Base64 and field names, in a buffer that doubles, then in a string, then in bytes. */
  JSON(75, 5.5, 4);

  /** The objects of one key in a result. They share the bytes of key and value with the store. */
  private static final int RESULT_KEY_BYTES = 104;

  private static final int MESSAGE_KEY_BYTES = 120;

  private final int framingBytes;
  private final double copiesToBuild;
  private final double copiesToSend;

  ResponseEncoding(int framingBytes, double copiesToBuild, double copiesToSend) {
    this.framingBytes = framingBytes;
    this.copiesToBuild = copiesToBuild;
    this.copiesToSend = copiesToSend;
  }

  /** The peak while a response is built. The result is garbage before the message is encoded. */
  long bytesToBuild(ResultSize size) {
    long result = (size.keys() + size.discarded()) * RESULT_KEY_BYTES;
    long encoded = (long) ((size.bytes() + size.keys() * framingBytes) * copiesToBuild);
    return size.keys() * MESSAGE_KEY_BYTES + Math.max(result, encoded);
  }

  /** The heap that a message takes until its client has read it. */
  long bytesToSend(MessageLite message) {
    return (long) (message.getSerializedSize() * copiesToSend);
  }
}
