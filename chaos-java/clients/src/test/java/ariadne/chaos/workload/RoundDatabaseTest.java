package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.edn.Edn;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Enumerates the methods of {@link Database}, so that a new one cannot be forgotten. */
final class RoundDatabaseTest {
  private static final Map<Class<?>, Object> ARGUMENTS =
      Map.of(String.class, "x", long.class, 7L, List.class, Edn.parse("[[:w 7 1] [:w -2 1]]"));

  private final List<Object> received = new ArrayList<>();

  private final Database client =
      (Database)
          Proxy.newProxyInstance(
              Database.class.getClassLoader(),
              new Class<?>[] {Database.class},
              (proxy, method, arguments) -> {
                received.add(List.of(method, arguments == null ? List.of() : List.of(arguments)));
                return Map.of(
                        Optional.class, Optional.of(proxy), int.class, 0, boolean.class, false)
                    .get(method.getReturnType());
              });

  static Method[] methods() {
    return Database.class.getMethods();
  }

  @ParameterizedTest
  @MethodSource("methods")
  void everyMethodIsForwardedWithTheKeysOfItsRound(Method method) throws Exception {
    Object[] arguments = Stream.of(method.getParameterTypes()).map(ARGUMENTS::get).toArray();
    Object[] renamed = arguments.clone();
    switch (method.getName()) {
      case "call" -> renamed[1] = "round2-x";
      case "drop", "hasRequestIds", "repeater" -> {}
      case "transfer" -> Arrays.fill(renamed, 0, 2, 200_007L);
      case "transaction" -> renamed[0] = Edn.parse("[[:w 200007 1] [:w -200002 1]]");
      default -> Arrays.fill(renamed, 0, Math.min(1, renamed.length), "round2-x");
    }
    Database later = RoundDatabase.of(client, 2);
    Database local = later.localView().orElseThrow();
    received.clear();
    for (Database database : List.of(RoundDatabase.of(client, 0), later, local)) {
      method.invoke(database, arguments);
    }
    List<Object> inRound = List.of(method, List.of(renamed));
    assertThat(received).containsExactly(List.of(method, List.of(arguments)), inRound, inRound);
  }
}
