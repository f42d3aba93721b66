package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.plan.Target.TieredTarget;
import ariadne.chaos.plan.TestSpec;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store between two nodes that serve no clients: a worker without a port, and a web server. */
@Isolated
final class RolesTest {
  @TempDir private Path folder;

  @BeforeEach
  void writeTarget() throws IOException {
    program("start", "env | grep ^LAB_; exec sleep 600");
    program("start.db", "exec " + ScheduledRun.CORRECT_STORE + ScheduledRun.NODE_OPTIONS);
    program("start.web-ui", "exec python3 -m http.server -d $LAB_DATA -b $LAB_IP 8000");
    declare("");
  }

  private void program(String name, String text) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + text + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private void declare(String lines) throws IOException {
    Files.writeString(
        folder.resolve("target.properties"),
        "client=http\nroles=worker,db,web-ui\nclients=db\nport.db=7100\nport.web-ui=8000\n"
            + lines);
  }

  private TestSpec resolve(String... options) {
    List<String> words = new ArrayList<>(List.of(options));
    words.add("--target=" + folder);
    return TestOptions.parse(words).resolve();
  }

  @Test
  void aCommandKeepsItsAimsWhenAHuntVariesTheShapes() {
    TestSpec test = resolve("--nemesis=clock:db,disk:full+worker,kill");

    assertThat(test.aimedNemeses())
        .containsExactly("clock:db+jump+drift", "disk:worker+full", "kill");
    assertThat(TestOptions.parse(test.arguments()).resolve().choices()).isEqualTo(test.choices());
    assertThat(test.with(it -> it.nemeses = List.of("disk:slow")).command())
        .contains("--nemesis disk:worker+slow ");
  }

  @ParameterizedTest
  @CsvSource({
    "3, clock, true",
    "3, 'clock,kill:worker', false",
    "2, clock, false",
    "2, kill, true"
  })
  void leasesAreLeftOutIfClockFaultsCannotSpareAMajority(int size, String faults, boolean hasLease)
      throws IOException {
    declare("roles=worker,db:" + size + ",web-ui");
    TestSpec test = resolve("--workload=any", "--nemesis=" + faults);

    assertThat(test.workloads().contains("lease")).isEqualTo(hasLease);
    assertThat(test.workloads()).allMatch(it -> !test.withWorkload(it).choices().isEmpty());
  }

  @Test
  void clientsDefaultToTheRolesThatHaveAPort() throws IOException {
    Files.writeString(
        folder.resolve("target.properties"), "client=http\nroles=worker:2,db\nport.db=1");
    TestSpec test = resolve();

    assertThat(test.nodes()).isEqualTo(3);
    assertThat(test.target().folder().roles().clientNodes()).containsExactly("n3");
    assertThat(((TieredTarget) test.target()).portless()).containsExactly("worker");
  }

  @Test
  void aTargetWithoutAClientSpeaksHttp() throws IOException {
    Files.writeString(folder.resolve("target.properties"), "read=GET /get?key={key}");
    TestSpec test = resolve();
    assertThat(test.program().clients().isLightweight()).isTrue();
  }

  @Test
  void eachRoleHasItsOwnImagePatternAndPlaceInTheOrder() throws IOException {
    declare("image.worker=jobs:1\narguments.worker=-q a\ncrash.db=E\\d\nstart-order=web-ui,n1");
    TestSpec test = resolve();

    assertThat(test.target().images())
        .singleElement()
        .satisfies(it -> assertThat(it.arguments()).containsExactly("-q", "a"));
    assertThat(test.contract().ofNode("n2").crash().orElseThrow().pattern()).isEqualTo("E\\d");
    assertThat(test.contract().ofNode("n1").crash()).isEmpty();
    assertThat(test.program().startOrder()).containsExactly("n3", "n1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crash-test                       |               | crash-test does not support
          test --pace=failover             |               | --pace failover does not support
          test --lab=ssh                   |               | --lab ssh does not support
          test --lab=proxy                 |               | roles needs --lab namespaces
          try --lab=proxy                  |               | roles needs --lab namespaces
          test --ports=1,2,3               |               | --ports does not support
          test --image=redis               |               | set image.ROLE
          test --port=80                   |               | set port.ROLE
          test --nodes=5                   |               | roles in target.properties has 3
          try --nodes=1                    |               | roles in target.properties has 3
          test --nemesis=corruption        |               | a role of at least 3 nodes
          hunt                             | hunt-faults=corruption | a role of at least 3 nodes
          test --nemesis=membership        |               | a role of at least 2 nodes
          test --spare-majority            |               | a role of at least 3 nodes
          test --nemesis=kill:cache        |               | the roles are worker, db, web-ui
          test                             | nodes=5       | nodes differs from the 3 nodes
          test                             | port.cache=1  | the roles are worker, db, web-ui
          test                             | served.db=90  | only these can name a role
          test                             | quorum.db=2   | quorum.db 2: more than
          test                             | image.db=x    | both start.db and image.db
          test                             | maintain=db   | db is the name of a task
          test                             | arguments.db=x | arguments.db needs an image
          """)
  void whatRolesDoNotSupportIsRefused(String command, String line, String message)
      throws IOException {
    declare(line == null ? "" : line);
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.add("--target=" + folder);
    CommandOutput output = CommandOutput.of(words.toArray(String[]::new));

    assertThat(output.err().replaceAll("\\s+", " ")).contains(message);
    assertThat(output.exitCode()).isEqualTo(254);
  }

  @ParameterizedTest
  @CsvSource({"port.db=1", "clients=db", "may-lose.db=all"})
  void suffixesNeedRoles(String line) throws IOException {
    Files.writeString(folder.resolve("target.properties"), line);

    assertThat(CommandOutput.of("test", "--target=" + folder).err()).contains("needs roles=");
  }

  private ScheduledRun run(String faults, String... options) throws IOException {
    ScheduledRun.assumeFaultyDisks();
    List<String> words = new ArrayList<>(List.of(options));
    words.addAll(List.of("--nodes=3", "--target=" + folder, "--start-seconds=8"));
    return ScheduledRun.of(folder, faults, 4, words.toArray(String[]::new));
  }

  @Tag("slow")
  @Test
  void clientsReachOnlyTheirRoleAndEachRoleComesBack() throws IOException {
    ScheduledRun run = run("1 kill n1 n3 for 1\n1 client-reset n2 for 1");

    assertThat(run.exitCode()).isZero();
    assertThat(run.history())
        .filteredOn(op -> op.type() != OpType.INVOKE && op.process() instanceof Number)
        .extracting(Op::node)
        .containsOnly("n2");
    assertThat(Files.readString(run.results()))
        .contains("n1 and n3 (worker, web-ui)", ":client-reset")
        .doesNotContain(":not-real");
    assertThat(Files.readAllLines(run.nodeLog()))
        .contains("LAB_ROLE=worker", "LAB_IPS_WEB_UI=10.77.0.13", "LAB_PEERS_DB=n2=10.77.0.12:7100")
        .filteredOn("LAB_NODES_WORKER=n1"::equals)
        .hasSize(2);
  }

  @Tag("slow")
  @Test
  void aFailedCalibrationAsksNoRoleWithoutClients() throws IOException {
    declare("delete=PATCH /{key}");
    ScheduledRun run = run("1 pause n1 for 1", "--workload=register:deletes");

    assertThat(run.results()).content().contains("testing without delete");
    assertThat(run.folder().resolve("n3/node.log")).content().doesNotContain("HTTP/1.1");
  }

  @Tag("slow")
  @Test
  void aRoleThatHangsSilentlyIsRestartedAfterTheNodesThatWaitForIt() throws IOException {
    program("start", "rm -f $LAB_SHARED/hangs; exec sleep 600");
    program("start.web-ui", "mkdir $LAB_DATA/ran || touch $LAB_SHARED/hangs; exec sleep 600");
    program(
        "start.db",
        "while [ -e $LAB_SHARED/hangs ]; do sleep 0.5; done\n"
            + ScheduledRun.CORRECT_STORE
            + ScheduledRun.NODE_OPTIONS
            + " & store=$!\n"
            + "while sleep 0.5; do\n"
            + "  if [ -e $LAB_SHARED/hangs ]; then kill -STOP $store; else kill -CONT $store; fi\n"
            + "done");
    program("ready.db", "[ ! -e $LAB_SHARED/hangs ]");
    program("ready.web-ui", "true");
    declare("needs-restart.worker=kill\nport.web-ui=none");
    ScheduledRun run = run("1 kill n3 for 1");

    assertThat(Files.readString(run.results()))
        .contains("n2 (db) recovered only when the lab restarted n1 (worker)");
    assertThat(run.exitCode()).isZero();
  }
}
