package ariadne.chain;

import ariadne.kv.HeightSet;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The decided blocks below the log of a running node: in archived segments, in segments whose chain
 * a snapshot replaced, and in {@linkplain CopiedSegment copies} from peers. Consensus never depends
 * on them, and an operator may remove archived files at any time.
 *
 * <p>For one background thread at a time, starting with {@link #refresh}. Methods block on the
 * disk, and may be repeated after a failure. No write uses the disk reserve.
 */
public final class HistoryArchive {
  /**
   * Where the log begins.
   *
   * @param below the height below its first block, and {@code hash} that block's hash
   * @param firstSegment the first that is not compacted
   * @param lastSegment the last that may have blocks up to {@code below}
   */
  public record LogBoundary(long below, Hash hash, int firstSegment, int lastSegment) {}

  /** Files whose block offsets stay in memory, one for each concurrent reader. */
  private static final int MAX_CACHED_FILES = 4;

  private static final String DRAFT = "archive.new";

  private final FileSystem disk;
  private final Path directory;
  private final Path archive;
  private final int member;
  private final Hash genesis;
  private final TreeMap<String, List<BlockRun>> files = new TreeMap<>();
  private final LinkedHashMap<String, SegmentBlocks> cache = new LinkedHashMap<>();
  private final TreeSet<String> damaged = new TreeSet<>();
  private HeightSet removed = HeightSet.EMPTY;

  /** Null after {@link #files} has changed. */
  private HeightSet stored;

  private LogBoundary log;
  private ArchiveIndex saved;

  HistoryArchive(FileSystem disk, Path directory, Identity identity) {
    this.disk = disk;
    this.directory = directory;
    this.archive = directory.resolve(LogLayout.ARCHIVE);
    this.member = identity.member();
    this.genesis = Sha256Hasher.genesis(identity.cluster());
  }

  public HeightSet stored() {
    if (stored == null) {
      stored = BlockRun.heights(files.values().stream().flatMap(List::stream).toList());
    }
    return stored;
  }

  /** Heights that an operator deleted or moved away, or that {@code log=drop} discarded. */
  public HeightSet removed() {
    return removed;
  }

  /** The name of a file in which damage was found. */
  public Optional<String> damagedFile() {
    return damaged.stream().findFirst();
  }

  public long usableBytes() throws IOException {
    return disk.usableBytes(directory);
  }

  /**
   * Notices new and removed files.
   *
   * @param rest called after reading each new file
   */
  public void refresh(LogBoundary now, Runnable rest) throws IOException {
    if (saved == null) {
      saved = loadIndex();
      files.putAll(saved.files());
      removed = saved.removed();
    }
    stored = null;
    if (!now.equals(log)) {
      files.keySet().removeIf(this::isInLog); // Only their beginnings were read.
      log = now;
      files.keySet().removeIf(this::isInLog); // A crash may have undone their compaction.
    }
    TreeSet<String> present = list();
    for (String name : List.copyOf(files.keySet())) {
      if (!present.contains(name)) {
        List<BlockRun> runs = files.remove(name);
        if (!disk.exists(directory.resolve(LogRepair.QUARANTINE).resolve(name))) {
          removed = removed.union(BlockRun.heights(runs));
        }
      }
    }
    cache.keySet().retainAll(files.keySet());
    damaged.retainAll(present);
    scanNewFiles(present, rest);
  }

  /** Compaction moves files meanwhile, so the archive is listed last. */
  private TreeSet<String> list() throws IOException {
    TreeSet<String> names = new TreeSet<>();
    for (int number : LogLayout.segments(disk, directory)) {
      if (number <= log.lastSegment) {
        names.add(segmentName(number));
      }
    }
    for (Path file : disk.exists(archive) ? disk.list(archive) : List.<Path>of()) {
      if (LogLayout.isSegment(file) || CopiedSegment.of(file).isPresent()) {
        names.add(file.getFileName().toString());
      }
    }
    return names;
  }

  /** Newest first, because a segment proves that the last blocks of the one before are decided. */
  private void scanNewFiles(TreeSet<String> present, Runnable rest) {
    Map<Integer, Long> tipsOfAbsentSegments = new TreeMap<>();
    for (String name : present.reversed()) {
      if (!files.containsKey(name)) {
        try {
          long tip = scan(name).previousTip();
          if (tip > 0 && !present.contains(segmentName(number(name) - 1))) {
            tipsOfAbsentSegments.put(number(name) - 1, tip);
          }
        } catch (IOException | ChainException e) {
          damaged.add(name); // The next refresh tries again.
        }
        rest.run();
      }
    }
    // Segments can be removed before they are indexed, for example under an older release.
    tipsOfAbsentSegments.forEach(
        (absent, tip) -> {
          long before =
              runs(name -> number(name) > 0 && number(name) < absent)
                  .mapToLong(BlockRun::last)
                  .max()
                  .orElse(0);
          removed = removed.union(HeightSet.of(before + 1, tip));
        });
  }

  private SegmentBlocks scan(String name) throws IOException, ChainException {
    // A DirectoryReader does not use copies to prove a block of a segment, so neither may this.
    Map<Long, Hash> decided = hashes(other -> (number(other) > 0) == (number(name) > 0));
    long maxHeight = isInLog(name) ? log.below : Long.MAX_VALUE;
    SegmentBlocks found;
    try {
      found = SegmentBlocks.scan(disk, path(name), genesis, decided, maxHeight);
    } catch (NoSuchFileException | EOFException e) { // The node has just archived or closed it.
      found = SegmentBlocks.scan(disk, path(name), genesis, decided, maxHeight);
    }
    files.put(name, found.runs());
    stored = null;
    if (found.damageOffset() >= 0 && !isInLog(name)) { // The log ends with preallocated zeros.
      damaged.add(name);
    } else {
      damaged.remove(name);
    }
    return found;
  }

  private Stream<BlockRun> runs(Predicate<String> ofFile) {
    return files.entrySet().stream()
        .filter(file -> ofFile.test(file.getKey()))
        .flatMap(file -> file.getValue().stream());
  }

  private Map<Long, Hash> hashes(Predicate<String> ofFile) {
    Map<Long, Hash> hashes = new HashMap<>();
    runs(ofFile).forEach(run -> run.addHashes(hashes));
    hashes.put(0L, genesis);
    hashes.put(log.below, log.hash);
    return hashes;
  }

  /** The hash at either end of a gap: of its last block, or of the block below it. */
  public Optional<Hash> hashAtGap(long height) {
    return Optional.ofNullable(hashes(name -> true).get(height));
  }

  /**
   * Reads some blocks from one height towards another, upwards or downwards. Returns them lowest
   * first; none if {@code from} is not stored.
   *
   * @param maxBytes only a single block may exceed it
   */
  public List<Block> read(long from, long to, long maxBytes) throws IOException, ChainException {
    try {
      return readOnce(from, to, maxBytes);
    } catch (IOException e) {
      cache.clear(); // The file was moved, removed or damaged since it was scanned.
      refresh(log, () -> {});
      return readOnce(from, to, maxBytes);
    }
  }

  private List<Block> readOnce(long from, long to, long maxBytes)
      throws IOException, ChainException {
    for (Map.Entry<String, List<BlockRun>> file : files.entrySet()) {
      if (file.getValue().stream().anyMatch(run -> run.contains(from))) {
        String name = file.getKey();
        SegmentBlocks located = cache.containsKey(name) ? cache.get(name) : scan(name);
        cache.putLast(name, located);
        if (cache.size() > MAX_CACHED_FILES) {
          cache.pollFirstEntry();
        }
        List<Block> blocks = located.read(disk, path(name), from, to, maxBytes);
        if (!blocks.isEmpty()) {
          return blocks;
        }
      }
    }
    return List.of();
  }

  /**
   * Stores linked, decided blocks, lowest first. A crash leaves all of them or none.
   *
   * @throws ChainException if they contradict the stored blocks next to them
   */
  public void add(List<Block> blocks) throws IOException, ChainException {
    Block first = blocks.getFirst();
    Block last = blocks.getLast();
    if (!hashAtGap(first.height() - 1).orElse(first.parent()).equals(first.parent())
        || !hashAtGap(last.height()).orElse(last.hash()).equals(last.hash())) {
      throw new ChainException(
          "this node's chain contradicts " + new HeightRange(first.height(), last.height()));
    }
    BlockRun run = new BlockRun(first.height(), last.height(), first.parent(), last.hash());
    String name = CopiedSegment.name(run);
    if (!disk.exists(archive)) {
      disk.createDirectories(archive);
    }
    publish(CopiedSegment.encode(blocks, member, genesis), archive.resolve(name));
    disk.forceDirectory(directory);
    stored = stored().union(BlockRun.heights(List.of(run)));
    files.put(name, List.of(run));
    cache.remove(name);
    damaged.remove(name);
  }

  /** Writes the index if it has changed. */
  public void saveIndex() throws IOException {
    Map<String, List<BlockRun>> complete = new TreeMap<>(files);
    complete.entrySet().removeIf(file -> isInLog(file.getKey()) || file.getValue().isEmpty());
    ArchiveIndex index = new ArchiveIndex(removed, complete);
    if (index.equals(saved)) {
      return;
    } else if (disk.exists(archive)) {
      disk.forceDirectory(archive); // A name that a power cut takes would count as removed.
    }
    publish(StandardCharsets.ISO_8859_1.encode(index.text()), directory.resolve(ArchiveIndex.NAME));
    saved = index;
  }

  private ArchiveIndex loadIndex() throws IOException {
    try (DataFile file = disk.openForReading(directory.resolve(ArchiveIndex.NAME))) {
      int size = Math.toIntExact(file.size());
      ByteBuffer bytes = new ReadBuffer(disk, file, size).tolerateReadErrors().read(0, size, size);
      return ArchiveIndex.parse(StandardCharsets.ISO_8859_1.decode(bytes).toString());
    } catch (NoSuchFileException e) {
      return ArchiveIndex.EMPTY;
    }
  }

  /** Each attempt writes a new file, so a failed fsync is never repeated on the same data. */
  private void publish(ByteBuffer content, Path target) throws IOException {
    Path draft = directory.resolve(DRAFT);
    if (disk.exists(draft)) {
      disk.delete(draft); // After a crash it may be a second name of a published file.
    }
    try (DataFile file = disk.create(draft)) {
      file.write(content, 0);
      file.force();
    } catch (IOException e) {
      if (disk.exists(draft)) {
        disk.delete(draft);
      }
      throw e;
    }
    disk.publish(draft, target);
  }

  private Path path(String name) throws IOException {
    return (disk.exists(directory.resolve(name)) ? directory : archive).resolve(name);
  }

  private boolean isInLog(String name) {
    return log != null && number(name) >= log.firstSegment;
  }

  private String segmentName(int number) {
    return LogLayout.segment(directory, number).getFileName().toString();
  }

  /** The number of a segment; 0 for a copy. */
  private static int number(String name) {
    return name.endsWith(".seg") ? Integer.parseInt(name.substring(0, name.indexOf('.'))) : 0;
  }
}
