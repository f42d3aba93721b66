package ariadne.chaos.plan;

import ariadne.chaos.workload.Workloads;
import ariadne.command.Launcher;
import ariadne.command.ShellQuotes;
import ariadne.faults.FaultPace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Commands that repeat a test with new seeds, and stop at its first failure. */
public record FixCheck(TestSpec plan) {
  /** The check runs this many times as long as the bug took to appear. */
  private static final int FACTOR = 5;

  /** A rough time for starting the nodes, recovery, final reads and the check. */
  public static final int OVERHEAD_SECONDS = 12;

  /** The command that checks the fix of a bug which appeared after this much of the workload. */
  public String afterWorkload(long nanos) {
    int limit = plan.timeLimitSeconds();
    return afterElapsed(
        Duration.ofNanos(nanos).multipliedBy(limit + (long) OVERHEAD_SECONDS).dividedBy(limit));
  }

  /** The command for a bug that took this long in all. Rounds can't be combined with a budget. */
  public String afterElapsed(Duration time) {
    if (plan.rounds() > 1) {
      return new FixCheck(
              plan.with(it -> it.rounds = Math.min(SpecRules.MAX_ROUNDS, FACTOR * it.rounds)))
          .once();
    }
    return once()
        + " --budget "
        + Math.max(1, Math.ceilDiv(time.multipliedBy(FACTOR).toSeconds(), 60));
  }

  /** One test with a new seed. It leaves out the options that have their defaults. */
  public String once() {
    TestSpec test = plan.with(it -> it.stopGoal = StopGoal.ANY);
    List<String> words = new ArrayList<>(test.arguments());
    omit(words, "seed", test.seed());
    omit(words, "time-limit", TestSpec.DEFAULT_SECONDS);
    boolean isReactive = plan.pace().isReactive();
    omit(words, "workload", isReactive ? Workloads.forFailovers("register") : "register");
    if (isReactive && !plan.hosts().isRemote()) {
      omit(
          words,
          "nodes",
          plan.pace() == FaultPace.FAILOVER ? FailoverDefaults.NODES : TestSpec.DEFAULT_NODES);
      omit(words, "rate", FailoverDefaults.rate(plan.target()));
      omit(words, "concurrency", FailoverDefaults.concurrency(plan.target(), plan.nodes()));
      if (plan.demands().faults() == FaultDemand.ANY) {
        omit(words, "nemesis", String.join(",", FailoverDefaults.faults(plan.target(), false)));
      }
    }
    if (!words.contains("--nemesis") && !words.contains("--schedule")) {
      omit(words, "require-faults", FaultDemand.ANY.label());
    }
    return Launcher.named("./ariadne test") + ShellQuotes.words(words);
  }

  private void omit(List<String> words, String name, Object value) {
    int index = Collections.indexOfSubList(words, TestSpec.option("--" + name, value));
    if (index >= 0 && !plan.target().folder().properties().containsKey(name)) {
      words.subList(index, index + 2).clear();
    }
  }
}
