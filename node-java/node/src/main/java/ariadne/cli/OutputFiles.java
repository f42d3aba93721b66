package ariadne.cli;

import ariadne.chain.AtomicOutputFile;
import ariadne.command.BadInput;
import ariadne.command.Main;
import java.io.IOException;
import java.nio.file.Path;

/** Opens the files that commands write. */
final class OutputFiles {
  private OutputFiles() {}

  /** Throws {@link BadInput} if the file can't be written. */
  static AtomicOutputFile create(Path file) {
    try {
      AtomicOutputFile output = new AtomicOutputFile(file);
      output.discardOnExit();
      return output;
    } catch (IOException e) {
      throw new BadInput("can't write " + file + ": " + Main.message(e));
    }
  }
}
