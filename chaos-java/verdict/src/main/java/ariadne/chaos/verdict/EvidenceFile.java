package ariadne.chaos.verdict;

import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.evidence.Evidence;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.checker.edn.Keyword;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The file {@code evidence.edn}: both arguments of {@link Judge#findings}, to judge a test again.
 */
public record EvidenceFile(Evidence evidence, Contract contract) {
  public static final String NAME = "evidence.edn";

  private static final long FORMAT = 1;

  /** The layout of the file. */
  public record StoredEvidence(long format, List<StoredKey> contract, Evidence evidence) {}

  /** A declaration of the contract. */
  public record StoredKey(String key, String value) {

    public static List<StoredKey> of(Contract contract) {
      return contract.keys().entrySet().stream()
          .map(it -> new StoredKey(it.getKey(), it.getValue()))
          .toList();
    }

    /**
     * @throws IllegalArgumentException if a declaration is malformed
     */
    public static Contract contract(List<StoredKey> declared) {
      Map<String, String> keys = new TreeMap<>();
      declared.forEach(it -> keys.put(it.key(), it.value()));
      return Contract.of(keys);
    }
  }

  public String text() {
    List<StoredKey> keys = StoredKey.of(contract);
    return Edn.pretty(EdnRecords.toEdn(new StoredEvidence(FORMAT, keys, evidence))) + "\n";
  }

  /**
   * Reads what {@link #text} wrote.
   *
   * @throws IllegalArgumentException if it is malformed or has another format
   */
  public static EvidenceFile parse(String text) {
    Object edn;
    try {
      edn = Edn.parse(text);
    } catch (EdnException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    if (!(edn instanceof Map<?, ?> map)
        || !Long.valueOf(FORMAT).equals(map.get(Keyword.of("format")))) {
      throw new IllegalArgumentException("this is not evidence of :format " + FORMAT);
    }
    StoredEvidence stored = EdnRecords.fromEdn(StoredEvidence.class, edn);
    return new EvidenceFile(stored.evidence(), StoredKey.contract(stored.contract()));
  }
}
