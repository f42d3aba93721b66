package ariadne.chaos.http;

import ariadne.chaos.workload.BadAnswer;
import ariadne.chaos.workload.ClientProcesses;
import ariadne.chaos.workload.DroppedAnswers;
import ariadne.checker.history.ReplyOutcome;
import ariadne.command.ProcessSignal;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs one request that is a command. */
final class CommandRun {
  private static final int MAX_BYTES = HttpTransport.MAX_ANSWER_MB << 20;

  /** A shell adds the number of the signal that ended a command. */
  private static final int SIGNALED = 128;

  private static final int MAX_SIGNAL = 64;
  private static final Set<Integer> CANNOT_RUN = Set.of(126, 127);

  /** Makes a process group, which a timeout can end as a whole. macOS lacks the program. */
  private static final List<String> NEW_GROUP =
      Stream.of("/usr/bin/setsid", "/bin/setsid")
          .filter(program -> Files.isExecutable(Path.of(program)))
          .limit(1)
          .toList();

  /** The commands that the shell has been able to run. */
  private static final Set<String> RUNNABLE = ConcurrentHashMap.newKeySet();

  private CommandRun() {}

  /**
   * Blocks until the command has exited and closed its output, or until the timeout.
   *
   * @throws NoHttpAnswer if it did not start, took too long, or was killed
   * @throws BadAnswer if the shell has never been able to run it
   */
  static HttpAnswer run(
      CommandTemplate command, RequestValues values, Map<String, String> environment, long millis)
      throws NoHttpAnswer, InterruptedException {
    try (CurlHome curl = CurlHome.create()) {
      return await(start(command, values, environment, curl), command, values, curl, millis);
    } catch (IOException e) {
      throw new NoHttpAnswer("a temporary file of the command failed: " + e.getMessage(), true);
    }
  }

  private static HttpAnswer await(
      Process process, CommandTemplate command, RequestValues values, CurlHome curl, long millis)
      throws NoHttpAnswer, InterruptedException, IOException {
    long deadline = System.nanoTime() + millis * 1_000_000;
    boolean hasEnded = false;
    try {
      Future<String> stdout = collect(process.getInputStream());
      Future<String> stderr = collect(process.getErrorStream());
      String output = stdout.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      String errors = stderr.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      hasEnded = process.waitFor(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (!hasEnded) {
        throw new TimeoutException();
      }
      return answer(command, values, process.exitValue(), curl.lastStatus(), output, errors);
    } catch (TimeoutException e) {
      throw new NoHttpAnswer("no answer within " + millis + " ms", true, ReplyOutcome.NO_ANSWER);
    } catch (ExecutionException e) {
      throw new NoHttpAnswer(
          e.getCause().getMessage(), true, DroppedAnswers.outcomeOf(e.getCause()));
    } finally {
      if (!hasEnded) {
        killGroup(process);
      }
      ClientProcesses.end(process);
    }
  }

  private static Process start(
      CommandTemplate command, RequestValues values, Map<String, String> environment, CurlHome curl)
      throws NoHttpAnswer {
    List<String> words = new ArrayList<>(NEW_GROUP);
    // Without a group of its own, the command would get the Ctrl-C that is meant for the lab.
    words.addAll(List.of("/bin/sh", "-c", "trap '' INT; " + command.script()));
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .directory(command.directory().toFile())
            .redirectInput(new File("/dev/null"));
    builder.environment().putAll(environment);
    try {
      builder.environment().putAll(command.variables(values));
      curl.install(builder.environment());
      return ClientProcesses.start(builder, curl::close);
    } catch (IOException | IllegalArgumentException e) { // A store's version may contain a NUL.
      throw new NoHttpAnswer("the command did not start: " + e.getMessage(), false);
    }
  }

  private static Future<String> collect(InputStream stream) {
    FutureTask<String> text =
        new FutureTask<>(() -> {
          try (stream) {
            byte[] bytes = stream.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
              throw new DroppedAnswers.UnreadableAnswer(HttpTransport.TOO_LONG);
            }
            return new String(bytes, StandardCharsets.UTF_8);
          }
        });
    // A read of a pipe would block the carrier of a virtual thread.
    Thread.ofPlatform().daemon().name("command output").start(text);
    return text;
  }

  private static HttpAnswer answer(
      CommandTemplate command,
      RequestValues values,
      int exitCode,
      int httpStatus,
      String output,
      String errors)
      throws NoHttpAnswer {
    if (exitCode > SIGNALED && exitCode <= SIGNALED + MAX_SIGNAL) {
      throw new NoHttpAnswer("the command was ended by signal " + (exitCode - SIGNALED), true);
    }
    boolean hasOnlyStderr = output.isBlank() && !errors.isBlank();
    String body = exitCode != 0 || hasOnlyStderr ? output + errors : output;
    HttpAnswer answer =
        new HttpAnswer(
            CommandStatus.of(exitCode, httpStatus, hasOnlyStderr), body, values, Map.of(), true);
    if (!CANNOT_RUN.contains(exitCode)) {
      RUNNABLE.add(command.source());
    } else if (!RUNNABLE.contains(command.source())) {
      throw new BadAnswer("the shell can't run \"" + command.source() + "\": " + answer.shown());
    }
    return answer;
  }

  /** Reaches the processes whose parent has exited, which are no longer descendants. */
  private static void killGroup(Process process) {
    if (!NEW_GROUP.isEmpty()) {
      ProcessSignal.KILL.sendToGroup(process.pid());
    }
  }
}
