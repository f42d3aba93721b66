package ariadne.checker.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import ariadne.checker.CheckBudget;
import ariadne.checker.Checker;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.testing.TestSeeds;
import ariadne.testing.Scale;
import java.io.StringReader;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Whatever is wrong with a file, the answer is a verdict or one line for people. */
class SpoiledFilesTest {
  private static final List<String> FILES =
      List.of(
          """
          process;f;key;value;start;end
          0;put;x;"[1, ""a""]";2026-03-02 09:15:07,100;2026-03-02 09:15:07,200
          1;get;x;nil;Mar 2 09:15:07;09:15:08
          """,
          """
          type,process,f,value,time
          invoke,0,cas,"[1 2]",1.5s
          ok,0,cas,false,1m2s
          """,
          """
          {"client":0, "op":"write", "value":1, "start":1767225600100, "latency_ms":2.5}
          {"client":0, "op":"cas", "from":1, "to":2, "start":1767225600200, "end":"1767225600300"}
          {"ClientId":1, "Input":{"op":"get"}, "Call":5, "Output":{"value":[1]}, "Return":7}
          """,
          """
          {:type :invoke, :process 0, :f :write, :value [3 [nil 4]], :time 100}
          {:type :ok, :process 0, :f :write, :value [3 [1 4]], :time 90}
          {:type :invoke, :process 1, :f :cas, :value [3 [nil [4 5]]], :time 50}
          {:type :ok, :process 1, :f :cas, :value [3 [2 [4 5]]], :time 60}
          """,
          """
          {"type":"invoke", "f":"send", "value":[["send", "9", 2]], "ts":"2026-03-02T09:15:07Z"}
          {"type":"ok", "f":"watch", "value":{"revision":2}, "ts":"[02/Mar/2026:09:15:07]"}
          """);

  private static final String SPICE = "0123456789.,;:-+\"'[]{}()#\n\t\\ neTZm\u00e9\uFEFF";

  private static String spoiled(String text, SplittableRandom random) {
    StringBuilder spoiled = new StringBuilder(text);
    for (int i = random.nextInt(4); i >= 0; i--) {
      int at = random.nextInt(spoiled.length());
      int to = Math.min(spoiled.length(), at + random.nextInt(12));
      String piece = spoiled.substring(at, to);
      switch (random.nextInt(4)) {
        case 0 -> spoiled.deleteCharAt(at);
        case 1 -> spoiled.insert(random.nextInt(spoiled.length()), piece);
        case 2 -> spoiled.replace(at, to, "");
        default -> spoiled.insert(at, SPICE.charAt(random.nextInt(SPICE.length())));
      }
      spoiled.append(spoiled.isEmpty() ? " " : "");
    }
    return spoiled.toString();
  }

  @Test
  void a_spoiled_file_is_judged_or_refused_in_one_line() {
    long seed = TestSeeds.next("spoiled files");
    SplittableRandom random = new SplittableRandom(seed);
    int judged = 0;
    int refused = 0;
    for (int i = 0; i < Scale.rounds(800); i++) {
      String text = spoiled(FILES.get(i % FILES.size()), random);
      try {
        History history = FamiliarForms.of(HistoryReader.read(new StringReader(text), "h"));
        Checker.check(history, SequentialModel.of(history), CheckBudget.ofSeconds(5));
        judged++;
      } catch (BadHistoryException e) {
        assertThat(e.getMessage()).isNotBlank().doesNotContain("\n");
        refused++;
      } catch (RuntimeException e) {
        fail("seed " + seed + ", file " + i + ":\n" + text, e);
      }
    }
    assertThat(judged).isGreaterThan(Scale.rounds(5));
    assertThat(refused).isGreaterThan(Scale.rounds(20));
  }
}
