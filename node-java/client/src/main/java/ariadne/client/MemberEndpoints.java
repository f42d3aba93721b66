package ariadne.client;

import ariadne.kv.Member;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the addresses at which a client reaches the members. */
public final class MemberEndpoints {
  private MemberEndpoints() {}

  /** A known endpoint with a member's name takes precedence, since it may be a tunnel or proxy. */
  public static Map<Member, Endpoint> of(ClientResponse.MemberList members, List<Endpoint> known) {
    Map<Member, Endpoint> endpoints = new LinkedHashMap<>();
    members
        .addresses()
        .forEach((member, address) ->
            known.stream()
                .filter(endpoint -> endpoint.name().equals(member.name()))
                .findFirst()
                .or(() ->
                    address.isEmpty()
                        ? Optional.empty()
                        : Optional.of(Endpoint.parse(member.name(), address)))
                .ifPresent(endpoint -> endpoints.put(member, endpoint)));
    return endpoints;
  }
}
