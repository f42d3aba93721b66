package ariadne.checker.search;

import ariadne.checker.model.Action;
import ariadne.checker.model.Model;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Any {@link Model}. Its states get their numbers when the search first comes to them. */
@SuppressWarnings("ReferenceEquality") // a state that is returned itself needs no lookup
final class ModelAutomaton implements Automaton {
  /** Of a state in both tables, without what it holds. */
  private static final int STATE_BYTES = 150;

  private final List<Action> actions;
  private final SearchMemory memory;
  private final Map<Object, Integer> numbers = new HashMap<>();
  private final List<Object> states = new ArrayList<>();

  ModelAutomaton(Model model, List<Action> actions, SearchMemory memory) {
    this.actions = actions;
    this.memory = memory;
    number(model.initial());
  }

  private int number(Object state) {
    Integer known = numbers.putIfAbsent(state, states.size());
    if (known != null) {
      return known;
    }
    memory.reserve(STATE_BYTES + (state instanceof String text ? text.length() : 0));
    states.add(state);
    return states.size() - 1;
  }

  @Override
  public int step(int state, int op) {
    Object before = states.get(state);
    Object after = SequentialModel.stepFrom(before, actions.get(op));
    return after == Model.IMPOSSIBLE ? -1 : after == before ? state : number(after);
  }
}
