package ariadne.audit;

import ariadne.chain.HeightRange;
import java.util.List;

/**
 * The part of a chain that was read.
 *
 * @param ranges the blocks that were read, lowest first
 * @param gaps the other heights from 1 to the head
 */
public record ChainCoverage(
    String cluster,
    BlockId head,
    List<HeightRange> ranges,
    List<HeightRange> gaps,
    long transactions) {}
