package ariadne.chaos.targets;

import static ariadne.command.BadInput.require;

import ariadne.chaos.cluster.AnyCluster;
import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.cluster.DefaultDatabase;
import ariadne.chaos.image.ImageProgram;
import ariadne.chaos.image.ImageStore;
import ariadne.chaos.lab.LabFactory;
import ariadne.chaos.lab.NodeProgram;
import ariadne.chaos.lab.RolePrograms;
import ariadne.chaos.lab.ShellProgram;
import ariadne.chaos.maelstrom.MaelstromProgram;
import ariadne.chaos.plan.Target;
import ariadne.chaos.plan.Target.ExternalTarget;
import ariadne.chaos.plan.Target.ImageTarget;
import ariadne.chaos.plan.Target.MaelstromTarget;
import ariadne.chaos.plan.Target.OwnTarget;
import ariadne.chaos.plan.Target.ShellTarget;
import ariadne.chaos.plan.Target.TieredTarget;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.plan.TestedProgram;
import ariadne.chaos.ssh.CopiedDatabase;
import ariadne.chaos.ssh.CopiedFiles;
import ariadne.chaos.ssh.Inventory;
import ariadne.chaos.ssh.SshLab;
import ariadne.chaos.verdict.FindingText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Fetches a target, and provides the labs that run its nodes and the clients that reach them. */
public record TargetNodes(Target target) {
  private static final ImageStore IMAGES = new ImageStore(KnownTargets.cache().resolve("images"));

  /** What {@code fetch} ends with if the database can't be had on this machine. */
  private static final int UNAVAILABLE = 69;

  /** The end of the message then. */
  public static final String NOT_HERE = " can't be had here";

  /** Downloads the image, the programs and the driver. Blocks, and needs the host's network. */
  public void fetch(boolean isRemote) throws IOException, InterruptedException {
    for (ImageTarget image : target.images()) {
      IMAGES.fetch(image.image(), System.err::println);
    }
    warnings().forEach(System.err::println);
    // The program fetch may skip the server only if no node needs it.
    boolean hasShell =
        target instanceof TieredTarget tiers && tiers.images().size() < tiers.byRole().size();
    String imageName =
        target.images().isEmpty() || hasShell
            ? ""
            : ImageOptions.name(target.images().getFirst().image());
    TestedProgram program = target.program();
    String fetch = target.folder().program("fetch");
    if (!fetch.isEmpty()) {
      ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", fetch + " >&2").inheritIO();
      builder.environment().putAll(program.environment());
      builder.environment().put("LAB_REMOTE", isRemote ? "yes" : "");
      builder.environment().put("LAB_IMAGE", imageName);
      DatabaseCache cache = new DatabaseCache(Files.createDirectories(KnownTargets.cache()));
      int exitCode = cache.fetch(program.name(), builder);
      require(exitCode != UNAVAILABLE, program.name() + NOT_HERE);
      require(exitCode == 0, fetch + " failed with exit code " + exitCode);
    }
    if (program.clients() != null) {
      program.clients().fetch();
    }
  }

  /** The warnings that {@link #fetch} has printed. */
  public List<String> warnings() throws IOException, InterruptedException {
    String text = "The image has no volume, so %s is assumed to hold its data (see --volume).";
    Set<String> warnings = new LinkedHashSet<>();
    for (ImageTarget image : target.images()) {
      ImageProgram.assumedVolume(IMAGES.open(image.image()), image.volumes())
          .ifPresent(folder -> warnings.add(text.formatted(FindingText.plain(folder))));
    }
    return List.copyOf(warnings);
  }

  /** The program of a node on this machine. The target must have been fetched. */
  public NodeProgram program() throws IOException, InterruptedException {
    return switch (target) {
      case OwnTarget own -> DefaultDatabase.find().program(own.mutant());
      case ShellTarget shell -> shellProgram(shell);
      case ImageTarget image ->
          new ImageProgram(
              IMAGES.open(image.image()),
              image.arguments(),
              image.volumes(),
              image.variables(),
              image.program().environment(),
              image.program().port(),
              Optional.ofNullable(image.folder().path()));
      case TieredTarget tiers -> {
        Map<String, NodeProgram> byRole = new LinkedHashMap<>();
        for (Map.Entry<String, Target> role : tiers.byRole().entrySet()) {
          byRole.put(role.getKey(), new TargetNodes(role.getValue()).program());
        }
        yield new RolePrograms(tiers.folder().roles(), byRole, tiers.portless());
      }
      case ExternalTarget external -> throw new IllegalStateException("it is already running");
      case MaelstromTarget maelstrom -> throw new IllegalStateException("it has a lab of its own");
    };
  }

  private static ShellProgram shellProgram(ShellTarget shell) {
    TestedProgram program = shell.program();
    return new ShellProgram(
        program.start(),
        program.port(),
        program.environment(),
        shell.folder().readsLabClock(),
        Optional.ofNullable(shell.folder().path()),
        program.io());
  }

  /** The lab of the test's inventory. It copies a shell target there; Ariadne is deployed. */
  public static LabFactory remoteLab(TestSpec test) throws IOException {
    Inventory inventory = Inventory.read(test.hosts().inventory());
    if (!(test.target() instanceof ShellTarget shell)) {
      return SshLab.factory(
          inventory, test.hosts().expectsRestarts(), test.hosts().acceptsDeployed());
    }
    Path folder = shell.folder().path();
    String start = shell.program().start();
    return SshLab.factory(
        inventory,
        new CopiedDatabase(
            shellProgram(shell),
            folder == null ? start : "exec \"$PWD/start\"",
            folder == null
                ? CopiedFiles.namedBy(start, Path.of("").toAbsolutePath())
                : CopiedFiles.of(folder, test.store()),
            CopiedFiles.of(shell.cache(), test.store()),
            CopiedFiles.of(KnownTargets.programs(), test.store()),
            shell.variables()));
  }

  public ClusterUnderTest.Connector connector() {
    return switch (target) {
      case OwnTarget own -> DefaultDatabase.find()::connect;
      case MaelstromTarget maelstrom -> new MaelstromProgram(maelstrom)::connect;
      default ->
          (lab, test, events) ->
              new AnyCluster(lab, target.program(), test.concurrency(), events)
                  .startingWithin(test.startSeconds());
    };
  }
}
