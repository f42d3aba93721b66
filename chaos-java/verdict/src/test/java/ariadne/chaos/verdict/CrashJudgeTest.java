package ariadne.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.CrashEvidence;
import ariadne.chaos.evidence.CrashEvidence.Confirmation;
import ariadne.chaos.evidence.CrashEvidence.FailedCall;
import ariadne.chaos.evidence.CrashExplanation;
import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import ariadne.chaos.evidence.RunStage;
import ariadne.chaos.evidence.Validity;
import ariadne.disk.CallKind;
import ariadne.disk.CrashKind;
import ariadne.disk.TracedCall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class CrashJudgeTest {
  private static final CrashSymptom LOST = new CrashSymptom(SymptomKind.LOST_WRITES, "hot1", 2);

  private static CrashSymptom exits(String quote) {
    return new CrashSymptom(SymptomKind.EXITS, quote, 0, Optional.of(1));
  }

  private static CrashEvidence crash(
      RunStage stage, CrashKind kind, String file, CrashSymptom symptom) {
    return new CrashEvidence(
        stage,
        kind,
        List.of(),
        Optional.empty(),
        List.of(file),
        symptom,
        Confirmation.CONFIRMED,
        List.of(),
        "",
        1,
        Optional.empty());
  }

  private static CrashEvidence crash(String file, CrashSymptom symptom) {
    return crash(RunStage.WRITING, CrashKind.UNSYNCED_LOST, file, symptom);
  }

  private static CrashEvidence failed(CallKind kind, boolean restarted, CrashSymptom symptom) {
    FailedCall call =
        new FailedCall(new TracedCall(kind, "log", "", 0, 0, true), false, restarted, false);
    return new CrashEvidence(
        RunStage.WRITING,
        CrashKind.UNSYNCED_LOST,
        List.of(),
        Optional.of(call),
        List.of("log"),
        symptom,
        Confirmation.CONFIRMED,
        List.of(),
        "",
        1,
        Optional.empty());
  }

  private static List<CrashFinding> judged(CrashEvidence... evidence) {
    return CrashJudge.findings(List.of(evidence), Contract.NONE);
  }

  private static CrashEvidence recorded(CrashEvidence evidence) {
    return evidence.judgedAgain(evidence.symptom(), Confirmation.SEEN_IN_RECORDING, "");
  }

  @Test
  void aFailureInARecordingIsSuspectedUnlessAStateProvesTheSame() {
    CrashEvidence state = crash("log", exits("bad tail"));
    CrashEvidence other = crash(RunStage.FIRST_START, CrashKind.KILL, "log", exits("no peer"));
    assertThat(judged(recorded(state), recorded(other)))
        .extracting(CrashFinding::standing)
        .containsExactly(Standing.SUSPECTED, Standing.SUSPECTED);
    assertThat(judged(recorded(state), state, recorded(other)))
        .extracting(CrashFinding::standing)
        .containsExactly(Standing.PROVED, Standing.SUSPECTED);
  }

  @Test
  void mayExitAllowsAnExitInARecordingOnlyUnderItsFault() {
    CrashEvidence plain = recorded(crash("log", exits("bye")));
    CrashEvidence kill = recorded(crash(RunStage.FAILOVER, CrashKind.KILL, "log", exits("bye")));
    CrashEvidence disk = recorded(failed(CallKind.FSYNC, false, exits("bye")));
    Map.of("kill", kill, "disk", disk)
        .forEach((fault, allowed) ->
            assertThat(
                    CrashJudge.findings(
                        List.of(plain, kill, disk), Contract.of(Map.of("may-exit", fault))))
                .hasSize(3)
                .filteredOn(it -> it.standing() == Standing.ALLOWED)
                .extracting(CrashFinding::example)
                .containsExactly(allowed));
  }

  @Test
  void oneFileOrOneReasonIsOneCause() {
    assertThat(judged(crash("log", LOST), crash("log", exits("bad tail"))))
        .singleElement()
        .extracting(CrashFinding::states)
        .isEqualTo(2);
    assertThat(
            judged(
                crash("log", exits("bad sum 12 in /a/b")),
                failed(CallKind.APPEND, false, exits("bad sum 7f in /c"))))
        .hasSize(1);
  }

  @Test
  void otherFilesTriggersAndForeignValuesAreOtherCauses() {
    assertThat(
            judged(
                crash("table", LOST),
                crash("meta", exits("empty")),
                crash("log", new CrashSymptom(SymptomKind.FOREIGN_VALUE, "hot1", 1)),
                crash(RunStage.RECOVERY, CrashKind.KILL, "log", LOST),
                failed(CallKind.APPEND, false, LOST),
                failed(CallKind.CREATE, false, LOST)))
        .hasSize(6)
        .allMatch(finding -> finding.standing() == Standing.PROVED);
  }

  @Test
  void aFileThatDoesNotSurviveAKillExplainsItsFailedCalls() {
    CrashEvidence kill = crash(RunStage.WRITING, CrashKind.KILL, "log", exits("torn"));
    assertThat(judged(failed(CallKind.APPEND, false, LOST), kill))
        .singleElement()
        .extracting(CrashFinding::example)
        .isEqualTo(kill);
  }

  @Test
  void whatNeedsMoreThanExt4GetsOneLineAndIsAllowed() {
    assertThat(
            judged(
                crash(RunStage.FIRST_START, CrashKind.KILL, "a", exits("a")),
                crash(RunStage.FIRST_START, CrashKind.KILL, "b", exits("b")),
                crash(RunStage.WRITING, CrashKind.TORN_PAGE, "log", LOST),
                crash(RunStage.WRITING, CrashKind.POSIX_NAMES_ONLY, "log", LOST),
                failed(CallKind.FSYNC, true, LOST)))
        .hasSize(4)
        .allMatch(finding -> finding.standing() == Standing.ALLOWED);
  }

  @ParameterizedTest
  @EnumSource(names = "CONFIRMED", mode = EnumSource.Mode.EXCLUDE)
  void anUnconfirmedExitIsOnlySuspected(Confirmation confirmation) {
    CrashEvidence evidence = crash("log", LOST).judgedAgain(exits("bye"), confirmation, "");
    assertThat(judged(evidence).getFirst().standing()).isEqualTo(Standing.SUSPECTED);
  }

  @Test
  void aStallIsSuspectedUnlessDeclared() {
    List<CrashEvidence> stall =
        List.of(failed(CallKind.APPEND, false, new CrashSymptom(SymptomKind.STALLS, "", 5)));
    assertThat(CrashJudge.findings(stall, Contract.NONE).getFirst().standing())
        .isEqualTo(Standing.SUSPECTED);
    assertThat(
            CrashJudge.findings(stall, Contract.of(Map.of("needs-restart", "disk")))
                .getFirst()
                .standing())
        .isEqualTo(Standing.ALLOWED);
  }

  @Test
  void aProgramsWordsCannotControlTheTerminal() {
    assertThat(CrashText.sentence(judged(crash("a\033[2J", exits("b\033[31m\007"))).getFirst()))
        .doesNotContain("\033", "\007");
  }

  @Test
  void aPlainCrashExplainsTheSameLossInARecoveryOrAfterAnError() {
    assertThat(
            judged(
                crash(RunStage.RECOVERY, CrashKind.JOURNAL_ONLY, "log", LOST),
                failed(CallKind.FSYNC, false, LOST),
                crash("log", LOST)))
        .hasSize(1);
  }

  private static CrashEvidence failed(
      RunStage stage, CallKind kind, String file, boolean unnoticed, CrashSymptom symptom) {
    FailedCall call =
        new FailedCall(new TracedCall(kind, file, "", 0, 0, true), false, false, unnoticed);
    return new CrashEvidence(
        stage,
        CrashKind.KILL,
        List.of(),
        Optional.of(call),
        List.of(file),
        symptom,
        Confirmation.CONFIRMED,
        List.of(),
        "",
        1,
        Optional.empty());
  }

  /** As in HSQLDB, where one handler swallows them all. */
  @Test
  void ignoredErrorsOfWritingAreOneCauseUnlessTheirReasonsDiffer() {
    CrashEvidence append = failed(RunStage.WRITING, CallKind.APPEND, "log", true, LOST);
    assertThat(
            judged(
                append, failed(RunStage.STOPPING, CallKind.FSYNC, "script", true, exits("empty"))))
        .hasSize(1);
    assertThat(judged(append, failed(RunStage.WRITING, CallKind.FSYNC, "log", false, LOST)))
        .hasSize(2);
    assertThat(
            judged(
                failed(RunStage.WRITING, CallKind.APPEND, "table", true, exits("bad block")),
                failed(RunStage.WRITING, CallKind.FSYNC, "manifest", true, exits("no such table"))))
        .hasSize(2);
  }

  /** Infinispan cleans up wrongly after any failed start; LevelDB goes on after a failed read. */
  @Test
  void callsThatAbortAStartAreOneCause() {
    CrashEvidence create = failed(RunStage.RECOVERY, CallKind.CREATE, "index", false, LOST);
    assertThat(judged(create, failed(RunStage.RECOVERY, CallKind.READ, "log", false, LOST)))
        .hasSize(1);
    assertThat(judged(create, failed(RunStage.RECOVERY, CallKind.READ, "log", true, LOST)))
        .hasSize(2);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          LOST_WRITES,   ,    may-exit,      kill,  PROVED
          LOST_WRITES,   ,    may-lose,      all,   PROVED
          FOREIGN_VALUE, ,    may-exit,      '',    PROVED
          EXITS,         139, may-exit,      kill,  PROVED
          READ_FAILS,    139, may-exit,      '',    PROVED
          EXITS,         134, may-exit,      disk,  PROVED
          EXITS,         134, may-exit,      kill,  ALLOWED
          EXITS,         0,   may-exit,      never, PROVED
          EXITS,         1,   needs-restart, never, SUSPECTED
          EXITS,         137, may-exit,      never, SUSPECTED
          EXITS,         ,    may-exit,      never, SUSPECTED
          CHECK_FAILS,   ,    may-exit,      kill,  SUSPECTED
          STALLS,        ,    needs-restart, never, PROVED
          STALLS,        ,    needs-restart, kill,  ALLOWED
          STALLS,        ,    needs-restart, disk,  SUSPECTED
          STALLS,        ,    may-exit,      never, SUSPECTED
          """)
  void aFailureThatWasSeenOnceIsJudgedByTheContract(
      SymptomKind kind, Integer exitCode, String key, String value, Standing standing) {
    CrashSymptom symptom = new CrashSymptom(kind, "", 1, Optional.ofNullable(exitCode));
    for (Confirmation once : List.of(Confirmation.SEEN_IN_RECORDING, Confirmation.NOT_REPEATED)) {
      CrashEvidence seen =
          crash(RunStage.FAILOVER, CrashKind.KILL, "log", symptom).judgedAgain(symptom, once, "");
      List<CrashFinding> findings =
          CrashJudge.findings(List.of(seen), Contract.of(Map.of(key, value)));
      assertThat(findings.getFirst().standing()).isEqualTo(standing);
      assertThat(RunFinding.verdict(findings, true).exitCode())
          .isEqualTo(standing == Standing.PROVED ? 1 : 0);
    }
  }

  @Test
  void aLossWhoseControlFailedTooLeavesTheVerdictUnknown() {
    CrashEvidence evidence = crash("log", LOST).judgedAgain(LOST, Confirmation.CONTROL_FAILED, "");
    assertThat(RunFinding.verdict(judged(evidence), true)).isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void tagsNameTheSymptomAndTheTrigger() {
    assertThat(FindingTags.of(judged(failed(CallKind.FSYNC, false, LOST)).getFirst()))
        .containsExactly("proved", "lost-writes", "writing", "failed-fsync")
        .allMatch(FindingTags::exists);
  }

  @Test
  void onlyAProvedPlainCrashExplainsAFailedControl() {
    CrashEvidence control =
        crash("meta", LOST).judgedAgain(exits("bye"), Confirmation.CONTROL_FAILED, "");
    assertThat(judged(control, crash("log", LOST)))
        .singleElement()
        .matches(CrashFinding::affectsVerdict);
    assertThat(judged(control, failed(CallKind.APPEND, false, LOST))).hasSize(2);
  }

  @Test
  void aKillExplainsAFailedCallOfAnotherFileOnlyWithTheSameSymptom() {
    CrashEvidence kill = crash(RunStage.WRITING, CrashKind.KILL, "log", LOST);
    assertThat(judged(kill, failed(RunStage.WRITING, CallKind.APPEND, "meta", false, LOST)))
        .hasSize(1);
    assertThat(judged(kill, failed(RunStage.WRITING, CallKind.APPEND, "meta", false, exits(""))))
        .hasSize(2);
    CrashEvidence inRecovery = crash(RunStage.RECOVERY, CrashKind.KILL, "log", LOST);
    assertThat(judged(inRecovery, failed(RunStage.RESTART, CallKind.READ, "log", false, LOST)))
        .hasSize(1);
  }

  @Test
  void aCauseGrowsOnlyThroughExamplesWithTheSameTrigger() {
    CrashEvidence first = crash("log", LOST);
    CrashEvidence second = crash("log", exits("torn"));
    assertThat(judged(first, second, crash("meta", exits("torn")))).hasSize(1);
    assertThat(judged(first, second, failed(CallKind.APPEND, false, exits("torn")))).hasSize(2);
  }

  @Test
  void aForeignValueIsAnotherCauseThanALossInTheSameFile() {
    CrashSymptom foreign = new CrashSymptom(SymptomKind.FOREIGN_VALUE, "hot1", 1);
    assertThat(judged(crash("log", LOST), crash("log", foreign))).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"NOT_REPEATED, ALLOWED", "SEEN_IN_RECORDING, SUSPECTED"})
  void onlyAStateFollowsAPowerCut(Confirmation once, Standing standing) {
    List<CrashEvidence> exit = List.of(crash("log", LOST).judgedAgain(exits("bye"), once, ""));
    assertThat(CrashJudge.findings(exit, Contract.of(Map.of("may-exit", "power"))))
        .extracting(CrashFinding::standing)
        .containsExactly(standing);
  }

  @ParameterizedTest
  @CsvSource({"WRITING, UNKNOWN", "FIRST_START, VALID"})
  void anUnseenSyncWeakensOnlyAProof(RunStage stage, Validity verdict) {
    var unseen =
        new CrashExplanation(false, 1, 1, "", false, List.of(), List.of(), Optional.of("no perl"));
    CrashEvidence loss = crash(stage, CrashKind.UNSYNCED_LOST, "log", LOST).explainedBy(unseen);
    assertThat(RunFinding.verdict(judged(loss), true)).isEqualTo(verdict);
  }

  @Test
  void onlyAProofOfTheSameFailureReplacesARecordedOne() {
    CrashEvidence state = crash("log", exits("bye"));
    var unseen =
        new CrashExplanation(false, 1, 1, "", false, List.of(), List.of(), Optional.of("no perl"));
    assertThat(judged(recorded(state), state)).hasSize(1);
    assertThat(judged(recorded(state), recorded(state))).hasSize(1);
    assertThat(
            List.of(
                state.explainedBy(unseen),
                failed(CallKind.APPEND, false, exits("bye")),
                crash("log", exits("torn")),
                crash("log", new CrashSymptom(SymptomKind.EXITS, "bye", 0, Optional.of(139)))))
        .allSatisfy(other -> assertThat(judged(recorded(state), other)).hasSize(2));
  }

  @Test
  void symptomsAreComparedByKindExceptForTheNumberOfTheStart() {
    CrashSymptom later = new CrashSymptom(SymptomKind.EXITS_AFTER_RECOVERY, "", 0, Optional.of(1));
    assertThat(judged(crash("log", exits("")), crash("meta", later))).hasSize(1);
    assertThat(judged(crash("log", exits("")), crash("meta", LOST))).hasSize(2);
  }

  @Test
  void aKillExplainsNoOtherKindOfFailureInAnotherFile() {
    CrashEvidence kill = crash(RunStage.WRITING, CrashKind.KILL, "meta", LOST);
    assertThat(judged(kill, failed(CallKind.APPEND, false, LOST))).hasSize(2);
    assertThat(judged(kill, crash(RunStage.RECOVERY, CrashKind.KILL, "log", LOST))).hasSize(2);
    assertThat(
            judged(
                crash(RunStage.WRITING, CrashKind.KILL, "meta", exits("torn")),
                failed(RunStage.WRITING, CallKind.APPEND, "log", false, exits("empty"))))
        .hasSize(2);
    assertThat(
            judged(
                crash(RunStage.RECOVERY, CrashKind.KILL, "meta", LOST),
                failed(RunStage.RESTART, CallKind.READ, "log", false, exits(""))))
        .hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "true, FSYNC, torn, true",
    "true, FSYNC, '', true",
    "false, FSYNC, torn, false",
    "true, CREATE, torn, false"
  })
  void bothErrorsMustBeIgnoredErrorsOfWriting(
      boolean ignored, CallKind call, String reason, boolean same) {
    CrashEvidence append =
        failed(
            RunStage.WRITING,
            CallKind.APPEND,
            "log",
            true,
            new CrashSymptom(SymptomKind.EXITS, "torn", 0, Optional.of(139)));
    CrashEvidence other = failed(RunStage.WRITING, call, "meta", ignored, exits(reason));
    assertThat(CrashJudge.sameCause(append, other)).isEqualTo(same);
    assertThat(CrashJudge.sameCause(other, append)).isEqualTo(same);
  }

  @Test
  void differentTriggersNeedMoreThanASymptomInCommon() {
    CrashEvidence start = failed(RunStage.RECOVERY, CallKind.READ, "log", false, LOST);
    CrashEvidence write = failed(RunStage.WRITING, CallKind.APPEND, "meta", false, LOST);
    assertThat(CrashJudge.sameCause(start, write)).isFalse();
    assertThat(CrashJudge.sameCause(write, start)).isFalse();
    assertThat(CrashJudge.sameCause(crash("log", LOST), start)).isFalse();
    assertThat(judged(crash("meta", LOST), failed(CallKind.FSYNC, false, LOST))).hasSize(2);
    assertThat(judged(crash("meta", exits("torn")), failed(CallKind.FSYNC, false, exits("torn"))))
        .hasSize(1);
  }
}
