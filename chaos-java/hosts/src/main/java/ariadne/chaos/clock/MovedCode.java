package ariadne.chaos.clock;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Set;

/** The beginning of a function, to run at another place. For x86-64. */
final class MovedCode {
  private static final int END_BRANCH = 0xfa1e0ff3;
  private static final Set<Integer> BETWEEN_REGISTERS = Set.of(0x89, 0x8b, 0x31, 0x85);

  private MovedCode() {}

  /**
   * An instruction.
   *
   * @param length 0 if it is none of those that begin such functions
   * @param address where it has a distance from its end to something; 0 if it has none
   */
  private record Instruction(int length, int address) {
    static Instruction at(ByteBuffer code, int at) {
      int prefix = (code.get(at) & 0xf0) == 0x40 ? 1 : 0;
      int operation = code.get(at + prefix) & 0xff;
      int mode = code.get(at + prefix + 1) & 0xff;
      boolean registers = mode >= 0xc0;
      if (code.getInt(at) == END_BRANCH) {
        return new Instruction(4, 0);
      } else if (operation >= 0x50 && operation < 0x58) { // push
        return new Instruction(prefix + 1, 0);
      } else if (registers && BETWEEN_REGISTERS.contains(operation)) { // mov, xor, test
        return new Instruction(prefix + 2, 0);
      } else if (registers && operation == 0x83) { // cmp, sub, and with a byte
        return new Instruction(prefix + 3, 0);
      } else if (registers && operation == 0x81) { // the same with four bytes
        return new Instruction(prefix + 6, 0);
      } else if ((mode & 0xc7) == 5 && (operation == 0x8d || operation == 0x8b)) { // lea, mov
        return new Instruction(prefix + 6, prefix + 2);
      } else if (operation == 0x0f && (mode & 0xf0) == 0x80) { // a conditional jump
        return new Instruction(prefix + 6, prefix + 2);
      }
      return new Instruction(0, 0);
    }
  }

  /**
   * The instructions that a jump replaces, and a jump to those behind them.
   *
   * @param from where the function begins
   * @param to where the result will stand
   * @return empty if one of them is unknown
   */
  static byte[] beginning(ByteBuffer library, int from, int to) {
    ByteBuffer moved = LibraryPatch.little(48);
    int at = from;
    while (at < from + LibraryPatch.JUMP) {
      Instruction instruction = Instruction.at(library, at);
      if (instruction.length() == 0) {
        return new byte[0];
      }
      int start = moved.position();
      for (int i = 0; i < instruction.length(); i++) {
        moved.put(library.get(at + i));
      }
      if (instruction.address() > 0) {
        int place = start + instruction.address();
        moved.putInt(place, moved.getInt(place) + at - (to + start));
      }
      at += instruction.length();
    }
    moved.put(LibraryPatch.jump(to + moved.position(), at));
    return Arrays.copyOf(moved.array(), moved.position());
  }
}
