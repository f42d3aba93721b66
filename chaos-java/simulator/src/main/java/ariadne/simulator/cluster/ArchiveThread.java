package ariadne.simulator.cluster;

import ariadne.chain.DiskFullException;
import ariadne.simulator.SeededRandom;
import java.io.IOException;
import java.util.concurrent.Executor;

/**
 * The thread that reads and writes a node's archive. Its jobs take no simulated time, so scheduled
 * faults would never strike within one. On request it injects a kill, a power cut, a failed fsync
 * or a full disk at a random write, rename or fsync of a job.
 */
final class ArchiveThread implements Executor {
  private static final double FAULT_PROBABILITY = 0.15;

  private final SimulatedCluster cluster;
  private final SimulatedMachine machine;
  private final SeededRandom random;
  private int faultsLeft;

  ArchiveThread(SimulatedCluster cluster, SimulatedMachine machine) {
    this.cluster = cluster;
    this.machine = machine;
    this.random = new SeededRandom(cluster.seed(), "archive/" + machine.host.id);
  }

  void injectFaults(int atMost) {
    faultsLeft = atMost;
  }

  @Override
  public void execute(Runnable job) {
    int incarnation = machine.incarnation();
    long micros = random.between(1, SimulatedCluster.MOST_BACKGROUND_MILLIS) * SimulationPlan.MILLI;
    cluster.eventQueue().after(micros, () -> run(incarnation, job));
  }

  private void run(int incarnation, Runnable job) {
    if (incarnation != machine.incarnation() || !machine.isRunning()) {
      return;
    }
    try {
      machine.fileSystem.runRepeatable(() -> machine.host.runInBackground(job), this::maybeFail);
    } catch (SimulatedHost.ProcessKilled killed) {
      machine.kill(random.happens(0.7));
      cluster.eventQueue().after(cluster.operatorMicros(machine.host.id), machine::start);
    }
  }

  private void maybeFail(boolean isFsync) throws IOException {
    if (faultsLeft == 0 || !random.happens(FAULT_PROBABILITY)) {
      return;
    }
    faultsLeft--;
    cluster.faultCounts().add(SimulatedFault.ARCHIVE_INTERRUPTED);
    cluster.trace().event(machine.host.id, "is interrupted while it writes its archive");
    if (random.happens(0.6)) {
      throw new SimulatedHost.ProcessKilled();
    }
    throw isFsync ? new IOException("Input/output error") : new DiskFullException("no space", null);
  }
}
