package ariadne.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import ariadne.chaos.analysis.FaultEffects;
import ariadne.chaos.analysis.LinkEffects;
import ariadne.chaos.analysis.OccurredFault;
import ariadne.chaos.analysis.TestFixture;
import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.cluster.RoundClock;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.InjectedFault.DiskErrors;
import ariadne.chaos.evidence.RoundJournal;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.nemesis.NemesisEvent;
import ariadne.chaos.nemesis.RecordingLab;
import ariadne.chaos.service.TimeScale;
import ariadne.chaos.workload.Database;
import ariadne.disk.AffectedCalls;
import ariadne.faults.kinds.DirectedLink;
import ariadne.faults.kinds.DiskTrouble;
import ariadne.faults.kinds.Fault;
import ariadne.faults.steps.FaultSchedule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The lab looks whether a cut link carries nothing, and tells it at once. */
@Timeout(60)
final class FaultLookTest {
  private static final DirectedLink LEAK = new DirectedLink("n2", "n1");

  private static final FaultEffects EFFECTS = new FaultEffects(List.of(), LinkEffects.UNOBSERVED);

  private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
  private final BlockingQueue<Collection<DirectedLink>> looks = new LinkedBlockingQueue<>();
  private volatile boolean leaks;
  private AffectedCalls affected = AffectedCalls.NONE;
  private final Lab lab =
      new RecordingLab(3) {
        @Override
        public AffectedCalls affectedCalls(String node, DiskTrouble trouble) {
          return affected;
        }

        @Override
        public List<DirectedLink> carrying(Collection<DirectedLink> cuts) {
          List<DirectedLink> carrying = leaks && cuts.contains(LEAK) ? List.of(LEAK) : List.of();
          looks.add(cuts);
          return carrying;
        }
      };

  private final RoundJournal journal = new RoundJournal();
  private final NemesisRecorder recorder;
  private long nanos;

  FaultLookTest() throws IOException {
    recorder =
        new NemesisRecorder(
            TestFixture.PLAN,
            NemesisRecorder.schedule(TestFixture.PLAN, lab.nodes()),
            lab,
            new SilentCluster(),
            new TimeScale(0, 1_500),
            false,
            null,
            new HistoryRecorder(() -> nanos),
            journal,
            () -> nanos,
            new StallMeter(new RoundClock(), false),
            told::add);
  }

  /** Nobody asks it. */
  private static final class SilentCluster implements ClusterUnderTest {
    @Override
    public Database open(long process) {
      throw new AssertionError();
    }

    @Override
    public void awaitServing(long timeoutMillis) {}

    @Override
    public void close() {}
  }

  private NemesisEvent start(String text) {
    Fault fault =
        FaultSchedule.parse(FaultSchedule.FIRST_LINE + "\n0 " + text + " for 1", 1000)
            .faults()
            .getFirst()
            .resolve(lab.nodes(), List.of());
    NemesisEvent start = new NemesisEvent(fault, "", ++nanos, OptionalLong.empty(), "", "");
    recorder.onFaultStart(start);
    recorder.onFaultCaused(start, nanos, "");
    return start;
  }

  private void end(NemesisEvent start) {
    recorder.onFaultEnding(start);
    recorder.onFaultEnd(
        new NemesisEvent(start.fault(), "", start.startNanos(), OptionalLong.of(++nanos), "", ""));
  }

  private String nextLine() throws InterruptedException {
    return told.poll(30, TimeUnit.SECONDS);
  }

  @Test
  void aCutThatCarriesIsToldAndNotCounted() throws InterruptedException {
    leaks = true;
    NemesisEvent cut = start("cut n2>n1");
    assertThat(nextLine()).isEqualTo("partition n1 does not hear n2");
    assertThat(nextLine()).isEqualTo("n2 still reaches n1, though that link is cut");
    end(cut);
    assertThat(journal.all(OccurredFault.class))
        .singleElement()
        .satisfies(it -> assertThat(EFFECTS.notReal(it)).isNotEmpty());
  }

  @Test
  void aNodeThatStartsDuringAPartitionIsLookedAt() throws InterruptedException {
    NemesisEvent kill = start("kill n2");
    NemesisEvent cut = start("cut n1-n2");
    assertThat(nextLine()).isEqualTo("kill n2");
    assertThat(nextLine()).isEqualTo("partition n1 does not hear n2; n2 does not hear n1");
    assertThat(looks.poll(30, TimeUnit.SECONDS)).hasSize(2);
    leaks = true;
    end(kill);
    assertThat(nextLine()).isEqualTo("n2 still reaches n1, though that link is cut");
    end(cut);
    assertThat(journal.all(OccurredFault.class))
        .extracting(it -> EFFECTS.notReal(it).isEmpty())
        .containsExactly(true, false);
  }

  @Test
  void aDiskFaultCountsOnlyIfItAffectedACall() {
    NemesisEvent felt = start("disk full n1");
    affected = new AffectedCalls(2, System.currentTimeMillis());
    end(felt);
    end(start("disk full n1"));
    assertThat(journal.all(OccurredFault.class))
        .extracting(EFFECTS::notReal)
        .containsExactly("", "disk n1 full had no effect: no node made an affected call");
    assertThat(recorder.injected())
        .flatExtracting(InjectedFault::diskErrors)
        .extracting(DiskErrors::node, DiskErrors::count)
        .containsExactly(tuple("n1", 2L));
  }

  @Test
  void theSupervisorLeavesANodeAloneUntilItsFaultHasEnded() {
    NemesisEvent kill = start("kill n2");
    start("pause n3");
    recorder.onFaultEnding(kill);
    List<String> free = new ArrayList<>();
    recorder.forEachFreeNode(free::add);
    end(kill);
    recorder.forEachFreeNode(free::add);
    assertThat(free).containsExactly("n1", "n3", "n1", "n2", "n3");
  }

  @Test
  void aScheduleHasTheFaultsInTheOrderOfTheirStarts() {
    NemesisEvent first = start("delay 300ms n1-n2");
    NemesisEvent second = start("delay 100ms n1-n2");
    end(second);
    end(first);
    assertThat(recorder.schedule().lines().skip(1))
        .extracting(line -> line.replaceAll("^\\S+ | for .*", ""))
        .containsExactly("delay 300ms n1-n2", "delay 100ms n1-n2");
  }
}
