package ariadne.chaos.workload;

import ariadne.chaos.tested.TestedStore;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/**
 * Loads a Java store with its own libraries. Of the lab, it sees only {@link TestedStore}.
 *
 * <p>Its parent is the lab's loader all the same, because {@code ServiceLoader} finds some of the
 * JDK's own providers only through that.
 */
final class StoreClassLoader extends URLClassLoader {
  private static final String SHARED_PREFIX = TestedStore.class.getPackageName() + ".";

  private static ClassLoader current;

  static {
    registerAsParallelCapable();
  }

  /** The class path has the syntax of {@code java -cp}. */
  StoreClassLoader(String classPath) throws IOException {
    super("store", urls(classPath), TestedStore.class.getClassLoader());
  }

  /** The loader for {@link TestedStore#CLASS_PATH_VARIABLE}, or the lab's if that is not set. */
  static synchronized ClassLoader ofEnvironment() throws IOException {
    String classPath = System.getenv().getOrDefault(TestedStore.CLASS_PATH_VARIABLE, "");
    if (classPath.isEmpty()) {
      return TestedStore.class.getClassLoader();
    } else if (current == null) {
      hideLogSettings();
      current = new StoreClassLoader(classPath);
    }
    return current;
  }

  /** The store's copy of Log4j would read the properties that configure the lab's. */
  private static void hideLogSettings() {
    var _ = LogManager.getContext(false);
    for (String name : List.of("log4j2.configurationFile", "log4j2.configurationFactory")) {
      if (System.getProperty(name, "").startsWith("ariadne")) {
        System.clearProperty(name);
      }
    }
  }

  private static URL[] urls(String classPath) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      for (Path path : expanded(Path.of(entry).toAbsolutePath())) {
        urls.add(path.toUri().toURL());
      }
    }
    return urls.toArray(URL[]::new);
  }

  private static List<Path> expanded(Path entry) throws IOException {
    if (!entry.endsWith("*") || !Files.isDirectory(entry.getParent())) {
      return List.of(entry);
    }
    try (Stream<Path> files = Files.list(entry.getParent())) {
      return files.filter(it -> it.toString().matches("(?s).*\\.(jar|JAR)")).sorted().toList();
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (name.startsWith(SHARED_PREFIX)) {
      return getParent().loadClass(name);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      try {
        return loaded != null ? loaded : getPlatformClassLoader().loadClass(name);
      } catch (ClassNotFoundException notOfTheJdk) {
        return findClass(name);
      }
    }
  }

  @Override
  public URL getResource(String name) {
    URL ofJdk = getPlatformClassLoader().getResource(name);
    return ofJdk != null ? ofJdk : findResource(name);
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    return findResources(name);
  }
}
