package ariadne.chaos.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the SSH client with a real sshd. */
@Tag("slow")
@Timeout(60)
final class SshMachineTest {
  @TempDir Path directory;
  private Sshd sshd;

  @BeforeEach
  void start() throws Exception {
    sshd = Sshd.start(Files.createDirectories(directory.resolve("sshd")));
  }

  @AfterEach
  void stop() throws Exception {
    if (sshd != null) {
      sshd.close();
    }
  }

  private static SshMachine machine(InventoryHost host) {
    return new SshMachine(host, Optional.empty());
  }

  private void assertRefused(InventoryHost host, String message) {
    try (SshMachine machine = machine(host)) {
      assertThatThrownBy(() -> machine.run("true"))
          .isExactlyInstanceOf(LabException.class)
          .hasMessageContaining("n1 (")
          .hasMessageContaining(message)
          .message()
          .hasLineCount(1);
    }
  }

  @Test
  void commandsShareOneShellButNoState() {
    try (SshMachine machine = machine(sshd.host())) {
      assertThat(machine.run("id -u")).isEqualTo("0");
      assertThat(machine.run("cd /tmp; x=1; printf '%s\\n\\n' \u00fc; echo b >&2"))
          .isEqualTo("\u00fc\n\nb");
      assertThat(machine.run("pwd; echo $x")).doesNotContain("/tmp", "1");
      assertThat(machine.attempt("exit 3")).isEqualTo(new RootShell.CommandResult(3, ""));
      assertThat(machine.attempt("cat").output()).isEmpty();
      assertThat(machine.run("seq 100000").lines()).hasSize(100_000);
      assertThatThrownBy(() -> machine.run("echo no >&2\nfalse"))
          .hasMessage(
              "n1 (root@127.0.0.1 port " + sshd.port + "): echo no >&2 false: exit code 1, no");
      String shell = machine.run("echo $PPID");
      assertThat(machine.run("echo $PPID")).isEqualTo(shell);
    }
  }

  @Test
  void theNextCommandWorksAfterATimeout() {
    try (SshMachine machine = machine(sshd.host())) {
      assertThatThrownBy(() -> machine.run("sleep 30", 200))
          .isInstanceOf(LabException.class)
          .hasMessageEndingWith("sleep 30: no answer within 200 ms");
      assertThat(machine.run("echo still here")).isEqualTo("still here");
    }
  }

  @Test
  void aBrokenConnectionIsReplaced() throws Exception {
    try (SshMachine machine = machine(sshd.host())) {
      machine.run("true");
      sshd.breakConnections();
      assertThat(machine.run("echo again")).isEqualTo("again");
      sshd.close();
      assertThatThrownBy(() -> machine.run("echo more"))
          .hasMessageContaining("cannot be reached: Connection refused");
      sshd.start();
      assertThat(machine.run("echo more")).isEqualTo("more");
    }
  }

  @Test
  void fetchedFilesAreComplete() throws IOException {
    byte[] bytes = new byte[300_000];
    new Random(1).nextBytes(bytes);
    Path remoteDirectory = Files.createDirectories(directory.resolve("it's/deep"));
    Files.write(remoteDirectory.resolve("bytes"), bytes);
    Files.writeString(directory.resolve("it's/text"), "abcdef");
    try (SshMachine machine = machine(sshd.host())) {
      Files.writeString(directory.resolve("it's/reserve"), "0");
      Path localDirectory = directory.resolve("home");
      machine.fetch(directory.resolve("it's").toString(), localDirectory);
      assertThat(localDirectory.resolve("deep/bytes")).hasBinaryContent(bytes);
      assertThat(localDirectory.toFile().list()).containsExactlyInAnyOrder("deep", "text");
      machine.fetchTail(
          directory.resolve("it's/text").toString(), 4, localDirectory.resolve("tail"));
      assertThat(localDirectory.resolve("tail")).hasContent("ef");
      assertThatThrownBy(() -> machine.fetch("/no/such", localDirectory.resolve("x")))
          .hasMessageContaining("No such file or directory");
      assertThat(localDirectory.resolve("x.tar")).doesNotExist();
    }
  }

  @Test
  void anUnknownHostKeyIsRefused() throws IOException {
    Path empty = Files.createFile(directory.resolve("empty"));
    assertRefused(
        sshd.host(Optional.of(sshd.key), empty),
        "the host key of n1 (root@127.0.0.1 port "
            + sshd.port
            + ") is unknown: "
            + empty
            + " has none for it");
    Path missing = directory.resolve("missing");
    assertRefused(
        sshd.host(Optional.of(sshd.key), missing),
        "can't be checked: there is no known-hosts file " + missing);
  }

  @Test
  void aChangedHostKeyIsRefused() throws Exception {
    Path other = sshd.knownHosts("others", sshd.newKey("other", ""));
    assertRefused(sshd.host(Optional.of(sshd.key), other), "is not the one in " + other);
  }

  @Test
  void anErrorNamesTheKeyThatWasRefused() throws Exception {
    Path otherKey = sshd.newKey("other", "");
    assertRefused(sshd.host(Optional.of(otherKey), sshd.knownHosts), "refuses the key " + otherKey);
  }

  @Test
  void anErrorNamesTheMachineThatCannotBeReached() throws Exception {
    sshd.close();
    assertRefused(sshd.host(), "cannot be reached: Connection refused");
    assertRefused(
        new InventoryHost(
            "n1", "nowhere.invalid", 22, "root", Optional.of(sshd.key), sshd.knownHosts, "", 7001),
        "cannot be reached: the host name is unknown");
  }

  @Test
  void keysOfAnSshAgentWork() throws Exception {
    Path encryptedKey = sshd.newKey("locked", "a passphrase");
    assertRefused(
        sshd.host(Optional.of(encryptedKey), sshd.knownHosts),
        "needs a passphrase; add it to an ssh-agent");
    Path socket = sshd.directory.resolve("agent");
    Process agent =
        new ProcessBuilder("ssh-agent", "-D", "-a", socket.toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      while (!Files.exists(socket)) {
        assertThat(agent.isAlive()).isTrue();
        Thread.sleep(10);
      }
      ProcessBuilder add = new ProcessBuilder("ssh-add", "-q", sshd.key.toString());
      add.environment().put("SSH_AUTH_SOCK", socket.toString());
      assertThat(add.start().waitFor()).isZero();
      for (Optional<Path> key : List.of(Optional.<Path>empty(), Optional.of(encryptedKey))) {
        try (SshMachine machine =
            new SshMachine(sshd.host(key, sshd.knownHosts), Optional.of(socket))) {
          assertThat(machine.run("echo in")).isEqualTo("in");
        }
      }
    } finally {
      agent.destroy();
      agent.waitFor();
    }
    try (SshMachine machine =
        new SshMachine(sshd.host(Optional.empty(), sshd.knownHosts), Optional.of(socket))) {
      assertThatThrownBy(() -> machine.run("true"))
          .isInstanceOf(LabException.class)
          .message()
          .contains(socket.toString())
          .hasLineCount(1);
    }
  }
}
