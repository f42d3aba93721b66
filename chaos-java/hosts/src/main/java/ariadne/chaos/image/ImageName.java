package ariadne.chaos.image;

import ariadne.command.BadInput;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an image in a registry, as users of Docker write it.
 *
 * @param host with its port, if the name has one
 * @param repository as {@code library/redis}
 * @param version a tag, or the digest of exactly one image
 */
record ImageName(String host, String repository, String version) {
  /** What a name means that says no registry. */
  private static final String DEFAULT_HOST = "docker.io";

  private static final String PART = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
  private static final Pattern NAME =
      Pattern.compile(
          "(?:(localhost|[\\w-]+(?=[.:])[\\w.-]*|\\[[0-9a-f:]+])(:\\d{1,5})?/)?"
              + ("(" + PART + "(?:/" + PART + ")*)")
              + "(?::(\\w[\\w.-]{0,127}))?(?:@(sha256:[0-9a-f]{64}))?");

  /**
   * Reads a name.
   *
   * @throws BadInput if it is none
   */
  static ImageName parse(String text) {
    Matcher name = NAME.matcher(text);
    if (!name.matches()) {
      throw new BadInput(
          "--image "
              + text
              + ": neither a file, a folder with an index.json, nor a name such as redis:8");
    }
    String port = name.group(2) == null ? "" : name.group(2);
    String host = name.group(1) == null ? DEFAULT_HOST : name.group(1) + port;
    String repository = name.group(3);
    String tag = name.group(4) == null ? "latest" : name.group(4);
    return new ImageName(
        host,
        host.equals(DEFAULT_HOST) && !repository.contains("/")
            ? "library/" + repository
            : repository,
        name.group(5) == null ? tag : name.group(5));
  }

  private boolean isDigest() {
    return version.startsWith("sha256:");
  }

  /** Where the registry listens; only one is called otherwise than it is reached. */
  String address() {
    return host.equals(DEFAULT_HOST) ? "registry-1." + host : host;
  }

  /** Without encryption only this machine itself is asked. */
  boolean isLocal() {
    return host.matches("(?:localhost|127(?:\\.\\d+){3}|\\[::1])(?::\\d+)?");
  }

  /** A name for a file, which no other image has. */
  String file() {
    return (host + "/" + repository + (isDigest() ? "@" : ":") + version).replace("/", "%2F");
  }

  @Override
  public String toString() {
    return host + "/" + repository + (isDigest() ? "@" : ":") + version;
  }
}
