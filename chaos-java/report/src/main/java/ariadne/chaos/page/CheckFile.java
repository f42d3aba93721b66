package ariadne.chaos.page;

import ariadne.chaos.report.PageTemplate;
import ariadne.checker.CheckSettings;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.transactions.IsolationLevel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** Writes the page with the checker: one HTML file, with a history inside if there is one. */
public final class CheckFile {
  /** The checker as JavaScript. The build writes it, unless it is told to save time. */
  private static final String CHECKER = "/ariadne.chaos.page.CheckPage.js";

  private static final List<String> STYLES =
      List.of("colours.css", "page.css", "charts.css", "check.css");

  private static final List<String> SCRIPTS =
      List.of("format.js", "svg.js", "cycle.js", "counterexample.js", "check.js");

  private static final String TITLE = "<title>Check a history";

  /** Of a larger history a page has too little memory. So {@code store/} stays small, too. */
  private static final long MAX_HISTORY_BYTES = 64 << 20;

  /** The place of the checker in a page that lacks it. */
  private static final String NO_CHECKER = "id=\"checker\"></script>";

  /**
   * Where pages are listed that lack the checker. The launcher names this file, and has a page
   * written with the checker after the test. That completes these.
   */
  private static final String UNFINISHED = System.getenv("ARIADNE_UNFINISHED_PAGES");

  private CheckFile() {}

  /** Whether this build has what a page needs. */
  public static boolean isPossible() {
    return CheckFile.class.getResource(CHECKER) != null;
  }

  /** Whether a page that is written now has a checker, or gets one. */
  public static boolean isPromised() {
    return isPossible() || UNFINISHED != null;
  }

  /** Whether a page can have this history inside. */
  public static boolean fits(Path history) throws IOException {
    return Files.size(history) <= MAX_HISTORY_BYTES;
  }

  /** Whether a file is such a page, and no file of somebody else. */
  public static boolean isOne(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(2000), StandardCharsets.ISO_8859_1).contains(TITLE);
    }
  }

  /**
   * Writes the page.
   *
   * @param history a file to put into it; null for none
   * @param settings how it is checked, unless people choose others in the page
   * @param firstKey the key that the report of this history names, as EDN; may be empty
   */
  public static void write(Path page, Path history, CheckSettings settings, String firstKey)
      throws IOException {
    PageTemplate.write(page, of(history, settings, firstKey));
    if (!isPossible()) {
      Files.writeString(
          Path.of(UNFINISHED),
          page.toAbsolutePath() + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } else if (UNFINISHED != null && Files.exists(Path.of(UNFINISHED))) {
      complete(Path.of(UNFINISHED));
    }
  }

  static void complete(Path list) throws IOException {
    List<String> pages = Files.readAllLines(list);
    Files.delete(list);
    for (String page : pages) {
      Path file = Path.of(page);
      if (Files.isWritable(file)) { // Somebody may have deleted it.
        String checker = NO_CHECKER.replace("><", ">" + checker() + "<");
        Files.writeString(file, Files.readString(file).replace(NO_CHECKER, checker));
      }
    }
  }

  /** Empty if this build has none. */
  private static String checker() throws IOException {
    try (InputStream checker = CheckFile.class.getResourceAsStream(CHECKER)) {
      return checker == null ? "" : packed(checker);
    }
  }

  static String of(Path history, CheckSettings settings, String firstKey) throws IOException {
    Map<String, String> parts = new LinkedHashMap<>();
    parts.put("style", PageTemplate.resources(STYLES));
    Stream<String> models = Arrays.stream(SequentialModel.values()).map(SequentialModel::label);
    Stream<String> levels = Arrays.stream(IsolationLevel.values()).map(IsolationLevel::label);
    parts.put("models", options(models, settings.model()));
    parts.put("levels", options(levels, settings.level()));
    parts.put("initial", field(settings.initial()));
    parts.put("columns", field(settings.columns()));
    parts.put("statuses", field(settings.statuses()));
    parts.put("nil-unknown", settings.nilUnknown() ? " checked" : "");
    parts.put("key", field(firstKey));
    parts.put("checker", checker());
    parts.put("name", history == null ? "" : PageTemplate.html(history.getFileName().toString()));
    if (history == null) {
      parts.put("history", "");
    } else {
      try (InputStream in = Files.newInputStream(history)) {
        parts.put("history", packed(in));
      }
    }
    parts.put("scripts", PageTemplate.resources(SCRIPTS));
    return PageTemplate.fill("check.html", parts);
  }

  private static String field(String text) {
    return text == null ? "" : PageTemplate.html(text);
  }

  private static String options(Stream<String> labels, String chosen) {
    return labels
        .map(label -> (label.equals(chosen) ? "<option selected>" : "<option>") + label)
        .collect(Collectors.joining());
  }

  /** Compressed, so that a report needs little room; as base64, so that no text ends the script. */
  private static String packed(InputStream in) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream text = Base64.getEncoder().wrap(bytes);
        OutputStream gzip = new GZIPOutputStream(text)) {
      in.transferTo(gzip);
    }
    return bytes.toString(StandardCharsets.ISO_8859_1);
  }
}
