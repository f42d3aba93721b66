package ariadne.chaos.workload;

import static ariadne.chaos.workload.SimulatedWorkload.CLIENTS;
import static ariadne.chaos.workload.SimulatedWorkload.run;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.InMemoryDatabase.Bug;
import ariadne.checker.CheckBudget;
import ariadne.checker.CheckOptions;
import ariadne.checker.Checker;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.verdict.Verdict;
import ariadne.testing.Scale;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole runs of six clients. The checker must accept the correct database and reject each bug. */
final class WorkloadsTest {
  private static final int SEEDS = Scale.rounds(2);
  private static final int SEEDS_FOR_EACH_BUG = 8;

  @ParameterizedTest
  @FieldSource("ariadne.chaos.workload.Workloads#NAMES")
  @ValueSource(
      strings = {
        "register:deletes",
        "register:rejects",
        "register:failover",
        "register:skewed",
        "wr:sorted"
      })
  void aCorrectDatabaseIsValid(String name) throws Exception {
    for (long seed = 1; seed <= SEEDS; seed++) {
      System.out.println("seed " + seed);
      List<Op> ops = run(name, Bug.NONE, seed);
      assertThat(check(name, ops)).as("seed %d", seed).isInstanceOf(Verdict.Valid.class);
      assertThat(ops).extracting(Op::type).contains(OpType.OK, OpType.FAIL, OpType.INFO);
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "register, STALE_READS",
    "register, LOST_UPDATES",
    "register, APPLIED_TWICE",
    "register:deletes, LOST_DELETES",
    "register:skewed, LOST_UPDATES",
    "register:failover, LOST_DELETES",
    "register:failover, APPLIED_TWICE",
    "append:sorted, LOST_UPDATES",
    "set, STALE_READS",
    "set, LOST_UPDATES",
    "set, APPLIED_TWICE",
    "queue, LOST_UPDATES",
    "queue, APPLIED_TWICE",
    "queue, REPEATED_ELEMENTS",
    "queue:twice, LOST_UPDATES",
    "lock, REPEATED_ELEMENTS",
    "counter, LOST_UPDATES",
    "counter, APPLIED_TWICE",
    "log, LOST_UPDATES",
    "log, APPLIED_TWICE",
    "log, LOST_END",
    "log, SKIPPED_EVENTS",
    "log, REPEATED_EVENTS",
    "append, STALE_READS",
    "append, LOST_UPDATES",
    "append, APPLIED_TWICE",
    "wr, STALE_READS",
    "wr, LOST_UPDATES",
    "wr, APPLIED_TWICE",
    "bank, STALE_READS",
    "bank, LOST_UPDATES",
    "lease, SHORT_LEASES",
    "lease, LOST_RENEWALS",
    "lease, ENDLESS_LEASES",
    "feed, SKIPPED_EVENTS",
    "feed, APPLIED_TWICE",
    "register:rejects, PARTIAL_ROLLBACK",
    "watch, SKIPPED_EVENTS",
    "watch, REPEATED_EVENTS",
    "watch, LOST_UPDATES",
    "watch, APPLIED_TWICE",
    "unique-ids, REPEATED_ELEMENTS",
    "broadcast, LOST_UPDATES",
    "final-counter, LOST_UPDATES",
    "final-counter, APPLIED_TWICE"
  })
  void anInjectedBugIsInvalid(String name, Bug bug) throws Exception {
    for (long seed = 1; seed <= SEEDS_FOR_EACH_BUG; seed++) {
      System.out.println("seed " + seed);
      assertThat(check(name, run(name, bug, seed)))
          .as("seed %d", seed)
          .isInstanceOf(Verdict.Invalid.class);
    }
  }

  /** If a run has one release and that times out, a correct database gets the verdict unknown. */
  @Test
  void aShortLeaseRunReleasesAndRenewsManyLocks() throws Exception {
    for (long seed = 1; seed <= SEEDS; seed++) {
      List<Op> ops = run("lease", Bug.NONE, seed);
      for (String f : List.of("release", "renew")) {
        assertThat(ops.stream().filter(op -> op.type() == OpType.OK && op.f().equals(f)).count())
            .as("%s, seed %d", f, seed)
            .isGreaterThanOrEqualTo(10);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"queue", "queue:twice"})
  void theDrainWaitsForElementsThatAnUnansweredDequeueHides(String name) throws Exception {
    for (long seed = 1; seed <= SEEDS; seed++) {
      assertThat(check(name, run(name, Bug.HIDDEN_ELEMENTS, seed)))
          .as("seed %d", seed)
          .isInstanceOf(Verdict.Valid.class);
    }
  }

  @Test
  void aQueueThatDeliversAtLeastOnceIsValidAsSuch() throws Exception {
    for (long seed = 1; seed <= SEEDS; seed++) {
      System.out.println("seed " + seed);
      assertThat(check("queue:twice", run("queue:twice", Bug.REPEATED_ELEMENTS, seed)))
          .as("seed %d", seed)
          .isInstanceOf(Verdict.Valid.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"register", "set"})
  void theSameSeedGivesTheSameHistory(String name) throws Exception {
    assertThat(run(name, Bug.NONE, 7)).isEqualTo(run(name, Bug.NONE, 7));
  }

  @ParameterizedTest
  @CsvSource({
    "register, q7",
    "set, q7",
    "queue, q7",
    "counter, q7",
    "final-counter, q7",
    "broadcast, q7",
    "append, [q q q q]",
    "append, [[q] [q] [q] [q]]",
    "wr, [q q q q]",
    "bank, [q 1 1 1 1 1 1 1]"
  })
  void aCorruptValueIsInvalid(String name, String value) throws Exception {
    var reply = new Database.Reply(Database.ReplyStatus.OK, value, "");
    Database corrupt =
        (Database)
            Proxy.newProxyInstance(
                Database.class.getClassLoader(),
                new Class<?>[] {Database.class},
                (proxy, method, arguments) ->
                    method.getReturnType().isInstance(reply) ? reply : "n1");
    Workload workload = Workloads.named(name, CLIENTS);
    Op read = workload.finalReads(0, 0).getFirst();
    assertThat(check(name, List.of(read, workload.execute(read, corrupt, () -> 1).asFinal())))
        .isInstanceOf(Verdict.Invalid.class);
  }

  private static Verdict check(String name, List<Op> ops) {
    return Checker.check(
            History.of(ops),
            Workloads.named(name, CLIENTS).model(),
            CheckBudget.ofSeconds(20),
            CheckOptions.standard().withCrossCheck())
        .verdict();
  }
}
