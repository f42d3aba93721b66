package ariadne.chaos.image;

import static ariadne.chaos.image.ImageConfig.at;
import static ariadne.chaos.image.ImageConfig.text;

import ariadne.chaos.json.JsonValues;
import ariadne.chaos.lab.LabException;
import ariadne.command.BadInput;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads one image by the protocol of registries. This old class of the JDK has what its successor
 * lacks: a limit for how long a registry may be silent within an answer.
 */
final class Registry {
  private static final int SILENCE_MILLIS = 60_000;
  private static final int MOST_REDIRECTS = 5;
  private static final int MAX_TRIES = 3;
  private static final int MAX_RETRY_SECONDS = 30;

  /** Statuses that a second try may not get. */
  private static final Set<Integer> TRANSIENT = Set.of(408, 429, 500, 502, 503, 504);

  private static final int MOST_BYTES = 1 << 22;

  /** Of what lists the parts of an image, in the forms of OCI and of Docker. */
  private static final String LISTS =
      String.join(
          ", ",
          "application/vnd.oci.image.index.v1+json",
          "application/vnd.docker.distribution.manifest.list.v2+json",
          "application/vnd.oci.image.manifest.v1+json",
          "application/vnd.docker.distribution.manifest.v2+json");

  private static final String OFFLINE =
      "; behind a proxy, set HTTPS_PROXY, or give the file that docker save writes";

  private static final Pattern WORD = Pattern.compile("(\\w+)=\"([^\"]*)\"");

  private final ImageName image;
  private final RegistryLogin login;

  private final ProxyVariables proxies;

  /** The header {@code Authorization} for each host that has asked for one. */
  private final Map<String, String> authorizations = new HashMap<>();

  Registry(ImageName image, RegistryLogin login, ProxyVariables proxies) {
    this.image = image;
    this.login = login;
    this.proxies = proxies;
  }

  /** The list of a tag or digest. */
  byte[] manifest(String version) throws IOException {
    try (InputStream answer = get("manifests/" + version, LISTS).getInputStream()) {
      return answer.readNBytes(MOST_BYTES);
    }
  }

  /** A part of the image by its digest. */
  InputStream part(String digest) throws IOException {
    return get("blobs/" + digest, "*/*").getInputStream();
  }

  /**
   * @throws BadInput if the registry can't be reached or refuses; it says what to do
   */
  private HttpURLConnection get(String path, String types) throws IOException {
    URI address =
        URI.create(
            (image.isLocal() ? "http" : "https")
                + "://"
                + image.address()
                + "/v2/"
                + image.repository()
                + "/"
                + path);
    try {
      HttpURLConnection answer = follow(address, types);

      if (answer.getResponseCode() == HttpURLConnection.HTTP_OK) {
        return answer;
      }
      throw new BadInput(refusal(answer.getResponseCode()));
    } catch (UnknownHostException e) {
      throw new BadInput("--image " + image + ": " + e.getMessage() + " can't be found" + OFFLINE);
    } catch (IOException e) {
      throw new BadInput(
          "--image "
              + image
              + ": "
              + image.address()
              + " can't be reached: "
              + e.getMessage()
              + OFFLINE);
    }
  }

  private String refusal(int status) {
    String name = "--image " + image + ": ";
    return switch (status) {
      case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN ->
          name
              + "there is none, or it is private. If it is yours, log in: docker login "
              + image.host()
              + " (or podman, or skopeo)";
      case HttpURLConnection.HTTP_NOT_FOUND -> name + image.host() + " has no such image";
      case 429 ->
          name
              + image.host()
              + " is rate-limiting requests. Wait, or log in: docker login "
              + image.host();
      default -> name + image.host() + " answers with status " + status;
    };
  }

  /** A registry may be a name in front of another. Each host gets only its own login and token. */
  private HttpURLConnection follow(URI address, String types) throws IOException {
    URI at = address;
    for (int i = 0; i < MOST_REDIRECTS; i++) {
      String host = at.getAuthority();
      HttpURLConnection answer = ask(at, types, authorizations.getOrDefault(host, ""));
      if (answer.getResponseCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
        String basic = login.basic(host.equals(address.getAuthority()) ? image.host() : host);
        authorizations.put(host, logIn(answer.getHeaderField("WWW-Authenticate"), basic));
        answer = ask(at, types, authorizations.get(host));
      }
      String next = answer.getHeaderField("Location");
      if (answer.getResponseCode() / 100 != 3 || next == null) {
        return answer;
      }
      at = requireSafe(at.resolve(next));
    }
    throw new IOException(image.host() + " leads from one address to another");
  }

  /** Repeats a request after a transient error, unless the server asks for a long wait. */
  private HttpURLConnection ask(URI address, String types, String authorization)
      throws IOException {
    for (int tries = 1; ; tries++) {
      HttpURLConnection answer = open(address, types, authorization);
      int seconds = answer.getHeaderFieldInt("Retry-After", tries);
      if (!TRANSIENT.contains(answer.getResponseCode())
          || tries == MAX_TRIES
          || seconds > MAX_RETRY_SECONDS) {
        return answer;
      }
      LabException.sleepOrThrow(Math.max(0, seconds) * 1000L, image.host());
    }
  }

  private HttpURLConnection open(URI address, String types, String authorization)
      throws IOException {
    HttpURLConnection connection = proxies.open(address);
    connection.setInstanceFollowRedirects(false);
    connection.setConnectTimeout(SILENCE_MILLIS);
    connection.setReadTimeout(SILENCE_MILLIS);
    connection.setRequestProperty("Accept", types);
    if (!authorization.isEmpty()) {
      connection.setRequestProperty("Authorization", authorization);
    }
    return connection;
  }

  /** A registry elsewhere can lead to no address without encryption, as those of this machine. */
  private URI requireSafe(URI address) throws IOException {
    if ("https".equals(address.getScheme())
        || image.isLocal() && "http".equals(address.getScheme())) {
      return address;
    }
    throw new IOException(image.host() + " leads to " + address + ", which is not encrypted");
  }

  /** Gets a token from the service that the registry names, or gives name and password. */
  private String logIn(String challenge, String basic) throws IOException {
    if (challenge == null || !challenge.regionMatches(true, 0, "Bearer ", 0, 7)) {
      return basic;
    }
    Map<String, String> words = new HashMap<>();
    Matcher word = WORD.matcher(challenge);
    while (word.find()) {
      words.put(word.group(1), word.group(2));
    }
    URI service =
        requireSafe(
            URI.create(
                words.getOrDefault("realm", "")
                    + "?service="
                    + encoded(words.getOrDefault("service", ""))
                    + "&scope="
                    + encoded(
                        words.getOrDefault(
                            "scope", "repository:" + image.repository() + ":pull"))));
    HttpURLConnection answer = ask(service, "application/json", basic);
    if (answer.getResponseCode() != HttpURLConnection.HTTP_OK) {
      throw new BadInput(refusal(answer.getResponseCode()));
    }
    try (InputStream input = answer.getInputStream()) {
      Object json =
          JsonValues.read(new String(input.readNBytes(MOST_BYTES), StandardCharsets.UTF_8));
      String token = text(at(json, "token"));
      return "Bearer " + (token.isEmpty() ? text(at(json, "access_token")) : token);
    }
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
