package ariadne.settings;

import ariadne.command.BadInput;
import ariadne.transport.CertificateFiles;
import ariadne.transport.TlsSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Properties;

/** The {@code tls.} settings of nodes and clients. Null stands for no TLS throughout. */
final class TlsProperties {
  private static final String CERTIFICATE = "tls.cert";
  private static final String KEY = "tls.key";
  private static final String AUTHORITY = "tls.ca";

  private TlsProperties() {}

  /** Any key that starts with "tls." turns TLS on, so that a typo can't leave it off. */
  static CertificateFiles parse(Properties properties, Path directory) {
    if (properties.stringPropertyNames().stream().noneMatch(key -> key.startsWith("tls."))) {
      return null;
    }
    return new CertificateFiles(
        path(properties, CERTIFICATE, directory),
        path(properties, KEY, directory),
        path(properties, AUTHORITY, directory));
  }

  private static Path path(Properties properties, String key, Path directory) {
    String value = properties.getProperty(key, "").trim();
    if (value.isEmpty()) {
      throw new BadInput("TLS needs tls.cert, tls.key and tls.ca, but " + key + " is missing");
    }
    try {
      return directory.resolve(value);
    } catch (InvalidPathException e) {
      throw new BadInput(key + " is not a valid path: " + e.getReason());
    }
  }

  /** Paths inside the directory are written as relative ones, so that it can be moved. */
  static List<String> lines(CertificateFiles files, Path directory) {
    return files == null
        ? List.of()
        : List.of(
            line(CERTIFICATE, files.certificate(), directory),
            line(KEY, files.key(), directory),
            line(AUTHORITY, files.authority(), directory));
  }

  private static String line(String key, Path file, Path directory) {
    Path absolute = file.toAbsolutePath();
    return key + "=" + (absolute.startsWith(directory) ? directory.relativize(absolute) : absolute);
  }

  static TlsSettings read(CertificateFiles files) {
    if (files == null) {
      return null;
    }
    requireReadable(CERTIFICATE, files.certificate());
    requireReadable(KEY, files.key());
    requireReadable(AUTHORITY, files.authority());
    try {
      return files.settings();
    } catch (IOException | GeneralSecurityException e) {
      throw new BadInput("can't use the certificates: " + e.getMessage());
    }
  }

  private static void requireReadable(String key, Path file) {
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      throw new BadInput("can't read " + key + "=" + file + "; check its path and permissions");
    }
  }
}
