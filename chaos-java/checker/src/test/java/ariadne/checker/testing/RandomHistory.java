package ariadne.checker.testing;

import ariadne.checker.history.ChainPosition;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Small random histories of a simulated register or set. Some are correct. In others, reads return
 * wrong values, updates are lost, or positions are wrong.
 */
public final class RandomHistory {

  /**
   * A generated history.
   *
   * @param correct whether it is linearizable by construction, and its positions are right
   */
  public record Sample(History history, boolean correct) {}

  /** An operation that is running, or one without a known outcome that may still take effect. */
  private static final class Running {
    Op invocation;
    int invokedAt;
    int completedAt = -1;
    boolean executed;
    boolean changed;
    Object result;
    ChainPosition position;
  }

  private final SplittableRandom random;
  private final SequentialModel model;
  private final boolean unique;
  private final boolean correct;
  private final boolean wrongPositions;
  private final List<Op> ops = new ArrayList<>();
  private final List<Running> all = new ArrayList<>();

  /** Operations whose clients gave up, but which may still take effect. */
  private final List<Running> abandoned = new ArrayList<>();

  private final List<Object> written = new ArrayList<>();
  private Object register;
  private final Set<Object> set = new HashSet<>();
  private long height;
  private int index;

  /** Whether a read was served at this height, so that the next update needs a new block. */
  private boolean readAtHeight;

  /** Whether what the register began with was written again. */
  private boolean writtenAgain;

  private RandomHistory(SequentialModel model, boolean unique, Object startValue, long seed) {
    this.random = new SplittableRandom(seed);
    this.model = model;
    this.unique = unique;
    this.correct = random.nextInt(4) == 0;
    this.wrongPositions = !correct && random.nextInt(3) == 0;
    register = startValue;
    written.add(startValue);
  }

  /**
   * Generates a history. The same parameters always give the same one.
   *
   * @param unique whether no value is written twice
   * @param maxOperations how many operations it has at most
   */
  public static Sample of(SequentialModel model, boolean unique, int maxOperations, long seed) {
    return of(model, unique, null, maxOperations, seed);
  }

  /** The same for a register that begins with a value, which may be written again once. */
  public static Sample of(
      SequentialModel model, boolean unique, Object startValue, int maxOperations, long seed) {
    return new RandomHistory(model, unique, startValue, seed).generate(maxOperations);
  }

  private boolean oneIn(int n) {
    return random.nextInt(n) == 0;
  }

  private Sample generate(int maxOperations) {
    int left = 2 + random.nextInt(maxOperations - 1);
    Running[] processes = new Running[2 + random.nextInt(3)];
    boolean anyRunning = false;
    while (left > 0 || anyRunning) {
      int p = random.nextInt(processes.length);
      Running running = processes[p];
      if (running == null) {
        if (left > 0) {
          left--;
          processes[p] = invoke(p);
        }
      } else if (!running.executed && oneIn(2)) {
        execute(running);
      } else if (left > 0 || !oneIn(20)) {
        complete(running);
        processes[p] = null;
      } else {
        processes[p] = null;
      }
      if (!abandoned.isEmpty() && oneIn(3)) {
        execute(abandoned.remove(random.nextInt(abandoned.size())));
      }
      anyRunning = Arrays.stream(processes).anyMatch(r -> r != null);
    }
    addPositions();
    return new Sample(History.of(ops), correct);
  }

  private void addPositions() {
    for (Running running : all) {
      if (running.position != null) {
        ChainPosition position =
            wrongPositions && oneIn(3)
                ? new ChainPosition(random.nextInt(4), random.nextInt(3))
                : running.position;
        int at = running.completedAt >= 0 ? running.completedAt : running.invokedAt;
        ops.set(at, ops.get(at).withPosition(position));
      }
    }
  }

  private Running invoke(int process) {
    Running running = new Running();
    running.invokedAt = ops.size();
    running.invocation = invocation(process);
    ops.add(running.invocation);
    all.add(running);
    return running;
  }

  private Op invocation(int process) {
    long now = 1_000L * ops.size();
    if (oneIn(2)) {
      return Op.invoke(process, "read", null, null, now);
    }
    Object value = unique ? (Object) (long) written.size() : (Object) (long) random.nextInt(3);
    if (!unique && oneIn(model == SequentialModel.SET ? 4 : 12)) {
      value = null;
    }
    if (unique && written.getFirst() != null && !writtenAgain && oneIn(4)) {
      writtenAgain = true;
      value = written.getFirst();
    }
    Object expected = correct || !oneIn(3) ? register : written.get(random.nextInt(written.size()));
    written.add(value);
    if (model == SequentialModel.SET) {
      return Op.invoke(process, "add", null, value, now);
    }
    return oneIn(2)
        ? Op.invoke(process, "write", null, value, now)
        : Op.invoke(process, "cas", null, Arrays.asList(expected, value), now);
  }

  private Object anyValue() {
    return oneIn(12) ? (Object) 99L : written.get(random.nextInt(written.size()));
  }

  /** Lets an operation take effect. In an incorrect history it may do something wrong. */
  private void execute(Running running) {
    boolean wrong = !correct && (model == SequentialModel.SET ? !oneIn(4) : oneIn(2));
    running.executed = true;
    if (running.invocation.f().equals("read")) {
      readAtHeight = true;
      running.position = ChainPosition.read(height);
      running.result =
          model == SequentialModel.SET ? readSet(wrong) : wrong ? anyValue() : register;
      return;
    }
    if (readAtHeight || oneIn(2)) {
      height++;
      index = 0;
      readAtHeight = false;
    }
    running.position = new ChainPosition(height, index++);
    Object value = running.invocation.value();
    running.changed = true;
    if (running.invocation.f().equals("cas")) {
      List<?> pair = (List<?>) value;
      boolean matches = Objects.equals(register, pair.get(0));
      running.changed = matches != wrong;
      running.result = wrong && oneIn(2) ? anyValue() : register;
      value = pair.get(1);
      wrong &= oneIn(2);
    }
    if (running.changed && !wrong) {
      register = value;
      set.add(value);
    }
  }

  private Object readSet(boolean wrong) {
    Set<Object> result = new HashSet<>(set);
    if (wrong) {
      Object element =
          written.size() == 1 || oneIn(12)
              ? (Object) 99L
              : written.get(1 + random.nextInt(written.size() - 1));
      if (!result.remove(element)) {
        result.add(element);
      }
    }
    return result.isEmpty() && oneIn(2) ? null : result;
  }

  private void complete(Running running) {
    Op invocation = running.invocation;
    long now = 1_000L * ops.size();
    running.completedAt = ops.size();
    int outcome = random.nextInt(8);
    if (outcome == 0) {
      ops.add(invocation.info("timeout", now));
      if (!running.executed) {
        abandoned.add(running);
      }
    } else if (outcome == 1 && !running.executed) {
      ops.add(invocation.fail("rejected", now));
    } else {
      if (!running.executed) {
        execute(running);
      }
      if (invocation.f().equals("read")) {
        ops.add(invocation.ok(running.result, now));
      } else if (running.changed) {
        ops.add(invocation.ok(now));
      } else if (oneIn(4)) {
        ops.add(oneIn(3) ? invocation.fail("no match", now) : invocation.failedCas(now));
      } else {
        ops.add(invocation.failedCas(running.result, now));
      }
    }
  }
}
