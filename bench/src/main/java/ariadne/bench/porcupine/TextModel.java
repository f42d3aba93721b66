package ariadne.bench.porcupine;

import ariadne.checker.model.Model;
import ariadne.checker.model.Operation;

/** The model of Porcupine's key-value histories: each key has a text, with get, put and append. */
public final class TextModel implements Model {
  @Override
  public Object initial() {
    return "";
  }

  @Override
  public Object step(Object state, Operation operation) {
    return switch (operation.f()) {
      case "put" -> operation.argument();
      case "append" -> state + (String) operation.argument();
      default -> operation.returned(state) ? state : IMPOSSIBLE;
    };
  }

  @Override
  public boolean isReadOnly(Operation operation) {
    return operation.f().equals("get");
  }
}
