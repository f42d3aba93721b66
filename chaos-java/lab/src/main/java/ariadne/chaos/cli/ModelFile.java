package ariadne.chaos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import ariadne.checker.model.Model;
import ariadne.command.BadInput;
import ariadne.command.FileTrees;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles a {@link Model} that somebody wrote in one file. */
final class ModelFile {
  private static final String CLASS = ".class";

  private final Path file;

  private ModelFile(Path file) {
    this.file = file;
  }

  /**
   * Compiles a file and makes an object of the model in it.
   *
   * @throws BadInput if the file does not compile or has no model. The message says what to do
   */
  static Model load(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new BadInput("--model " + file + ": there is no such file");
    }
    Path classes = Files.createTempDirectory("ariadne-model");
    try {
      ModelFile model = new ModelFile(file);
      model.compile(classes);
      return model.instance(classes);
    } finally {
      FileTrees.delete(classes);
    }
  }

  private void compile(Path classes) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw wrong("only a JDK can compile it, and this Java is none");
    }
    DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(found, null, UTF_8)) {
      List<String> options =
          List.of(
              "-d",
              classes.toString(),
              "-proc:none",
              "-classpath",
              System.getProperty("java.class.path"));
      if (!compiler
          .getTask(null, files, found, options, null, files.getJavaFileObjects(file))
          .call()) {
        throw found.getDiagnostics().stream()
            .filter(problem -> problem.getKind() == Diagnostic.Kind.ERROR)
            .findFirst()
            .map(this::notCompiled)
            .orElseGet(() -> wrong("it does not compile"));
      }
    }
  }

  private BadInput notCompiled(Diagnostic<? extends JavaFileObject> problem) {
    String what =
        problem
            .getMessage(Locale.ROOT)
            .lines()
            .map(String::strip)
            .reduce((a, b) -> a + ", " + b)
            .orElse("");
    return wrong(
        "line "
            + problem.getLineNumber()
            + ": "
            + what
            + (what.contains("class Model") || what.contains("class Operation")
                ? "; begin the file with: import ariadne.checker.model.*;"
                : ""));
  }

  private Model instance(Path classes) throws IOException {
    List<Class<?>> models = new ArrayList<>();
    URL[] path = {classes.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(path, Model.class.getClassLoader());
        Stream<Path> all = Files.walk(classes)) {
      for (Path each : all.filter(name -> name.toString().endsWith(CLASS)).toList()) {
        String name =
            classes.relativize(each).toString().replace(each.getFileSystem().getSeparator(), ".");
        // All are loaded now, since the files go.
        Class<?> loaded =
            Class.forName(name.substring(0, name.length() - CLASS.length()), true, loader);
        if (Model.class.isAssignableFrom(loaded) && !loaded.isInterface()) {
          models.add(loaded);
        }
      }
      if (models.size() != 1) {
        throw wrong(
            models.isEmpty()
                ? "no class in it implements Model"
                : "it has " + models.size() + " models: leave one");
      }
      var constructor = models.getFirst().getDeclaredConstructor();
      constructor.setAccessible(true);
      return (Model) constructor.newInstance();
    } catch (NoSuchMethodException e) {
      throw wrong("its model needs a constructor without parameters");
    } catch (ReflectiveOperationException | LinkageError e) {
      throw wrong("its model can't be created: " + (e.getCause() == null ? e : e.getCause()));
    }
  }

  /** What an exception in the model means to whoever wrote it. */
  static BadInput failed(Path file, Throwable thrown) {
    Throwable cause = thrown.getCause() == null ? thrown : thrown.getCause();
    String place =
        Stream.of(cause.getStackTrace())
            .filter(frame -> file.getFileName().toString().equals(frame.getFileName()))
            .findFirst()
            .map(frame -> ", line " + frame.getLineNumber())
            .orElse("");
    return new BadInput("--model " + file + place + ": " + cause);
  }

  private BadInput wrong(String what) {
    return new BadInput("--model " + file + (what.startsWith("line ") ? ", " : ": ") + what);
  }
}
