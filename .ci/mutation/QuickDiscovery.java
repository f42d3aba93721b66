import java.io.File;
import java.net.URL;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Each worker JVM of PIT first runs all covering tests only to learn their names. This JUnit
 * extension aborts those runs. The coverage run and the runs of mutants are unaffected.
 */
public final class QuickDiscovery implements BeforeEachCallback {
  private static final List<String> CALLERS =
      List.of(
          "org.pitest.mutationtest.execute.MutationTestMinion",
          "org.pitest.junit5.JUnit5TestUnitFinder");
  private static final Set<String> initialized = new HashSet<>();

  @Override
  public void beforeEach(ExtensionContext context) throws Exception {
    List<String> callers =
        StackWalker.getInstance()
            .walk(stack -> stack.map(StackWalker.StackFrame::getClassName).toList());
    if (callers.containsAll(CALLERS)) {
      initialize(context.getRequiredTestClass().getPackageName());
      throw new TestAbortedException();
    }
  }

  /** A constant that is first computed under a mutant would fail the tests of all later ones. */
  private static void initialize(String name) throws Exception {
    if (!initialized.add(name)) {
      return;
    }
    for (URL folder : Collections.list(ClassLoader.getSystemResources(name.replace('.', '/')))) {
      if (folder.getProtocol().equals("file")) {
        for (String file : new File(folder.toURI()).list()) {
          if (file.matches("\\w+(?<!Test)\\.class")) {
            Class.forName(name + "." + file.replace(".class", ""));
          }
        }
      }
    }
  }
}
