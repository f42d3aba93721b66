package ariadne.chaos.http;

import ariadne.command.ShellQuotes;

/** The quoting that surrounds a placeholder in a shell command. */
enum ShellContext {
  UNQUOTED,
  SINGLE_QUOTES,
  DOUBLE_QUOTES,
  /** A here-document or arithmetic: the shell expands variables, and quotes are ordinary text. */
  EXPANDED_TEXT,
  /** A here-document with a quoted delimiter, which {@link CommandParser} makes expand. */
  LITERAL_TEXT;

  /** The text that expands to exactly the value of a variable in this context. */
  String reference(String variable) {
    String expansion = "${" + variable + "}";
    return switch (this) {
      case UNQUOTED -> "\"" + expansion + "\"";
      case SINGLE_QUOTES -> "'\"" + expansion + "\"'";
      case DOUBLE_QUOTES, EXPANDED_TEXT, LITERAL_TEXT -> expansion;
    };
  }

  /** The text that a user would type in this context to get the value. */
  String quote(String value) {
    return switch (this) {
      case UNQUOTED -> ShellQuotes.quote(value);
      case SINGLE_QUOTES -> value.replace("'", "'\\''");
      case DOUBLE_QUOTES -> value.replaceAll("[\\\\$`\"]", "\\\\$0");
      case EXPANDED_TEXT -> value.replaceAll("[\\\\$`]", "\\\\$0");
      case LITERAL_TEXT -> value;
    };
  }

  boolean expandsVariables() {
    return this != SINGLE_QUOTES && this != LITERAL_TEXT;
  }
}
