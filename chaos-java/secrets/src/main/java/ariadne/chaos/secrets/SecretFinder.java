package ariadne.chaos.secrets;

import static ariadne.chaos.secrets.SecretPlace.PASSWORD;
import static ariadne.chaos.secrets.SecretPlace.inSource;
import static ariadne.chaos.secrets.SecretPlace.shifted;

import ariadne.chaos.shell.DecodedText;
import ariadne.chaos.shell.ShellText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the secrets in commands, requests and values. These nest, as JSON does in a command, so
 * each layer is decoded and searched in turn. In doubt it finds too much; places may overlap.
 */
final class SecretFinder {
  static final SecretFinder OUTERMOST = new SecretFinder(0);

  private static final int MAX_DEPTH = 4;

  private static final Pattern ASSIGNED_WORD = Pattern.compile("(?s)([\\w.-]+)=(.*)");
  private static final Pattern ASSIGNMENT =
      Pattern.compile("(?<![\\w.-])([\\w.-]++)(\\\\*[\"']|])?[ \\t]*(=>|[=:])(?!=|//)([ \\t]*)");
  private static final Pattern QUOTED =
      Pattern.compile("(?s)(\\\\*[\"'])(.*?(?<!\\\\)(?:\\\\\\\\)*)\\1|(\\[)([^]]*)]");
  private static final Pattern AUTH_SCHEME = Pattern.compile("(?i)(bearer|basic|token) +");

  /**
   * Each has a name, which is empty for a password, and a value: XML, a list of arguments, SQL, a
   * token with its scheme, and {@code user:password@host} as Go's MySQL driver has it.
   */
  private static final List<Pattern> PAIRS =
      List.of(
          Pattern.compile("<([\\w.-]+)>([^<]+)</"),
          Pattern.compile("(--[\\w.-]+)[\"'],\\s*[\"']([^\"']+)"),
          Pattern.compile("(?i)\\b(password)\\s+'((?:[^']++|'')++)'"),
          Pattern.compile("(?i)\\bidentified\\s+(?:with\\s+\\w+\\s+)?by\\s+()'((?:[^']++|'')++)'"),
          Pattern.compile("\\b(Bearer) +([\\w.~+/=-]+)"),
          Pattern.compile("(?:^|[=\\s])(?!jdbc:)[\\w.-]+:(?!//)()(\\S+)@(?!sha256:)[\\w$(\\[/]"));

  private static final Pattern URL = Pattern.compile("(?s)^\\w[\\w+.-]*://.*|(?:jdbc:|://)\\S+");
  private static final Pattern TOKEN_AS_USER = Pattern.compile("://([^/:@\\s]+)@");

  /** The one-letter flag for the password, and the programs that have it. */
  private static final Map<String, Pattern> SHORT_FLAGS =
      Map.of(
          "-p",
              Pattern.compile("(.*/)?(sshpass|mongo(sh)?|cqlsh|cypher-shell)|login|-u|--username"),
          "-P", Pattern.compile("(.*/)?(sqlcmd|mosquitto_\\w+)"),
          "-a", Pattern.compile("(.*/)?(redis|valkey|keydb)-(cli|benchmark)"),
          "-w", Pattern.compile("(.*/)?ldap\\w+"));

  private static final Pattern MYSQL = Pattern.compile("(.*/)?(mysql|mariadb)[\\w-]*|-uroot");

  private final int depth;

  private SecretFinder(int depth) {
    this.depth = depth;
  }

  List<SecretPlace> inCommand(String command) {
    List<SecretPlace> places = new ArrayList<>();
    if (depth < MAX_DEPTH) {
      SecretFinder inner = new SecretFinder(depth + 1);
      ShellText script = ShellText.of(command);
      for (List<DecodedText> words : script.commands()) {
        List<String> texts = words.stream().map(DecodedText::text).toList();
        for (int i = 0; i < words.size(); i++) {
          places.addAll(inSource(words.get(i), inner.inArgument(texts, i)));
        }
      }
      script.texts().forEach(it -> places.addAll(inSource(it, inner.inText(it.text()))));
    }
    return places;
  }

  /** Searches one argument of a program. The ones before it say what it is. */
  List<SecretPlace> inArgument(List<String> words, int index) {
    String word = words.get(index);
    List<String> before = words.subList(0, index);
    String flag = index == 0 ? "" : before.getLast();
    if (word.matches("-p.+") && before.stream().anyMatch(MYSQL.asMatchPredicate())) {
      return List.of(new SecretPlace(2, word.length(), PASSWORD));
    } else if (word.matches("-u[^:=\\s]*:.+")) {
      return afterUser(word);
    } else if (word.matches("(?s)--[a-z].*|-\\w")) {
      return inWord(word);
    } else if (isPassword(before, word)) {
      return List.of(new SecretPlace(0, word.length(), PASSWORD));
    } else if (flag.matches("-[a-z]?c|eval") && word.contains(" ")) {
      List<SecretPlace> places = new ArrayList<>(inCommand(word));
      places.addAll(inPairs(word)); // It may be SQL.
      return places;
    }
    return flag.matches("-[\\w.-]+|[\\w.-]+:") ? inValue(flag, word) : inWord(word);
  }

  private static boolean isPassword(List<String> before, String word) {
    String flag = before.isEmpty() ? "" : before.getLast();
    boolean isPython =
        before.stream().anyMatch(it -> it.matches("(.*/)?python[\\d.]*")); // It has -u.
    boolean isPort = word.matches("\\d{1,5}") && !before.contains("sshpass");
    return flag.matches("(?i)requirepass|masterauth|password")
        || before.subList(Math.max(0, before.size() - 2), before.size()).contains("AUTH")
        || (SHORT_FLAGS.containsKey(flag)
            && !(flag.equals("-p") && (isPort || isPython))
            && before.stream().anyMatch(SHORT_FLAGS.get(flag).asMatchPredicate()));
  }

  private List<SecretPlace> inWord(String word) {
    // In lower case, it may be the first of several parameters: password=a&user=b.
    return word.matches("(?s)(-[\\w.-]+|[A-Z\\d_]+)=.*|[\\w.-]+=[^=]*")
        ? inVariable(word)
        : inText(word);
  }

  /** Searches NAME=VALUE, where the value is all the rest. */
  List<SecretPlace> inVariable(String text) {
    Matcher parts = ASSIGNED_WORD.matcher(text);
    return parts.matches()
        ? shifted(inValue(parts.group(1), parts.group(2)), parts.start(2))
        : inText(text);
  }

  private List<SecretPlace> inValue(String name, String value) {
    if (SecretNames.isSecret(name, value)) {
      return List.of(new SecretPlace(0, value.length(), name));
    } else if (SecretNames.namesUser(name)
        && value.matches("(?s)[^:/]*:(?!//).+")
        && !value.matches("([\\d.]*|localhost):\\d+|nobody:\\w+|\\$\\{?LAB_.*")) {
      return afterUser(value);
    }
    return inWord(value);
  }

  private static List<SecretPlace> afterUser(String login) {
    return List.of(new SecretPlace(login.indexOf(':') + 1, login.length(), PASSWORD));
  }

  /** Searches METHOD /PATH BODY. */
  List<SecretPlace> inRequest(String request) {
    List<SecretPlace> places = new ArrayList<>();
    Matcher parts = Pattern.compile("(?s)(/\\S*)\\s*(.*)").matcher(request);
    if (parts.find()) {
      places.addAll(shifted(inText(parts.group(1)), parts.start(1)));
      places.addAll(shifted(inText(parts.group(2)), parts.start(2)));
    }
    return places;
  }

  /** Searches a text of unknown syntax. */
  List<SecretPlace> inText(String text) {
    List<SecretPlace> places = new ArrayList<>(inAssignments(text));
    places.addAll(inPairs(text));
    places.addAll(inUrls(text));
    DecodedText decoded = DecodedText.ofUrl(text);
    if (decoded.text().length() < text.length() && depth < MAX_DEPTH) {
      places.addAll(inSource(decoded, new SecretFinder(depth + 1).inText(decoded.text())));
    }
    if (text.matches("(?s)\\s*+[^{\\[].*\\s.*")) {
      places.addAll(inCommand(text));
    }
    return places;
  }

  private static List<SecretPlace> inPairs(String text) {
    return PAIRS.stream()
        .flatMap(pair -> pair.matcher(text).results())
        .filter(it -> it.group(1).isEmpty() || SecretNames.isSecret(it.group(1), it.group(2)))
        .map(it -> SecretPlace.of(it, 2, it.group(1)))
        .toList();
  }

  private static List<SecretPlace> inUrls(String text) {
    List<SecretPlace> places = new ArrayList<>();
    for (Matcher url = URL.matcher(text); url.find(); ) {
      String found = url.group();
      List<SecretPlace> inUrl =
          found.startsWith("jdbc:") ? UrlPasswords.find(found) : UrlPasswords.beforeHost(found);
      places.addAll(shifted(inUrl, url.start()));
    }
    TOKEN_AS_USER
        .matcher(text)
        .results()
        .filter(it -> SecretNames.isSecret("key", it.group(1)))
        .forEach(it -> places.add(SecretPlace.of(it, 1, "token")));
    return places;
  }

  /** Parameters, headers, and the fields of JSON and YAML. */
  private static List<SecretPlace> inAssignments(String text) {
    List<SecretPlace> places = new ArrayList<>();
    for (Matcher found = ASSIGNMENT.matcher(text); found.find(); ) {
      char before = found.start() == 0 ? '\n' : text.charAt(found.start() - 1);
      boolean isField = found.group(3).equals(":");
      boolean hasSpace = !found.group(4).isEmpty();
      if (isField && found.group(2) == null && !hasSpace && "\n{,'\"".indexOf(before) < 0) {
        continue; // As in /secret:1.
      }
      Matcher quoted = QUOTED.matcher(text).region(found.end(), text.length());
      int start = found.end();
      int end;
      if (quoted.lookingAt()) {
        start = quoted.start(quoted.group(2) == null ? 4 : 2);
        end = quoted.end(quoted.group(2) == null ? 4 : 2);
      } else if (isField && text.startsWith("{", start)) {
        continue; // Its own fields have names.
      } else {
        boolean isInObject = text.lastIndexOf('{', start) > text.lastIndexOf('}', start);
        Matcher terminator = Pattern.compile(terminator(before, isField, isInObject)).matcher(text);
        end = terminator.find(start) ? terminator.start() : text.length();
      }
      Matcher scheme = AUTH_SCHEME.matcher(text).region(start, end);
      start = scheme.lookingAt() ? scheme.end() : start;
      if (SecretNames.isSecret(found.group(1), text.substring(start, end))) {
        places.add(new SecretPlace(start, end, found.group(1)));
      }
    }
    return places;
  }

  /** Where a value without quotes ends depends on the character before its name. */
  private static String terminator(char before, boolean isField, boolean isInObject) {
    String nextName = "\\s*[\\w.%\\[\\]-]+=";
    if (isField) {
      return isInObject ? "[,}\n]" : before == '\'' || before == '"' ? before + "|\n" : "\n| #";
    }
    String endOfWord = "|\\s|[\"'](?=[\\s,}]|$)";
    return switch (before) {
      case '?', '&' -> "&" + nextName + endOfWord;
      case ';' -> ";(?:[\\w .-]+=|$)|\n";
      case '\n' -> "[&;,\\s]" + nextName + "|\n";
      default -> "[&;,]" + nextName + endOfWord;
    };
  }
}
