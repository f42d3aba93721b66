package ariadne.chaos.clock;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Where a C library lets a thread wait, perhaps until a time of the wall clock, as {@code
 * pthread_cond_timedwait} does. The kernel compares that with the true time. An hour ahead, a wait
 * of a second would last for an hour.
 *
 * @param room behind the code of the library
 * @param places where it makes the system call futex; true where a function does that
 */
record TimedWaits(int room, Map<Integer, Boolean> places) {
  private static final MachineCode CODE = MachineCode.read("timed-wait");
  private static final int WAIT = 1;
  private static final Pattern C_LIBRARY = Pattern.compile(".*/(libc|libpthread)[-.][^/]*");

  /** mov $202,%eax; syscall. */
  private static final String CALL = instructions("b8ca0000000f05");

  /** push $202; xor %r8d,%r8d; call: as glibc does since 2.41 where threads can be cancelled. */
  private static final String CALL_BY_FUNCTION = instructions("68ca0000004531c0e8");

  /** xor %r10d,%r10d, a little before the call: this one waits for ever. */
  private static final String FOR_EVER = instructions("4531d2");

  private static final int BEFORE = 40;

  /** What leads from each place to the new code and back. */
  private static final int BRIDGE = 24;

  private static String instructions(String hex) {
    return new String(HexFormat.of().parseHex(hex), StandardCharsets.ISO_8859_1);
  }

  static boolean mayBeIn(MappedFile file) {
    return C_LIBRARY.matcher(file.name()).matches();
  }

  /** Looks into the file: the memory may have been changed. Empty if nothing can be done there. */
  static Optional<TimedWaits> find(long pid, MappedFile library) throws IOException {
    byte[] code = new byte[library.length()];
    try (RandomAccessFile file =
        new RandomAccessFile("/proc/" + pid + "/root" + library.name(), "r")) {
      file.seek(library.offset());
      file.readFully(code);
    }
    return find(code);
  }

  static Optional<TimedWaits> find(byte[] code) {
    int end = code.length;
    while (end > 0 && code[end - 1] == 0) {
      end--;
    }
    String text = new String(code, StandardCharsets.ISO_8859_1);
    Map<Integer, Boolean> places = new TreeMap<>();
    for (int i = BEFORE; i < end - CALL_BY_FUNCTION.length(); i++) {
      if (text.startsWith(CALL, i) && text.indexOf(FOR_EVER, i - BEFORE, i) < 0) {
        places.put(i, false);
      } else if (text.startsWith(CALL_BY_FUNCTION, i)) {
        places.put(i, true);
      }
    }
    int room = (end + 16 + 63) / 64 * 64;
    boolean fits = room + CODE.length() + places.size() * BRIDGE <= code.length;
    return places.isEmpty() || !fits ? Optional.empty() : Optional.of(new TimedWaits(room, places));
  }

  /** For a process that has the code of the library at this address. */
  LibraryPatch at(long start) {
    Map<Long, byte[]> code = new HashMap<>();
    Map<Long, byte[]> jumps = new HashMap<>();
    long entry = start + room + CODE.place(WAIT);
    long bridge = start + room + CODE.length();
    code.put(start + room, CODE.instructions());
    for (Map.Entry<Integer, Boolean> place : places.entrySet()) {
      long from = start + place.getKey();
      code.put(
          bridge, place.getValue() ? ofFunction(bridge, from, entry) : ofCall(bridge, from, entry));
      // The system call behind it stays: the kernel may repeat it for who waits now.
      jumps.put(from, LibraryPatch.jump(from, bridge));
      bridge += BRIDGE;
    }
    return new LibraryPatch(code, new SettingPlace(start + room + CODE.setting()), jumps);
  }

  /** Steps over the red zone of the stack: 128 bytes that a function may use below its end. */
  private static byte[] ofCall(long bridge, long from, long entry) {
    return LibraryPatch.little(BRIDGE)
        .put(HexFormat.of().parseHex("488d642480e8")) // lea -128(%rsp),%rsp; call
        .putInt(Math.toIntExact(entry - bridge - 10))
        .put(HexFormat.of().parseHex("488da42480000000")) // lea 128(%rsp),%rsp
        .put(LibraryPatch.jump(bridge + 18, from + CALL.length()))
        .array();
  }

  /**
   * The new code makes the call in place of the function. So a thread can't be cancelled while it
   * waits, only after that.
   */
  private static byte[] ofFunction(long bridge, long from, long entry) {
    return LibraryPatch.little(BRIDGE)
        .put(HexFormat.of().parseHex("68ca0000004989ca4531c0e8")) // push; mov %rcx,%r10; xor; call
        .putInt(Math.toIntExact(entry - bridge - 16))
        .put(LibraryPatch.jump(bridge + 16, from + CALL_BY_FUNCTION.length() + 4))
        .array();
  }
}
