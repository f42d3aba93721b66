package ariadne.chaos.cli;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import ariadne.chaos.plan.TargetFolder;
import ariadne.chaos.replay.RegressionFile;
import ariadne.chaos.replay.ReplayOptions;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.secrets.SecretFiles;
import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.targets.DatabaseCache;
import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/** Writes a folder with a script that repeats a regression file's test wherever it lies. */
final class Reproducer {
  private Reproducer() {}

  /**
   * Returns a sentence for each file of the target that it omits.
   *
   * @param counts says how often the test has failed
   */
  static List<String> write(RegressionFile file, String counts, Path output) throws IOException {
    Files.createDirectories(output);
    Files.writeString(output.resolve("schedule.txt"), file.scheduleText());
    String folder = file.options().value("--target").orElse("");
    boolean ownFolder = !folder.isEmpty() && Files.isDirectory(Path.of(folder));
    List<Path> omitted =
        ownFolder ? copyTarget(Path.of(folder), output.resolve("target")) : List.of();
    if (ownFolder) {
      Files.writeString( // What the original has fetched is there for the copy.
          output.resolve("target").resolve(DatabaseCache.NAME_FILE),
          DatabaseCache.name(Path.of(folder)));
    }
    ReplayOptions own = file.options().only(it -> !(ownFolder && it.equals("--target")));
    ReplayOptions lenient = ReplayOptions.of(List.of("--require", "none"));
    String options = ShellQuotes.words(lenient.replacedBy(own).words());
    String home = System.getProperty("ariadne.home");
    String launcher =
        home == null
            ? "java -jar " + ShellQuotes.quote(System.getProperty("java.class.path"))
            : ShellQuotes.quote(
                Path.of(home).toAbsolutePath().normalize().resolve("ariadne").toString());
    Path run = output.resolve("run");
    Files.writeString(
        run,
        """
        #!/bin/sh
        %s%sdir=$(cd "$(dirname "$0")" && pwd)
        %scd %s || exit
        exec ${ARIADNE:-%s} test%s%s \\
         %s --store "$dir/store" "$@"
        """
            .formatted(
                file.comments().stream().map(it -> it + "\n").collect(Collectors.joining()),
                comment(counts)
                    + RunResult.variablesNote(options).map(it -> comment(it.sentence())).orElse(""),
                omitted.stream().map(Reproducer::demand).collect(Collectors.joining()),
                folder.isEmpty() ? ShellQuotes.quote(file.directory().toString()) : "\"$dir\"",
                launcher,
                ownFolder ? " --target \"$dir/target\"" : "",
                options,
                file.faults().isEmpty() ? "" : " --schedule \"$dir/schedule.txt\""));
    if (!run.toFile().setExecutable(true)) {
      throw new IOException(run + " can't be made executable");
    }
    return omitted.stream()
        .map(it -> "The reproducer omits target/" + it + ", which has a secret.")
        .toList();
  }

  /**
   * Copies a target's folder for others to read. Its properties get references in place of their
   * secrets. Returns the other files that have one, which it omits.
   */
  static List<Path> copyTarget(Path folder, Path copy) throws IOException {
    if (Files.isDirectory(copy)) { // Writing to a link of release 0.9 would change the original.
      try (Stream<Path> files = Files.walk(copy)) {
        files.filter(Files::isSymbolicLink).toList().forEach(link -> link.toFile().delete());
      }
    }
    FileUtils.copyDirectory(
        folder.toFile(), copy.toFile(), null, true, REPLACE_EXISTING, COPY_ATTRIBUTES);
    Map<String, String> properties = TargetFolder.read(folder).properties();
    Path keys = copy.resolve("target.properties");
    if (Files.exists(keys)
        && (SecretFiles.hasSecret(keys) || !Secrets.variables(properties.toString()).isEmpty())) {
      Properties hidden = new Properties();
      hidden.putAll(properties);
      Files.delete(keys); // It may be read-only.
      try (Writer out = Files.newBufferedWriter(keys)) {
        hidden.store(out, null);
      }
    }
    List<Path> omitted = new ArrayList<>();
    for (Path file : SecretFiles.below(copy, keys::equals)) {
      if (SecretFiles.hasSecret(file)) {
        Files.delete(file);
        omitted.add(copy.relativize(file));
      }
    }
    return omitted;
  }

  /** The lines of the script that stop it until an omitted file is there. */
  private static String demand(Path omitted) {
    return """
    file=%s
    [ -e "$dir/$file" ] || { echo "add your own $file, which has a secret" >&2; exit 254; }
    """
        .formatted(ShellQuotes.quote("target/" + omitted));
  }

  /** A text as lines of a script that no shell executes. */
  static String comment(String text) {
    return text.replaceAll("\\R|\\x00", " ").replaceAll("(.{1,96})(?: |$)|(.{96})", "# $1$2\n");
  }
}
