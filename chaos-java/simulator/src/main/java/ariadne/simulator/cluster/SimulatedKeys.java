package ariadne.simulator.cluster;

import ariadne.kv.ClusterConfig;
import ariadne.kv.Member;
import ariadne.receipt.SigningKey;
import ariadne.receipt.TrustedKeys;
import ariadne.receipt.VerifierKey;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Signing keys that are the same in every run, so that a seed replays. */
final class SimulatedKeys {
  private static final Map<String, SigningKey> KEYS = new ConcurrentHashMap<>();

  private SimulatedKeys() {}

  static SigningKey of(Member member) {
    return KEYS.computeIfAbsent(
        VerifierKey.nameOf(SimulatedMachine.CLUSTER, member), SimulatedKeys::generate);
  }

  static TrustedKeys trusted(ClusterConfig config) {
    List<VerifierKey> keys = config.members().stream().map(each -> of(each).verifier()).toList();
    return new TrustedKeys(SimulatedMachine.CLUSTER, config.epoch(), keys.size() / 2 + 1, keys);
  }

  private static SigningKey generate(String name) {
    try {
      SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
      random.setSeed(name.getBytes(StandardCharsets.UTF_8));
      return SigningKey.generate(name, random);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
