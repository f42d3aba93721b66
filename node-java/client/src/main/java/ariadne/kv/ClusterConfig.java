package ariadne.kv;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The members of the cluster. It is part of the replicated state, and only reconfiguration blocks
 * change it.
 *
 * @param epoch how many reconfiguration blocks are decided
 * @param members sorted by id; empty only until the cluster's first members are known
 * @param nextId the id that the next new member gets; no id is used twice
 * @param learners announced nodes that don't vote yet, sorted by id
 */
public record ClusterConfig(int epoch, List<Member> members, int nextId, List<Learner> learners) {
  /** Greatest number of members, learners included. */
  public static final int MAX_MEMBERS = 9;

  /** For a store that belongs to no cluster. */
  public static final ClusterConfig NONE = new ClusterConfig(0, List.of(), 1);

  /**
   * Checks and sorts.
   *
   * @throws IllegalArgumentException with one clear line
   */
  public ClusterConfig {
    members = members.stream().sorted(Comparator.comparingInt(Member::id)).toList();
    learners = learners.stream().sorted(Comparator.comparingInt(Learner::id)).toList();
    int all = members.size() + learners.size();
    if (epoch < 0 || all > MAX_MEMBERS) {
      throw new IllegalArgumentException(
          "epoch " + epoch + " with " + all + " members; a cluster has 1 to " + MAX_MEMBERS);
    }
    Set<Integer> ids = new HashSet<>();
    Set<String> names = new HashSet<>();
    for (Learner learner : learners) {
      if (learner.id() < 1 || learner.id() >= nextId || !ids.add(learner.id())) {
        throw new IllegalArgumentException(
            "id of " + learner + " must be unique, and 1 to " + (nextId - 1));
      }
    }
    for (Member member : members) {
      if (member.id() < 1 || member.id() >= nextId || !ids.add(member.id())) {
        throw new IllegalArgumentException(
            "id of " + member + " must be unique, and 1 to " + (nextId - 1));
      }
      if (member.name().isEmpty() || !names.add(member.name())) {
        throw new IllegalArgumentException("the name of " + member + " is taken or empty");
      }
    }
  }

  /** A configuration without learners. */
  public ClusterConfig(int epoch, List<Member> members, int nextId) {
    this(epoch, members, nextId, List.of());
  }

  /** The first configuration of a cluster. */
  public static ClusterConfig first(List<Member> members) {
    int last = members.stream().mapToInt(Member::id).max().orElse(0);
    return new ClusterConfig(0, members, last + 1);
  }

  public List<Integer> ids() {
    return members.stream().map(Member::id).toList();
  }

  /** The member with this name, or null. */
  public Member named(String name) {
    return members.stream().filter(m -> m.name().equals(name)).findFirst().orElse(null);
  }

  /** The member with this id, or null. */
  public Member member(int id) {
    return members.stream().filter(m -> m.id() == id).findFirst().orElse(null);
  }

  /** The learner that was announced for this address, or null. */
  public Learner learnerAt(String address) {
    return learners.stream().filter(l -> l.address().equals(address)).findFirst().orElse(null);
  }

  /** The learner with this id, or null. */
  public Learner learner(int id) {
    return learners.stream().filter(l -> l.id() == id).findFirst().orElse(null);
  }

  /** The id that a node at this address gets when it becomes a member. */
  public int idAt(String address) {
    Learner learner = learnerAt(address);
    return learner == null ? nextId : learner.id();
  }

  /** The next epoch, with one member more. If it was a learner, it keeps its id. */
  public ClusterConfig withMember(String name, String address) {
    int id = idAt(address);
    return next(m -> true, new Member(id, name, address), l -> l.id() != id);
  }

  /** The next epoch, with one member less. */
  public ClusterConfig withoutMember(String name) {
    return next(m -> !m.name().equals(name), null, l -> true);
  }

  /** The next epoch, with a new id for a member that has lost its disk. */
  public ClusterConfig withNewId(String name, String address) {
    return next(m -> !m.name().equals(name), new Member(nextId, name, address), l -> true);
  }

  /** The next epoch, with another address for a member. */
  public ClusterConfig withAddress(String name, String address) {
    return next(
        m -> !m.name().equals(name), new Member(named(name).id(), name, address), l -> true);
  }

  /** The next epoch, with one learner more. */
  public ClusterConfig withLearner(String address, boolean awaitsPromotion) {
    List<Learner> more = new ArrayList<>(learners);
    more.add(new Learner(nextId, address, awaitsPromotion));
    return new ClusterConfig(epoch + 1, members, nextId + 1, more);
  }

  /** The next epoch, without the learner of this address. */
  public ClusterConfig withoutLearner(String address) {
    return next(m -> true, null, l -> !l.address().equals(address));
  }

  private ClusterConfig next(
      Predicate<Member> keeps, Member added, Predicate<Learner> keepsLearner) {
    List<Member> next = new ArrayList<>(members.stream().filter(keeps).toList());
    if (added != null) {
      next.add(added);
    }
    return new ClusterConfig(
        epoch + 1,
        next,
        added == null ? nextId : Math.max(nextId, added.id() + 1),
        learners.stream().filter(keepsLearner).toList());
  }
}
