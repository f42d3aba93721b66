package ariadne.etcd;

import ariadne.command.BadInput;
import ariadne.command.Main;
import java.io.IOException;
import java.io.Reader;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Reads a file of etcd's {@code --config-file}, in YAML, as the flags that say the same. */
final class ConfigFile {
  /** Settings inside of others, and how the names of their flags begin. */
  private static final Map<String, String> PARTS =
      Map.of(
          "client-transport-security",
          "",
          "peer-transport-security",
          "peer-",
          "socket-options",
          "socket-");

  /** For each name of a client that may come in. A name may have a comma. */
  static final String ALLOWED_NAME = "--client-cert-allowed-cn";

  /** As YAML 1.1 has them, and so etcd. */
  private static final String YES = "[yY]|yes|Yes|YES|on|On|ON";

  private static final String NO = "[nN]|no|No|NO|off|Off|OFF";

  /** etcd's durations are numbers there, of nanoseconds. */
  private static final String NANOSECONDS = ".*-notify-interval=\\d+";

  private static final Pattern FLOAT =
      Pattern.compile("([^=]*=)([-+]?(?=.*[.eE])(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d{1,3})?)");

  private final Path file;
  private final List<String> flags = new ArrayList<>();

  private ConfigFile(Path file) {
    this.file = file;
  }

  /** The settings of a file, each as a flag with its value. */
  static List<String> flags(Path file) {
    ConfigFile config = new ConfigFile(file);
    try (Reader text = new UnicodeReader(Files.newInputStream(file))) {
      Node settings = new Yaml().compose(text);
      if (settings != null) {
        config.add(null, settings);
      }
    } catch (MarkedYAMLException e) {
      throw config.wrong(
          "line " + (e.getProblemMark().getLine() + 1) + " is not valid YAML: " + e.getProblem());
    } catch (YAMLException e) {
      throw config.wrong(e.getMessage());
    } catch (IOException e) {
      throw config.wrong(Main.message(e));
    }
    return config.flags;
  }

  private BadInput wrong(String why) {
    return new BadInput("--config-file=" + file + ": " + why);
  }

  /** The flag of a truth, which YAML has more words for. */
  static String withTruth(String flag) {
    String name = "^([^=]*=)";
    return flag.replaceFirst(name + "(" + YES + ")$", "$1true")
        .replaceFirst(name + "(" + NO + ")$", "$1false");
  }

  /**
   * The flag of an integer. etcd accepts one that YAML writes as a float, such as {@code 8.5e+09},
   * which is how templates often print large numbers.
   */
  static String withInteger(String flag) {
    Matcher number = FLOAT.matcher(flag);
    try {
      return number.matches()
          ? number.group(1) + new BigDecimal(number.group(2)).longValueExact()
          : flag;
    } catch (ArithmeticException noInteger) {
      return flag;
    }
  }

  /**
   * Adds the flags of some settings.
   *
   * @param prefix of the names of their flags; null for the settings that stand in no others
   */
  private void add(String prefix, Node settings) {
    if (!(settings instanceof MappingNode mapping)) {
      throw wrong("it has no lines such as name: n1");
    }
    for (NodeTuple setting : mapping.getValue()) {
      String name = text(setting.getKeyNode()).toLowerCase(Locale.ROOT); // As Go reads them.
      Node value = setting.getValueNode();
      if (prefix == null && PARTS.containsKey(name) && value instanceof MappingNode) {
        add(PARTS.get(name), value);
      } else {
        add(prefix == null ? "" : prefix, name, value);
      }
    }
  }

  private void add(String prefix, String name, Node value) {
    String allowed = prefix.isEmpty() ? "client-cert-allowed-" : "cert-allowed-";
    String flag = "--" + prefix + name.replaceFirst("^allowed-", allowed) + "=";
    flags.removeIf(earlier -> earlier.startsWith(flag)); // The last one counts.
    if (flag.equals(ALLOWED_NAME + "=") && value instanceof SequenceNode names) {
      names.getValue().forEach(each -> flags.add(flag + scalar(each)));
    } else if (!text(value).isEmpty()) {
      String whole = flag + text(value);
      flags.add(withInteger(whole).matches(NANOSECONDS) ? withInteger(whole) + "ns" : whole);
    }
  }

  /** A value as it is written; empty for none. Those of a list are separated by commas. */
  private String text(Node value) {
    return value instanceof SequenceNode list
        ? list.getValue().stream().map(this::scalar).collect(Collectors.joining(","))
        : scalar(value);
  }

  private String scalar(Node value) {
    if (value instanceof ScalarNode scalar) {
      return scalar.getTag().equals(Tag.NULL) ? "" : scalar.getValue();
    }
    throw wrong("line " + (value.getStartMark().getLine() + 1) + " has settings inside");
  }
}
