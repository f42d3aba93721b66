package ariadne.chaos.runner;

import ariadne.chaos.lab.LabException;
import ariadne.faults.kinds.Fault;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.LifecycleFault;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;

/** The part of a fault that takes as long as the database needs. It has a thread of its own. */
final class FaultProcedure {
  private final CountDownLatch due = new CountDownLatch(1);
  private final CountDownLatch alone = new CountDownLatch(1);
  private final Thread thread;
  private volatile boolean isOut;
  private volatile boolean awaitsEnd;
  private volatile String idleBecause = "";
  private volatile Exception failure;

  FaultProcedure(NodeOperator operator, Fault fault) {
    isOut = fault.kind() == FaultKind.LEAVE;
    thread = Thread.ofPlatform().daemon().name(fault.text()).start(() -> run(operator, fault));
  }

  /** Whether the procedure of this kind waits for the end of all other faults. */
  static boolean runsAlone(FaultKind kind) {
    return kind == FaultKind.LEAD || kind == FaultKind.UPGRADE || kind == FaultKind.MEMBERSHIP;
  }

  private void run(NodeOperator operator, Fault fault) {
    try {
      if (runsAlone(fault.kind())) {
        alone.await();
      }
      idleBecause =
          switch (fault.kind()) {
            case RESTART -> operator.awaitExit(fault.nodes());
            case LAG -> operator.writeAround(fault.nodes());
            case MAINTAIN -> operator.maintain(((LifecycleFault) fault).task(), fault.nodes(), due);
            case LEAD -> operator.elect(fault.nodes());
            case UPGRADE -> operator.upgrade(fault.nodes());
            case MEMBERSHIP -> operator.replace(fault.nodes());
            case LEAVE -> operator.removeUntil(fault.nodes(), this::awaitEnd, () -> isOut = false);
            case TRANSFER -> operator.transfer(fault.nodes());
            default -> throw new IllegalArgumentException(fault.kind() + " has no procedure");
          };
    } catch (InterruptedException e) {
      // The test ends early.
    } catch (IOException | RuntimeException e) {
      failure = e;
    }
  }

  private void awaitEnd() throws InterruptedException {
    awaitsEnd = true;
    due.await();
  }

  /** Whether it has work to do before the fault's end is due. */
  boolean isWorking() {
    return thread.isAlive() && !awaitsEnd;
  }

  /** Whether its nodes may be no members of the cluster, also after its end. */
  boolean mayBeOut() {
    return isOut;
  }

  /** Tells it that the fault's end is due, and returns whether it still runs. */
  boolean isBusy(boolean isAlone) {
    due.countDown();
    if (isAlone) {
      alone.countDown();
    }
    return thread.isAlive();
  }

  /**
   * Interrupts it if it still runs, and waits for its end.
   *
   * @return why it had no effect; empty if it had one
   * @throws LabException if it failed
   */
  String finish() {
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (failure != null) {
      throw new LabException(failure.getMessage(), failure);
    }
    return idleBecause;
  }
}
