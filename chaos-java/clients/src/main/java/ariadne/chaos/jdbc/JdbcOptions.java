package ariadne.chaos.jdbc;

import ariadne.chaos.clients.ClientFactory;
import ariadne.chaos.clients.ClientKind;
import ariadne.chaos.clients.ClientKind.ClientContext;
import ariadne.chaos.clients.ClientSite;
import ariadne.command.BadInput;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options of {@code --client jdbc:...}. */
public final class JdbcOptions implements ClientKind {
  public static final String SCHEME = "jdbc:";

  private static final Pattern NODE_ADDRESS =
      Pattern.compile("\\$\\{?LAB_(ADDRESS|IP|IPS(_\\w+)?|LISTEN)\\b");

  @Option(
      names = "--driver",
      paramLabel = "JAR",
      description =
          "A jar of the driver. Repeatable (default: fetched with Maven, for derby, duckdb,"
              + " h2, hsqldb, mariadb, mysql, postgresql and sqlite).")
  private List<Path> jars = List.of();

  @Option(
      names = "--isolation",
      paramLabel = "LEVEL",
      description =
          "The isolation level of the connections: read-uncommitted, read-committed,"
              + " repeatable-read, snapshot or serializable (default: the one that should satisfy"
              + " --level).")
  private String isolation;

  /** The name of the database in its URL, such as {@code postgresql}. */
  public static String subprotocol(String url) {
    String name = JdbcUrl.of(url).text().substring(SCHEME.length()).split(":", 2)[0];
    BadInput.require(
        name.matches("[\\w.+-]+"),
        "--client: a JDBC URL looks like jdbc:postgresql://HOST/DATABASE");
    return name;
  }

  @Override
  public String label() {
    return SCHEME + "...";
  }

  @Override
  public boolean isNamedBy(String client) {
    return client.matches("(?s)\\w+(\\+\\w+)?:.*");
  }

  @Override
  public ClientFactory factory(String url, ClientContext context) {
    JdbcUrl parsed = JdbcUrl.of(url);
    BadInput.require(
        context.startsNodes() == NODE_ADDRESS.matcher(url).find(),
        context.startsNodes()
            ? "--client: the URL must name its node by $LAB_ADDRESS or $LAB_IP; put it in single"
                + " quotes"
            : "--client: the URL names a node of the lab, which needs --start, --target or"
                + " --image");
    // A target's driver and level belong to its own URL.
    boolean isOfTarget = url.equals(context.setting(null, "client", ""));
    String level = isOfTarget ? context.setting(isolation, "isolation", null) : isolation;
    List<Path> driver =
        jars.isEmpty() && isOfTarget
            ? context
                .setting(null, "driver", "")
                .lines()
                .map(it -> Path.of(ClientSite.expanded(it, context.environment())))
                .toList()
            : jars;
    return new JdbcClients(
        parsed,
        new JdbcDriver(parsed.text(), driver, context.cache().resolve("jdbc")),
        new SqlSetup(
            level == null
                ? SqlIsolation.forChecking(context.level())
                : List.of(SqlIsolation.named(level)),
            level != null,
            context.startsNodes()));
  }
}
