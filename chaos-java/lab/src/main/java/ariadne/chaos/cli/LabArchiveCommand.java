package ariadne.chaos.cli;

import ariadne.command.ChildJvm;
import ariadne.command.FileTrees;
import ariadne.command.Main;
import ariadne.command.Subcommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/**
 * Runs a short test and checks its history in this JVM. The launcher lets the JVM write the classes
 * and lambdas that this loads into an archive, with which the lab's later JVMs start faster.
 */
@Command(
    name = "write-lab-class-archive",
    hidden = true,
    description = "Run a short test, to write the class-data archive.")
public final class LabArchiveCommand implements Subcommand {
  private static final String SCHEDULE = "ariadne schedule 1\n0.3 pause n1 for 0.1\n";

  @Override
  public Integer call() throws IOException {
    Path store = Files.createTempDirectory("ariadne-class-archive");
    try {
      // With namespaces, another JVM would run the test.
      Main.run(
          "test",
          "--lab=proxy",
          "--nodes=1",
          "--schedule=" + Files.writeString(store.resolve("schedule"), SCHEDULE),
          "--time-limit=1",
          "--store=" + store,
          "--env=JAVA=" + Path.of(System.getProperty("java.home"), "bin", "java"),
          "--env=CLASSPATH=" + System.getProperty("java.class.path"),
          "--start=exec \"$JAVA\" -Xmx64m %s %s \"$LAB_LISTEN\""
              .formatted(ChildJvm.collectorOption(), SampleStore.class.getName()));
      Main.run("check", store.resolve("latest/history.edn").toString());
    } finally {
      FileTrees.delete(store);
    }
    return Main.DONE;
  }
}
