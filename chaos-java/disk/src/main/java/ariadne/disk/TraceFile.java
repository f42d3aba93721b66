package ariadne.disk;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Carries operations and traces between the processes of one test. They all run the same build, and
 * the file is deleted after use, so this is not a stored format.
 */
public final class TraceFile {
  private static final int BUFFER = 1 << 16;

  private TraceFile() {}

  static ObjectOutputStream writer(Path file) throws IOException {
    return new ObjectOutputStream(new BufferedOutputStream(Files.newOutputStream(file), BUFFER));
  }

  static ObjectInputStream reader(Path file) throws IOException {
    ObjectInputStream in =
        new ObjectInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER));
    in.setObjectInputFilter(
        ObjectInputFilter.Config.createFilter("ariadne.**;java.lang.*;java.util.*;!*"));
    return in;
  }

  static <T> T next(ObjectInputStream in, Class<T> type) throws IOException {
    try {
      return type.cast(in.readObject());
    } catch (ClassNotFoundException e) {
      throw new IOException("a trace of another build", e);
    }
  }

  /** Writes a file with one value. */
  public static void write(Path file, Serializable value) throws IOException {
    try (ObjectOutputStream out = writer(file)) {
      out.writeObject(value);
    }
  }

  /** Reads a file with one value. */
  public static <T> T read(Path file, Class<T> type) throws IOException {
    try (ObjectInputStream in = reader(file)) {
      return next(in, type);
    }
  }
}
