package ariadne.etcd;

import ariadne.command.BadInput;
import ariadne.command.Subcommand;
import ariadne.process.RestoreCheck;
import ariadne.process.ServerProcess;
import ariadne.settings.NodeClock;
import ariadne.transport.TlsSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.apache.logging.log4j.core.config.Configurator;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import sun.misc.Signal;

/** Runs one node that speaks etcd's v3 API, with etcd's flags and environment variables. */
@Command(
    name = "etcd",
    description = {
      "Run one node with etcd's v3 API in the foreground.",
      "The flags and environment variables are those of etcd: for example, ETCD_DATA_DIR sets"
          + " --data-dir."
    },
    defaultValueProvider = EtcdCommand.Variables.class,
    modelTransformer = OtherFlags.class,
    preprocessor = GoArguments.class)
public final class EtcdCommand implements Subcommand {
  private static final Logger LOG = LogManager.getLogger(EtcdCommand.class);

  private static final String CONFIG_FILE = "--config-file";
  private static final String LAB_CLOCK = "--lab-clock";
  private static final String NEWEST_COPY = "--newest-copy";

  /** etcd has none of them, so they count beside its config file. */
  private static final List<String> OWN_FLAGS =
      List.of(
          LAB_CLOCK,
          NEWEST_COPY,
          ClusterFlags.RESTORE,
          RestoreCheck.OPTION,
          ClusterFlags.LOG_LIMITS,
          ClusterFlags.ARCHIVE_SERVE,
          ClusterFlags.ARCHIVE_RETENTION);

  /** They stand only in a command. Images of etcd have their version in such a variable. */
  private static final Set<String> FLAGS_ALONE = Set.of("--version", "--help", "-h");

  /** Matches the names of security settings, also misspelled ones and those of older releases. */
  private static final Pattern SECURITY_SETTING =
      Pattern.compile("cert|tls|auth|allowed|trust|crl|secur|whitelist|[-_](ca|cn)([-_]|$)");

  /** Beside a config file they have no effect, which must not go unnoticed. */
  private static final List<String> PROTECTING_FLAGS =
      List.of(
          """
          --cert-file --trusted-ca-file --client-cert-auth --auto-tls --client-cert-allowed-cn
          --client-cert-allowed-hostname --client-crl-file --peer-cert-file --peer-trusted-ca-file
          --peer-client-cert-auth --peer-auto-tls --peer-cert-allowed-cn --peer-crl-file
          --peer-cert-allowed-hostname --host-whitelist --cipher-suites
          """
              .strip()
              .split("\\s+"));

  @Spec private CommandSpec spec;
  @Mixin private ClusterFlags cluster;
  @Mixin private ServiceFlags service;
  @Mixin private TlsFlags tls;

  @Option(
      names = "--log-level",
      paramLabel = "LEVEL",
      defaultValue = "info",
      description =
          "Log level: debug, info, warn, error, panic or fatal (default: ${DEFAULT-VALUE}).")
  private String logLevel;

  @Option(
      names = CONFIG_FILE,
      paramLabel = "FILE",
      description =
          "Read etcd's settings from this YAML file and ignore etcd's other flags and environment"
              + " variables.")
  private Path configFile;

  @Option(
      names = LAB_CLOCK,
      paramLabel = "FILE",
      description = "For testing clock skew: read the clock offset and rate from this file.")
  private Path labClock;

  @Option(names = "--version", description = "Print the version of etcd's API and exit.")
  private boolean version;

  @Option(
      names = NEWEST_COPY,
      arity = "0..1",
      fallbackValue = "true",
      paramLabel = "BOOL",
      description =
          "Confirm that --data-dir is the newest copy of a directory that was copied or restored,"
              + " and that no other copy is running. Needed only if other members can't confirm"
              + " it.")
  private boolean newestCopy;

  @Override
  public Integer call() {
    if (version) {
      System.out.println("etcd Version: " + EtcdVersion.SERVER);
      return 0;
    }
    if (configFile != null && !configFile.toString().isEmpty()) {
      return configured().call();
    }
    List<String> withoutEffect = OtherFlags.check(spec);
    setLogLevel();
    service.check();
    PemFiles clientFiles = tls.forClients(service.usesHttps());
    TlsSettings betweenNodes = tls.betweenNodes(cluster.usesHttps());
    ProtectionCheck.check(cluster, service, tls);
    service.checkPortsAreFree();
    ClusterFlags.EtcdMember member =
        cluster.member(
            service::advertisedClientUrls, betweenNodes, clientFiles.trustedAuthority() != null);
    if (newestCopy) {
      ServerProcess.takeAsNewest(member.config());
    }
    if (!withoutEffect.isEmpty()) {
      LOG.info(
          "Ariadne has its own files, protocol and log, so these flags have no effect: {}",
          String.join(", ", withoutEffect));
    }
    // Else the JVM ends with 143, which systemd and others take for a failure.
    Signal.handle(new Signal("TERM"), signal -> System.exit(0));
    return new EtcdNodeFactory(member, service, clientFiles, betweenNodes)
        .run(new NodeClock(labClock));
  }

  /** The same command with the flags of the config file. */
  private EtcdCommand configured() {
    EtcdCommand command = new EtcdCommand();
    CommandLine line = new CommandLine(command);
    line.setDefaultValueProvider(null);
    List<String> flags = new ArrayList<>(ConfigFile.flags(configFile));
    List<String> unknown = new ArrayList<>(flags);
    unknown.removeIf(flag -> isSetting(line.getCommandSpec().findOption(nameOf(flag))));
    flags.removeAll(unknown);
    flags.replaceAll(flag -> normalized(flag, line.getCommandSpec().findOption(nameOf(flag))));
    requireNoIgnoredProtection(flags, unknown);
    if (!unknown.isEmpty()) {
      LOG.warn(
          "{} has settings that etcd does not know, and they have no effect: {}",
          configFile,
          unknown.stream().map(EtcdCommand::nameOf).collect(Collectors.joining(", ")));
    }
    for (String own : OWN_FLAGS) {
      Object value = spec.findOption(own).getValue();
      if (value != null) {
        flags.add(own + "=" + value);
      }
    }
    try {
      line.parseArgs(flags.toArray(String[]::new));
    } catch (ParameterException e) {
      throw new BadInput(CONFIG_FILE + "=" + configFile + ": " + e.getMessage());
    }
    return command;
  }

  private void requireNoIgnoredProtection(List<String> known, List<String> unknown) {
    for (String flag : unknown) {
      if (SECURITY_SETTING.matcher(nameOf(flag)).find()) {
        throw new BadInput(
            "%s has the unknown security setting %s; correct or remove it"
                .formatted(configFile, nameOf(flag).substring(2)));
      }
    }
    List<String> inFile =
        known.stream().filter(EtcdCommand::isOn).map(EtcdCommand::nameOf).toList();
    for (String name : PROTECTING_FLAGS) {
      Object value = spec.findOption(name).getValue();
      if (value != null && isOn(name + "=" + value) && !inFile.contains(name)) {
        throw new BadInput(
            "%s, or its variable, would be ignored beside %s; move the setting into %s"
                .formatted(name, CONFIG_FILE, configFile));
      }
    }
  }

  private static boolean isOn(String flag) {
    return !flag.matches("[^=]*=(|\\*|" + GoArguments.FALSE + ")");
  }

  private static String nameOf(String flag) {
    return flag.replaceFirst("(?s)=.*", "");
  }

  private static boolean isSetting(OptionSpec option) {
    return option != null
        && !FLAGS_ALONE.contains(option.longestName())
        && !option.longestName().equals(CONFIG_FILE);
  }

  /** YAML has more ways to write a boolean or a number than a flag has. */
  private static String normalized(String flag, OptionSpec option) {
    if (isTruth(option)) {
      return ConfigFile.withTruth(flag);
    }
    return List.<Class<?>>of(int.class, long.class, Integer.class, Long.class)
            .contains(option.type())
        ? ConfigFile.withInteger(flag)
        : flag;
  }

  /** Such a flag may stand without a value. */
  private static boolean isTruth(OptionSpec option) {
    return option.arity().min() == 0;
  }

  private void setLogLevel() {
    Level level =
        switch (logLevel.toLowerCase(Locale.ROOT)) {
          case "panic" -> Level.FATAL;
          case "debug", "info", "warn", "error", "fatal" -> Level.valueOf(logLevel);
          default ->
              throw new BadInput(
                  "--log-level=" + logLevel + " is none of debug, info, warn, error, panic, fatal");
        };
    Configurator.setRootLevel(level);
  }

  /** etcd reads a flag that is not given from the environment, unless that is empty. */
  static final class Variables implements IDefaultValueProvider {
    @Override
    public String defaultValue(ArgSpec argument) {
      return argument instanceof OptionSpec option ? value(option.names(), System.getenv()) : null;
    }

    /** Null when the flag keeps its own default. */
    static String value(String[] names, Map<String, String> environment) {
      return Stream.of(names)
          .filter(name -> !FLAGS_ALONE.contains(name))
          .map(name -> "ETCD_" + name.substring(2).replace('-', '_').toUpperCase(Locale.ROOT))
          .map(environment::get)
          .filter(value -> value != null && !value.isEmpty())
          .findFirst()
          .orElse(null);
    }
  }
}
