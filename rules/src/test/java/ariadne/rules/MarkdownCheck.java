package ariadne.rules;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.SourceSpan;
import org.commonmark.node.Text;

/**
 * Finds broken fences, tables, links, images and anchors in the pages below a directory. Markdown
 * has no syntax errors, so a mistake shows as markup that the parser took for text or for code.
 * Links to other sites are not followed.
 */
final class MarkdownCheck {
  private final Path root;
  private final Map<Path, MarkdownPage> pages = new TreeMap<>();

  MarkdownCheck(Path directory) throws IOException {
    root = directory.toRealPath();
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            boolean isIgnored =
                folder.getFileName().toString().matches("target|store|run|node_modules|[.].*");
            return isIgnored && !folder.equals(root)
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (file.toString().endsWith(".md")) {
              pages.put(file, MarkdownPage.read(file));
            }
            return FileVisitResult.CONTINUE;
          }
        });
  }

  Collection<MarkdownPage> pages() {
    return pages.values();
  }

  /** Returns each problem as {@code FILE:LINE: MESSAGE}. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    for (MarkdownPage page : pages()) {
      Path name = root.relativize(page.file());
      for (Node node : MarkdownPage.find(page.document(), Node.class)) {
        check(page, node).ifPresent(text -> problems.add(name + ":" + line(node) + ": " + text));
      }
    }
    return problems;
  }

  private Optional<String> check(MarkdownPage page, Node node) {
    return switch (node) {
      case FencedCodeBlock block -> checkFence(block);
      case Code code when source(page, code).startsWith("```") ->
          Optional.of("a fence is not on its own line");
      case TableRow row -> checkRow(page, row);
      case Link link -> checkLink(page, link.getDestination());
      case Image image -> checkLink(page, image.getDestination());
      case Text text -> checkText(page, text);
      default -> Optional.empty();
    };
  }

  private static Optional<String> checkFence(FencedCodeBlock block) {
    // A block that lost its closing fence may end at the fence of a later block.
    String fence = block.getFenceCharacter().repeat(block.getOpeningFenceLength());
    return block.getClosingFenceLength() == null || block.getLiteral().contains(fence)
        ? Optional.of("a fence is not closed on its own line")
        : Optional.empty();
  }

  /** The parser pads or truncates each row to the header's width, so count in the source. */
  private static Optional<String> checkRow(MarkdownPage page, TableRow row) {
    String inner = source(page, row).replace("\\|", "").replaceAll("^\\||\\|$", "");
    int cells = inner.split("\\|", -1).length;
    int columns = MarkdownPage.find(row, TableCell.class).size();
    return cells == columns
        ? Optional.empty()
        : Optional.of("a row needs " + columns + " cells, but has " + cells);
  }

  private static Optional<String> checkText(MarkdownPage page, Text text) {
    String unescaped = source(page, text).replaceAll("\\\\.", "");
    // The literal has lost its escapes, and the source position is inexact after a cell's "\|".
    Predicate<String> has = mark -> text.getLiteral().contains(mark) && unescaped.contains(mark);
    if (has.test("`")) {
      return Optional.of("a backtick is unmatched");
    } else if (has.test("|") && !(text.getParent() instanceof TableCell)) {
      return Optional.of("a row is not part of a table");
    } else if (has.test("](") || has.test("][")) {
      return Optional.of("a link is malformed");
    }
    return Optional.empty();
  }

  private Optional<String> checkLink(MarkdownPage page, String destination) {
    URI link;
    try {
      link = new URI(destination);
    } catch (URISyntaxException e) {
      return Optional.of("a link is malformed: " + e.getMessage());
    }
    if (link.isAbsolute()) {
      return Optional.empty();
    }
    String path = link.getPath();
    Path file = path.isEmpty() ? page.file() : page.file().resolveSibling(path).normalize();
    if (destination.isEmpty() || !file.startsWith(root) || !Files.exists(file)) {
      return Optional.of("no such file: " + destination);
    }
    String anchor = link.getFragment();
    return anchor == null || (pages.containsKey(file) && pages.get(file).anchors().contains(anchor))
        ? Optional.empty()
        : Optional.of("no such anchor: " + destination);
  }

  /** Returns the first line of a node as it was written. */
  private static String source(MarkdownPage page, Node node) {
    SourceSpan span = node.getSourceSpans().getFirst();
    int start = span.getColumnIndex();
    return page.lines().get(span.getLineIndex()).substring(start, start + span.getLength()).strip();
  }

  private static int line(Node node) {
    return node.getSourceSpans().getFirst().getLineIndex() + 1;
  }
}
