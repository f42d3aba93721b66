package ariadne.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableBody;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;

/** A page, parsed as CommonMark with GitHub's tables. */
record MarkdownPage(Path file, List<String> lines, Node document) {
  private static final Parser PARSER =
      Parser.builder()
          .extensions(List.of(TablesExtension.create()))
          .includeSourceSpans(IncludeSourceSpans.BLOCKS_AND_INLINES)
          .build();
  private static final Pattern HTML_ANCHOR = Pattern.compile("<a id=\"([^\"]+)\">");

  static MarkdownPage read(Path file) throws IOException {
    String text = Files.readString(file);
    return new MarkdownPage(file, text.lines().toList(), PARSER.parse(text));
  }

  /** Returns the nodes of a type in a subtree, in the order of the text. */
  static <T extends Node> List<T> find(Node tree, Class<T> type) {
    List<T> found = new ArrayList<>();
    if (type.isInstance(tree)) {
      found.add(type.cast(tree));
    }
    for (Node child = tree.getFirstChild(); child != null; child = child.getNext()) {
      found.addAll(find(child, type));
    }
    return found;
  }

  /** Returns the anchors that GitHub derives from the headings, and those declared in HTML. */
  Set<String> anchors() {
    Set<String> anchors = new HashSet<>();
    Map<String, Integer> uses = new HashMap<>();
    for (Heading heading : find(document, Heading.class)) {
      String title = plainText(heading).toLowerCase(Locale.ROOT);
      String name = title.replaceAll("(?U)[^\\w\\- ]", "").replace(' ', '-');
      int earlier = uses.merge(name, 1, Integer::sum) - 1;
      anchors.add(earlier == 0 ? name : name + "-" + earlier);
    }
    Stream.concat(
            find(document, HtmlInline.class).stream().map(HtmlInline::getLiteral),
            find(document, HtmlBlock.class).stream().map(HtmlBlock::getLiteral))
        .flatMap(html -> HTML_ANCHOR.matcher(html).results())
        .forEach(anchor -> anchors.add(anchor.group(1)));
    return anchors;
  }

  /** Returns the code spans that begin the table rows between a heading and the next one. */
  List<String> rowNames(String heading) {
    List<String> names = new ArrayList<>();
    boolean inSection = false;
    for (Node node : find(document, Node.class)) {
      if (node instanceof Heading) {
        inSection = plainText(node).equals(heading);
      } else if (inSection
          && node.getParent() instanceof TableBody
          && node.getFirstChild().getFirstChild() instanceof Code) {
        find(node.getFirstChild(), Code.class).forEach(name -> names.add(name.getLiteral()));
      }
    }
    return names;
  }

  private static String plainText(Node tree) {
    StringBuilder plain = new StringBuilder();
    for (Node node : find(tree, Node.class)) {
      if (node instanceof Text text) {
        plain.append(text.getLiteral());
      } else if (node instanceof Code code) {
        plain.append(code.getLiteral());
      }
    }
    return plain.toString();
  }
}
