package ariadne.transport;

import java.util.function.Supplier;

/**
 * Checks that objects without locks are used by one thread only. Another thread may create them
 * before.
 */
public final class ThreadConfinement {
  private final Supplier<Object> current;
  private Object owner;

  /**
   * Not bound to a thread yet.
   *
   * @param current returns the current thread: {@link Transport#thread}
   */
  public ThreadConfinement(Supplier<Object> current) {
    this.current = current;
  }

  /** Binds the objects to the current thread, unless they are bound already. */
  public void bind() {
    if (owner == null) {
      owner = current.get();
    }
    check();
  }

  /**
   * Call it first in each method that only the bound thread may call.
   *
   * @throws IllegalStateException when another thread calls it
   */
  public void check() {
    if (owner != null && owner != current.get()) {
      throw new IllegalStateException(current.get() + " calls a method that belongs to " + owner);
    }
  }
}
