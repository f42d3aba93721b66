package ariadne.chaos.workload;

import ariadne.chaos.tested.TestedStore;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.command.BadInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A client that a user wrote in Java. It has a thread of its own, which is left alone with it if it
 * waits too long for an answer. The next operation gets a new client.
 */
public final class JavaDatabase implements Database {
  /**
   * How long the lab waits for an answer unless it is told otherwise. Such a client may try again
   * for some time by itself.
   */
  public static final long ANSWER_MILLIS = 10_000;

  /** The first connection of a JVM loads many classes. */
  private static final long CONNECT_MILLIS = 20_000;

  private static final long CLOSE_MILLIS = 1_000;

  private final TestedStore store;
  private final String node;
  private final String address;
  private final long answerMillis;
  private ExecutorService thread;
  private TestedStore.StoreClient client;

  /**
   * @param node the name of the node that the client uses
   * @param address HOST:PORT of that node
   * @param answerMillis how long the client may take for an answer
   */
  public JavaDatabase(TestedStore store, String node, String address, long answerMillis) {
    this.store = store;
    this.node = node;
    this.address = address;
    this.answerMillis = answerMillis;
  }

  /** Whether the class path of the store has a class of this name. It loads no class. */
  public static boolean hasClass(String name) {
    try {
      return !name.contains("/")
          && StoreClassLoader.ofEnvironment().getResource(name.replace('.', '/') + ".class")
              != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Creates the store that a class describes.
   *
   * @throws BadInput if it is no such class
   */
  public static TestedStore store(String className) {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try {
      ClassLoader loader = StoreClassLoader.ofEnvironment();
      Thread.currentThread().setContextClassLoader(loader);
      return Class.forName(className, true, loader)
          .asSubclass(TestedStore.class)
          .getDeclaredConstructor()
          .newInstance();
    } catch (ClassNotFoundException | NoClassDefFoundError | IOException e) {
      throw new BadInput(
          "%s can't be loaded (%s); name the store's classes and libraries in %s"
              .formatted(className, e, TestedStore.CLASS_PATH_VARIABLE));
    } catch (ReflectiveOperationException | ClassCastException e) {
      throw new BadInput(
          className
              + " is not a testable store: it must be public, implement TestedStore and have a"
              + " public constructor without parameters ("
              + e
              + ")");
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  /** The command that starts a node. Libraries find their resources by the thread's loader. */
  public static String startCommand(TestedStore store) {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(store.getClass().getClassLoader());
    try {
      return store.start();
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  @Override
  public Reply get(String key) throws InterruptedException {
    try {
      connect();
      String value = await(() -> client.read(key), answerMillis);
      return new Reply(ReplyStatus.OK, StoredValues.trimmed(value), "");
    } catch (InterruptedException e) {
      throw e;
    } catch (TestedStore.RequestRejectedException e) {
      return ErrorReplies.declined(e.getMessage());
    } catch (Exception e) {
      close();
      return Reply.unanswered(
          ReplyStatus.FAILED, DroppedAnswers.describe(e), DroppedAnswers.outcomeOf(e));
    }
  }

  @Override
  public Reply put(String key, String value) throws InterruptedException {
    return update(() -> {
      client.write(key, value);
      return true;
    });
  }

  @Override
  public Reply delete(String key) throws InterruptedException {
    if (!overrides("delete", String.class)) {
      return new Reply(ReplyStatus.UNSUPPORTED, null, "its client has no delete");
    }
    return update(() -> {
      client.delete(key);
      return true;
    });
  }

  @Override
  public Reply cas(String key, String expected, String value) throws InterruptedException {
    if (!overrides("compareAndSet", String.class, String.class, String.class)) {
      return new Reply(ReplyStatus.UNSUPPORTED, null, "its client has no compareAndSet");
    }
    return update(() -> client.compareAndSet(key, expected, value));
  }

  /** Whether the client overrides the default method, which can only throw. */
  private boolean overrides(String method, Class<?>... parameters) throws InterruptedException {
    try {
      connect();
      return client.getClass().getMethod(method, parameters).getDeclaringClass()
          != TestedStore.StoreClient.class;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      return true; // The operation finds out why there is no client.
    }
  }

  /**
   * @param update returns whether it found the expected value
   */
  private Reply update(Callable<Boolean> update) throws InterruptedException {
    boolean connected = false;
    try {
      connect();
      connected = true;
      boolean isWritten = await(update, answerMillis);
      return new Reply(isWritten ? ReplyStatus.OK : ReplyStatus.MISMATCH_VALUE_LOST, null, "");
    } catch (InterruptedException e) {
      throw e;
    } catch (TestedStore.RequestRejectedException e) {
      return ErrorReplies.declined(e.getMessage());
    } catch (Exception e) {
      close();
      // Even a refused connection may be that of a resend, after the first attempt took effect.
      return Reply.unanswered(
          connected ? ReplyStatus.INDETERMINATE : ReplyStatus.FAILED,
          DroppedAnswers.describe(e),
          DroppedAnswers.outcomeOf(e));
    }
  }

  private void connect() throws Exception {
    if (client == null) {
      client = await(() -> store.connect(address), CONNECT_MILLIS);
    }
  }

  /** Runs something in the thread of the client, which is given up if it takes too long. */
  private <T> T await(Callable<T> call, long timeoutMillis) throws Exception {
    if (thread == null) {
      thread = Executors.newSingleThreadExecutor(Thread.ofVirtual().name("client").factory());
      thread.execute(
          () -> Thread.currentThread().setContextClassLoader(store.getClass().getClassLoader()));
    }
    Future<T> result = thread.submit(call);
    try {
      return result.get(timeoutMillis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      leave(result);
      throw new TimeoutException("no answer within " + timeoutMillis + " ms");
    } catch (InterruptedException e) {
      leave(result);
      throw e;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Exception cause) {
        throw cause;
      }
      throw e;
    }
  }

  /** Interrupts the call that the client is in. When it returns, the client is closed. */
  private void leave(Future<?> call) {
    call.cancel(true);
    endThread();
  }

  /** Lets the thread close the client after what it does now. */
  private ExecutorService endThread() {
    TestedStore.StoreClient old = client;
    ExecutorService last = thread;
    client = null;
    thread = null;
    last.execute(() -> {
      try {
        if (old != null) {
          old.close();
        }
      } catch (Exception e) {
        return; // It is of no use any more.
      }
    });
    last.shutdown();
    return last;
  }

  @Override
  public String node() {
    return node;
  }

  @Override
  public void close() {
    if (thread != null) {
      try {
        endThread().awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
