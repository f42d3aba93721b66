package ariadne.chaos.hunt;

import ariadne.chaos.results.RunResult;
import ariadne.chaos.terminal.TestOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Makes one page of several hunts, as of machines that shared one. */
public record HuntMerge(List<Path> folders) {
  /** Writes the page into a folder, and a summary. */
  public RunResult write(Path folder, TestOutput output) throws IOException {
    HuntRecord record = new HuntRecord();
    for (Path each : folders) {
      Path place =
          folder.toAbsolutePath().normalize().relativize(each.toAbsolutePath().normalize());
      HuntJournal.read(each, record, place + "/");
    }
    return HuntSummary.write(record, folder, "", output);
  }
}
