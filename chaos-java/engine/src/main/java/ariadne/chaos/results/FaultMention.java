package ariadne.chaos.results;

import ariadne.chaos.evidence.InjectedFault;
import java.util.List;

/** A sentence of the verdict, with the faults that it describes. */
public record FaultMention(String sentence, List<InjectedFault> faults) {
  FaultMention(String sentence, InjectedFault... faults) {
    this(sentence, List.of(faults));
  }
}
