package ariadne.chaos.local;

import ariadne.chaos.network.NetworkNamespaces;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Lets a test program run itself again in new namespaces. */
public final class OwnNamespaces {
  private OwnNamespaces() {}

  public static int reexec(Class<?> main, String... arguments) {
    List<String> java = new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
    java.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    java.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    java.addAll(List.of(arguments));
    return NetworkNamespaces.reexec(new ProcessBuilder(NetworkNamespaces.command(java, false)));
  }
}
