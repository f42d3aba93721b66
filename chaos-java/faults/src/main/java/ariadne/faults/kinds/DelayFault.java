package ariadne.faults.kinds;

import java.util.List;
import java.util.Random;

/**
 * Some links between nodes are slow.
 *
 * @param links the slow ones, each direction by itself
 * @param millis the delay of each
 */
public record DelayFault(
    String shape, List<String> nodes, Grudge links, String description, long millis)
    implements Fault {
  /** The shape of a delay that is too short to cause an election. It has to be named. */
  public static final String SLIGHT = "slight";

  static final long SLIGHT_MILLIS = 30;

  public DelayFault {
    nodes = List.copyOf(nodes);
  }

  /**
   * All links of some nodes are slow, in both directions.
   *
   * @param members all nodes
   */
  static DelayFault of(String shape, List<String> nodes, List<String> members, long millis) {
    String description = "links of " + FaultFormatter.list(nodes) + " slow by " + millis + " ms";
    return new DelayFault(shape, nodes, Grudge.between(nodes, members), description, millis);
  }

  /** The delay of a schedule file. */
  static DelayFault written(Grudge links, long millis) {
    String description = String.join(", ", links.texts()) + " slow by " + millis + " ms";
    return new DelayFault(FaultParser.SHAPE, links.nodes(), links, description, millis);
  }

  @Override
  public FaultKind kind() {
    return FaultKind.DELAY;
  }

  @Override
  public String text() {
    return FaultParser.join("delay " + millis + "ms", links.texts());
  }

  /** A delay of 0 ends it on the links that it names. */
  @Override
  public boolean isEndedBy(List<String> line) {
    return Fault.super.isEndedBy(line)
        || HealLine.isZeroDelay(line) && HealLine.names(line.subList(2, line.size()), this);
  }

  /** Whether the line sets a new delay for exactly the same links. */
  public boolean isReplacedBy(List<String> line) {
    return line.getFirst().equals("delay") && line.stream().skip(2).toList().equals(links.texts());
  }

  @Override
  public void start(FaultInjector injector) {
    injector.together(links.cuts(), link -> injector.setDelay(link.from(), link.to(), millis));
  }

  @Override
  public void end(FaultInjector injector) {
    injector.together(links.cuts(), link -> injector.setDelay(link.from(), link.to(), 0));
  }

  static final class DelayTraits extends FaultTraits {
    DelayTraits() {
      super(
          "delay",
          "S",
          FaultColour.EARTH,
          "delayed",
          "each link of the node is slower by 50 to 499 ms, by 30 ms with `slight`, or as a step"
              + " says",
          FaultQuality.NEEDS_OTHERS);
    }

    @Override
    public String aftermath(Fault fault) {
      return "its messages were delayed";
    }

    @Override
    public List<String> shapes() {
      return List.of(FaultTargets.ONE.label(), FaultTargets.ALL.label(), SLIGHT);
    }

    @Override
    List<NemesisChoice.FaultShape> choose(String label, List<String> names) {
      return super.choose(label, names).stream()
          .filter(shape -> !names.isEmpty() || !shape.name().equals(SLIGHT))
          .toList();
    }

    @Override
    boolean sparesMajority(String shape) {
      return super.sparesMajority(shape) || shape.equals(SLIGHT);
    }

    @Override
    Fault draw(
        NemesisChoice.FaultShape shape, List<String> nodes, List<String> leaders, Random random) {
      List<String> slow = FaultTargets.draw(shape, nodes, leaders, random);
      long millis = shape.name().equals(SLIGHT) ? SLIGHT_MILLIS : 50 + random.nextInt(450);
      return DelayFault.of(shape.name(), slow, nodes, millis);
    }

    @Override
    Fault read(String verb, FaultWords words) {
      String time = words.next();
      return written(words.links(), words.millis(time));
    }
  }
}
