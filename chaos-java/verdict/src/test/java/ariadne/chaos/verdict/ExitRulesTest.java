package ariadne.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.HostState;
import ariadne.chaos.service.FaultWindows;
import ariadne.faults.kinds.FaultKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class ExitRulesTest {
  private static final int SIGABRT = 134;
  private static final int SIGBUS = 135;
  private static final int SIGKILL = 137;
  private static final int SIGSEGV = 139;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # The error is returned at second 10.5, during a fault from second 10 to 12.
          # code | last write | exit | verdict
          1   | 10.4 | 10.6 | valid; allowed exit-on-disk-error n1
          1   | 13   | 13.1 | valid; allowed exit-on-disk-error n1
          1   | 10.4 | 25   | valid; allowed exit-on-disk-error n1
          135 | 10.4 | 10.6 | valid; allowed exit-on-disk-error n1
          1   | 10.4 | 60   | unknown; suspected unexplained-exit n1
          1   | 14   | 14.1 | unknown; suspected unexplained-exit n1
          0   | 9    | 9.1  | invalid; proved unexplained-exit n1
          139 | 10.4 | 10.6 | invalid; proved fatal-signal n1
          134 | 10.4 | 10.6 | invalid; proved fatal-signal n1 may-exit=disk
          134 | 17   | 17.1 | invalid; proved fatal-signal n1
          137 | 10.4 | 10.6 | unknown; suspected outside-kill n1
          """)
  void aDiskErrorExcusesOnlyAnOrderlyExitInItsWindow(
      int code, double lastWrite, double at, String verdict) {
    assertThat(new Scenario().diskError(10, 10.5, 12).exit(code, -1, lastWrite, at).verdict())
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "n1, 12, unknown; suspected unexplained-exit n1",
    "n1, 11.9, unknown; suspected exit-under-fault n1 may-exit=disk",
    "n2, 12, unknown; suspected exit-under-fault n1 may-exit=disk"
  })
  void aSlowDiskDoesNotExcuseTheNextProcessOfItsNode(String node, double start, String verdict) {
    assertThat(
            new Scenario().fault(FaultKind.DISK, node, 10, 12).exit(1, start, 13, 13.1).verdict())
        .isEqualTo(verdict);
  }

  @Test
  void aCutExplainsAnExitBetterThanASlowDisk() {
    Scenario both =
        new Scenario().fault(FaultKind.PARTITION, "n1", 9, 12).fault(FaultKind.DISK, "n1", 10, 12);
    assertThat(both.exit(1, 11).verdict()).endsWith("may-exit=partition");
  }

  @Test
  void aDiskErrorDoesNotExcuseTheNextProcess() {
    assertThat(new Scenario().diskError(10, 10.5, 12).exit(1, 12, 13, 13.1).verdict())
        .isEqualTo("unknown; suspected unexplained-exit n1");
  }

  @ParameterizedTest
  @EnumSource(names = {"PARTITION", "KILL", "PAUSE", "CLOCK", "DISK", "POWER", "LOSS", "PROGRAM"})
  void anExitUnderAnotherFaultIsSuspectedUntilItIsDeclared(FaultKind kind) {
    Scenario scenario = new Scenario().fault(kind, "n2 n3", 10, 15).exit(75, 12);
    String line = " exit-under-fault n1 may-exit=" + kind.label();
    assertThat(scenario.verdict()).isEqualTo("unknown; suspected" + line);
    assertThat(scenario.declaring("may-exit", kind.label()).verdict())
        .isEqualTo("valid; allowed" + line);
    assertThat(scenario.declaring("may-exit", "never").verdict())
        .isEqualTo("invalid; proved exit-under-fault n1");
  }

  @Test
  void aDeclarationCoversOnlyItsKindAndItsTime() {
    Scenario paused =
        new Scenario().declaring("may-exit", "partition").fault(FaultKind.PAUSE, "n1", 10, 15);
    assertThat(paused.exit(1, 15.1).verdict())
        .endsWith("suspected exit-under-fault n1 may-exit=partition,pause");
    Scenario late =
        new Scenario().declaring("may-exit", "partition").fault(FaultKind.PARTITION, "n1", 10, 15);
    assertThat(late.exit(1, 20).verdict()).isEqualTo("unknown; suspected unexplained-exit n1");
    assertThat(late.declaring("may-exit", "never").verdict())
        .isEqualTo("invalid; proved unexplained-exit n1");
  }

  @Test
  void ofTheFatalSignalsOnlyAnAbortCanBeDeclared() {
    for (int signal : List.of(SIGABRT, SIGBUS, SIGSEGV)) {
      assertThat(
              new Scenario()
                  .declaring("may-exit", "partition")
                  .fault(FaultKind.PARTITION, "n1", 10, 15)
                  .exit(signal, 12)
                  .verdict())
          .startsWith(signal == SIGABRT ? "valid; allowed" : "invalid; proved");
    }
  }

  @Test
  void aKillExplainsAFailedStartButNoLaterExit() {
    assertThat(new Scenario().fault(FaultKind.KILL, "n1", 10, 11).exit(1, 11, -1, 19).verdict())
        .isEqualTo("unknown; suspected exit-under-fault n1 may-exit=kill");
    assertThat(new Scenario().fault(FaultKind.POWER, "n1", 10, 11).exit(1, 11, 12, 12.1).verdict())
        .isEqualTo("unknown; suspected unexplained-exit n1");
  }

  @Test
  void anExitMayFollowFromAKillThatTheLabDidNotSend() {
    assertThat(new Scenario().peerDown(10, 20).exit(75, 50).verdict())
        .isEqualTo("unknown; suspected unexplained-exit n1; suspected outside-kill n2");
    assertThat(new Scenario().peerDown(10, 20).exit(75, 10).verdict()).startsWith("invalid");
  }

  @ParameterizedTest
  @CsvSource({
    "139, invalid; proved fatal-signal n1",
    "143, valid",
    "137, valid",
    "1, valid",
    "0, valid"
  })
  void onlyACrashCountsWhileTheLabStopsANode(int code, String verdict) {
    assertThat(new Scenario().fault(FaultKind.RESTART, "n1", 10, 11).stopped(code, 10.1).verdict())
        .isEqualTo(verdict);
  }

  @Test
  void aPanicIsProvedAtAnyTime() {
    assertThat(
            new Scenario()
                .fault(FaultKind.RESTART, "n1", 10, 11)
                .stopped(1, 10.1)
                .panicked()
                .verdict())
        .isEqualTo("invalid; proved runtime-error n1");
    assertThat(new Scenario().fault(FaultKind.KILL, "n2", 10, 11).exit(2, 90).panicked().verdict())
        .isEqualTo("invalid; proved runtime-error n1");
  }

  @Test
  void aRestartFromOutsideIsProvedOnlyBeforeTheFirstFault() {
    assertThat(new Scenario().restartedByOthers().verdict()).startsWith("invalid");
    assertThat(new Scenario().fault(FaultKind.KILL, "n2", 1, 2).restartedByOthers().verdict())
        .isEqualTo("unknown; suspected outside-restart n1");
  }

  @Test
  void aBrokenClientConnectionExplainsNoExit() {
    assertThat(new Scenario().fault(FaultKind.CLIENT_RESET, "n1", 10, 15).exit(1, 12).verdict())
        .isEqualTo("invalid; proved unexplained-exit n1");
  }

  @Test
  void corruptionExcusesAnExitForGoodButNoSegmentationFault() {
    assertThat(
            new Scenario()
                .fault(FaultKind.CORRUPTION, "n1", 10, 11)
                .exit(1, 11, 50, 50.1)
                .verdict())
        .isEqualTo("valid; allowed rejects-damaged-data n1");
    assertThat(
            new Scenario()
                .fault(FaultKind.CORRUPTION, "n1", 10, 11)
                .exit(SIGSEGV, 11, -1, 12)
                .probed("++ ++ ++", "down ++ ++")
                .verdict())
        .isEqualTo("invalid; proved fatal-signal n1; allowed rejects-damaged-data n1");
  }

  @Test
  void theOomKillerIsNoProofEvenAgainstANodeThatMustNeverExit() {
    Scenario killed = new Scenario().declaring("may-exit", "never").exit(SIGKILL, 12);
    assertThat(killed.verdict()).isEqualTo("invalid; proved outside-kill n1");
    assertThat(killed.on(new HostState(1, 2, 1, "", false)).verdict())
        .isEqualTo("unknown; suspected outside-kill n1");
    assertThat(killed.sentence())
        .isEqualTo(
            "n1 got a SIGKILL at 12.0 s that the lab did not send; the kernel counted 1 OOM kill.");
  }

  @Test
  void aBrokenLabFindsNothing() {
    assertThat(
            new Scenario().exit(SIGSEGV, 12).on(new HostState(1, 2, 0, "no disks", true)).verdict())
        .isEqualTo("unknown");
  }

  @Test
  void corruptionExcusesNoOtherNodeAndNoEarlierExit() {
    assertThat(new Scenario().fault(FaultKind.CORRUPTION, "n2", 10, 11).exit(1, 50).verdict())
        .isEqualTo("unknown; suspected unexplained-exit n1");
    assertThat(new Scenario().fault(FaultKind.CORRUPTION, "n1", 60, 61).exit(1, 50).verdict())
        .isEqualTo("invalid; proved unexplained-exit n1");
  }

  @ParameterizedTest
  @CsvSource({
    "PARTITION, 9, 10, unknown; suspected exit-under-fault",
    "PARTITION, 18, 19, unknown; suspected exit-under-fault",
    "PARTITION, 18.001, 19, unknown; suspected unexplained-exit",
    "CORRUPTION, 9, 10, valid"
  })
  void anExcuseLastsFromTheStartOfAFaultToThreeSecondsAfterIt(
      FaultKind kind, double lastWrite, double at, String verdict) {
    assertThat(new Scenario().fault(kind, "n1", 10, 15).exit(1, -1, lastWrite, at).verdict())
        .startsWith(verdict);
  }

  @Test
  void aDiskErrorOfAnotherNodeIsNoPermissionToExit() {
    EvidenceFile file = new Scenario().diskError(10, 10.5, 12).running("n2", 11).file();
    assertThat(
            FaultWindows.gaveDiskError(
                file.evidence().faults().getFirst(), file.evidence().runs().getFirst()))
        .isFalse();
  }

  @Test
  void aFailedStartSoonAfterADiskFaultIsSuspected() {
    assertThat(new Scenario().diskError(10, 10.5, 12).exit(1, 14, -1, 14.5).verdict())
        .startsWith("unknown");
  }

  @Test
  void simultaneousEventsProveNothing() {
    assertThat(new Scenario().diskError(10, 10.5, 12).exit(1, 10.5, 10.6, 10.7).verdict())
        .startsWith("valid");
    assertThat(new Scenario().fault(FaultKind.KILL, "n1", 10, 11).exit(1, 10, 12, 12.1).verdict())
        .startsWith("unknown");
    assertThat(new Scenario().peerDown(10, 10).exit(75, 24).verdict()).startsWith("unknown");
  }

  @Test
  void anAbortIsProvedIfNodesMustNeverExit() {
    Scenario aborted = new Scenario().fault(FaultKind.PAUSE, "n1", 10, 15).exit(SIGABRT, 12);
    assertThat(aborted.declaring("may-exit", "never").verdict())
        .isEqualTo("invalid; proved fatal-signal n1");
  }

  @Test
  void aPeerThatRanToTheEndWasNeverDown() {
    assertThat(new Scenario().running("n2", 99).exit(1, 201).verdict())
        .isEqualTo("invalid; proved unexplained-exit n1");
  }

  @ParameterizedTest
  @CsvSource({"KILL, n1, -1, 90", "KILL, n2, 12, 12.1", "PARTITION, n1, 12, 12.1"})
  void aFaultExplainsAnExitUntilItsOwnRestartHasWorked(
      FaultKind kind, String node, double lastWrite, double at) {
    assertThat(new Scenario().fault(kind, node, 10, 11).exit(1, 11, lastWrite, at).verdict())
        .startsWith("unknown; suspected exit-under-fault n1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # fault of n1 | may-exit | verdict
          PARTITION    | ''        | invalid; proved runtime-error n1
          PAUSE        | partition | invalid; proved runtime-error n1
          PARTITION    | never     | invalid; proved runtime-error n1
          PARTITION    | partition | valid; allowed runtime-error n1 may-exit=partition
          CORRUPTION   | ''        | valid; allowed rejects-damaged-data n1
          CLIENT_RESET | ''        | invalid; proved runtime-error n1
          """)
  void aRuntimeErrorIsProvedUnlessItHasAnExcuse(FaultKind kind, String mayExit, String verdict) {
    Scenario scenario = new Scenario().declaring("may-exit", mayExit).fault(kind, "n1", 10, 15);

    assertThat(scenario.exit(2, 12).panicked().verdict()).isEqualTo(verdict);
  }

  @Test
  void aDiskErrorAndAnAllowedLossExcuseARuntimeError() {
    assertThat(new Scenario().diskError(10, 10.5, 12).exit(2, 10.6).panicked().verdict())
        .isEqualTo("valid; allowed exit-on-disk-error n1");
    Scenario lost =
        new Scenario().declaring("may-lose", "all").fault(FaultKind.POWER, "n1", 10, 11);
    assertThat(lost.exit(2, 11, -1, 12).panicked().probed("++ ++ ++", "down ++ ++").verdict())
        .isEqualTo("valid; allowed fails-to-start n1 may-lose=all");
  }

  @ParameterizedTest
  @CsvSource({
    "all, n1, unknown; suspected exit-under-fault n1 may-exit=power",
    "all, n2, invalid; proved runtime-error n1",
    "2, n1, invalid; proved runtime-error n1"
  })
  void aPanicAfterItsNodeMayHaveLostAllDataIsNotProved(String loss, String cut, String verdict) {
    Scenario lost = new Scenario().declaring("may-lose", loss).fault(FaultKind.POWER, cut, 10, 11);

    assertThat(lost.exit(2, 11, -1, 12).panicked().verdict()).isEqualTo(verdict);
  }

  @Test
  void aRuntimeErrorWhileAnotherNodeIsDownIsQuoted() {
    Scenario alone = new Scenario().peerDown(10, 20).exit(2, 22).panicked();

    assertThat(alone.sentence())
        .isEqualTo(
            "n1 crashed with a runtime error at 22.0 s."
                + " Its stack trace says: panic: index out of range (log.go:7).");
  }

  @Test
  void aSupervisorHidesNoCrashAndRuleFiveStillExcusesIt() {
    Scenario crash =
        new Scenario().fault(FaultKind.KILL, "n2", 10, 11).running("n1", 99).childPanicked(10.5);
    assertThat(crash.verdict()).isEqualTo("invalid; proved runtime-error n1");
    assertThat(crash.sentence())
        .contains("at 10.5 s, during the fault kill", "TypeError: x (kv.js:7)");
    assertThat(crash.declaring("may-exit", "kill").verdict()).startsWith("valid; allowed");
    assertThat(
            new Scenario().diskError(10, 10.4, 12).running("n1", 99).childPanicked(10.5).verdict())
        .isEqualTo("valid; allowed exit-on-disk-error n1");
  }

  @Test
  void theFatalSignalOfAWorkerIsJudgedLikeThatOfANode() {
    Scenario fault = new Scenario().running("n1", 99).childDied(139, 10.5);
    assertThat(fault.verdict()).isEqualTo("invalid; proved fatal-signal n1");
    assertThat(fault.sentence()).isEqualTo("n1 crashed with SIGSEGV at 10.5 s.");
    Scenario abort =
        new Scenario().fault(FaultKind.KILL, "n2", 10, 11).running("n1", 99).childDied(134, 10.5);
    assertThat(abort.declaring("may-exit", "kill").verdict()).startsWith("valid; allowed");
  }

  @Test
  void thePanicOfAProcessThatDidNotServeIsAWarning() {
    Scenario helper = new Scenario().running("n1", 99).childPanicked(-1);
    assertThat(helper.verdict()).isEqualTo("valid");
    assertThat(FindingText.otherPanics(helper.file().evidence().runs().getFirst()))
        .singleElement()
        .asString()
        .contains("n1 logged a panic", "TypeError: x");
  }
}
