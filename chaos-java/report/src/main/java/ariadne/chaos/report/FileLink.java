package ariadne.chaos.report;

import java.util.Objects;

/**
 * A link to a file next to the page.
 *
 * @param path relative to the page, with slashes: {@code n1/node.log}
 * @param description may be empty
 */
public record FileLink(String path, String description) {
  public FileLink {
    Objects.requireNonNull(path);
    Objects.requireNonNull(description);
  }

  String anchor() {
    return "<a href=\"%s\">%s</a>"
        .formatted(ReportFormatter.html(path), ReportFormatter.html(description));
  }
}
