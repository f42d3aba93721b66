package ariadne.etcd;

import java.util.Map;
import java.util.Stack;
import java.util.regex.Pattern;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads flags as Go does: {@code -name} is {@code --name}, 1 and T are true, 0x10 is 16, and of two
 * flags the last one counts.
 */
final class GoArguments implements IParameterPreprocessor {
  private static final String TRUE = "1|[tT]|true|TRUE|True";
  static final String FALSE = "0|[fF]|false|FALSE|False";

  private static final Pattern SINGLE_DASH =
      Pattern.compile("-[a-z][a-z0-9-]+(=.*)?", Pattern.DOTALL);

  @Override
  @SuppressWarnings("JdkObsolete") // Picocli wants a Stack.
  public boolean preprocess(
      Stack<String> arguments, CommandSpec command, ArgSpec option, Map<String, Object> info) {
    command.commandLine().setOverwrittenOptionsAllowed(true);
    command.commandLine().registerConverter(boolean.class, GoArguments::truth);
    command.commandLine().registerConverter(Boolean.class, GoArguments::truth);
    command.commandLine().registerConverter(long.class, GoArguments::number);
    command.commandLine().registerConverter(int.class, value -> toInt(value, number(value)));
    arguments.replaceAll(
        argument -> SINGLE_DASH.matcher(argument).matches() ? "-" + argument : argument);
    return false;
  }

  private static boolean truth(String value) {
    if (!value.matches(TRUE + "|" + FALSE)) {
      throw new TypeConversionException("'" + value + "' is neither true nor false");
    }
    return value.matches(TRUE);
  }

  /** With a sign, underscores, and the prefixes 0x, 0o and 0. */
  private static long number(String value) {
    try {
      if (value.matches("[+-]?\\d\\w*")) {
        return Long.decode(value.replace("_", "").replaceFirst("^([+-]?0)[oO]", "$1"));
      }
    } catch (NumberFormatException e) {
      // It would name no reason.
    }
    throw noNumber(value);
  }

  private static int toInt(String value, long number) {
    if (number != (int) number) {
      throw noNumber(value);
    }
    return (int) number;
  }

  private static TypeConversionException noNumber(String value) {
    return new TypeConversionException("'" + value + "' is no whole number, or too large");
  }
}
