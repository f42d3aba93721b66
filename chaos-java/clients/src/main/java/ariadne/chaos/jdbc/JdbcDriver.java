package ariadne.chaos.jdbc;

import ariadne.command.BadInput;
import ariadne.command.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeSet;
import java.util.logging.Level;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the driver of a database: in the user's jars, on the class path, or with Maven. */
final class JdbcDriver {
  private static final Map<String, String> ARTIFACTS =
      Map.of(
          "derby", "org.apache.derby:derby:10.17.1.0",
          "duckdb", "org.duckdb:duckdb_jdbc:2.0.0.1",
          "h2", "com.h2database:h2:2.6.260",
          "hsqldb", "org.hsqldb:hsqldb:2.7.4",
          "mariadb", "org.mariadb.jdbc:mariadb-java-client:4.0.0",
          "mysql", "com.mysql:mysql-connector-j:26.10.0",
          "postgresql", "org.postgresql:postgresql:42.7.15",
          "sqlite", "org.xerial:sqlite-jdbc:3.55.0.0");

  private static final String DERBY_CLIENT = "org.apache.derby:derbyclient:10.17.1.0";

  /** PostgreSQL's driver and its forks, also behind a wrapping driver. */
  private static final Pattern POSTGRESQL_URL =
      Pattern.compile("jdbc:([\\w-]+:)?(postgresql|yugabytedb|edb|redshift):");

  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>ariadne</groupId><artifactId>driver</artifactId><version>1</version>
        <dependencies><dependency>
          <groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>
        </dependency></dependencies>
      </project>
      """;

  private final String subprotocol;

  /** Null if the lab knows no driver for the URL. */
  private final String artifact;

  private final List<Path> given;
  private final Path cache;
  private List<Driver> drivers;

  /**
   * @param given the jars that the user named; may be empty
   */
  JdbcDriver(String url, List<Path> given, Path cache) {
    this.subprotocol = JdbcOptions.subprotocol(url);
    this.artifact = url.startsWith("jdbc:derby://") ? DERBY_CLIENT : ARTIFACTS.get(subprotocol);
    this.given = given;
    this.cache = cache;
  }

  /** Where Maven's jars are kept; empty if the user brings the driver. */
  private Optional<Path> downloaded() {
    return Optional.ofNullable(given.isEmpty() ? artifact : null)
        .map(name -> cache.resolve(name.replace(':', '-')));
  }

  /** Downloads the driver, unless it is there. */
  void fetch(String url) throws IOException, InterruptedException {
    configureDrivers();
    Path directory = downloaded().orElse(null);
    if (directory != null && !Files.exists(directory) && find(load(List.of()), url).isEmpty()) {
      download(directory);
    }
    var _ = driver(url);
  }

  private void download(Path directory) throws IOException, InterruptedException {

    System.err.println("fetching " + artifact + " into " + directory + " ...");
    Path draft = Files.createTempDirectory(Files.createDirectories(cache), "fetch");
    try {
      Files.writeString(draft.resolve("pom.xml"), POM.formatted((Object[]) artifact.split(":")));
      Process maven =
          new ProcessBuilder(
                  "/bin/sh",
                  "-c",
                  "mvn -q -B dependency:copy-dependencies -DincludeScope=runtime"
                      + " -DoutputDirectory=jars")
              .directory(draft.toFile())
              .redirectErrorStream(true)
              .start();
      maven.getOutputStream().close();
      String said = new String(maven.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      BadInput.require(
          maven.waitFor() == 0,
          "Maven can't fetch %s (%s); name its jar with --driver JAR"
              .formatted(
                  artifact,
                  said.lines()
                      .filter(line -> !line.contains("WARNING"))
                      .findFirst()
                      .orElse("")
                      .strip()));
      Files.move(draft.resolve("jars"), directory);
    } catch (FileSystemException e) {
      if (!Files.exists(directory)) { // Else another test was faster.
        throw e;
      }
    } finally {
      FileTrees.delete(draft);
    }
  }

  Connection connect(String url, Properties defaults) throws SQLException {
    Driver driver = driver(url);

    if (POSTGRESQL_URL.matcher(url).lookingAt()) {
      // A pool may share the session. Named statements would stay there and collide with those of
      // other clients, and without a known version the driver sends SET after it connects.
      defaults.setProperty("prepareThreshold", "0");
      defaults.setProperty("assumeMinServerVersion", "9.0");
    }
    return driver.connect(url, defaults);
  }

  private synchronized Driver driver(String url) {
    if (drivers == null) {
      configureDrivers();
      drivers = load(jars());
    }
    return find(drivers, url)
        .orElseThrow(() ->
            new BadInput(
                artifact == null && given.isEmpty()
                    ? "no driver is known for jdbc:"
                        + subprotocol
                        + ", only for "
                        + String.join(", ", new TreeSet<>(ARTIFACTS.keySet()))
                        + "; name its jar with --driver JAR"
                    : "no driver accepts this jdbc:"
                        + subprotocol
                        + " URL; check it, and --driver"));
  }

  /**
   * Drivers log to the terminal or the working directory, and some log the URL with its password.
   * An embedded Derby would look for deadlocks only long after our timeout.
   */
  private static void configureDrivers() {
    java.util.logging.Logger.getLogger("").setLevel(Level.OFF);
    System.setProperty("mariadb.logging.disable", "true");
    System.setProperty("derby.stream.error.method", "java.io.OutputStream.nullOutputStream");
    System.getProperties().putIfAbsent("derby.locks.deadlockTimeout", "0");
  }

  private List<Path> jars() {
    given.forEach(
        jar -> BadInput.require(Files.isRegularFile(jar), "--driver: there is no file " + jar));
    try (Stream<Path> jars =
        downloaded().filter(Files::exists).isPresent()
            ? Files.list(downloaded().orElseThrow())
            : given.stream()) {
      return jars.toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Driver> load(List<Path> jars) {
    try {
      List<URL> urls = new ArrayList<>();
      for (Path jar : jars) {
        urls.add(jar.toUri().toURL());
      }
      ClassLoader loader =
          new URLClassLoader(urls.toArray(URL[]::new), JdbcDriver.class.getClassLoader());
      return ServiceLoader.load(Driver.class, loader).stream()
          .map(ServiceLoader.Provider::get)
          .toList();
    } catch (IOException | ServiceConfigurationError | LinkageError e) {
      throw new BadInput("the driver can't be loaded; does it need another jar? " + e);
    }
  }

  private static Optional<Driver> find(List<Driver> drivers, String url) {
    return drivers.stream().filter(driver -> accepts(driver, url)).findFirst();
  }

  private static boolean accepts(Driver driver, String url) {
    try {
      return driver.acceptsURL(url);
    } catch (SQLException e) {
      return false;
    }
  }
}
