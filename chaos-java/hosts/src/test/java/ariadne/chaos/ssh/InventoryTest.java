package ariadne.chaos.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InventoryTest {
  @TempDir Path directory;
  private Path ansible;
  private Path keys;

  @BeforeEach
  void createDirectories() throws IOException {
    ansible = Files.createDirectories(directory.resolve("ansible"));
    keys = Files.createDirectories(directory.resolve("vagrant/keys"));
    Files.writeString(keys.resolve("ariadne"), "a key\n");
    Files.writeString(keys.resolve("known_hosts"), "\n");
  }

  private Inventory read(String text) throws IOException {
    return Inventory.read(Files.writeString(ansible.resolve("inventory.ini"), text));
  }

  @Test
  void readsAnAnsibleInventory() throws IOException {
    Inventory inventory =
        read(
            """
            # the five machines
            [nodes]
            n2 ansible_host=192.168.56.12
            n1 ansible_host=192.168.56.11   # the first
            n3 ansible_host=192.168.56.13 ansible_port=2222 ariadne_port=7003 \
            ansible_user='some one'

            [nodes:vars]
            ansible_user = vagrant
            ansible_ssh_private_key_file={{ inventory_dir }}/../vagrant/keys/ariadne
            ansible_ssh_common_args='-o IdentitiesOnly=yes \
            -o UserKnownHostsFile=../vagrant/keys/known_hosts'
            """);
    assertThat(inventory.nodes()).containsExactly("n1", "n2", "n3");
    assertThat(inventory.hosts())
        .containsExactly(
            new InventoryHost(
                "n1",
                "192.168.56.11",
                22,
                "vagrant",
                Optional.of(keys.resolve("ariadne")),
                keys.resolve("known_hosts"),
                7001),
            new InventoryHost(
                "n2",
                "192.168.56.12",
                22,
                "vagrant",
                Optional.of(keys.resolve("ariadne")),
                keys.resolve("known_hosts"),
                7001),
            new InventoryHost(
                "n3",
                "192.168.56.13",
                2222,
                "some one",
                Optional.of(keys.resolve("ariadne")),
                keys.resolve("known_hosts"),
                7003));
  }

  @Test
  void theBundledInventoryWorksInAPathWithASpace() throws IOException {
    directory = directory.resolve("my clone");
    createDirectories();
    InventoryHost host =
        read(Files.readString(Path.of("../../ansible/inventory.ini"))).hosts().getFirst();
    assertThat(host.key()).contains(keys.resolve("ariadne"));
    assertThat(host.knownHosts()).isEqualTo(keys.resolve("known_hosts"));
  }

  @Test
  void theVariableOfTheInnermostGroupWins() throws IOException {
    Inventory inventory =
        read(
            """
            [all:vars]
            ansible_user=all
            ansible_port=1
            ariadne_port=11
            [east]
            n1
            n2 ansible_user=own
            [nodes:children]
            east
            west
            [nodes:vars]
            ansible_port=2
            ariadne_port=22
            [west]
            n3
            [east:vars]
            ariadne_port=33
            """);
    assertThat(inventory.hosts())
        .extracting(InventoryHost::user)
        .containsExactly("all", "own", "all");
    assertThat(inventory.hosts()).extracting(InventoryHost::port).containsExactly(2, 2, 2);
    assertThat(inventory.hosts()).extracting(InventoryHost::clientPort).containsExactly(33, 33, 22);
  }

  @Test
  void missingVariablesHaveTheDefaultsOfSsh() throws IOException {
    Inventory inventory = read("[nodes]\nn[1:4]\n");
    assertThat(inventory.nodes()).containsExactly("n1", "n2", "n3", "n4");
    InventoryHost host = inventory.hosts().getFirst();
    assertThat(host.address()).isEqualTo("n1");
    assertThat(host.port()).isEqualTo(22);
    assertThat(host.user()).isEqualTo(System.getProperty("user.name"));
    assertThat(host.key()).isEmpty();
    assertThat(host.knownHosts())
        .isEqualTo(Path.of(System.getProperty("user.home"), ".ssh", "known_hosts"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          n1                         | has no group [nodes]
          [nodes]                    | has 0 hosts in [nodes]; 3 to 9 are needed
          [nodes];n1                 | has 1 host in [nodes]; 3 to 9 are needed, since fewer
          [nodes];n1;n2              | has 2 hosts in [nodes]; 3 to 9 are needed
          [nodes];n[1:10]            | has 10 hosts in [nodes]; 3 to 9 are needed
          [nodes];n[3:1]             | line 2: "n[3:1]" is not a range of 1 to 1000 hosts
          [nodes];n1;n2;db3          | names a host "db3" in [nodes]; its 3 nodes are called
          [nodes];n1;n2;n4           | names a host "n4" in [nodes]; its 3 nodes are called
          [nodes];n1 x;n2;n3         | line 2: "x" is not of the form variable=value
          [nodes];n1;n2 a='b;n3      | line 3: the quote ' is never closed
          [nodes;n1                  | line 1: [nodes is not a [group], [group:vars] or
          [nodes:host];n1            | line 1: [nodes:host] is not a [group], [group:vars] or
          [nodes];n[1:3];[nodes:vars];x | line 4: "x" is not of the form variable=value
          [nodes];n[1:3] ansible_port=ssh | ansible_port of n1 is "ssh"; a port is 1 to 65535
          [nodes];n[1:3];[nodes:vars];ansible_user=me # I | is "me # I" for Ansible: a comment needs
          [nodes];n[1:3] ansible_port=0   | ansible_port of n1 is "0"; a port is 1 to 65535
          [nodes];n[1:3] ansible_port=70000 | ansible_port of n1 is "70000"; a port is 1 to
          [nodes];n[1:3] ariadne_port=-1  | ariadne_port of n1 is "-1"; a port is 1 to 65535
          [nodes];n[1:3] ansible_host=h   | has both n1 and n2 at h
          [nodes];n[1:3] ansible_connection=local | ansible_connection of n1 is local; this lab
          [nodes];n[1:3];[all:vars];ansible_host={{ lookup('env', 'X') }} | of templates this lab
          [nodes];n[1:3] ansible_ssh_private_key_file=/no/key | names /no/key, and there is no
          [nodes];n[1:3] ansible_ssh_common_args=-oUserKnownHostsFile=/no/h | file /no/h
          """)
  void aMistakeIsReportedInOneLineWithTheFile(String lines, String message) {
    assertThatThrownBy(() -> read(lines.replace(';', '\n')))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("inventory.ini")
        .hasMessageContaining(message)
        .message()
        .hasLineCount(1);
  }

  @Test
  void groupsMayContainEachOther() throws IOException {
    assertThat(read("[nodes:children]\na\n[a:children]\nnodes\n[a]\nn[1:3]\n").nodes())
        .containsExactly("n1", "n2", "n3");
  }

  @Test
  void anUnreadableFileIsReported() throws IOException {
    Path binary = Files.write(directory.resolve("binary"), new byte[] {(byte) 0xff, 0, 1});
    assertThatThrownBy(() -> Inventory.read(directory.resolve("nowhere.ini")))
        .isInstanceOf(BadInput.class)
        .hasMessage(
            "can't read the inventory "
                + directory.resolve("nowhere.ini")
                + ": there is no such file");
    assertThatThrownBy(() -> Inventory.read(directory))
        .isInstanceOf(BadInput.class)
        .hasMessage("can't read the inventory " + directory + ": it is a folder");
    assertThatThrownBy(() -> Inventory.read(binary))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("can't read the inventory " + binary + ": line 1 is not UTF-8");
  }

  @Test
  void wordsAreSplitAsInAShell() {
    assertThat(InventoryWords.split(" a  'b c'\"d \\\" e\"f # g"))
        .containsExactly("a", "b cd \" ef");
    assertThat(InventoryWords.split("'' x\\ y \"\\t\" a#b c"))
        .containsExactly("", "x y", "\\t", "a");
    assertThat(InventoryWords.split("# nothing")).isEmpty();
  }

  @Test
  void anyQuotedTextIsReadBack() {
    Random random = new Random(1);
    for (int i = 0; i < 2000; i++) {
      StringBuilder text = new StringBuilder();
      for (int length = random.nextInt(8); length > 0; length--) {
        text.append("ab0 #'\"\\=é$;".charAt(random.nextInt(12)));
      }
      String word = text.toString();
      assertThat(InventoryWords.split("n1 a=" + ShellQuotes.quote(word) + "# end"))
          .containsExactly("n1", "a=" + word);
      String python = "'" + word.replace("\\", "\\\\").replace("'", "\\'") + "'";
      assertThat(InventoryWords.value(python + " # end")).isEqualTo(word);
    }
  }

  /** The right values are those of {@code ansible-inventory --list}. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          22 # ssh       | 22
          0022           | 0022
          'a b' # c      | a b
          "a" 'b'        | ab
          a # b          | a # b
          'a'b           | 'a'b
          '\\d'           | \\d
          """)
  void aValueIsReadAsAnsibleDoes(String written, String value) {
    assertThat(InventoryWords.value(written)).isEqualTo(value);
  }

  @Test
  void aHostMayHaveAPortAndARangeAStep() throws IOException {
    Inventory inventory = read("[nodes]\nn1:2201\nn[2:3]:2202 ansible_port=2203 # both\n");
    assertThat(inventory.hosts()).extracting(InventoryHost::port).containsExactly(2201, 2203, 2203);
    assertThat(read("[nodes]\nn[1:3:2]#x\nn2\n").nodes()).containsExactly("n1", "n2", "n3");
  }
}
