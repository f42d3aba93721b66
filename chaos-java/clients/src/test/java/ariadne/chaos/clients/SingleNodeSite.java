package ariadne.chaos.clients;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Creates a {@link ClientSite} that knows only its own node by name. */
public final class SingleNodeSite {
  private SingleNodeSite() {}

  public static ClientSite of(
      String node,
      String address,
      Map<String, String> environment,
      Path directory,
      long answerMillis,
      Map<String, String> nodeAddresses,
      LongSupplier breaks,
      Consumer<String> remarks) {
    return new ClientSite(
        node,
        address,
        environment,
        directory,
        answerMillis,
        0,
        nodeAddresses,
        List.copyOf(nodeAddresses.values()),
        Map.of(address, node),
        any -> environment,
        breaks,
        remarks,
        request -> {});
  }
}
