package ariadne.command;

import java.io.File;
import java.util.Locale;
import java.util.regex.Pattern;

/** Decides by the name of a variable, flag, header or parameter whether its value is a secret. */
final class SecretNames {
  private static final Pattern SECRET =
      Pattern.compile(
          """
          (?x) passw | passphrase | passcode | pwd | secret | token(?!iz) | credential
          | authorization | bearer | cookie
          | (?: (?<!by|com|ask)pass | (?:^|_)pw | auth | creds | jwt | signature | ^sig
              | session_?id
              | (?:api|access|account|private|crypt|encryption|master|signing|licen[sc]e|auth|app
                  |admin|shared|hmac|subscription)_?keys? ) _?\\d*$
          """);

  /** Such a name describes a secret, or where it is: {@code TOKEN_TTL}, {@code --no-password}. */
  private static final Pattern ABOUT_SECRET =
      Pattern.compile(
          """
          (?x) ^(?:no|use|ask|skip|enable|disable|allow|max|min|num)_
          | (?:file|path|dir|stdin|prompt|ttl|timeout|seconds|length|size|count|mode|method|type
              |encryption|algorithm|enabled|required|name|url|endpoint|_env|num_tokens)$
          """);

  /** Such a name has a secret in one program, and a key, port or path in another. */
  private static final Pattern AMBIGUOUS = Pattern.compile("(?:.*_)?(?:key|session|salt|[pawkt])");

  private static final Pattern SWITCH =
      Pattern.compile("(?i)true|false|yes|no|on|off|none|null|trust|bearer|basic");

  /** Letters and digits, but no path, address or file name. */
  private static final Pattern GENERATED =
      Pattern.compile(
          "(?=.*\\d)(?=.*[A-Za-z])(?!.*\\.[a-z]{2,4}$)([^\\s/:$]{8,}|\\w[\\w/+=]{23,})");

  private static final Pattern WORD_BREAK = Pattern.compile("(?<=[a-z])(?=[A-Z])|[\\W_]+");

  private SecretNames() {}

  static boolean saysSecret(String name) {
    String words = words(name);
    return SECRET.matcher(words).find() && !ABOUT_SECRET.matcher(words).find();
  }

  static boolean isSecret(String name, String value) {
    if (value.isEmpty() || SWITCH.matcher(value).matches()) {
      return false;
    } else if (name.matches("(OLD)?PWD") && value.startsWith("/")) {
      return false; // The shell's working directory.
    } else if (value.matches("\\$\\{?LAB_(DATA|SHARED|CACHE)}?/.*")
        || (value.contains("/") && new File(value).isFile())) {
      return false; // A file that has the secret.
    }
    return saysSecret(name)
        || AMBIGUOUS.matcher(words(name)).matches() && GENERATED.matcher(value).matches();
  }

  /** Whether the value may be USER:PASSWORD, as after {@code curl -u}. */
  static boolean namesUser(String name) {
    return name.matches("-[a-zA-Z]{0,4}u|-[Ua]|(?i).*(user(name|info)?|login)");
  }

  /** The words of a name in lower case, joined by underscores. */
  static String words(String name) {
    return WORD_BREAK
        .matcher(name.startsWith("-D") ? name.substring(2) : name)
        .replaceAll("_")
        .replaceAll("^_|_$", "")
        .toLowerCase(Locale.ROOT);
  }
}
