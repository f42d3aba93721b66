package ariadne.chaos.clock;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The vDSO as the kernel gives it to each process: an ELF library.
 *
 * @param functions where each begins
 * @param end behind what it needs. The rest of its last page is free
 */
record VdsoImage(ByteBuffer bytes, Map<String, Integer> functions, int end) {
  private static final int X86_64 = 62;

  /** Some kernels link it to a high address. What counts is the place in the image. */
  private static final int PLACE = 0xfffff;

  private static final int LOADED = 1;
  private static final int DYNAMIC = 2;
  private static final int NAMES = 5;
  private static final int SYMBOLS = 6;
  private static final int SYMBOL_BYTES = 24;

  /** That of this JVM. */
  static VdsoImage own() throws IOException {
    if (!Files.exists(Path.of("/proc/self/maps"))) {
      throw new IOException("only Linux lets the lab change the clock of a program");
    }
    Optional<MappedFile> vdso =
        MappedFile.of(ProcessHandle.current().pid()).stream()
            .filter(MappedFile::isVdso)
            .findFirst();
    if (vdso.isEmpty()) {
      throw new IOException(
          "this kernel has no vDSO, in which the lab changes the clock of a program");
    }
    byte[] image = new byte[vdso.get().length()];
    try (RandomAccessFile memory = new RandomAccessFile("/proc/self/mem", "r")) {
      memory.seek(vdso.get().start());
      memory.readFully(image);
    }
    return of(image);
  }

  static VdsoImage of(byte[] image) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(image).order(ByteOrder.LITTLE_ENDIAN);
    if (bytes.getShort(18) != X86_64) {
      throw new IOException("the lab can change the clock of a program on x86-64 only");
    }
    int end = 0;
    int dynamic = 0;
    int headers = (int) bytes.getLong(32);
    for (int i = 0; i < bytes.getShort(56); i++) {
      int header = headers + 56 * i;
      if (bytes.getInt(header) == LOADED) {
        end = Math.max(end, (int) (bytes.getLong(header + 16) + bytes.getLong(header + 40)));
      } else if (bytes.getInt(header) == DYNAMIC) {
        dynamic = (int) bytes.getLong(header + 8);
      }
    }
    return new VdsoImage(bytes, functions(bytes, dynamic), end & PLACE);
  }

  private static Map<String, Integer> functions(ByteBuffer bytes, int dynamic) {
    int names = 0;
    int symbols = 0;
    for (int i = dynamic; bytes.getLong(i) != 0; i += 16) {
      if (bytes.getLong(i) == NAMES) {
        names = (int) bytes.getLong(i + 8) & PLACE;
      } else if (bytes.getLong(i) == SYMBOLS) {
        symbols = (int) bytes.getLong(i + 8) & PLACE;
      }
    }
    Map<String, Integer> functions = new TreeMap<>();
    // The first symbol is none, and the names follow the last.
    for (int i = symbols + SYMBOL_BYTES; i + SYMBOL_BYTES <= names; i += SYMBOL_BYTES) {
      StringBuilder name = new StringBuilder();
      for (int at = names + bytes.getInt(i); bytes.get(at) != 0; at++) {
        name.append((char) bytes.get(at));
      }
      functions.put(name.toString(), (int) bytes.getLong(i + 8) & PLACE);
    }
    return functions;
  }
}
