package ariadne.checker.testing;

import ariadne.checker.testing.SmallObject.Done;
import ariadne.checker.testing.SmallObject.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** A queue, a counter, a lock and a text: what random histories are about. */
public final class SmallObjects {

  /** Stands in a queue for a dequeue without an answer. */
  private static final Object LOST = "lost";

  private SmallObjects() {}

  /**
   * A queue whose elements may come out in any order. After a dequeue without an answer, it may
   * hide elements, but not lose more than that one.
   */
  public static SmallObject queue() {
    return new SmallQueue();
  }

  /** A queue that gives elements more than once, and may hide them until its last answer. */
  public static SmallObject repeatingQueue() {
    return new SmallQueue() {
      @Override
      protected Object after(Object state, Request request, Object result) {
        return request.f().equals("enqueue") ? super.after(state, request, result) : state;
      }

      @Override
      protected boolean allows(Object state, Done done, List<Done> all) {
        boolean isLastNull =
            all.stream()
                .filter(other -> other.answered() && other.request().f().equals("dequeue"))
                .filter(other -> other.result() == null)
                .noneMatch(other -> other.end() > done.end());
        return done.result() == null && !isLastNull
            || super.allows(state, done, all)
            || done.result() == null && lost((List<?>) state) >= neverReceived(state, all);
      }
    };
  }

  private static class SmallQueue extends SmallObject {
    @Override
    protected Object initial() {
      return List.of();
    }

    @Override
    protected Request request(SplittableRandom random, long number) {
      return random.nextInt(5) < 2 ? new Request("enqueue", number) : new Request("dequeue", null);
    }

    @Override
    protected Object answer(Object state, Request request) {
      List<?> elements = (List<?>) state;
      return request.f().equals("enqueue")
          ? request.argument()
          : elements.isEmpty() ? null : elements.getFirst();
    }

    @Override
    protected Object after(Object state, Request request, Object result) {
      List<Object> elements = new ArrayList<>((List<?>) state);
      if (request.f().equals("enqueue")) {
        elements.add(request.argument());
      } else {
        elements.remove(result);
      }
      return elements;
    }

    @Override
    protected Object afterLost(Object state, Request request) {
      List<Object> elements = new ArrayList<>((List<?>) state);
      elements.add(request.f().equals("enqueue") ? request.argument() : LOST);
      return elements;
    }

    private static boolean received(Done done, Object element) {
      return done.request().f().equals("dequeue") && element.equals(done.result());
    }

    @Override
    protected Object anyAnswer(SplittableRandom random, Request request) {
      return request.f().equals("enqueue")
          ? request.argument()
          : random.nextBoolean() ? null : (Object) (1L + random.nextInt(4));
    }

    @Override
    protected boolean allows(Object state, Done done, List<Done> all) {
      List<?> elements = (List<?>) state;
      if (done.request().f().equals("enqueue") || !done.answered()) {
        return true;
      }
      if (done.result() != null) {
        return elements.contains(done.result());
      }
      // After one dequeue without an answer, any such dequeue may take what is hidden now.
      long unanswered =
          all.stream().filter(it -> !it.answered() && it.request().f().equals("dequeue")).count();
      return elements.isEmpty() || (lost(elements) > 0 && neverReceived(state, all) <= unanswered);
    }

    static long lost(List<?> elements) {
      return elements.stream().filter(LOST::equals).count();
    }

    static long neverReceived(Object state, List<Done> all) {
      return ((List<?>) state)
          .stream()
              .filter(element -> !element.equals(LOST))
              .filter(element -> all.stream().noneMatch(other -> received(other, element)))
              .count();
    }
  }

  /** A log. Its state has the elements; what clients were told says at which offsets. */
  public static SmallObject log() {
    return new SmallLog();
  }

  private static final class SmallLog extends SmallObject {
    @Override
    protected Object initial() {
      return List.of();
    }

    @Override
    protected Request request(SplittableRandom random, long number) {
      return switch (random.nextInt(5)) {
        case 0, 1 -> new Request("send", number);
        case 2 -> new Request("final-poll", 0L);
        default -> new Request("poll", (long) random.nextInt(3));
      };
    }

    @Override
    protected Object answer(Object state, Request request) {
      List<?> elements = (List<?>) state;
      if (request.f().equals("send")) {
        return List.of((long) elements.size(), request.argument());
      }
      List<Object> read = new ArrayList<>();
      for (long offset = (Long) request.argument(); offset < elements.size(); offset++) {
        read.add(List.of(offset, elements.get((int) offset)));
      }
      return read;
    }

    @Override
    protected Object after(Object state, Request request, Object result) {
      List<Object> elements = new ArrayList<>((List<?>) state);
      if (request.f().equals("send")) {
        elements.add(request.argument());
      }
      return elements;
    }

    @Override
    protected Object anyAnswer(SplittableRandom random, Request request) {
      if (request.f().equals("send")) {
        return List.of((long) random.nextInt(4), request.argument());
      }
      List<Object> read = new ArrayList<>();
      long offset = (Long) request.argument();
      for (int left = random.nextInt(3); left > 0; left--) {
        offset += random.nextInt(8) == 0 ? -1 : 0;
        read.add(List.of(offset, 1L + random.nextInt(5)));
        offset += 1 + random.nextInt(2);
      }
      return read;
    }

    /** The offset that somebody was told, or null. Another answer may contradict it. */
    private static Long offset(Object element, List<Done> all) {
      return all.stream()
          .filter(Done::answered)
          .flatMap(done -> told(done).stream())
          .filter(pair -> ((List<?>) pair).get(1).equals(element))
          .map(pair -> (Long) ((List<?>) pair).get(0))
          .findFirst()
          .orElse(null);
    }

    private static List<?> told(Done done) {
      return done.request().f().equals("send") ? List.of(done.result()) : (List<?>) done.result();
    }

    @Override
    protected boolean allows(Object state, Done done, List<Done> all) {
      List<List<Object>> known = new ArrayList<>();
      for (Object element : (List<?>) state) {
        if (offset(element, all) != null) {
          known.add(List.of(offset(element, all), element));
        }
      }
      if (done.request().f().equals("send")) {
        Long offset = offset(done.request().argument(), all);
        boolean isLast =
            offset == null || known.stream().allMatch(pair -> (Long) pair.getFirst() < offset);
        return isLast
            && (!done.answered()
                || done.result().equals(List.of(offset, done.request().argument())));
      }
      if (!done.answered()) {
        return true;
      }
      List<?> read = (List<?>) done.result();
      long last =
          done.request().f().equals("final-poll")
              ? Long.MAX_VALUE
              : read.isEmpty() ? -1 : (Long) ((List<?>) read.getLast()).getFirst();
      known.removeIf(pair ->
          (Long) pair.getFirst() < (Long) done.request().argument()
              || (Long) pair.getFirst() > last);
      return known.equals(read);
    }
  }

  /** A counter that grows by one, two or three. */
  public static SmallObject counter() {
    return new SmallObject() {
      @Override
      protected Object initial() {
        return 0L;
      }

      @Override
      protected Request request(SplittableRandom random, long number) {
        return random.nextInt(5) < 2
            ? new Request("increment", 1L + random.nextInt(3))
            : new Request("count", null);
      }

      @Override
      protected Object answer(Object state, Request request) {
        return request.f().equals("count") ? state : request.argument();
      }

      @Override
      protected Object after(Object state, Request request, Object result) {
        return request.f().equals("count") ? state : (Long) state + (Long) request.argument();
      }

      @Override
      protected Object anyAnswer(SplittableRandom random, Request request) {
        return request.f().equals("count") ? (Object) (long) random.nextInt(7) : request.argument();
      }
    };
  }

  /** A lock that anybody may release. A request that can't succeed now is never answered. */
  public static SmallObject lock() {
    return new SmallObject() {
      @Override
      protected Object initial() {
        return false;
      }

      @Override
      protected Request request(SplittableRandom random, long number) {
        return new Request(random.nextBoolean() ? "acquire" : "release", null);
      }

      @Override
      protected Object answer(Object state, Request request) {
        return null;
      }

      @Override
      protected Object after(Object state, Request request, Object result) {
        return request.f().equals("acquire");
      }

      @Override
      protected Object anyAnswer(SplittableRandom random, Request request) {
        return null;
      }

      @Override
      protected boolean allows(Object state, Done done, List<Done> all) {
        return !state.equals(done.request().f().equals("acquire"));
      }
    };
  }

  /** A text with {@code put}, {@code append} and {@code get}. */
  public static SmallObject text() {
    return new SmallObject() {
      @Override
      protected Object initial() {
        return "";
      }

      @Override
      protected Request request(SplittableRandom random, long number) {
        return switch (random.nextInt(5)) {
          case 0 -> new Request("put", "p");
          case 1, 2 -> new Request("append", random.nextBoolean() ? "a" : "b");
          default -> new Request("get", null);
        };
      }

      @Override
      protected Object answer(Object state, Request request) {
        return request.f().equals("get") ? state : request.argument();
      }

      @Override
      protected Object after(Object state, Request request, Object result) {
        return switch (request.f()) {
          case "put" -> request.argument();
          case "append" -> state + (String) request.argument();
          default -> state;
        };
      }

      @Override
      protected Object anyAnswer(SplittableRandom random, Request request) {
        return request.f().equals("get")
            ? List.of("", "a", "ab", "pa", "p").get(random.nextInt(5))
            : request.argument();
      }
    };
  }
}
