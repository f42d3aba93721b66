package ariadne.chaos.verdict;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.evidence.Evidence;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.checker.edn.Keyword;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The file {@code evidence.edn} of releases up to 0.8: both arguments of {@link Judge#findings}.
 * Its probes lack what the rules of recovery need, so it is read without them.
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

  /**
   * Reads the text of the file.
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
    EdnMap file = new EdnMap(map);
    EdnMap evidence =
        file.nested("evidence").with("recovery", EdnRecords.toEdn(RecoveryEvidence.NONE));
    StoredEvidence stored =
        EdnRecords.fromEdn(StoredEvidence.class, file.with("evidence", evidence.map()).map());
    return new EvidenceFile(stored.evidence(), StoredKey.contract(stored.contract()));
  }
}
