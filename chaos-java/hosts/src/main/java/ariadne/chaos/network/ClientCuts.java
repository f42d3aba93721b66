package ariadne.chaos.network;

import java.util.ArrayList;
import java.util.List;

/**
 * Says where connections between the clients and one node break. After each break some answers
 * pass: a client that repeats its request by itself is served, and may have written twice.
 */
final class ClientCuts {
  /** From one break to the next. */
  private static final long PAUSE_NANOS = 100_000_000;

  /** Enough to connect, to log in and to repeat a request. */
  private static final int ANSWERS_BETWEEN = 4;

  private enum ClientCut {
    /** A reset, before the node gets the request. */
    REQUEST,
    /** A reset in place of the answer. */
    ANSWER,
    /** A part of the answer, and the end. */
    HALF
  }

  private boolean resetting;
  private boolean halving;

  /** What happens in turns. */
  private List<ClientCut> turns = List.of();

  private int answersSince = ANSWERS_BETWEEN;
  private long nextNanos = System.nanoTime();
  private long resets;
  private long halves;
  private long transfers;

  /** Resets connections while a request is under way, or no longer does. */
  synchronized void setResetting(boolean on) {
    resetting = on;
    takeTurns();
  }

  /** Cuts answers in the middle, or no longer does. */
  synchronized void setHalving(boolean on) {
    halving = on;
    takeTurns();
  }

  private void takeTurns() {
    turns = new ArrayList<>();
    if (resetting) {
      turns.add(ClientCut.ANSWER);
      turns.add(ClientCut.REQUEST);
    }
    if (halving) {
      turns.add(ClientCut.HALF);
    }
  }

  /** How much of the bytes of a client may pass. */
  synchronized int ofRequest(int count) {
    transfers++;
    return isDue(ClientCut.REQUEST) ? reset() : count;
  }

  /** How much of the bytes of the node may pass. */
  synchronized int ofAnswer(int count) {
    transfers++;
    answersSince++;
    if (isDue(ClientCut.ANSWER)) {
      return reset();
    } else if (count > 1 && isDue(ClientCut.HALF)) {
      startPause();
      return part(halves++, count);
    }
    return count;
  }

  /** The first byte, all but the last one, and the half. */
  private static int part(long number, int count) {
    return number % 3 == 0 ? count / 2 : number % 3 == 1 ? 1 : count - 1;
  }

  private boolean isDue(ClientCut cut) {
    return !turns.isEmpty()
        && turns.get((int) ((resets + halves) % turns.size())) == cut
        && answersSince > ANSWERS_BETWEEN
        && System.nanoTime() - nextNanos >= 0;
  }

  private int reset() {
    startPause();
    resets++;
    return 0;
  }

  private void startPause() {
    answersSince = 0;
    nextNanos = System.nanoTime() + PAUSE_NANOS;
  }

  /** How many connections were reset. */
  synchronized long resets() {
    return resets;
  }

  /** How many answers were cut in the middle. */
  synchronized long halves() {
    return halves;
  }

  /** How often clients or the node sent something. */
  synchronized long transfers() {
    return transfers;
  }
}
