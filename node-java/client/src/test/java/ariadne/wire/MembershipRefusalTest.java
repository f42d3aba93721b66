package ariadne.wire;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.Outcome;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MembershipRefusalTest {
  private static Optional<MembershipRefusal> refusal(String why) {
    return new Outcome.Failed<>(
            Outcome.FailureReason.BAD_REQUEST, "n1 refused: " + why, Optional.empty())
        .membershipRefusal();
  }

  @Test
  void eachRefusalIsRecognizedUnlessItIsQuotedOrTheOutcomeIsUnknown() {
    for (MembershipRefusal each : MembershipRefusal.values()) {
      String message = each.message("n4", 2, 3, 4, 5, 6);
      assertThat(refusal(message)).contains(each);
      assertThat(refusal(MembershipRefusal.UNREACHABLE.message("n4", "h:1", message, "start it")))
          .contains(MembershipRefusal.UNREACHABLE);
      assertThat(new Outcome.Indeterminate<>(message, Optional.empty()).membershipRefusal())
          .isEmpty();
    }
  }

  @Test
  void messagesOfEarlierReleasesAreRecognized() {
    assertThat(refusal("n4 is 9 blocks behind: try again when it has caught up"))
        .contains(MembershipRefusal.CATCHING_UP);
    assertThat(refusal("n4 does not respond at h:1 (n4: Connection refused): start it"))
        .contains(MembershipRefusal.UNREACHABLE);
    assertThat(refusal("this node does not lead")).isEmpty();
    assertThat(refusal("n1 did not respond within 1000 ms")).isEmpty();
  }
}
