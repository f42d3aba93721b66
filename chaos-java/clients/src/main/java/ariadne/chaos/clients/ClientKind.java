package ariadne.chaos.clients;

import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A value of {@code --client} that has options of its own. An implementation is a mixin of picocli,
 * and its options are refused with any other kind.
 */
public interface ClientKind {
  /** How messages name it after {@code --client}. */
  String label();

  boolean isNamedBy(String client);

  /**
   * Checks the options.
   *
   * @throws ariadne.command.BadInput if one is wrong
   */
  ClientFactory factory(String client, ClientContext context);

  /**
   * What a kind may need beside its options.
   *
   * @param properties the value of a key in {@code target.properties}; null if it has none
   * @param level the value of {@code --level}; null if there is none
   * @param startsNodes whether the lab starts the database
   * @param cache for downloads
   * @param environment of the database's programs
   * @param files resolves a path that may be relative to the target's directory
   */
  record ClientContext(
      UnaryOperator<String> properties,
      String level,
      boolean startsNodes,
      Path cache,
      Map<String, String> environment,
      UnaryOperator<Path> files) {
    /** The option if it was given, else the property, else the default. */
    public String setting(String option, String property, String otherwise) {
      String value = option != null ? option : properties.apply(property);
      return value != null ? value : otherwise;
    }
  }
}
