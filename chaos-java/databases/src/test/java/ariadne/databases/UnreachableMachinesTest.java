package ariadne.databases;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.FreePorts;
import ariadne.command.Main;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.KeyPair;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** If machines can't be reached, one line names all of them, and the exit code is 255. */
final class UnreachableMachinesTest {
  @TempDir Path directory;

  @Test
  void allMachinesThatCannotBeReachedAreNamed() throws Exception {
    KeyPair key = KeyPair.genKeyPair(new JSch(), KeyPair.ECDSA, 256);
    key.writePrivateKey(directory.resolve("key").toString());
    Files.createFile(directory.resolve("hosts"));
    StringBuilder inventory = new StringBuilder("[nodes]\n");
    List<Integer> ports = FreePorts.free(3);
    for (int i = 1; i <= 3; i++) {
      inventory.append("n" + i + " ansible_port=" + ports.get(i - 1) + "\n");
    }
    Path file =
        Files.writeString(
            directory.resolve("inventory.ini"),
            inventory
                + """
                [nodes:vars]
                ansible_host=127.0.0.1
                ansible_user=nobody
                ansible_ssh_private_key_file={{ inventory_dir }}/key
                ansible_ssh_common_args=-o'UserKnownHostsFile="{{inventory_dir}}/hosts"'
                """);
    PrintStream before = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    int exitCode;
    try {
      System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
      exitCode =
          Main.run(
              "test",
              "--lab",
              "ssh",
              "--inventory",
              file.toString(),
              "--store",
              directory.resolve("store").toString());
    } finally {
      System.setErr(before);
    }
    String err = printed.toString(StandardCharsets.UTF_8);
    assertThat(exitCode).isEqualTo(Main.FAILED);
    assertThat(err)
        .startsWith(
            "ariadne: n1 (nobody@127.0.0.1 port "
                + ports.get(0)
                + ") cannot be reached: Connection refused; n2 (")
        .contains("; n3 (");
    assertThat(err.lines()).hasSize(1);
  }
}
