package ariadne.etcd;

import ariadne.command.BadInput;
import ariadne.transport.TlsSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** etcd's flags for TLS. {@link OtherFlags} refuses those that this server can't honour. */
final class TlsFlags {
  @Option(
      names = "--cert-file",
      paramLabel = "FILE",
      description = "TLS certificate presented to clients, in PEM format.")
  private Path certificate;

  @Option(names = "--key-file", paramLabel = "FILE", description = "Private key for --cert-file.")
  private Path key;

  @Option(
      names = "--trusted-ca-file",
      paramLabel = "FILE",
      description = "CA that signs client certificates. If set, every client needs a certificate.")
  private Path trustedAuthority;

  @Option(
      names = "--client-cert-auth",
      arity = "0..1",
      paramLabel = "BOOL",
      fallbackValue = "true",
      description =
          "Accept only clients with a certificate signed by the CA in --trusted-ca-file. Without"
              + " that CA, an https URL beyond loopback needs =false, which admits everybody.")
  private Boolean clientCertificates;

  /** etcd has it in its config file alone. */
  @Option(names = ConfigFile.ALLOWED_NAME, hidden = true)
  private List<String> allowedNames;

  @Option(
      names = "--auto-tls",
      arity = "0..1",
      paramLabel = "BOOL",
      fallbackValue = "true",
      description = "Use TLS for clients, with a self-signed certificate generated at startup.")
  private boolean automatic;

  @Option(
      names = "--peer-cert-file",
      paramLabel = "FILE",
      description = "TLS certificate presented to other members, in PEM format.")
  private Path peerCertificate;

  @Option(
      names = "--peer-key-file",
      paramLabel = "FILE",
      description = "Private key for --peer-cert-file.")
  private Path peerKey;

  @Option(
      names = "--peer-trusted-ca-file",
      paramLabel = "FILE",
      description = "CA that signs peer certificates. If set, every member needs a certificate.")
  private Path peerTrustedAuthority;

  @Option(
      names = "--peer-client-cert-auth",
      arity = "0..1",
      paramLabel = "BOOL",
      fallbackValue = "true",
      description =
          "Accept only members with a certificate signed by the CA in --peer-trusted-ca-file."
              + " Without that CA, =false confirms that an https URL beyond loopback is open.")
  private Boolean peerCertificates;

  @Option(
      names = "--peer-auto-tls",
      arity = "0..1",
      paramLabel = "BOOL",
      fallbackValue = "true",
      description = "Use TLS between members, with self-signed certificates generated at startup.")
  private boolean peerAutomatic;

  @Option(
      names = "--cipher-suites",
      paramLabel = "NAME,...",
      defaultValue = "",
      description = "Cipher suites for TLS 1.2 clients (default: those enabled in the JDK).")
  private String ciphers;

  @Option(
      names = "--tls-min-version",
      paramLabel = "VERSION",
      defaultValue = "TLS1.2",
      description =
          "Minimum TLS version for clients: TLS1.2 or TLS1.3 (default: ${DEFAULT-VALUE}).")
  private String oldestVersion;

  @Option(
      names = "--tls-max-version",
      paramLabel = "VERSION",
      defaultValue = "TLS1.3",
      description = "Maximum TLS version for clients (default: ${DEFAULT-VALUE}).")
  private String newestVersion;

  /**
   * The certificates for clients.
   *
   * @param https whether they are served over https
   */
  PemFiles forClients(boolean https) {
    PemFiles files =
        settings("", certificate, key, trustedAuthority, clientCertificates, automatic);
    checkScheme("client", files, https);
    if (allowedNames != null && trustedAuthority == null) {
      throw new BadInput("allowed-cn needs trusted-ca-file, or it would admit every client");
    }
    return new PemFiles(
        certificate,
        key,
        trustedAuthority,
        automatic,
        TlsLimits.parse(oldestVersion, newestVersion, ciphers),
        allowedNames == null ? List.of() : allowedNames);
  }

  /**
   * How members speak with each other; null for not encrypted.
   *
   * @param https whether their URLs ask for it
   */
  TlsSettings betweenNodes(boolean https) {
    return forPeers(https).betweenNodes();
  }

  PemFiles forPeers(boolean https) {
    PemFiles files =
        settings(
            "peer-",
            peerCertificate,
            peerKey,
            peerTrustedAuthority,
            peerCertificates,
            peerAutomatic);
    checkScheme("peer", files, https);
    if (peerTrustedAuthority != null && peerCertificate == null) {
      throw new BadInput(
          "--peer-trusted-ca-file needs --peer-cert-file: with --peer-auto-tls, members would"
              + " accept any certificate");
    }
    return files;
  }

  /** Whether the user has said that clients need no certificate. */
  boolean admitsAllClients() {
    return Boolean.FALSE.equals(clientCertificates);
  }

  boolean admitsAllPeers() {
    return Boolean.FALSE.equals(peerCertificates);
  }

  /** etcd ignores certificates for http URLs. That would leave open what was to be protected. */
  private static void checkScheme(String whose, PemFiles files, boolean https) {
    if (https && !files.available()) {
      throw new BadInput("the %s URLs are https, which needs a certificate".formatted(whose));
    } else if (!https && (files.available() || files.trustedAuthority() != null)) {
      throw new BadInput(
          "there are certificates, but --listen-%s-urls has no https URL".formatted(whose));
    }
  }

  private static PemFiles settings(
      String prefix, Path certificate, Path key, Path authority, Boolean required, boolean auto) {
    if ((certificate == null) != (key == null)) {
      throw new BadInput("--" + prefix + "cert-file and --" + prefix + "key-file need each other");
    } else if (Boolean.TRUE.equals(required) && authority == null) {
      throw new BadInput(
          "--%sclient-cert-auth needs --%strusted-ca-file".formatted(prefix, prefix));
    }
    for (Path file : new Path[] {certificate, key, authority}) {
      if (file != null && !Files.isReadable(file)) {
        throw new BadInput("can't read " + file);
      }
    }
    return new PemFiles(certificate, key, authority, auto);
  }
}
