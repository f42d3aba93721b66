package ariadne.chaos.crash;

import ariadne.command.BadInput;
import ariadne.disk.CallFault;
import ariadne.disk.DiskImage;
import ariadne.disk.DiskProcess;
import ariadne.disk.DiskRecording;
import ariadne.disk.FileRoles;
import ariadne.disk.SyncForwarder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The process that serves the recording disks of a worker. */
final class RecordingServer implements RunRecorder.DiskSource, AutoCloseable {
  /** A server has room for 1,000 disks. */
  private static final int DISKS_PER_SERVER = 900;

  private final CrashSubject subject;
  private final Workspace workspace;
  private DiskProcess server;
  private int disks;

  /** Mounts the disks. Do that before the program starts, which gets the mounts of that time. */
  RecordingServer(CrashSubject subject, Workspace workspace) {
    this.subject = subject;
    this.workspace = workspace;
    try {
      startServer();
    } catch (IOException e) {
      throw new BadInput(e.getMessage());
    }
  }

  @Override
  public Optional<String> unseenSyncs() {
    return SyncForwarder.unseenReason(workspace.scratch);
  }

  @Override
  public DiskRecording open(
      DiskImage base, FileRoles roles, Optional<CallFault> fault, Optional<Path> output)
      throws IOException {
    if (++disks % DISKS_PER_SERVER == 0) {
      subject.kill();
      server.close();
      startServer();
    }
    SyncForwarder.forgetMissed(workspace.scratch);
    return new DiskRecording(
        server.control(), server.mount().resolve("run" + disks), base, roles, fault, output);
  }

  private void startServer() throws IOException {
    server = DiskProcess.start(workspace.disks.resolve("" + disks), "--no-background");
  }

  /** A calibration, and the paths that it created, from which random names are learned. */
  record CalibrationRun(CrashWorkload workload, List<String> createdPaths) {}

  CalibrationRun calibrate() throws IOException, InterruptedException {
    try (DiskRecording disk =
        open(DiskImage.EMPTY, FileRoles.BY_FORM, Optional.empty(), Optional.empty())) {
      CrashWorkload workload = subject.calibrate(disk.directory());
      subject.kill();
      disk.position();
      return new CalibrationRun(workload, disk.trace().createdPaths());
    }
  }

  /** Runs {@code --setup} without recording it, and returns its files. */
  DiskImage setUp(CommandSubject commands) throws IOException, InterruptedException {
    Path folder = workspace.createSetupDirectory(); // They may be too large for memory.
    try (DiskProcess onDisk = DiskProcess.start(folder, "--no-background")) {
      try {
        commands.setUp(Files.createDirectory(onDisk.mount().resolve("setup")));
      } finally {
        workspace.detach();
      }
      return onDisk.control().freeze("setup", folder.resolve("files"));
    }
  }

  @Override
  public void close() throws IOException {
    subject.kill();
    workspace.close();
    server.close();
  }
}
