package ariadne.bench.porcupine;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Converts between histories and the two file formats that Porcupine's tests parse. */
final class PorcupineFiles {
  private PorcupineFiles() {}

  /**
   * Converts a Jepsen log to EDN. Porcupine's model takes a failed cas as proof that the register
   * held another value, so the copy marks it as executed.
   */
  static Path toEdn(Path log, Path folder) throws IOException {
    // A line is: INFO  jepsen.util - 0  :invoke  :write  4
    String edn =
        Files.readString(log)
            .replaceAll(
                "(?m)^.* - (\\S+)\\s+(\\S+)\\s+(\\S+)\\s+(.*)$",
                "{:process $1 :type $2 :f $3 :value $4}")
            .replace(":type :fail :f :cas", ":type :fail :executed true :f :cas");
    return Files.writeString(folder.resolve(log.getFileName() + ".edn"), edn);
  }

  /** Writes the history of one register as a Jepsen log. */
  static Path writeLog(Path file, List<Op> ops) throws IOException {
    StringBuilder text = new StringBuilder();
    // The parser accepts only numbers in a cas, so a first write stands for nil.
    String line = "INFO  jepsen.util - %s\t:%s\t:%s\t%s\n";
    String nil = Integer.toString(Integer.MAX_VALUE);
    text.append(line.formatted(0, OpType.INVOKE.label(), "write", nil));
    text.append(line.formatted(0, OpType.OK.label(), "write", nil));
    for (Op op : ops) {
      String value = Edn.print(op.value());
      boolean asks = op.type() == OpType.INVOKE && op.f().equals("read");
      text.append(
          line.formatted(
              op.process(), op.type().label(), op.f(), asks ? value : value.replace("nil", nil)));
    }
    return Files.writeString(file, text);
  }

  /**
   * Writes a history of many registers as gets and puts of texts. That format has no cas: a
   * successful one becomes a put, and a failed one a get of the value that it saw.
   */
  static Path writeGetsAndPuts(Path file, List<Op> ops) throws IOException {
    String[] lines = new String[ops.size()];
    Map<Object, Integer> invoked = new HashMap<>();
    for (int place = 0; place < ops.size(); place++) {
      Op op = ops.get(place);
      if (op.type() == OpType.INVOKE) {
        invoked.put(op.process(), place);
        continue;
      }
      boolean isGet = op.f().equals("read") || op.seen() != null;
      Object value =
          op.seen() != null
              ? op.seen().value()
              : op.value() instanceof List<?> pair ? pair.getLast() : op.value();
      String text = Objects.toString(value, "");
      lines[invoked.get(op.process())] = entry(op, OpType.INVOKE, isGet, isGet ? null : text);
      lines[place] = entry(op, OpType.OK, isGet, text);
    }
    return Files.write(file, List.of(lines));
  }

  private static String entry(Op op, OpType type, boolean isGet, String value) {
    return "{:process %s, :type :%s, :f :%s, :key \"%s\", :value %s}"
        .formatted(op.process(), type.label(), isGet ? "get" : "put", op.key(), Edn.print(value));
  }
}
