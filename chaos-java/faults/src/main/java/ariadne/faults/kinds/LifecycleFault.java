package ariadne.faults.kinds;

import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An ordinary event in the life of a node: a graceful restart, replication lag, maintenance, an
 * election, a removal from the cluster or an upgrade. This class only signals processes and cuts
 * links. The lab does the rest, which takes as long as the database needs.
 *
 * @param task the maintenance task; empty for the other kinds
 */
public record LifecycleFault(FaultKind kind, String shape, List<String> nodes, String task)
    implements Fault {
  public LifecycleFault {
    nodes = List.copyOf(nodes);
  }

  @Override
  public String description() {
    return (task.isEmpty() ? "" : task + " on ") + FaultFormatter.list(nodes);
  }

  @Override
  public String text() {
    return FaultParser.join((kind.traits().verbs().getFirst() + " " + task).strip(), nodes);
  }

  @Override
  public boolean isEndedBy(List<String> line) {
    return kind == FaultKind.RESTART
        ? new KillFault(shape, nodes).isEndedBy(line)
        : Fault.super.isEndedBy(line);
  }

  @Override
  public void start(FaultInjector injector) {
    if (kind == FaultKind.RESTART) {
      injector.together(nodes, injector::terminate);
    } else if (kind == FaultKind.LAG) {
      injector.together(links(injector.nodes()), link -> injector.cut(link.from(), link.to()));
    }
  }

  @Override
  public void end(FaultInjector injector) {
    if (kind == FaultKind.RESTART) {
      injector.together(nodes, injector::start);
    } else if (kind == FaultKind.LAG) {
      injector.together(links(injector.nodes()), link -> injector.heal(link.from(), link.to()));
    }
  }

  /** The links between its nodes and the others, in both directions. */
  public List<DirectedLink> links(List<String> all) {
    return all.stream()
        .flatMap(from ->
            all.stream()
                .filter(to -> nodes.contains(from) != nodes.contains(to))
                .map(to -> new DirectedLink(from, to)))
        .toList();
  }

  static final class LifecycleTraits extends FaultTraits {
    private LifecycleTraits(
        String verb,
        String letter,
        FaultColour colour,
        String done,
        String mechanism,
        FaultQuality... qualities) {
      super(verb, letter, colour, done, mechanism, qualities);
    }

    static FaultTraits restart() {
      return new LifecycleTraits(
          "restart",
          "Q",
          FaultColour.BROWN,
          "stopped gracefully",
          "SIGTERM under load, SIGKILL if the node does not exit, then a restart",
          FaultQuality.STOPS_NODES,
          FaultQuality.RESTARTS_NODES);
    }

    static FaultTraits lag() {
      return new LifecycleTraits(
          "lag",
          "B",
          FaultColour.VIOLET,
          "left behind",
          "the node is cut off from its peers while they accept extra writes",
          FaultQuality.STOPS_NODES,
          FaultQuality.NEEDS_OTHERS);
    }

    static FaultTraits maintain() {
      return new LifecycleTraits(
          "maintain",
          "N",
          FaultColour.EARTH,
          "under maintenance",
          "a maintenance task of the target runs repeatedly");
    }

    static FaultTraits lead() {
      return new LifecycleTraits(
          "lead",
          "E",
          FaultColour.VIOLET,
          "made the leader",
          "one leader after another is cut off until the node is elected",
          FaultQuality.NEEDS_OTHERS);
    }

    static FaultTraits leave() {
      return new LifecycleTraits(
          "leave",
          "V",
          FaultColour.BLUE,
          "removed from the cluster",
          "the running member is removed; in the end it joins again with an empty disk",
          FaultQuality.STOPS_NODES,
          FaultQuality.RESTARTS_NODES,
          FaultQuality.NEEDS_OTHERS);
    }

    static FaultTraits transfer() {
      return new LifecycleTraits(
          "transfer",
          "F",
          FaultColour.VIOLET,
          "asked to hand over the leadership",
          "the node is asked to hand its leadership to the next node",
          FaultQuality.NEEDS_OTHERS);
    }

    /** In a schedule, a plain {@code upgrade} belongs to the simulator. */
    static FaultTraits upgrade() {
      return new LifecycleTraits(
          "rolling-upgrade",
          "U",
          FaultColour.BLUE,
          "upgraded",
          "a rolling restart into a second version",
          FaultQuality.RESTARTS_NODES);
    }

    private FaultKind kind() {
      return Stream.of(FaultKind.values())
          .filter(it -> it.traits() == this)
          .findAny()
          .orElseThrow();
    }

    @Override
    public Set<LabKind> labs() {
      return EnumSet.of(LabKind.NAMESPACES, LabKind.PROXY);
    }

    @Override
    public String needs() {
      return switch (kind()) {
        case MAINTAIN -> "a target with the key and the program `maintain`";
        case LEAD -> "a target with the program `primaries`";
        case LEAVE -> "Ariadne's own database, or a target with the programs `leave` and `join`";
        case TRANSFER -> "Ariadne's own database, or a target with the program `transfer`";
        case UPGRADE -> "`--upgrade` or `--upgrade-image`";
        default -> "";
      };
    }

    @Override
    public List<String> shapes() {
      return switch (kind()) {
        case RESTART -> super.shapes();
        case MAINTAIN -> List.of();
        case UPGRADE -> List.of(FaultTargets.ONE.label(), FaultTargets.ALL.label());
        default -> List.of(FaultTargets.ONE.label());
      };
    }

    @Override
    List<NemesisChoice.FaultShape> choose(String label, List<String> names) {
      if (kind() != FaultKind.MAINTAIN) {
        return super.choose(label, names);
      } else if (names.isEmpty()) {
        throw new IllegalArgumentException("maintain needs " + needs().replace("`", ""));
      }
      return names.stream().distinct().map(NemesisChoice.FaultShape::new).toList();
    }

    @Override
    boolean sparesMajority(String shape) {
      return kind() == FaultKind.MAINTAIN || super.sparesMajority(shape);
    }

    @Override
    Fault draw(
        NemesisChoice.FaultShape shape, List<String> nodes, List<String> leaders, Random random) {
      List<String> hit = FaultTargets.draw(shape, nodes, leaders, random);
      List<String> leading = leaders.stream().filter(shape.among(nodes)::contains).toList();
      if (kind() == FaultKind.TRANSFER && !leading.isEmpty()) {
        hit = leading.subList(0, 1);
      } else if (kind() == FaultKind.LEAD
          && leaders.containsAll(hit)) { // That would change nothing.
        hit =
            shape.among(nodes).stream()
                .filter(it -> !leaders.contains(it))
                .findFirst()
                .map(List::of)
                .orElse(hit);
      }
      return new LifecycleFault(
          kind(), shape.name(), hit, kind() == FaultKind.MAINTAIN ? shape.name() : "");
    }

    @Override
    Fault read(String verb, FaultWords words) {
      String task = kind() == FaultKind.MAINTAIN ? words.next() : "";
      return new LifecycleFault(kind(), FaultParser.SHAPE, words.nodes(), task);
    }
  }
}
