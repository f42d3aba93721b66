package ariadne.chaos.image;

import ariadne.command.BadInput;
import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Connects as {@code HTTPS_PROXY} and {@code NO_PROXY} say, like other container tools. Java itself
 * reads only system properties.
 *
 * @param environment of this process
 */
record ProxyVariables(Map<String, String> environment) {
  private String variable(String name) {
    String upper = environment.getOrDefault(name, "");
    return (upper.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : upper)
        .strip();
  }

  /** The proxy for an address; empty for none. Only a registry on this machine lacks TLS. */
  Optional<URI> proxyFor(URI address) {
    String proxy = variable("HTTPS_PROXY");
    if (proxy.isEmpty() || !"https".equals(address.getScheme()) || isExcluded(address)) {
      return Optional.empty();
    }
    try {
      URI parsed = new URI(proxy.contains("://") ? proxy : "http://" + proxy);
      if (parsed.getHost() != null && parsed.getScheme().equals("http")) {
        return Optional.of(parsed);
      }
    } catch (URISyntaxException e) {
      // Its message may have a password.
    }
    throw new BadInput(
        "HTTPS_PROXY must be [USER:PASSWORD@]HOST:PORT, with the scheme http or none");
  }

  private boolean isExcluded(URI address) {
    String host = address.getHost().toLowerCase(Locale.ROOT);
    String port = ":" + (address.getPort() < 0 ? 443 : address.getPort());
    return Arrays.stream(variable("NO_PROXY").toLowerCase(Locale.ROOT).split("[,\\s]+"))
        .map(name -> name.endsWith(port) ? name.substring(0, name.length() - port.length()) : name)
        .anyMatch(name ->
            name.equals("*") || ("." + host).endsWith("." + name.replaceFirst("^\\*?\\.", "")));
  }

  HttpURLConnection open(URI address) throws IOException {
    URI proxy = proxyFor(address).orElse(null);
    if (proxy == null) {
      return (HttpURLConnection) address.toURL().openConnection();
    }
    InetSocketAddress at =
        InetSocketAddress.createUnresolved(
            proxy.getHost(), proxy.getPort() < 0 ? 80 : proxy.getPort());
    if (proxy.getUserInfo() != null) { // By default Java sends no password to open a tunnel.
      System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
    }
    HttpURLConnection connection =
        (HttpURLConnection) address.toURL().openConnection(new Proxy(Proxy.Type.HTTP, at));
    if (proxy.getUserInfo() != null) {
      connection.setAuthenticator(authenticator(proxy.getUserInfo().split(":", 2)));
    }
    return connection;
  }

  private static Authenticator authenticator(String[] login) {
    return new Authenticator() {
      @Override
      protected PasswordAuthentication getPasswordAuthentication() {
        return getRequestorType() == Authenticator.RequestorType.PROXY
            ? new PasswordAuthentication(login[0], (login.length > 1 ? login[1] : "").toCharArray())
            : null;
      }
    };
  }
}
