package ariadne.disk;

import ariadne.disk.RecordedOperation.PunchHole;
import ariadne.disk.RecordedOperation.SetAttributes;
import ariadne.disk.RecordedOperation.WriteBytes;
import java.io.Serializable;
import java.util.List;

/** What a disk held at first, and every call since. Moment n is the time after n calls. */
public final class DiskTrace implements Serializable {
  private static final long serialVersionUID = 1;

  private final FileRoles roles;
  private final DiskImage base;
  private final List<TraceStep> steps;
  private final List<TracedCall> calls;
  private final boolean hasMappedWrites;

  DiskTrace(DiskImage base, List<TraceStep> steps, FileRoles roles) {
    this.roles = roles;
    this.base = base;
    this.steps = List.copyOf(steps);
    this.calls = steps.stream().map(it -> it.call().with(roles)).toList();
    hasMappedWrites = has(WriteWay.GATHERED);
  }

  public DiskImage base() {
    return base;
  }

  public List<TracedCall> calls() {
    return calls;
  }

  TraceStep step(int index) {
    return steps.get(index);
  }

  public FileRoles roles() {
    return roles;
  }

  public DiskTrace with(FileRoles otherRoles) {
    return new DiskTrace(base, steps, otherRoles);
  }

  /** The paths that were created, linked or renamed to, in that order. */
  public List<String> createdPaths() {
    return calls.stream()
        .map(it -> it.kind() == CallKind.CREATE ? it.path() : it.newPath())
        .filter(it -> !it.isEmpty())
        .distinct()
        .toList();
  }

  /** Whether a file was written through mmap. The disk sees such writes only at their writeback. */
  public boolean hasMappedWrites() {
    return hasMappedWrites;
  }

  /** Tmpfs cannot zero a range, and has O_DIRECT and user attributes only since Linux 6.6. */
  public boolean worksOnTmpfs() {
    return !has(WriteWay.DIRECT)
        && base.entries.values().stream().allMatch(it -> it.attributes().extended().isEmpty())
        && steps.stream()
            .map(TraceStep::effect)
            .noneMatch(it ->
                it instanceof PunchHole
                    || (it instanceof SetAttributes set && !set.attributes().extended().isEmpty()));
  }

  private boolean has(WriteWay way) {
    return steps.stream().anyMatch(it -> it.effect() instanceof WriteBytes w && w.way() == way);
  }
}
