package ariadne.faults.steps;

import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.schedule.FaultTiming;
import java.util.List;
import java.util.Set;

/**
 * The settings of a test that its scenarios and failovers depend on.
 *
 * @param timing its longest fault extends the long cuts, and the wait for an event
 * @param nodes at least three
 * @param hasFixedPrimary whether the target declares that no node replaces its primary
 */
public record PaceSettings(
    long seed,
    FaultLimits limits,
    FaultTiming timing,
    List<String> nodes,
    TestLength length,
    boolean hasFixedPrimary,
    Set<LabAbility> abilities) {}
