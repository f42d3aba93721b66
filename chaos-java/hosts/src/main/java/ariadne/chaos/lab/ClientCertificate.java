package ariadne.chaos.lab;

import java.nio.file.Path;

/**
 * The PEM files on this machine with which clients connect to nodes that use TLS.
 *
 * @param key the private key of the certificate
 * @param authority the CAs that sign the nodes' certificates
 */
public record ClientCertificate(Path certificate, Path key, Path authority) {}
