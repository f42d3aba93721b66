import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.pitest.boot.HotSwapAgent;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.CodeSource;
import org.pitest.mutationtest.build.DefaultMutationGrouperFactory;
import org.pitest.mutationtest.build.MutationGrouper;
import org.pitest.mutationtest.build.MutationGrouperFactory;
import org.pitest.mutationtest.commandline.OptionsParser;
import org.pitest.mutationtest.commandline.PluginFilter;
import org.pitest.mutationtest.config.PluginServices;
import org.pitest.mutationtest.config.ReportOptions;
import org.pitest.mutationtest.config.SettingsFactory;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.environment.EnvironmentResetPlugin;
import org.pitest.mutationtest.environment.ResetEnvironment;
import org.pitest.mutationtest.execute.CatchNewClassLoadersTransformer;
import org.pitest.mutationtest.tooling.EntryPoint;

/**
 * Runs PIT with several classes in each worker JVM ("minion"). PIT's own command starts one for
 * each class, which costs more than the mutants of most classes.
 */
public final class SharedMinions extends DefaultMutationGrouperFactory {
  private static final int MAX_BATCH = 200;

  public static void main(String[] arguments) throws Exception {
    PluginServices plugins = PluginServices.makeForContextLoader();
    ReportOptions options =
        new OptionsParser(new PluginFilter(plugins)).parse(arguments).getOptions();
    SettingsFactory settings =
        new SettingsFactory(options, plugins) {
          @Override
          public MutationGrouperFactory getMutationGrouper() {
            return new SharedMinions();
          }
        };
    var error = new EntryPoint().execute(null, options, settings, new HashMap<>()).getError();
    if (error.isPresent()) {
      throw error.get();
    }
  }

  @Override
  public MutationGrouper makeFactory(
      Properties properties, CodeSource code, int threads, int size) {
    return (classes, mutants) -> {
      List<MutationDetails> all = List.copyOf(mutants);
      int count = threads * Math.ceilDiv(all.size(), threads * MAX_BATCH);
      List<List<MutationDetails>> batches = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        batches.add(all.subList(i * all.size() / count, (i + 1) * all.size() / count));
      }
      batches.removeIf(List::isEmpty);
      return batches;
    };
  }

  /** PIT leaves a class's last mutant in place, where it would fail the tests of the next class. */
  public static final class ClassRestorer implements EnvironmentResetPlugin {
    private ClassName mutated;

    @Override
    public ResetEnvironment make() {
      return next -> {
        forgetClassLoaders();
        disableMemoryWatchdog();
        if (mutated != null && !mutated.equals(next.getDetails().getClassName())) {
          restore();
        }
        mutated = next.getDetails().getClassName();
      };
    }

    /** PIT takes a nearly full heap for a detection, even if it holds earlier mutants' garbage. */
    private static void disableMemoryWatchdog() {
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(MemoryPoolMXBean::isUsageThresholdSupported)
          .forEach(pool -> pool.setUsageThreshold(0));
    }

    /** PIT would redefine each class twice, for the sake of tests with their own class loaders. */
    private static void forgetClassLoaders() {
      try {
        var loaders = CatchNewClassLoadersTransformer.class.getDeclaredField("CLASS_LOADERS");
        loaders.setAccessible(true);
        ((Map<?, ?>) loaders.get(null)).clear();
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    }

    private void restore() {
      try (InputStream file =
          ClassLoader.getSystemResourceAsStream(mutated.asInternalName() + ".class")) {
        byte[] original = file.readAllBytes();
        CatchNewClassLoadersTransformer.setMutant("none", null);
        if (!HotSwapAgent.hotSwap(Class.forName(mutated.asJavaName()), original)) {
          throw new IllegalStateException("can't restore " + mutated);
        }
      } catch (IOException | ClassNotFoundException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public String description() {
      return "Restores the previously mutated class";
    }
  }
}
