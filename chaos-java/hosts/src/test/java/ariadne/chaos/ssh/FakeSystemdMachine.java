package ariadne.chaos.ssh;

import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A machine with one unit. The tests set its state. */
class FakeSystemdMachine extends SshMachine {
  final List<String> commands = new ArrayList<>();
  String log = "";
  int invocation;
  boolean running;
  int startsInJournal;
  int failuresInJournal;
  String exitState = "Result=success\nExecMainCode=1\nExecMainStatus=0";

  FakeSystemdMachine(String name, int clientPort) {
    super(
        new InventoryHost(
            name,
            "127.0.0.1",
            22,
            "vagrant",
            Optional.empty(),
            Path.of("/none"),
            "127.0.0.1",
            clientPort),
        Optional.empty());
  }

  @Override
  void reserve() {}

  @Override
  void stream(String command, InputStream input, OutputStream output) {}

  @Override
  RootShell.CommandResult attempt(String command, long timeoutMillis) {
    if (command.startsWith("systemctl show")) {
      return new RootShell.CommandResult(
          0,
          "MainPID="
              + (running ? 77 : 0)
              + "\nInvocationID="
              + invocation
              + "\n"
              + exitState
              + "\n");
    }
    if (command.startsWith("journalctl")) {
      return new RootShell.CommandResult(
          0,
          command.contains("--show-cursor")
              ? "-- No entries --\n-- cursor: s=1;i=2\n"
              : (command.contains("39f53479") ? startsInJournal : failuresInJournal) + "\n");
    }
    if (command.startsWith("stat ")) {
      return new RootShell.CommandResult(0, log.length() + "\n");
    }
    if (command.startsWith("tail -c +")) {
      return new RootShell.CommandResult(
          0, log.substring(Integer.parseInt(command.split(" ")[2]) - 1));
    }
    commands.add(command);
    if (command.contains("systemctl start")) {
      invocation++;
      running = true;
    } else if (command.contains("--signal=KILL") || command.contains("systemctl stop")) {
      running = false;
    }
    return new RootShell.CommandResult(0, "");
  }
}
