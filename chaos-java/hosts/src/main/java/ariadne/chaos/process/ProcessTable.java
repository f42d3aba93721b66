package ariadne.chaos.process;

import static java.lang.Long.parseLong;

import ariadne.chaos.lab.KernelFiles;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.SystemTool;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The processes of this machine as they were when it was read, without those that have ended. */
public record ProcessTable(List<ProcessEntry> entries) {
  private static final Path PROC = Path.of("/proc");
  private static final Pattern SOCKET = Pattern.compile("socket:\\[(\\d+)]");

  /**
   * One process.
   *
   * @param session the process whose session it is in; without /proc, whose process group
   * @param state a letter, as {@code ps} prints it
   * @param marked whether its environment has the mark that was looked for
   */
  public record ProcessEntry(long pid, long parent, long session, char state, boolean marked) {
    /** Whether SIGSTOP has stopped it. */
    boolean isStopped() {
      return state == 'T';
    }

    /** In the kernel, as a program that reads from a disk, or whose child has not begun yet. */
    boolean isInKernel() {
      return state == 'D' || state == 'U';
    }
  }

  /** Whether the environment of a process can be read here. Only Linux has that. */
  public static boolean seesEnvironments() {
    return Files.isReadable(PROC.resolve("self/environ"));
  }

  /**
   * Reads the table.
   *
   * @param mark what stands in the environment of the processes that are looked for
   */
  public static ProcessTable read(String mark) {
    List<ProcessEntry> all = seesEnvironments() ? readProc(mark) : readPs();
    return new ProcessTable(all.stream().filter(it -> "ZX".indexOf(it.state) < 0).toList());
  }

  private static List<ProcessEntry> readProc(String mark) {
    List<ProcessEntry> found = new ArrayList<>();
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path process : processes) {
        // The name of the program stands in brackets, and may have any character.
        String stat = KernelFiles.read(process.resolve("stat"));
        String[] words = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", 5);
        if (words.length == 5) {
          boolean marked = KernelFiles.read(process.resolve("environ")).contains(mark);
          found.add(entry(process.getFileName().toString(), words[1], words[3], words[0], marked));
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      throw new LabException("the processes can't be listed: " + e.getMessage(), e);
    }
    return found;
  }

  /** The numbers of the sockets that a process has; empty where that can't be seen. */
  public static Set<Long> sockets(long pid) {
    Set<Long> sockets = new HashSet<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(PROC.resolve(Long.toString(pid)).resolve("fd"))) {
      for (Path file : files) {
        Matcher socket = SOCKET.matcher(target(file));
        if (socket.matches()) {
          sockets.add(Long.parseLong(socket.group(1)));
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      // The process has exited.
    }
    return sockets;
  }

  /** Empty for a descriptor that was closed after the listing. */
  private static String target(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString();
    } catch (IOException e) {
      return "";
    }
  }

  private static List<ProcessEntry> readPs() {
    return SystemTool.run("ps", "-axo", "pid=,ppid=,pgid=,stat=")
        .lines()
        .map(line -> line.strip().split("\\s+"))
        .map(words -> entry(words[0], words[1], words[2], words[3], false))
        .toList();
  }

  private static ProcessEntry entry(
      String pid, String parent, String session, String state, boolean marked) {
    return new ProcessEntry(
        parseLong(pid), parseLong(parent), parseLong(session), state.charAt(0), marked);
  }

  /** The marked processes and the given ones, with their descendants and all in their sessions. */
  List<ProcessEntry> family(Set<Long> roots) {
    Set<Long> members = new HashSet<>(roots);
    entries.stream().filter(ProcessEntry::marked).forEach(entry -> members.add(entry.pid()));
    boolean grown = true;
    while (grown) {
      grown = false;
      for (ProcessEntry entry : entries) {
        if (members.contains(entry.parent()) || members.contains(entry.session())) {
          grown |= members.add(entry.pid());
        }
      }
    }
    return entries.stream().filter(entry -> members.contains(entry.pid())).toList();
  }
}
