package ariadne.kv;

import java.util.Optional;

/**
 * The fields of a put, delete or cas.
 *
 * @param operation {@code put}, {@code delete} or {@code cas}
 * @param expected null unless a cas expects the key to exist
 * @param value null to delete the key
 */
public record SingleKeyWrite(String operation, Bytes key, Bytes expected, Bytes value) {
  /** Empty for all other commands. */
  public static Optional<SingleKeyWrite> of(Command command) {
    return Optional.ofNullable(
        switch (command) {
          case Command.Put put -> new SingleKeyWrite("put", put.key(), null, put.value());
          case Command.Delete delete -> new SingleKeyWrite("delete", delete.key(), null, null);
          case Command.Cas cas -> new SingleKeyWrite("cas", cas.key(), cas.expected(), cas.value());
          default -> null;
        });
  }

  public Command command() {
    return switch (operation) {
      case "put" -> new Command.Put(key, value);
      case "delete" -> new Command.Delete(key);
      default -> new Command.Cas(key, expected, value);
    };
  }
}
