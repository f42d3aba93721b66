package ariadne.chaos.http;

import ariadne.chaos.clients.ClientFactory;
import ariadne.chaos.clients.ClientKind;
import ariadne.chaos.clients.ClientKind.ClientContext;
import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.secrets.Secrets;
import ariadne.command.BadInput;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code --client http} and {@code --client command}. */
public final class HttpOptions implements ClientKind {
  /** The value of {@code --client} with which each request is a command. */
  public static final String COMMAND = "command";

  @Option(
      names = "--read",
      paramLabel = "REQUEST",
      description =
          "The request that reads a key (default: GET /{key}). With --client command, each request"
              + " is a command, such as 'kvctl --server $LAB_ADDRESS get {key}'.")
  private String read;

  @Option(
      names = "--write",
      paramLabel = "REQUEST",
      description =
          "The request that writes a key (default: PUT /{key} {value}). Any request may have"
              + " {lab:client} and {lab:seq}, a client's id and sequence number.")
  private String write;

  @Option(
      names = "--cas",
      paramLabel = "REQUEST",
      description =
          "The compare-and-set request, such as 'PUT /{key}?old={old} {value}' (default:"
              + " none).")
  private String cas;

  @Option(
      names = "--delete",
      paramLabel = "REQUEST",
      description =
          "The request that deletes a key, or none (default: DELETE on the path of --write,"
              + " if that ends in {key}).")
  private String delete;

  @Option(
      names = "--append",
      paramLabel = "REQUEST",
      description =
          "The request that appends to a key's value, such as 'POST /{key} {value}'. With it,"
              + " --pace failover finds updates that are applied twice.")
  private String append;

  @Option(
      names = "--local-read",
      paramLabel = "REQUEST",
      description =
          "The request that reads a node's own copy, such as 'GET /{key}?local'. With it, the"
              + " lab compares the replicas after the test; each must hold all keys.")
  private String localRead;

  @Option(
      names = "--header",
      paramLabel = "'NAME: VALUE'",
      description =
          "A header of every request. Its value is neither printed nor stored. Repeatable.")
  private List<String> headers = List.of();

  @Option(
      names = "--value-at",
      paramLabel = "POINTER",
      description =
          "Where a read's JSON has the value, such as /data/value (default: found before"
              + " the test).")
  private String valueAt;

  @Option(
      names = "--success",
      paramLabel = "REGEX",
      description =
          "What the body of a successful update contains (default: it must resemble the"
              + " successes seen before the test).")
  private String success;

  @Option(
      names = "--failure",
      paramLabel = "REGEX",
      description = "What the body of an error contains, even with status 200.")
  private String failure;

  @Option(
      names = "--refusal",
      paramLabel = "REGEX",
      description =
          "What an error contains only if the update had no effect, such as 'not the leader'.")
  private String refusal;

  @Option(
      names = "--version-at",
      paramLabel = "PLACE",
      description =
          "Compare-and-set by the version that a read has in this header or at this JSON"
              + " pointer, such as ETag. It is sent as {version} of --cas, or else as If-Match.")
  private String versionAt;

  @Option(
      names = "--tls-ca",
      paramLabel = "FILE",
      description = "Use HTTPS, and trust the CA in this PEM file.")
  private Path tlsCa;

  @Option(
      names = "--tls-cert",
      paramLabel = "FILE",
      description = "The client certificate for HTTPS.")
  private Path tlsCert;

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description = "The certificate's private key (default: in the file of --tls-cert).")
  private Path tlsKey;

  @Override
  public String label() {
    return "http";
  }

  @Override
  public boolean isNamedBy(String client) {
    return client.equals(label()) || client.equals(COMMAND);
  }

  @Override
  public ClientFactory factory(String client, ClientContext context) {
    String version = context.setting(versionAt, "version-at", null);
    BadInput.require(
        version == null || version.matches("/.*|[\\w-]+"),
        "--version-at takes a header such as ETag, or a JSON pointer such as /0/ModifyIndex");
    boolean runsCommands = client.equals(COMMAND);
    Function<String, RequestKind> parser =
        runsCommands
            ? text ->
                CommandTemplate.parse(
                    Secrets.reveal("read", text), context.files().apply(Path.of(".")))
            : text -> RequestTemplate.parse(Secrets.reveal(text));
    String readText = context.setting(read, "read", runsCommands ? null : "GET /{key}");
    String writeText = context.setting(write, "write", runsCommands ? null : "PUT /{key} {value}");
    BadInput.require(
        readText != null && writeText != null,
        "--client command needs --read and --write, as in --read 'kvctl --server $LAB_ADDRESS get"
            + " {key}'");
    String casText = context.setting(cas, "cas", version == null ? "" : writeText);
    RequestKind casRequest = casText.isEmpty() ? null : parser.apply(casText);
    BadInput.require(
        version != null || casRequest == null || !casRequest.hasVersion(),
        "--cas has {version}; say by --version-at where a read has it");
    String pointer = context.setting(valueAt, "value-at", null);
    BadInput.require(
        pointer == null || pointer.isEmpty() || pointer.startsWith("/"),
        "--value-at " + pointer + ": a JSON pointer begins with a slash, as in /data/value");
    List<String> given =
        headers.isEmpty() ? context.setting(null, "header", "").lines().toList() : headers;
    RequestKind writeRequest = parser.apply(writeText);
    String deleteText = context.setting(delete, "delete", usualDelete(writeRequest));
    HttpApi api =
        new HttpApi(
            parser.apply(readText),
            writeRequest,
            casRequest,
            optional("--delete", deleteText, parser, "key"),
            optional("--append", context.setting(append, "append", "none"), parser, "key", "value"),
            optional(
                "--local-read", context.setting(localRead, "local-read", "none"), parser, "key"),
            given.stream().map(HttpOptions::header).toList(),
            pointer,
            pattern("--success", context.setting(success, "success", null)),
            pattern("--failure", context.setting(failure, "failure", null)),
            pattern("--refusal", context.setting(refusal, "refusal", null)),
            version);
    TlsFiles tls = tls(context);
    if (runsCommands) {
      checkCommands(api, tls);
    }
    return new HttpClients(api, new HttpPool(tls, false));
  }

  /** On any other path, DELETE might remove more than one key. */
  private static String usualDelete(RequestKind write) {
    return write instanceof RequestTemplate http && http.path().text().matches("[^?#{]*\\{key}")
        ? "DELETE " + http.path().text()
        : "none";
  }

  private static void checkCommands(HttpApi api, TlsFiles tls) {
    BadInput.require(
        api.headers().isEmpty() && tls == null,
        "--header and --tls-ca belong to --client http; give a command its own options");
    rejectVariables("--read", api.read(), "key");
    rejectVariables("--write", api.write(), "key", "value");
    if (api.cas() != null) {
      rejectVariables("--cas", api.cas(), "key", "value", "version");
      if (!api.cas().hasVersion()) {
        rejectVariables("--cas", api.cas(), "old");
      }
    }
    BadInput.require(
        api.read().has("key") && api.write().has("key") && api.write().has("value"),
        "--read takes a command with {key}, and --write one with {key} and {value}");
    BadInput.require(
        api.versionAt() == null
            || (api.versionAt().startsWith("/") && api.cas() != null && api.cas().hasVersion()),
        "with --client command, --version-at takes a JSON pointer, and needs {version} in --cas");
  }

  /** Fails if the request has a shell variable in place of one of these placeholders. */
  private static void rejectVariables(String option, RequestKind request, String... placeholders) {
    for (String name : placeholders) {
      Optional<String> advice = request.has(name) ? Optional.empty() : request.dollarAdvice(name);
      if (advice.isPresent()) {
        throw new BadInput(option + ": " + advice.get());
      }
    }
  }

  /** Parses a request that must have these placeholders. Returns null for "none". */
  private static RequestKind optional(
      String option, String text, Function<String, RequestKind> parser, String... placeholders) {
    if (text.equals("none")) {
      return null;
    }
    String usage =
        option + " takes a request with {" + String.join("} and {", placeholders) + "}, or none";
    BadInput.require(text.contains("{"), usage);
    RequestKind request = parser.apply(text);
    rejectVariables(option, request, placeholders);
    BadInput.require(Stream.of(placeholders).allMatch(request::has), usage);
    return request;
  }

  /** Null for plain HTTP. */
  private TlsFiles tls(ClientContext context) {
    String ca = context.setting(Objects.toString(tlsCa, null), "tls-ca", null);
    String certificate = context.setting(Objects.toString(tlsCert, null), "tls-cert", null);
    String key = context.setting(Objects.toString(tlsKey, null), "tls-key", certificate);
    BadInput.require(key == null || certificate != null, "--tls-key needs --tls-cert");
    BadInput.require(certificate == null || ca != null, "--tls-cert needs --tls-ca");
    TlsFiles files = ca == null ? null : new TlsFiles(ca, certificate, key, context.files());
    if (files != null && !ClientSite.VARIABLE.matcher(ca + certificate + key).find()) {
      var _ = files.load(Map.of()); // Reports a bad file before any node starts.
    }
    return files;
  }

  private static Map.Entry<String, String> header(String text) {
    String[] parts = text.split(":", 2);
    BadInput.require(parts.length == 2, "--header takes 'NAME: VALUE', with the colon");
    Map.Entry<String, String> header =
        Map.entry(parts[0].strip(), Secrets.reveal(parts[1].strip()));
    String name = header.getKey();
    BadInput.require(
        name.matches("[\\w!#$%&'*+.^`|~-]+") && header.getValue().matches("[\\t -~\\x80-\\xff]*"),
        "--header " + name + ": HTTP does not allow a character in this name or value");
    BadInput.require(
        !name.matches("(?i)connection|content-length|expect|upgrade"),
        "--header " + name + ": the lab controls this header; leave it out");
    return header;
  }

  private static Pattern pattern(String option, String regex) {
    try {
      return regex == null ? null : Pattern.compile(Secrets.reveal(regex));
    } catch (PatternSyntaxException e) {
      throw new BadInput(option + " " + regex + ": " + e.getDescription());
    }
  }
}
