package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.Main;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Whole crash tests of small programs: each bug is found as itself, and its fix passes. */
@Tag("slow")
final class CrashTestCommandTest extends CrashTestFixture {
  @Test
  void aFileThatIsRewrittenInPlaceIsFoundOnceAndReplayed() throws IOException {
    Path xml = store.resolve("junit.xml");
    CommandOutput found = commands("echo old >f", "echo new >f", OLD_OR_NEW, "--junit-xml=" + xml);
    assertThat(found.exitCode()).as(text(found)).isEqualTo(Main.NOT_DONE);
    assertThat(text(found))
        .contains(
            "After a kill right after the truncation of f",
            "1 cause proved",
            "f has 0 bytes instead of 4")
        .doesNotContain("ruled out");
    assertThat(xml).content().contains("failures=\"1\"", "truncation of f");
    assertThat(store.resolve("latest/results.json"))
        .content()
        .contains("\"verdict\":\"invalid\"", "\"directory\":\"finding-1\"");
    // GitLab shows the body of a failure, and ignores its message.
    assertThat(xml).content().containsPattern("<failure[^>]*>[^<]*truncation of f");
    assertThat(store.resolve("latest/index.html")).content().contains("<rect class=\"failed\"");
    Path finding = store.resolve("latest/finding-1");
    assertThat(finding.resolve("state/f")).isEmptyFile();
    assertThat(commands("", "true", OLD_OR_NEW, "--replay=" + finding).exitCode())
        .isEqualTo(Main.NOT_DONE);
    assertThat(commands("", "true", "rm f", "--replay=" + finding).exitCode()).isEqualTo(Main.DONE);
    assertThat(finding.resolve("state/f")).exists();
    assertThat(text(crashTest("--merge", finding.getParent().toRealPath().toString())))
        .contains("Also after", "append to f (ENOSPC)", "append to f (EIO)");
  }

  @Test
  void twoWorkersExhaustACorrectProgram() {
    CommandOutput kept =
        commands(
            "echo 0 >f",
            REPLACE + " && sync .",
            DURABLE,
            "--writes=2",
            "--workers=2",
            "--min-coverage=100");
    assertThat(kept.exitCode()).as(text(kept)).isEqualTo(Main.DONE);
    assertThat(text(kept))
        .contains("Full coverage", "only sampled: 0", "close never fails")
        .doesNotContain("allowed", "suspected", "not tried");
    assertThat(store.resolve("latest/crash-test.edn")).content().contains(":files [\"t\"]");
    assertThat(store.resolve("latest/index.html")).content().contains("written</dt><dd>t</dd>");
  }

  @Test
  void anIgnoredErrorIsFoundAlthoughAChmodPrecedesEachWrite() {
    String run =
        ": >t && chmod +x t && echo >>t && chmod -x t || exit; echo $LAB_STARTED >>t;"
            + " sync t && mv t f && sync .";
    assertThat(text(commands("echo 0 >f", run, DURABLE)))
        .contains("proved After a failed append to t");
  }

  /** Each row has --setup, --run, --check, and the expected output. */
  static Stream<List<String>> fileSystemCalls() {
    String steps = "for i in 1 2; do echo $i >t && sync t && mv t f && %s || exit; done; sync .";
    String printed = "n=$(tail -n 1 $LAB_OUTPUT); test $(cat f) -ge ${n:-0}";
    return Stream.of(
        List.of(
            "echo 0 >f; mkfifo p; seq 9999 >big; touch -d 2020-01-01 big",
            "echo 1 >t && sync && mv t f && sync -f .",
            DURABLE + " -a -p p -a big -ot p && seq 9999 | cmp big",
            "Valid."),
        List.of(
            "touch f",
            "chmod +x f; chmod -x f; sync f",
            "test ! -x f",
            "proved After a kill right after the attribute change of f"),
        List.of(
            "head -c 20000 /dev/zero >f",
            "t=$(mktemp -p . XXXXXXXXXXX) && perl -e 'syswrite STDOUT, 1 x 20000 or die' >$t"
                + " && sync $t && mv $t f",
            "test $(wc -c <f) = 20000",
            "proved After a short append"),
        List.of("echo 0 >f", steps.formatted("echo $i"), printed, "Its last output was"),
        List.of("echo 0 >f", steps.formatted("sync . && echo $i"), printed, "Valid."),
        List.of(
            "echo 0 >f; echo 0 >$NOTE",
            steps.formatted("sync . && echo $i >$NOTE"),
            "test $(cat f) -ge $(cat $NOTE)",
            "Unknown. States failed, but so did their controls"));
  }

  @ParameterizedTest
  @MethodSource("fileSystemCalls")
  void statesFollowWhatTheProgramDid(List<String> row) {
    CommandOutput output =
        commands(
            row.get(0),
            row.get(1),
            row.get(2),
            "--workers=1",
            "--env=NOTE=" + store.resolve("note"));
    assertThat(text(output)).contains(row.get(3)).doesNotContain("hit no call");
    if (row.get(2).contains("LAB_OUTPUT") && output.exitCode() == Main.NOT_DONE) {
      assertThat(
              commands("", "true", row.get(2), "--replay=" + store.resolve("latest/finding-1"))
                  .exitCode())
          .isEqualTo(Main.NOT_DONE);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "exec 9>$NOTE; flock -n 9 || exit; sleep 600 &",
    "mkdir -p $NOTE && test ! -e $NOTE/f && mount -t tmpfs t $NOTE && touch $NOTE/f"
  })
  void aCheckLeavesNoProcessOrMountForTheNext(String check) {
    String note = "--env=NOTE=" + store.resolve("note");
    assertThat(text(commands("echo 0 >f", REPLACE, check, "--workers=1", note)))
        .contains("Valid.")
        .doesNotContain("suspected", "allowed");
  }

  @Test
  void aCheckThatHangsFailsOnlyItsOwnState() {
    String check = "test -e f || sleep 600";
    assertThat(text(commands("touch f", "rm f; touch f", check, "--start-seconds=3")))
        .contains("proved After a kill right after the deletion of f", "1 cause proved");
  }

  @Test
  void partsAreResumedAndMerged() throws IOException {
    List<String> merge = new ArrayList<>(List.of("--merge"));
    for (String part : List.of("--part=1/2", "--part=2/2")) {
      commands("echo 0 >f", REPLACE, DURABLE, part, "--workers=1");
      merge.add(store.resolve("latest").toRealPath().toString());
    }
    String resume = "--resume=" + merge.removeLast();
    assertThat(text(commands("echo 0 >f", REPLACE, "true", resume))).contains("another test");
    commands("echo 0 >f", REPLACE, DURABLE, "--part=2/2", "--workers=1", resume);
    merge.add(store.resolve("latest").toRealPath().toString());
    assertThat(text(crashTest(merge.toArray(String[]::new))))
        .contains("1 cause proved", "Full coverage: 6 of 6 groups of crash points, 5 of 5");
    assertThat(store.resolve("latest/finding-1/state/f")).hasContent("0");
    String merged = "--resume=" + store.resolve("latest").toRealPath();
    assertThat(text(commands("echo 0 >f", REPLACE, DURABLE, merged))).contains("merged results");
    assertThat(text(crashTest("--merge", merge.get(1), merge.get(1)))).contains("repeats a part");
    assertThat(
            text(crashTest("--merge", merge.get(1), "--min-coverage=9"))
                + text(crashTest("--merge", merge.get(2), "--min-coverage=9")))
        .contains("needs the results of all parts");
  }

  @Test
  void aProgramThatWaitsForSpaceIsTestedAfterTheWait() {
    String run =
        "while LC_ALL=C /bin/echo $LAB_STARTED 2>&1 >t | grep -q space; do waited=1; sleep 0.1;"
            + " done; [ $waited ] || { [ -s t ] && sync t && mv t f && sync .; }";
    assertThat(text(commands("echo 0 >f; touch t", run, DURABLE, "--start-seconds=10")))
        .contains("proved After a failed append to t (ENOSPC)", "1 cause proved");
  }

  @ParameterizedTest
  @CsvSource({"echo new >f, true", "echo new >t && sync t && mv t f, false"})
  void aWorkerThatDiesHidesNoProvedBugAndLetsNothingPass(String run, boolean isBug)
      throws Exception {
    List<ProcessHandle> others = ProcessHandle.current().children().toList();
    String[] options = {"--workers=1", "--writes=50", "--time-limit=300"};
    FutureTask<CommandOutput> test =
        new FutureTask<>(() -> commands("echo old >f", run, "sleep 0.1; " + OLD_OR_NEW, options));
    Thread.ofPlatform().start(test);
    assertThat(awaitReport(test, it -> isBug ? it.contains(":confirmed") : judgedStates(it) > 0))
        .isPresent();
    ProcessHandle.current()
        .children()
        .filter(it -> !others.contains(it))
        .forEach(ProcessHandle::destroyForcibly);
    String text = text(test.get());
    assertThat(text).contains("a worker failed").doesNotContain("Valid.");
    assertThat(text.contains("Invalid.")).as(text).isEqualTo(isBug);
    assertThat(test.get().exitCode() == Main.NOT_DONE).as(text).isEqualTo(isBug);
  }

  /** The check puts a backup in place, and deletes it before the copy is complete. */
  @Test
  void aRecoveryIsCrashedToo() {
    String run = "cp f t && sync t && mv t backup && sync . && echo new >f && sync f && rm backup";
    String recover = "if [ -e backup ]; then old=$(cat backup) && rm backup && echo $old >f; fi; ";
    assertThat(text(commands("echo old >f", run, recover + OLD_OR_NEW)))
        .contains("After a kill during crash recovery");
  }

  @Test
  void aRunThatWritesNothingHasNoVerdict() {
    CommandOutput output = commands("touch f", "cat f", "true");
    assertThat(output.exitCode()).isEqualTo(Main.UNKNOWN);
    assertThat(text(output)).contains("No write reached $LAB_DATA");
  }

  @Test
  void aCheckThatFailsWithoutAFaultIsRefused() {
    CommandOutput output = commands("", "touch f", "echo broken; false");
    assertThat(output.exitCode()).isEqualTo(Main.BAD_INPUT);
    assertThat(output.err()).contains("--check exits with code 1 without any fault: broken");
  }

  @Test
  void aLimitInStatesEndsATestBelowItsMinCoverage() {
    CommandOutput partial =
        commands("echo 0 >f", REPLACE, "true", "--max-states=1", "--min-coverage=100");
    assertThat(text(partial)).contains("requires 100 % of the groups", "Partial coverage");
    assertThat(partial.exitCode()).isEqualTo(Main.UNKNOWN);
  }
}
