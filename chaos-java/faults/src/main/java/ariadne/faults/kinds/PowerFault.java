package ariadne.faults.kinds;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * The power of some nodes fails: their processes end, and their disks lose what was never forced.
 * In the end they start again.
 *
 * @param file pattern of file names: the power fails in the next write to such a file. If empty, it
 *     fails at once
 * @param isSilent whether the nodes vanish from the network, instead of closing their connections
 */
public record PowerFault(
    String shape, List<String> nodes, PowerLoss loss, String file, boolean isSilent)
    implements Fault {
  /** The words before a pattern in a schedule file. */
  static final String AT = "at";

  /** In place of a pattern: the next call that renames, shortens or deletes any file. */
  public static final String REPLACEMENT = ":replace";

  /** The name of the shape, and its word in a schedule file. */
  public static final String SILENT = "silent";

  public PowerFault {
    nodes = List.copyOf(nodes);
  }

  @Override
  public FaultKind kind() {
    return FaultKind.POWER;
  }

  @Override
  public String description() {
    return FaultFormatter.list(nodes)
        + switch (file) {
          case "" -> "";
          case REPLACEMENT -> " in the next replacement of a file";
          default -> " in the next write to " + file;
        }
        + (isSilent ? ", silently" : "")
        + switch (loss) {
          case UNFORCED -> "";
          case SOME -> ", some unsynced blocks survive";
          case TORN -> ", the last write is torn";
          case YOUNG -> ", with young disks";
        };
  }

  @Override
  public String text() {
    List<String> words = new ArrayList<>();
    if (isSilent) {
      words.add(SILENT);
    }
    if (loss != PowerLoss.UNFORCED) {
      words.add(loss.label());
    }
    if (!file.isEmpty()) {
      words.addAll(List.of(AT, file));
    }
    words.addAll(nodes);
    return FaultParser.join("power", words);
  }

  @Override
  public boolean waitsForAWrite() {
    return !file.isEmpty();
  }

  @Override
  public boolean needsYoungDisks() {
    return loss == PowerLoss.YOUNG;
  }

  @Override
  public boolean killsAtOnce() {
    return file.isEmpty();
  }

  @Override
  public boolean isEndedBy(List<String> line) {
    return line.getFirst().equals("start") && nodes.stream().anyMatch(line::contains);
  }

  @Override
  public void start(FaultInjector injector) {
    if (isSilent) {
      injector.cutPowerSilently(nodes, loss, file);
      return;
    }
    if (file.isEmpty()) {
      injector.killAll(nodes);
    }
    injector.together(nodes, node -> injector.cutPower(node, loss, file));
  }

  @Override
  public void end(FaultInjector injector) {
    if (!file.isEmpty()) {
      injector.together(nodes, injector::restorePower);
    }
    injector.together(nodes, injector::start);
  }

  static final class PowerTraits extends FaultTraits {
    PowerTraits() {
      super(
          "power",
          "W",
          FaultColour.SLATE,
          "cut off from power",
          "SIGKILL to the node; its disk loses unsynced data, as ext4 does",
          FaultQuality.STOPS_NODES,
          FaultQuality.RESTARTS_NODES,
          FaultQuality.OF_DISKS);
    }

    @Override
    public String aftermath(Fault fault) {
      return "its power failed";
    }

    /** A shape names the nodes, or how the power of one node fails. */
    @Override
    public List<String> shapes() {
      return Stream.concat(
              super.shapes().stream(),
              Stream.of(
                  PowerLoss.SOME.label(), PowerLoss.TORN.label(), PowerLoss.YOUNG.label(), SILENT))
          .toList();
    }

    /** The shape {@code young} must be named, because it changes what other faults do. */
    @Override
    List<NemesisChoice.FaultShape> choose(String label, List<String> names) {
      return super.choose(label, names).stream()
          .filter(shape -> !names.isEmpty() || !shape.name().equals(PowerLoss.YOUNG.label()))
          .toList();
    }

    @Override
    boolean sparesMajority(String shape) {
      return super.sparesMajority(shape) || !super.shapes().contains(shape);
    }

    @Override
    Fault draw(
        NemesisChoice.FaultShape shape, List<String> nodes, List<String> leaders, Random random) {
      boolean isSilent = shape.name().equals(SILENT);
      PowerLoss loss =
          isSilent || super.shapes().contains(shape.name())
              ? PowerLoss.UNFORCED
              : NamedOption.of(PowerLoss.class, "power shape", shape.name());
      List<String> hit = FaultTargets.draw(shape, nodes, leaders, random);
      return new PowerFault(shape.name(), hit, loss, "", isSilent);
    }

    /** As {@code torn at *.log n1}. Only a node must be there. The words may have any order. */
    @Override
    Fault read(String verb, FaultWords words) {
      String file = words.file();
      boolean isSilent = words.flag(SILENT);
      PowerLoss loss = words.option(PowerLoss.class).orElse(PowerLoss.UNFORCED);
      return new PowerFault(FaultParser.SHAPE, words.nodes(), loss, file, isSilent);
    }
  }
}
