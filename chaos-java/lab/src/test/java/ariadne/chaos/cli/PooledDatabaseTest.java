package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.chaos.lab.SystemTool;
import ariadne.command.FreePorts;
import ariadne.command.Main;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests PostgreSQL through a PgBouncer in transaction mode, whose sessions others share. */
@Tag("slow")
@Timeout(180)
final class PooledDatabaseTest {
  private static final int SESSIONS = 4;
  private static final Path DRIVER = Path.of("/usr/share/java/postgresql.jar");

  private static final String START =
      """
      initdb -D data -U postgres -A trust --no-sync
      pg_ctl -D data -l log -o "-k $PWD -c listen_addresses= -c deadlock_timeout=20ms" start
      cat >pool.ini <<END
      [databases]
      postgres = host=$PWD user=postgres
      [pgbouncer]
      listen_addr = 127.0.0.1
      listen_port = %d
      unix_socket_dir =
      auth_type = any
      pool_mode = transaction
      default_pool_size = %d
      ignore_startup_parameters = extra_float_digits
      logfile = pool.log
      pidfile = pool.pid
      END
      pgbouncer -d pool.ini
      until pg_isready -h 127.0.0.1 -p %1$d; do sleep 0.1; done
      """;

  /** PgBouncer itself sets the excluded parameters for each client. */
  private static final String SESSION_STATE =
      """
      SELECT name FROM pg_prepared_statements UNION SELECT name FROM pg_settings
      WHERE source = 'session' AND (name, setting) <> ('transaction_isolation', 'read committed')
      AND name NOT IN ('application_name', 'client_encoding', 'DateStyle', 'TimeZone')
      """;

  @TempDir private Path directory;

  @Test
  void everyTransactionHasItsLevelAndNoSessionChanges() throws Exception {
    assumeTrue(
        Stream.of(DRIVER, Path.of("/usr/sbin/pgbouncer"), Path.of("/usr/lib/postgresql"))
            .allMatch(Files::exists),
        "needs postgresql, pgbouncer and libpostgresql-jdbc-java");
    int port = FreePorts.next();
    String url = "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres";
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
    try {
      shell(START.formatted(port, SESSIONS));
      assertThat(sessionState(url)).isEmpty();
      CommandOutput strong = test("postgres://postgres:s3cret@127.0.0.1:" + port, "serializable");
      assertThat(sessionState(url)).isEmpty();
      assertThat(strong.exitCode()).as(strong.toString()).isEqualTo(Main.DONE);
      CommandOutput weak = test(url, "read-committed");
      assertThat(weak.exitCode()).as(weak.toString()).isEqualTo(Main.NOT_DONE);
      assertThat(test(url + "&autosave=always", "serializable").toString())
          .doesNotContain("does not have this level");
    } finally {
      shell("kill $(cat pool.pid) || true; pg_ctl -D data -m immediate stop || true");
    }
  }

  private CommandOutput test(String url, String isolation) {
    return CommandOutput.of(
        "test",
        "--client=" + url,
        "--driver=" + DRIVER,
        "--store=" + directory.resolve("store"),
        "--workload=append",
        "--level=serializable",
        "--isolation=" + isolation,
        "--concurrency=6",
        "--rate=1000",
        "--time-limit=4");
  }

  /** Opens a transaction in every session of the pool at once, and lists what was left there. */
  private static List<String> sessionState(String url) throws Exception {
    List<String> state = new ArrayList<>();
    List<Connection> connections = new ArrayList<>();
    try (URLClassLoader jar = new URLClassLoader(new URL[] {DRIVER.toUri().toURL()})) {
      Driver driver =
          (Driver) jar.loadClass("org.postgresql.Driver").getConstructor().newInstance();
      for (int i = 0; i < SESSIONS; i++) {
        Connection connection =
            driver.connect(
                url + "&prepareThreshold=0&assumeMinServerVersion=9.0", new Properties());
        connections.add(connection);
        connection.setAutoCommit(false);
        ResultSet rows = connection.createStatement().executeQuery(SESSION_STATE);
        while (rows.next()) {
          state.add(rows.getString(1));
        }
      }
      for (Connection connection : connections) {
        connection.rollback();
        connection.close();
      }
    }
    return state;
  }

  /** Both servers refuse to run as root. */
  private void shell(String script) {
    SystemTool.run(
        "/bin/sh",
        "-c",
        """
        cd "$0" && PATH=$(ls -d /usr/lib/postgresql/*/bin | tail -1):/usr/sbin:$PATH
        [ "$(id -u)" != 0 ] || exec setpriv --reuid=65534 --regid=65534 --clear-groups sh -ec "$1"
        exec sh -ec "$1"
        """,
        directory.toString(),
        script);
  }
}
