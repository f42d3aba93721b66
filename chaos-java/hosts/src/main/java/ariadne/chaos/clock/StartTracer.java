package ariadne.chaos.clock;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.commons.io.IOUtils;

/**
 * Gives each program that a command executes, directly or through descendants, a skewed clock
 * before its first instruction. A Perl script holds the processes with ptrace, and writes the
 * patches that this class computes. If tracing is forbidden, the command runs untraced.
 */
public final class StartTracer implements AutoCloseable {
  private static final long EXIT_SECONDS = 3;

  /**
   * Sends its process number to the tracer, and executes the command once it is traced or the
   * tracer is gone. 157 is prctl, and 0x59616d61 is PR_SET_PTRACER, which Yama requires.
   */
  private static final String GATE =
      """
      my $tracer = 0 + shift;
      sub status {
        open my $file, '<', "/proc/$_[0]/status" or return 0;
        return (join('', <$file>) =~ /^$_[1]:\\s*(\\d+)/m)[0];
      }
      sub tracer_runs { status($tracer, 'PPid') == getppid }    # Its number may have been reused.
      if (tracer_runs() and open my $input, '>>', "/proc/$tracer/fd/0") {
        syscall(157, 0x59616d61, $tracer, 0, 0, 0);
        local $SIG{PIPE} = 'IGNORE';
        syswrite $input, "$$\\n";
        close $input;
        select undef, undef, undef, 0.001 while tracer_runs() && !status('self', 'TracerPid');
      }
      delete $ENV{PERL_BADLANG};
      exec { $ARGV[0] } @ARGV;
      warn "$ARGV[0]: $!\\n";
      exit 127;
      """;

  private final Process perl;
  private final Writer replies;

  private StartTracer(Process perl) {
    this.perl = perl;
    replies = perl.outputWriter(StandardCharsets.US_ASCII);
  }

  /** Starts a tracer for one command. Returns empty if Perl is not installed. */
  static Optional<StartTracer> open(PatchedProcess.PatchTools tools, WallClock clock) {
    try {
      String script =
          IOUtils.toString(StartTracer.class.getResource("trace-start.pl"), StandardCharsets.UTF_8);
      StartTracer tracer =
          new StartTracer(
              new ProcessBuilder("perl", "-e", script)
                  .redirectError(ProcessBuilder.Redirect.DISCARD)
                  .start());
      Thread.ofPlatform().daemon().name("start tracer").start(() -> tracer.serve(tools, clock));
      return Optional.of(tracer);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** The words to put before the command, which this JVM must start as its own child. */
  public List<String> launcher() {
    return List.of("env", "PERL_BADLANG=0", "perl", "-e", GATE, Long.toString(perl.pid()));
  }

  boolean isActive() {
    return perl.isAlive();
  }

  private void serve(PatchedProcess.PatchTools tools, WallClock clock) {
    try (BufferedReader requests = perl.inputReader(StandardCharsets.US_ASCII)) {
      for (String pid = requests.readLine(); pid != null; pid = requests.readLine()) {
        reply(writes(Long.parseLong(pid), tools, clock));
      }
    } catch (IOException e) {
      // The tracer was closed, and polling takes over.
    } finally {
      close();
    }
  }

  private static String writes(long pid, PatchedProcess.PatchTools tools, WallClock clock) {
    try {
      return PatchedProcess.firstWrites(pid, tools, clock).entrySet().stream()
          .map(write -> write.getKey() + " " + HexFormat.of().formatHex(write.getValue()))
          .collect(Collectors.joining(" "));
    } catch (IOException e) {
      return ""; // The process was killed or can't be patched. Polling reports the latter.
    }
  }

  private synchronized void reply(String line) throws IOException {
    replies.append(line).append('\n').flush();
  }

  /** Lets all processes run on untraced, and blocks until they do. Any thread may call it. */
  @Override
  public void close() {
    synchronized (this) {
      IOUtils.closeQuietly(replies);
    }
    if (perl.onExit().completeOnTimeout(perl, EXIT_SECONDS, TimeUnit.SECONDS).join().isAlive()) {
      perl.destroyForcibly();
    }
  }
}
