package ariadne.etcd;

import ariadne.command.BadInput;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Refuses flags that seem to protect the keys, but leave a way to them open. An http URL is the
 * user's choice to admit everybody who reaches it, as in etcd.
 *
 * <p>The peer port is one such way. Unless it asks for a certificate that no excluded client has,
 * only the cluster's secret protects it, and that follows from the token.
 */
final class ProtectionCheck {
  /** Beyond loopback a token must resist guessing offline, because the handshake confirms it. */
  private static final int MIN_TOKEN_CHARS = 16;

  /** The default token, and the numbered ones that etcd's manual uses. */
  private static final Pattern PUBLIC_TOKEN = Pattern.compile("^etcd-cluster(-\\d{1,3})?");

  private static final String PEER_CERTIFICATES =
      "https peer URLs with --peer-cert-file, --peer-key-file and --peer-trusted-ca-file";

  private static final Logger LOG = LogManager.getLogger(ProtectionCheck.class);

  private ProtectionCheck() {}

  /**
   * Call it before the first start stores the token.
   *
   * @throws BadInput if somebody can reach the keys without the proof that the flags suggest
   */
  static void check(ClusterFlags cluster, ServiceFlags service, TlsFlags tls) {
    HostUrl peerUrl = cluster.listenPeerUrl();
    PemFiles clients = tls.forClients(service.usesHttps());
    PemFiles peers = tls.forPeers(peerUrl.isHttps());
    if (!peerUrl.isHttps() && cluster.advertisesHttps()) {
      throw new BadInput(
          "--initial-cluster or --initial-advertise-peer-urls has an https URL, but this member"
              + " would use no TLS; give it "
              + PEER_CERTIFICATES);
    }
    if (clients.trustedAuthority() == null) {
      checkOpenListeners(service.listenClientUrls(), peerUrl, peers, tls);
    } else if (peers.trustedAuthority() == null) {
      requireSecretToken(cluster, "clients need certificates, but peers do not", PEER_CERTIFICATES);
      if (!peerUrl.isLoopback()) {
        LOG.warn(
            "whoever can intercept peer traffic can read and change it; use {}", PEER_CERTIFICATES);
      }
    } else if (!clients.clientNames().isEmpty() && clients.sharesAuthorityWith(peers)) {
      requireSecretToken(
          cluster,
          "the peer port accepts the certificates that allowed-cn rejects",
          "a --peer-trusted-ca-file that signs no client");
    }
  }

  /** etcd's users and passwords often protect an https URL without a CA. Here nothing would. */
  private static void checkOpenListeners(
      List<HostUrl> clientUrls, HostUrl peerUrl, PemFiles peers, TlsFlags tls) {
    List<HostUrl> remote = clientUrls.stream().filter(url -> !url.isLoopback()).toList();
    if (!remote.isEmpty()) {
      if (remote.stream().allMatch(HostUrl::isHttps) && !tls.admitsAllClients()) {
        throw openListener(remote.getFirst(), "");
      }
    } else if (peerUrl.isHttps()
        && !peerUrl.isLoopback()
        && peers.trustedAuthority() == null
        && !tls.admitsAllPeers()) {
      throw openListener(peerUrl, "peer-");
    }
  }

  private static BadInput openListener(HostUrl url, String prefix) {
    return new BadInput(
        url
            + " would let other machines read and change all keys without a certificate; set"
            + " --%strusted-ca-file, or --%sclient-cert-auth=false to admit everybody"
                .formatted(prefix, prefix));
  }

  private static void requireSecretToken(ClusterFlags cluster, String problem, String remedy) {
    int secretChars = PUBLIC_TOKEN.matcher(cluster.token().strip()).replaceFirst("").length();
    if (secretChars == 0
        || (secretChars < MIN_TOKEN_CHARS && !cluster.listenPeerUrl().isLoopback())) {
      throw new BadInput(
          problem
              + ", and the secret of the peer port follows from an --initial-cluster-token that is"
              + " public or short; give all members "
              + remedy
              + ", or create a new cluster with "
              + MIN_TOKEN_CHARS
              + " or more random characters in ETCD_INITIAL_CLUSTER_TOKEN (a member keeps the"
              + " token of its first start)");
    }
  }
}
