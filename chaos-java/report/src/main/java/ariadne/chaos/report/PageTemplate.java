package ariadne.chaos.report;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/** Joins the resources of this package into pages that need no other file. */
public final class PageTemplate {
  private PageTemplate() {}

  /** Writes a page. A failure leaves no incomplete file. */
  public static void write(Path file, String page) throws IOException {
    Path target = file.toAbsolutePath();
    Files.createDirectories(target.getParent());
    // Several tests may write the page of one store.
    Path draft =
        target.resolveSibling(target.getFileName() + "." + ProcessHandle.current().pid() + ".part");
    try {
      // Unlike writeString, this accepts a text that was cut within a surrogate pair.
      Files.write(draft, page.getBytes(StandardCharsets.UTF_8));
      Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE); // A reader always finds one.
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /** Fills in all parts in one pass, so that a part may contain text like {@code [[data]]}. */
  public static String fill(String template, Map<String, String> parts) throws IOException {
    StringBuilder page = new StringBuilder();
    String[] pieces = resource(template).split("\\[\\[|]]", -1);
    for (int i = 0; i < pieces.length; i++) {
      if (i % 2 == 0) {
        page.append(pieces[i]);
      } else if (parts.containsKey(pieces[i])) {
        page.append(parts.get(pieces[i]));
      } else {
        throw new AssertionError(template + " names an unknown part: " + pieces[i]);
      }
    }
    return page.toString();
  }

  /** Escapes a text for HTML, between tags and in quoted attributes. */
  public static String html(String text) {
    return ReportFormatter.html(text);
  }

  /** The texts of several resources, one after the other. */
  public static String resources(List<String> names) throws IOException {
    StringBuilder texts = new StringBuilder();
    for (String name : names) {
      texts.append(resource(name)).append('\n');
    }
    return texts.toString();
  }

  /** The text of a resource. */
  static String resource(String name) throws IOException {
    try (InputStream in = PageTemplate.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IOException("not on the class path: " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
