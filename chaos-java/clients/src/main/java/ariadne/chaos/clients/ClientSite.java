package ariadne.chaos.clients;

import ariadne.chaos.workload.ProgramDatabase;
import ariadne.chaos.workload.SentRequest;
import ariadne.command.BadInput;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a client works.
 *
 * @param address HOST:PORT of its node
 * @param environment the variables of the node, with {@code LAB_ADDRESS}
 * @param directory of the node's logs
 * @param startMillis how long a node may take to start
 * @param nodeAddresses for each HOST:PORT by which the nodes know each other, where a client
 *     reaches that node
 * @param servingAddresses those of the nodes that serve clients. Only a redirect leads to another
 * @param nodeNames the name of the node for each of its names and addresses
 * @param environments the environment of a client of each node, by the node's name
 * @param breaks how many connections of any client the lab has broken so far
 * @param remarks gets what the user must know: what was calibrated or assumed, or looks wrong
 * @param calibrationRequests gets the requests that a client sends in order to learn the answers
 */
public record ClientSite(
    String node,
    String address,
    Map<String, String> environment,
    Path directory,
    long answerMillis,
    long startMillis,
    Map<String, String> nodeAddresses,
    List<String> servingAddresses,
    Map<String, String> nodeNames,
    Function<String, Map<String, String>> environments,
    LongSupplier breaks,
    Consumer<String> remarks,
    Consumer<SentRequest> calibrationRequests) {

  /** How long a client program may take to start. A short limit for nodes does not reduce it. */
  long readyMillis() {
    return Math.max(ProgramDatabase.MIN_READY_MILLIS, startMillis);
  }

  /** The same site, where an operation has another timeout. */
  public ClientSite withAnswerMillis(long millis) {
    return new ClientSite(
        node,
        address,
        environment,
        directory,
        millis,
        startMillis,
        nodeAddresses,
        servingAddresses,
        nodeNames,
        environments,
        breaks,
        remarks,
        calibrationRequests);
  }

  /** The environment, in which these variables are added or replaced. */
  Map<String, String> environmentWith(Map<String, String> variables) {
    Map<String, String> all = new HashMap<>(environment);
    all.putAll(variables);
    return all;
  }

  /** A variable of the lab in a URL or a path. */
  public static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(LAB_\\w+)}|(LAB_\\w+))");

  /** The text with the values of the lab's variables. */
  public static String expanded(String text, Map<String, String> variables) {
    return VARIABLE
        .matcher(text)
        .replaceAll(found -> {
          String name = found.group(1) == null ? found.group(2) : found.group(1);
          BadInput.require(
              variables.containsKey(name), "the lab has no variable $" + name + " here");
          return Matcher.quoteReplacement(variables.get(name));
        });
  }
}
