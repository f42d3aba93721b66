package ariadne.command;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Builds modules for the launcher. Java runs it from this file, before there are classes, so it
 * uses only those of the JDK.
 *
 * @param home the clone
 * @param modules their folders; that of the reports stands for the checker as a page
 * @param products what to build
 * @param isTerminal whether somebody sees the progress
 */
record Build(Path home, List<String> modules, BuildProducts products, boolean isTerminal) {
  /** The jars of the modules, the class archives of up-to-date jars, or both. */
  enum BuildProducts {
    JARS,
    CLASSES,
    BOTH
  }

  private static final int BAD_INPUT = 254;
  private static final int FAILED = 255;

  /** Another terminal has built something: the launcher looks again what is missing. */
  private static final int WAITED = 75;

  private static final String NODE = "node-java/node";
  private static final String PAGE = "chaos-java/report";
  private static final String CHECKER = "target/page-classes/ariadne.chaos.page.CheckPage.js";

  private static final Pattern MODULE =
      Pattern.compile("Building Ariadne (\\w+) .*\\[(\\d+)/(\\d+)]");

  private static final Pattern FETCHED = Pattern.compile("\\(([0-9.]+) ([kM])B at ");

  private static final Pattern DOWNLOAD_ERROR =
      Pattern.compile("Could not transfer|failed to transfer");

  private static final Pattern PROXY = Pattern.compile("(?:\\w+://)?(?:.*@)?([^/@]+):(\\d+)/?");

  /** Takes the clone, {@code --classes} or {@code --jars} to build only those, and the modules. */
  public static void main(String[] args) throws InterruptedException {
    BuildProducts products =
        switch (args[1]) {
          case "--classes" -> BuildProducts.CLASSES;
          case "--jars" -> BuildProducts.JARS;
          default -> BuildProducts.BOTH;
        };
    List<String> modules =
        List.of(args).subList(products == BuildProducts.BOTH ? 1 : 2, args.length);
    Build build = new Build(Path.of(args[0]), modules, products, Boolean.getBoolean("terminal"));
    try {
      System.exit(build.run());
    } catch (FileSystemException e) { // In a clone of somebody else, too.
      System.err.println("ariadne: a build is needed, but can't write to " + e.getFile());
      System.exit(FAILED);
    } catch (IOException e) {
      System.err.println("ariadne: this can't be built: " + e);
      System.exit(FAILED);
    }
  }

  int run() throws IOException, InterruptedException {
    Path target = Files.createDirectories(home.resolve("target"));
    String name = modules.contains(PAGE) ? "page" : "build";
    try (FileChannel file =
        FileChannel.open(
            target.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (file.tryLock() == null) {
        System.err.println("another terminal is building; waiting for it ...");
        file.lock();
        return WAITED;
      }
      if (products != BuildProducts.CLASSES) {
        renewFiles(home);
        int code = runMaven(target.resolve(name + ".log"));
        if (code != 0 || modules.contains(PAGE)) {
          return code;
        }
        Files.deleteIfExists(home.resolve(PAGE).resolve(CHECKER)); // It may be an older one.
      }
      writeClasses(NODE, "write-class-archive");
      if (modules.contains("node-java/etcd") && products != BuildProducts.JARS) {
        System.err.println("caching classes for faster starts (once per build, about 15 s) ...");
        writeClasses("node-java/etcd", "write-etcd-class-archive");
      } else if (modules.getFirst().matches("chaos-java/(lab|databases)")) {
        writeClasses(modules.getFirst(), "write-lab-class-archive", modules.getFirst());
      }
      return 0;
    }
  }

  /**
   * Maven writes over its files, and a hunt in another terminal may run from them. It keeps them if
   * copies have taken their names.
   */
  private static void renewFiles(Path folder) throws IOException {
    try (DirectoryStream<Path> parts = Files.newDirectoryStream(folder)) {
      for (Path part : parts) {
        boolean isOfMaven =
            Files.exists(part.resolve("pom.xml"))
                || part.endsWith("target")
                || folder.endsWith("target");
        if (Files.isDirectory(part) && isOfMaven) {
          renewFiles(part);
        } else if (part.getFileName().toString().matches("ariadne-.*\\.jar")) {
          Path copy = part.resolveSibling("copy-of-" + part.getFileName());
          Files.copy(part, copy, COPY_ATTRIBUTES, REPLACE_EXISTING);
          Files.move(copy, part, ATOMIC_MOVE);
        }
      }
    }
  }

  private int runMaven(Path log) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command());
    // Such a short run spends most of its time on optimising itself.
    String options =
        builder.environment().getOrDefault("MAVEN_OPTS", System.getProperty("collector", ""));
    builder.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 " + options);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.redirectInput(new File("/dev/null"));
    long began = System.currentTimeMillis();
    boolean isFirst = !Files.exists(log);
    Process maven;
    try {
      maven = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    } catch (IOException e) {
      System.err.println("ariadne: Maven 3.10 or newer is needed to build; put mvn in the PATH");
      return BAD_INPUT;
    }
    Runtime.getRuntime().addShutdownHook(new Thread(maven::destroy)); // After Ctrl-C.
    if (!isTerminal) {
      System.err.println(
          isFirst
              ? "building (the first time a minute or more, with packages to download) ..."
              : "building ...");
    }
    while (!maven.waitFor(500, TimeUnit.MILLISECONDS)) {
      long millis = System.currentTimeMillis() - began;
      if (isTerminal) {
        String progress = progress(Files.readString(log));
        System.err.printf("\r\033[Kbuilding%s, %d s", progress, millis / 1000);
      }
      if (home.resolve(NODE).resolve("target/built").toFile().lastModified() >= began) {
        writeClasses(NODE, "write-class-archive"); // Maven goes on with what comes after the node.
      }
    }
    System.err.print(isTerminal ? "\r\033[K" : "");
    if (maven.exitValue() == 0) {
      return 0;
    }
    String output = Files.readString(log);
    String remedy = downloadRemedy(output, System.getenv());
    Stream<String> errors = output.lines().filter(line -> line.contains("ERROR"));
    (remedy.isEmpty() ? errors.limit(20) : errors.filter(DOWNLOAD_ERROR.asPredicate()).limit(1))
        .forEach(System.err::println);
    System.err.println("ariadne: the build failed; see " + log);
    System.err.print(remedy);
    return FAILED;
  }

  /** Returns lines that say what Maven needs for its downloads; empty if none has failed. */
  static String downloadRemedy(String log, Map<String, String> environment) {
    if (log.lines().noneMatch(it -> it.contains("ERROR") && DOWNLOAD_ERROR.matcher(it).find())) {
      return "";
    } else if (log.contains("PKIX path")) {
      return """
      Java does not trust the certificate of the repository. If a proxy inspects TLS, import its CA:
          %s/bin/keytool -importcert -cacerts -alias proxy -file CA.pem
      """
          .formatted(System.getProperty("java.home"));
    }
    // The variable may contain a password, so only its host and port are printed.
    String proxy =
        Stream.of("https_proxy", "HTTPS_PROXY", "http_proxy", "HTTP_PROXY")
            .map(name -> PROXY.matcher(environment.getOrDefault(name, "")))
            .filter(Matcher::matches)
            .map(it -> "<host>%s</host><port>%s</port>".formatted(it.group(1), it.group(2)))
            .findFirst()
            .orElse("<host>HOST</host><port>PORT</port>");
    return """
    Maven could not download its packages. It ignores https_proxy, so behind a proxy it needs
    this in ~/.m2/settings.xml, with <username> and <password> if the proxy asks for them:
        <settings><proxies><proxy>%s</proxy></proxies></settings>
    """
        .formatted(proxy);
  }

  private List<String> command() throws IOException {
    List<String> command = new ArrayList<>(List.of("mvn", "-B", "-f", home + "/pom.xml"));
    command.addAll(List.of("-pl", String.join(",", modules), "-am"));
    command.addAll(List.of("-Dlauncher", "-Dmaven.test.skip=true"));
    if (modules.contains(PAGE)) {
      command.addAll(List.of("-Dclasses=page-classes", "process-classes"));
      return command;
    }
    command.addAll(List.of("-Dpageless", "package")); // The poms say what that leaves out.
    if (modules.stream().noneMatch(module -> module.matches(".*(mutants|page|archive)"))) {
      command.add("-Dmutants.skip=true");
    }
    return command;
  }

  /** What Maven is at, and the megabytes that it has fetched. */
  static String progress(String log) {
    String progress = "";
    for (MatchResult at : MODULE.matcher(log).results().toList()) {
      progress = ": %s, %s of %s modules".formatted(at.group(1), at.group(2), at.group(3));
    }
    double megabytes = 0;
    for (MatchResult file : FETCHED.matcher(log).results().toList()) {
      megabytes += Double.parseDouble(file.group(1)) / (file.group(2).equals("M") ? 1 : 1000);
    }
    return megabytes < 0.1
        ? progress
        : progress + String.format(Locale.ROOT, ", %.1f MB fetched", megabytes);
  }

  /** Writes an archive of classes, with which a JVM starts faster. Nothing fails without it. */
  private void writeClasses(String module, String... command)
      throws IOException, InterruptedException {
    File classes = home.resolve(module).resolve("target/classes.jsa").toFile();
    if (products == BuildProducts.JARS || !classes.getParentFile().exists()) {
      return; // This command needs none.
    }
    try (Stream<Path> files = Files.walk(home.resolve(module).resolve("target"), 2)) {
      if (files
          .filter(file -> file.toString().endsWith(".jar"))
          .allMatch(jar -> jar.toFile().lastModified() < classes.lastModified())) {
        return;
      }
    }
    classes.delete();
    ProcessBuilder writer = new ProcessBuilder(home + "/ariadne");
    writer.command().addAll(List.of(command));
    writer.environment().put("ARIADNE_NO_BUILD", "yes");
    writer.environment().remove("ARIADNE_HEAP"); // A wrong value would leave an empty archive.
    writer
        .redirectErrorStream(true)
        .redirectOutput(home.resolve("target/class-archive.log").toFile());
    writer.start().waitFor();
    classes.createNewFile(); // An empty one, if that failed: it would fail again.
  }
}
