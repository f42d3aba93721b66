package ariadne.chaos.cli;

import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A variant of journal_store.py, and the options with which a user tests it. */
record GeneratedStore(long seed, StoreBug bug, Map<StoreTrait, String> traits) {
  private static final Path PROGRAMS =
      Path.of("src/test/resources/ariadne/chaos/cli").toAbsolutePath();
  private static final int CANDIDATE_SEEDS = 3_000;

  /**
   * Replaces the traits that do not fit the others, such as promises that the store would break.
   */
  GeneratedStore {
    traits = new EnumMap<>(traits);
    String faults = traits.get(StoreTrait.FAULTS);
    String contract = traits.get(StoreTrait.CONTRACT);
    if (faults.matches("silent-power|blackout")) {
      traits.put(StoreTrait.LAB, "namespaces");
    }
    if ((faults.matches("dense|failover") && contract.equals("quorum-all"))
        || (!faults.matches("none|kill") && contract.equals("served"))) {
      traits.put(StoreTrait.CONTRACT, "none");
    }
    if (!traits.get(StoreTrait.PROTOCOL).equals("http")) {
      traits.put(StoreTrait.LOCAL_READ, "no");
    }
    if (traits.get(StoreTrait.PROTOCOL).equals("program")) {
      traits.replace(StoreTrait.ROUTE, "redirect", "forward");
      traits.put(StoreTrait.APPEND_ORDER, "no");
    }
    if (traits.get(StoreTrait.WORKLOAD).equals("register")) {
      traits.put(StoreTrait.APPEND_ORDER, "no");
    }
  }

  /** Two in five stores are correct. */
  static GeneratedStore of(long seed) {
    boolean isCorrect = draw(seed, "correct", List.of(true, true, false, false, false));
    StoreBug bug =
        isCorrect
            ? StoreBug.NONE
            : draw(seed, "bug", Stream.of(StoreBug.values()).skip(1).toList());
    Map<StoreTrait, String> traits = new EnumMap<>(StoreTrait.class);
    for (StoreTrait trait : StoreTrait.values()) {
      traits.put(trait, draw(seed, trait.name(), bug.choices(trait)));
    }
    return new GeneratedStore(seed, bug, traits);
  }

  /** Each name has its own random number, so a new trait leaves the others of a seed unchanged. */
  private static <T> T draw(long seed, String name, List<T> choices) {
    return choices.get(
        new SplittableRandom(seed ^ ((long) name.hashCode() << 32)).nextInt(choices.size()));
  }

  /** A few stores that together have the {@link #features} of all candidates. */
  static List<GeneratedStore> covering() {
    Map<GeneratedStore, Set<String>> missing = new LinkedHashMap<>();
    LongStream.range(0, CANDIDATE_SEEDS)
        .mapToObj(GeneratedStore::of)
        .forEach(it -> missing.put(it, it.features()));
    List<GeneratedStore> chosen = new ArrayList<>();
    while (!missing.isEmpty()) {
      var best =
          Collections.max(missing.entrySet(), Comparator.comparing(it -> it.getValue().size()));
      chosen.add(best.getKey());
      Set<String> covered = Set.copyOf(best.getValue());
      missing.values().forEach(it -> it.removeAll(covered));
      missing.values().removeIf(Set::isEmpty);
    }
    return chosen;
  }

  /** A forbidden bug, or each trait of a correct store; and all pairs of traits. */
  private Set<String> features() {
    List<String> all = traits.entrySet().stream().map(Object::toString).toList();
    Set<String> features = new HashSet<>();
    for (int i = 0; i < all.size(); i++) {
      if (bug == StoreBug.NONE || forbidsBug()) {
        // The index weights a bug like a correct store's traits.
        features.add(bug + " " + (bug == StoreBug.NONE ? all.get(i) : i));
      }
      for (String other : all.subList(0, i)) {
        features.add(other + " " + all.get(i));
      }
    }
    return features;
  }

  /** Simplifies one trait after another, and keeps each change with which the store still fails. */
  GeneratedStore reduced(Predicate<GeneratedStore> fails) {
    GeneratedStore correct = new GeneratedStore(seed, StoreBug.NONE, traits);
    GeneratedStore best = !equals(correct) && fails.test(correct) ? correct : this;
    for (StoreTrait trait : StoreTrait.values()) {
      Map<StoreTrait, String> changed = new EnumMap<>(best.traits);
      changed.put(trait, best.bug.choices(trait).getFirst());
      GeneratedStore simpler = new GeneratedStore(seed, best.bug, changed);
      best = !simpler.equals(best) && fails.test(simpler) ? simpler : best;
    }
    return best;
  }

  boolean has(StoreTrait trait, String pattern) {
    return traits.get(trait).matches(pattern);
  }

  List<String> nodes() {
    return IntStream.rangeClosed(1, Integer.parseInt(traits.get(StoreTrait.NODES)))
        .mapToObj(i -> "n" + i)
        .toList();
  }

  /** The node that gets the scheduled fault, and that has the bug if only one does. */
  String victim() {
    return has(StoreTrait.TOPOLOGY, "moving") ? "n1" : "n2";
  }

  /** Whether the options promise what the bug breaks. */
  boolean forbidsBug() {
    return switch (bug) {
      case NONE -> false;
      case SPLIT_BRAIN, STALE_READ, FALSE_MISMATCH -> !has(StoreTrait.CONTRACT, "may-lag");
      case LOST_TAIL -> !has(StoreTrait.CONTRACT, "may-lose");
      case REORDER -> has(StoreTrait.APPEND_ORDER, "yes");
      case OUTAGE -> has(StoreTrait.CONTRACT, "served");
      // A node that rejects everything looks like the followers of such a store.
      case NO_RECOVERY ->
          !has(StoreTrait.ROUTE, "refuse") || has(StoreTrait.TOPOLOGY, "leaderless");
      default -> true;
    };
  }

  /** Writes the target into the directory, and returns the arguments of the lab. */
  List<String> prepare(Path directory) throws IOException {
    Path target = Files.createDirectories(directory.resolve("generated"));
    Files.createSymbolicLink(target.resolve("start"), PROGRAMS.resolve("journal_store.py"));
    Files.writeString(
        target.resolve("target.properties"),
        (bug == StoreBug.LOGGED_CRASH ? "crash=^panic:\n" : "")
            + (has(StoreTrait.CONTRACT, "may-lose") ? "may-lose=1\n" : ""));
    List<String> words =
        new ArrayList<>(
            List.of(
                "test",
                "--target=" + target,
                "--store=" + directory,
                "--seed=" + seed,
                "--env=BUG=" + bug.label(),
                "--env=VICTIM=" + victim(),
                "--nodes=" + nodes().size(),
                "--concurrency=" + traits.get(StoreTrait.CLIENTS),
                "--lab=" + traits.get(StoreTrait.LAB),
                "--rounds=" + traits.get(StoreTrait.ROUNDS),
                "--rate=240",
                "--start-seconds=5",
                "--workload=register"
                    + (has(StoreTrait.WORKLOAD, "register")
                        ? ""
                        : ":" + traits.get(StoreTrait.WORKLOAD))));
    traits.forEach((trait, value) -> words.add("--env=" + trait + "=" + value));
    words.addAll(faultOptions(directory));
    words.addAll(clientOptions());
    words.addAll(
        switch (traits.get(StoreTrait.CONTRACT)) {
          case "served" -> List.of("--served=50");
          case "quorum-all" -> List.of("--quorum=all", "--served=70");
          case "may-lag" -> List.of("--may-lag=1");
          default -> List.<String>of();
        });
    if (bug == StoreBug.DEAD_CONNECTION) {
      words.add("--needs-restart=never");
    }
    if (has(StoreTrait.APPEND_ORDER, "yes")) {
      words.add("--append-order");
    }
    if (has(StoreTrait.VERBOSE, "yes")) {
      words.add("--verbose");
    }
    if (has(StoreTrait.FAIL_FAST, "yes")) {
      words.add("--fail-fast");
    }
    return words;
  }

  private List<String> faultOptions(Path directory) throws IOException {
    String faults = traits.get(StoreTrait.FAULTS);
    if (faults.equals("none")) {
      return List.of("--time-limit=3", "--nemesis=none");
    } else if (faults.matches("dense|failover")) {
      return List.of(
          "--time-limit=5",
          "--pace=" + faults,
          "--nemesis=partition,kill,pause",
          "--fault-seconds=1-2");
    }
    String others =
        nodes().stream().filter(it -> !it.equals(victim())).collect(Collectors.joining(" "));
    String line =
        switch (faults) {
          case "cut" -> "cut %s / %s for 2.8".formatted(victim(), others);
          case "blackout" -> "power %s for 0.3".formatted(String.join(" ", nodes()));
          case "silent-power" -> "power silent %s for 1".formatted(victim());
          default -> "%s %s for 1".formatted(faults, victim());
        };
    Path file =
        Files.writeString(directory.resolve("faults"), "ariadne schedule 1\n1 " + line + "\n");
    return List.of("--time-limit=" + (faults.equals("cut") ? 4 : 3), "--schedule=" + file);
  }

  private List<String> clientOptions() {
    if (has(StoreTrait.PROTOCOL, "redis")) {
      return List.of("--client=redis");
    } else if (has(StoreTrait.PROTOCOL, "program")) {
      return List.of(
          "--client=python3 -S "
              + ShellQuotes.quote(PROGRAMS.resolve("journal_protocols.py").toString()));
    }
    List<String> words =
        new ArrayList<>(
            List.of(
                "--client=http",
                "--cas=PUT /{key}?old={old} {value}",
                "--append=POST /{key} {value}"));
    if (has(StoreTrait.DIALECT, "acks")) {
      words.add("--success=\"acks\":[23]");
    }
    if (has(StoreTrait.LOCAL_READ, "yes")) {
      words.add("--local-read=GET /{key}?local");
    }
    return words;
  }

  /** Names only the traits that are not the simplest. */
  @Override
  public String toString() {
    return "seed "
        + seed
        + ", bug "
        + bug.label()
        + ", "
        + traits.entrySet().stream()
            .filter(it -> !it.getValue().equals(it.getKey().choices().getFirst()))
            .toList();
  }
}
