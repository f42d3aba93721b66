package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.Main;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of an SQL database that the lab has not started: H2, in this process. */
final class RunningDatabaseTest {
  private static final String PASSWORD = "c0rrect&h0rse";
  private static final String URL = "jdbc:h2:mem:running;USER=sa;PASSWORD=";

  @TempDir private Path store;

  private Connection owner;

  @BeforeEach
  void start() throws SQLException {
    owner = DriverManager.getConnection(URL + PASSWORD);
    owner.createStatement().execute("CREATE TABLE ariadne_lab AS SELECT 7 AS k");
  }

  @AfterEach
  void onlyItsOwnTableIsLeft() throws SQLException {
    try (Connection connection = owner;
        ResultSet tables =
            connection
                .createStatement()
                .executeQuery(
                    "SELECT LISTAGG(table_name), (SELECT k FROM ariadne_lab) FROM"
                        + " information_schema.tables WHERE table_schema = 'PUBLIC'")) {
      assertThat(tables.next()).isTrue();
      assertThat(tables.getString(1) + " " + tables.getInt(2)).isEqualTo("ARIADNE_LAB 7");
    }
  }

  private CommandOutput test(String password, String... options) {
    List<String> words =
        new ArrayList<>(
            List.of(
                "test",
                "--client=" + URL + password,
                "--store=" + store,
                "--time-limit=1",
                "--concurrency=2"));
    words.addAll(List.of(options));
    return CommandOutput.of(words.toArray(String[]::new));
  }

  @Test
  void itIsTestedByItsUrlAndThePasswordIsNowhere() throws IOException {
    CommandOutput output = test(PASSWORD, "--workload=append", "--level=read-committed");
    assertThat(output.exitCode()).as(output.out() + output.err()).isEqualTo(Main.DONE);
    assertThat(output.out())
        .containsIgnoringWhitespaces("isolation level read-committed")
        .doesNotContain(PASSWORD.split("&"));
    try (Stream<Path> files = Files.walk(store)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(file).content(StandardCharsets.ISO_8859_1).doesNotContain(PASSWORD.split("&"));
      }
    }
    assertThat(store.resolve("latest/test.edn")).content().contains("${ARIADNE_SECRET_PASSWORD");
  }

  @Test
  void everyWorkloadOfTheClientAnswersRightly() {
    CommandOutput output = CommandOutput.of("try", "--client=" + URL + PASSWORD);
    assertThat(output.exitCode()).as(output.out()).isEqualTo(Main.DONE);
    assertThat(output.out()).contains("register, set, counter, append, wr, bank");
  }

  @Test
  void aWrongPasswordIsRefusedAtOnce() {
    CommandOutput output = test("wr0ng-horse");
    assertThat(output.exitCode()).isEqualTo(Main.BAD_INPUT);
    assertThat(output.err()).contains("can't use the database: 28000").doesNotContain("wr0ng");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --nemesis=kill     | --nemesis must be none
          --nodes=3          | only connects to a database that is already running
          --isolation=strong | known are: read-uncommitted
          --driver=none.jar  | there is no file none.jar
          --header=a: b      | --header belongs to --client http
          --start=true       | the URL must name its node by $LAB_ADDRESS
          """)
  void whatNeedsNodesOrAnotherClientIsRefused(String option, String message) {
    assertThat(test(PASSWORD, option).err()).contains(message);
  }

  @Test
  void itIsNotCrashed() {
    assertThat(CommandOutput.of("crash-test", "--client=" + URL + PASSWORD).err())
        .contains("only crash a database that it starts itself");
  }
}
