package ariadne.wire;

import ariadne.kv.ClusterConfig;
import ariadne.kv.Learner;
import ariadne.kv.Member;
import java.util.ArrayList;
import java.util.List;

/**
 * A cluster configuration as bytes, in a reconfiguration block and in a snapshot: epoch, next id,
 * number of members, then the id, name and address of each. If there are learners, {@link
 * #LEARNERS_FLAG} is set in the number of members, and they follow in the same way: their number,
 * then the id and address of each, and whether it awaits its promotion.
 */
final class ClusterConfigCodec {
  private static final int NAME_BYTES = WireLimits.NAME_BYTES;
  private static final int ADDRESS_BYTES = WireLimits.ADDRESS_BYTES;

  private static final int LEARNERS_FLAG = 0x80;

  static final int MAX_BYTES =
      4 + 4 + 2 + ClusterConfig.MAX_MEMBERS * (4 + 2 + NAME_BYTES + 2 + ADDRESS_BYTES);

  private ClusterConfigCodec() {}

  static ByteWriter encode(ByteWriter out, ClusterConfig clusterConfig) {
    List<Learner> learners = clusterConfig.learners();
    out.i32(clusterConfig.epoch())
        .i32(clusterConfig.nextId())
        .u8(clusterConfig.members().size() | (learners.isEmpty() ? 0 : LEARNERS_FLAG));
    for (Member member : clusterConfig.members()) {
      out.i32(member.id()).text(member.name(), NAME_BYTES).text(member.address(), ADDRESS_BYTES);
    }
    if (!learners.isEmpty()) {
      out.u8(learners.size());
      for (Learner learner : learners) {
        out.i32(learner.id())
            .text(learner.address(), ADDRESS_BYTES)
            .flag(learner.awaitsPromotion());
      }
    }
    return out;
  }

  static ClusterConfig decode(ByteReader in) throws WireException {
    int epoch = in.natural32();
    int nextId = in.natural32();
    int flagged = in.u8();
    int count = flagged & ~LEARNERS_FLAG;
    ByteReader.check(count <= ClusterConfig.MAX_MEMBERS, "%d members", count);
    List<Member> members = new ArrayList<>();
    int last = 0;
    for (int i = 0; i < count; i++) {
      Member member = new Member(in.i32(), in.text(NAME_BYTES), in.text(ADDRESS_BYTES));
      ByteReader.check(member.id() > last, "member %d after member %d", member.id(), last);
      last = member.id();
      members.add(member);
    }
    List<Learner> learners = flagged == count ? List.of() : decodeLearners(in);
    try {
      return new ClusterConfig(epoch, members, nextId, learners);
    } catch (IllegalArgumentException e) {
      throw WireException.of("no cluster configuration: %s", e.getMessage());
    }
  }

  private static List<Learner> decodeLearners(ByteReader in) throws WireException {
    int count = in.u8();
    ByteReader.check(1 <= count && count <= ClusterConfig.MAX_MEMBERS, "%d learners", count);
    List<Learner> learners = new ArrayList<>();
    int last = 0;
    for (int i = 0; i < count; i++) {
      Learner learner = new Learner(in.i32(), in.text(ADDRESS_BYTES), in.flag());
      ByteReader.check(learner.id() > last, "learner %d after learner %d", learner.id(), last);
      last = learner.id();
      learners.add(learner);
    }
    return learners;
  }
}
