package ariadne.port;

import ariadne.kv.ClusterConfig;
import ariadne.kv.Learner;
import ariadne.kv.Member;
import ariadne.settings.IdTakenException;
import ariadne.settings.NodeConfig;
import ariadne.settings.Remedies;
import ariadne.transport.Endpoint;
import ariadne.wire.MemberRole;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The addresses of the nodes. Those of the first members come from the config file, those of later
 * members from the chain.
 */
public final class MemberDirectory {
  private final NodeConfig config;

  /** Of all current and former members that this node knows. */
  private final Map<Integer, String> names = new HashMap<>();

  /** By id, in their order. */
  private final Map<Integer, Member> members = new LinkedHashMap<>();

  /** By id: members of a later configuration than this node's, which have dialed it. */
  private final Map<Integer, Endpoint> laterMembers = new LinkedHashMap<>();

  private ClusterConfig clusterConfig;

  /** Whether this node was announced, and becomes a member only when somebody says so. */
  private boolean awaitsPromotion;

  /** Whether {@link #checkOwnId} has passed since the members last changed. */
  private boolean ownIdChecked;

  public MemberDirectory(NodeConfig config, ClusterConfig clusterConfig) {
    this.config = config;
    names.putAll(config.firstMembers());
    names.put(config.self().id(), config.self().name());
    update(clusterConfig);
  }

  public void update(ClusterConfig clusterConfig) {
    this.clusterConfig = clusterConfig;
    laterMembers.clear();
    Learner learner = clusterConfig.learner(config.self().id());
    awaitsPromotion = learner != null && learner.awaitsPromotion();
    ownIdChecked = false;
    members.clear();
    for (Member member : clusterConfig.members()) {
      names.put(member.id(), member.name());
      members.put(member.id(), withAddress(member));
    }
  }

  /**
   * A member that knows more of the chain than this node says where it is. While this node was cut
   * off, all others may have moved, and then nobody is left whom it could ask.
   *
   * @param address empty if the chain has none
   * @return whether it was elsewhere so far
   */
  public boolean onMoved(int id, String address) {
    Member member = members.get(id);
    if (member == null || address.isEmpty() || address.equals(member.address())) {
      return false;
    }
    members.put(id, new Member(id, member.name(), address));
    return true;
  }

  /** Whether a node that dials as a member must have become one in a block that this node lacks. */
  public boolean isLaterMember(int id) {
    return id >= clusterConfig.nextId() || clusterConfig.learner(id) != null;
  }

  /**
   * Such a member says where it is. While this node was away, all members that it knows may have
   * been removed, and then only a later one has the blocks.
   */
  public void onLaterMember(int id, Endpoint endpoint) {
    laterMembers.put(id, endpoint);
  }

  /** A member without an address is at the one that the config file has for its name. */
  private Member withAddress(Member member) {
    if (!member.address().isEmpty()) {
      return member;
    }
    Member first =
        config.members().stream()
            .filter(m -> m.name().equals(member.name()))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("no address is known for " + member));
    return new Member(member.id(), member.name(), first.address());
  }

  /** The first members, with the addresses from this node's config file. */
  public ClusterConfig firstConfig() {
    return ClusterConfig.first(config.members());
  }

  /** Whether this node is a member. */
  public boolean isMember() {
    return members.containsKey(config.self().id());
  }

  /**
   * Two nodes may be formatted for the same id. The one that did not become the member must never
   * send a message under that id.
   *
   * @throws IdTakenException when this node is the other one
   */
  public void checkOwnId() throws IdTakenException {
    if (ownIdChecked) {
      return;
    }
    Member self = config.self();
    Member named = otherMember(self.name());
    boolean another = isMember() && !members.get(self.id()).name().equals(self.name());
    boolean anotherThatLeft =
        named != null && role() == MemberRole.REMOVED && named.id() < self.id();
    if (another || anotherThatLeft) {
      throw new IdTakenException(
          (another
                  ? rejectionReason(self.id(), self.name())
                  : "id "
                      + self.id()
                      + " of "
                      + config.clusterName()
                      + " belonged to another node, not to "
                      + self.name())
              + ": both were formatted for it; remove "
              + config.data()
              + ", then "
              + config.remedies().join().formatted(self.name())
              + " to get another");
    }
    ownIdChecked = true;
  }

  /** Why a node with this id and name is not a member; empty when it is one. */
  String rejectionReason(int id, String name) {
    Member member = members.get(id);
    if (member == null) {
      return "node "
          + id
          + (nameOf(id).isEmpty() || id == config.self().id()
              ? " is not one of the other members of "
              : " was removed from ")
          + config.clusterName();
    }
    return member.name().equals(name)
        ? ""
        : "member " + id + " of " + config.clusterName() + " is " + member.name() + ", not " + name;
  }

  /** Why a node that connects as a peer is refused; empty when it is accepted. */
  public String peerRejectionReason(int id, String name) {
    if (!isMember()) {
      return config.self().name() + " is not a member of " + config.clusterName();
    }
    String reason = rejectionReason(id, name);
    return !reason.isEmpty() || id != config.self().id()
        ? reason
        : "node " + id + " is not one of the other members of " + config.clusterName();
  }

  public MemberRole role() {
    if (isMember()) {
      return MemberRole.MEMBER;
    }
    boolean removed = !isLaterMember(config.self().id());
    return removed ? MemberRole.REMOVED : awaitsPromotion ? MemberRole.LEARNER : MemberRole.JOINING;
  }

  /** The response to clients while this node is not a member. */
  public String notMemberMessage() {
    String self = config.self().name();
    return role() == MemberRole.REMOVED
        ? self + " was removed from " + config.clusterName() + "; ask another node"
        : self + " is not a member of " + config.clusterName() + " yet; ask another node";
  }

  public Remedies remedies() {
    return config.remedies();
  }

  /** This node, even if it is not a member. */
  public Member self() {
    return config.self();
  }

  public List<Member> members() {
    return List.copyOf(members.values());
  }

  /** Of the members, lowest first. */
  public List<Integer> ids() {
    return List.copyOf(members.keySet());
  }

  /** All members but this node. */
  public List<Member> others() {
    List<Member> others = new ArrayList<>(members.values());
    others.removeIf(member -> member.id() == config.self().id());
    return others;
  }

  /**
   * Nodes that may have decided blocks: other members, later ones, and those of the config file.
   */
  public List<Endpoint> blockSources() {
    Map<String, Endpoint> sources = new LinkedHashMap<>();
    others().forEach(m -> sources.put(m.address(), Endpoint.parse(m.name(), m.address())));
    laterMembers.values().forEach(later -> sources.putIfAbsent(later.address(), later));
    config.known().forEach(known -> sources.putIfAbsent(known.address(), known));
    sources.remove(config.listen().address());
    return List.copyOf(sources.values());
  }

  /** The peers that this node connects to; none while it is not a member. */
  public Map<Integer, InetSocketAddress> peerAddresses() {
    Map<Integer, InetSocketAddress> peers = new LinkedHashMap<>();
    if (isMember()) {
      others()
          .forEach(member ->
              peers.put(member.id(), Endpoint.parse(member.name(), member.address()).socket()));
    }
    return peers;
  }

  /** The member with an id, or null. */
  public Member member(int id) {
    return members.get(id);
  }

  /** Another member by its name, or null. */
  public Member otherMember(String name) {
    return others().stream().filter(m -> m.name().equals(name)).findFirst().orElse(null);
  }

  /** Id of another member by its name; 0 if unknown. */
  public int idOf(String name) {
    Member other = otherMember(name);
    return other == null ? 0 : other.id();
  }

  /** Name of a current or former member by its id; empty if unknown. */
  public String nameOf(int id) {
    return names.getOrDefault(id, "");
  }
}
