package ariadne.chaos.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.verdict.FindingText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Feeds a unit with the output of systemctl and journalctl. */
final class SystemdUnitTest {
  private final FakeSystemdMachine machine = new FakeSystemdMachine("n1", 7001);

  private DeployedProgram program() {
    return new DeployedProgram(
        machine,
        new Deployment(
            "/opt/node", "ariadne", "/opt/node server", Map.of(), Map.of("n1", "10.0.0.1")),
        new DeployedProgram.TestClusterSettings("c", "", 0, Optional.empty()));
  }

  private SystemdUnit unit(boolean expectRestarts) {
    SystemdUnit unit = new SystemdUnit(machine, program(), expectRestarts);
    unit.start();
    return unit;
  }

  @Test
  void eachProcessHasItsOwnPartOfTheLog() {
    SystemdUnit unit = unit(false);
    machine.log += "fatal: the first reason\n";
    machine.running = false;
    unit.start();
    machine.log += "fatal: the second reason\n";
    machine.running = false;
    assertThat(unit.runs())
        .extracting(NodeRun::lastLines)
        .containsExactly(List.of("fatal: the first reason"), List.of("fatal: the second reason"));
  }

  @Test
  void aLinkCanHaveACutAndALossAtOnce() {
    Map<String, String> addresses = Map.of("n1", "10.0.0.1", "n2", "10.0.0.2");
    Firewall firewall = new Firewall(machine, addresses);
    firewall.setLoss("n2", 0.25);
    firewall.cut("n2");
    firewall.cut("n2");
    firewall.setLoss("n2", 0.25);
    assertThat(machine.commands).hasSize(2);
    assertThat(machine.commands.getLast())
        .isEqualTo(
            "printf '%s\\n' '*filter'"
                + " '-F ARIADNE-LAB' '-A ARIADNE-LAB -s 10.0.0.2 -j DROP'"
                + " '-A ARIADNE-LAB -s 10.0.0.2 -m statistic --mode random --probability 0.2500"
                + " -j DROP' COMMIT | iptables-restore -w 10 --noflush");
    firewall.heal("n2");
    assertThat(machine.commands.getLast())
        .doesNotContain("10.0.0.2 -j DROP")
        .contains("--probability 0.2500");
    firewall.setLoss("n2", 0);
    assertThat(machine.commands.getLast()).doesNotContain("10.0.0.2");
    firewall.heal("n2");
    firewall.setLoss("n2", 0);
    assertThat(machine.commands).hasSize(4);
  }

  @Test
  void faultsReachAllProcessesOfTheUnit() {
    SystemdUnit unit = unit(false);
    unit.pause();
    unit.resume();
    unit.kill();
    assertThat(machine.commands)
        .filteredOn(command -> command.startsWith("systemctl kill"))
        .hasSize(3)
        .noneMatch(command -> command.contains("--kill-who")); // "all" is the default.
  }

  @Test
  void theNodeIsFormattedOncePerTest() {
    DeployedProgram program = program();
    SystemdUnit unit = new SystemdUnit(machine, program, false);
    unit.start();
    unit.kill();
    unit.start();
    assertThat(machine.commands)
        .filteredOn(command -> command.contains(" format "))
        .containsExactly(
            "runuser -u ariadne -- /opt/node format --config /etc/ariadne/lab.properties");
    unit.prepare();
    program.prepare(Map.of());
    unit.start();
    assertThat(machine.commands).filteredOn(command -> command.contains(" format ")).hasSize(2);
  }

  @Test
  void aKillByTheLabIsNoUnexpectedExit() {
    SystemdUnit unit = unit(false);
    unit.kill();
    assertThat(machine.commands.getLast())
        .startsWith("systemctl kill --signal=KILL ariadne.service");
    assertThat(unit.isRunning()).isFalse();
    assertThat(exits(unit)).isEmpty();
    unit.start();
    assertThat(unit.isRunning()).isTrue();
    assertThat(exits(unit)).isEmpty();
  }

  @Test
  void aCrashIsReportedOnceEvenIfTheLabRestartsTheNode() {
    SystemdUnit unit = unit(false);
    machine.running = false;
    machine.exitState = "Result=exit-code\nExecMainCode=1\nExecMainStatus=3";
    unit.start();
    assertThat(exits(unit)).containsExactly("EXITED code 3");
    machine.running = false;
    machine.exitState = "Result=signal\nExecMainCode=2\nExecMainStatus=9";
    unit.kill();
    assertThat(exits(unit)).hasSize(2).last().asString().startsWith("EXITED SIGKILL");
  }

  @Test
  void aRestartByOthersIsReported() {
    SystemdUnit unit = unit(false);
    machine.invocation++;
    assertThat(exits(unit)).singleElement().asString().startsWith("RESTARTED_BY_OTHERS");
    assertThat(exits(unit)).hasSize(1);
  }

  @Test
  void anExpectedRestartIsOnlyCounted() {
    SystemdUnit unit = unit(true);
    unit.prepare();
    unit.start();
    unit.kill();
    unit.start();
    machine.startsInJournal = 3;
    machine.failuresInJournal = 1;
    machine.running = false;
    assertThat(unit.isRunning()).isFalse();
    machine.running = true;
    machine.invocation++;
    assertThat(exits(unit)).isEmpty();
    assertThat(unit.restartsByOthers()).isEqualTo(1);
    machine.failuresInJournal = 2;
    assertThat(exits(unit)).containsExactly("EXITED an unknown code");
    assertThat(exits(unit)).hasSize(1);
    machine.running = false;
    machine.exitState = "Result=exit-code\nExecMainCode=1\nExecMainStatus=1";
    machine.failuresInJournal = 3;
    assertThat(exits(unit)).hasSize(2);
  }

  private static List<String> exits(SystemdUnit unit) {
    return unit.runs().stream()
        .filter(NodeRun::endedUnasked)
        .map(run -> run.end() + " " + FindingText.ending(run))
        .toList();
  }
}
