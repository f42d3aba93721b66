package ariadne.chaos.http;

import ariadne.command.BadInput;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A temporary configuration that makes each {@code curl} of one command record its HTTP status.
 * Without {@code --fail}, in a pipeline, and after a redirect, the exit code does not show it.
 */
record CurlHome(Path folder) implements AutoCloseable {
  private static final String CONFIG = ".curlrc";
  private static final String HEADERS = "headers";
  private static final Pattern STATUS_LINE = Pattern.compile("(?m)^HTTP/[\\d.]+ (\\d{3})\\b");

  /** The options of curl that take no argument, and so may precede another in one word. */
  private static final String FLAGS = "\\bcurl\\s.*(?<=\\s)-[0-46#aBfgGiIjJklLnNOpqRsSvZ]*";

  /** A curl that ignores this configuration, or that does not get the lab's environment. */
  private static final Pattern UNOBSERVED =
      Pattern.compile(
          FLAGS
              + "(D|-dump-header)|\\bcurl\\s+(-q|--disable\\s)"
              + "|\\b(ssh|sudo|env -i|docker|docker-compose|podman|kubectl)\\s.*\\bcurl\\s");

  private static final Pattern FAILS = Pattern.compile(FLAGS + "(f|-fail(-with-body)?(?![\\w-]))");
  private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"(?:[^\"\\\\]|\\\\.)*+\"");

  /** The place after a simple command. */
  private static final Pattern COMMAND_END = Pattern.compile("(?=[;\\n|]|&&|\\s&\\s)");

  /** Refuses a command whose HTTP errors would reach neither this record nor its exit code. */
  static void requireVisibleErrors(String command) {
    String rest =
        QUOTED
            .matcher(command.replace("\\\n", " "))
            .replaceAll(it -> it.group().contains("curl ") ? "$0" : "''")
            .replaceFirst("[;\\s]+$", "");
    String keepsExitCode = command.contains("pipefail") ? "([^;\\n|]|\\|(?!\\|))*+" : "[^;\\n|]*";
    for (String simple : COMMAND_END.split(rest)) {
      rest = rest.substring(simple.length());
      BadInput.require(
          !UNOBSERVED.matcher(simple).find()
              || (FAILS.matcher(simple).find() && rest.matches(keepsExitCode)),
          "\""
              + command
              + "\": the lab can't see the HTTP status of this curl; add -fsS to it, and put no |"
              + " or ; after it");
    }
  }

  static CurlHome create() throws IOException {
    return new CurlHome(Files.createTempDirectory("ariadne-curl").toAbsolutePath());
  }

  /** Points a command's environment to this configuration, which includes the user's own. */
  void install(Map<String, String> environment) throws IOException {
    String own =
        Stream.of(
                "CURL_HOME/.curlrc",
                "XDG_CONFIG_HOME/curlrc",
                "XDG_CONFIG_HOME/.curlrc",
                "HOME/.curlrc",
                "HOME/.config/curlrc")
            .map(place -> place.split("/", 2))
            .filter(place -> environment.containsKey(place[0]))
            .map(place -> Path.of(environment.get(place[0]), place[1]))
            .filter(Files::isReadable)
            .findFirst()
            .map(file -> option("config", file))
            .orElse("");
    Files.writeString(folder.resolve(CONFIG), own + option("dump-header", folder.resolve(HEADERS)));
    environment.put("CURL_HOME", folder.toString());
  }

  private static String option(String name, Path file) {
    return name
        + " = \""
        + file.toAbsolutePath().toString().replaceAll("[\\\\\"]", "\\\\$0")
        + "\"\n";
  }

  /** The last status that the command's last {@code curl} received; 0 if there is none. */
  int lastStatus() throws IOException {
    Path file = folder.resolve(HEADERS);
    String headers = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    return STATUS_LINE
        .matcher(headers)
        .results()
        .mapToInt(line -> Integer.parseInt(line.group(1)))
        .reduce(0, (earlier, later) -> later);
  }

  @Override
  public void close() {
    Stream.of(CONFIG, HEADERS, "").map(name -> folder.resolve(name).toFile()).forEach(File::delete);
  }
}
