package ariadne.chaos.report;

import java.util.List;

/**
 * Links to the files of a run that has no figures, such as the logs of nodes that did not start.
 */
public record FileList(List<FileLink> files) implements RunReport.RunFigures {
  @Override
  public String draw() {
    return PageTables.files(files);
  }
}
