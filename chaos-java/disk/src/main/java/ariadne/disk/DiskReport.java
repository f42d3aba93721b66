package ariadne.disk;

/**
 * How a node uses its disk.
 *
 * @param unforcedBytes what a cut would take now, in whole blocks
 * @param forces since the disk was made, failed ones too
 */
public record DiskReport(long unforcedBytes, long forces) {}
