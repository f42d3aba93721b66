package ariadne.etcd;

import ariadne.server.Wakeups;
import com.linecorp.armeria.common.CommonPools;
import io.netty.util.concurrent.AbstractEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.Executor;

/**
 * An event loop of the client port, as an executor for responses. Tasks run in their order, and the
 * node wakes the loop once for all that it has ready; see {@link Wakeups}.
 */
final class PortThread implements Executor {
  private static final ThreadLocal<PortThread> CURRENT = new ThreadLocal<>();

  private final AbstractEventExecutor loop;
  private final Runnable wakeup;

  private PortThread(AbstractEventExecutor loop) {
    this.loop = loop;
    this.wakeup = () -> loop.execute(() -> {});
  }

  /** Makes each event loop of the port such an executor, which defers its own wake-ups too. */
  static void startAll() {
    for (EventExecutor loop : CommonPools.workerGroup()) {
      loop.execute(() -> {
        if (CURRENT.get() == null) {
          CURRENT.set(new PortThread((AbstractEventExecutor) loop));
          Wakeups.defer(loop);
        }
      });
    }
  }

  /** Returns null on any other thread. */
  static PortThread current() {
    return CURRENT.get();
  }

  @Override
  public void execute(Runnable task) {
    loop.lazyExecute(task);
    if (!loop.inEventLoop()) {
      Wakeups.request(wakeup);
    }
  }
}
