package ariadne.chaos.analysis;

import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.nemesis.FaultLeak;
import ariadne.chaos.nemesis.NemesisEvent;
import java.util.List;
import java.util.Optional;

/**
 * What the lab did and saw during one fault. {@link FaultEffects} derives where it held.
 *
 * @param event with times of the test. Its {@code notReal} says why it could change nothing
 * @param injected as it was planned; empty if it could change nothing
 */
public record OccurredFault(
    NemesisEvent event, Optional<InjectedFault> injected, List<FaultLeak> leaks) {}
