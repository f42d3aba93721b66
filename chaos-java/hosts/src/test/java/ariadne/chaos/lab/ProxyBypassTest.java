package ariadne.chaos.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class ProxyBypassTest {
  private static final List<String> HOSTS = List.of("10.77.0.11", "127.0.0.1");
  private static final String LAB = "localhost,127.0.0.1,10.77.0.11";

  @Test
  void bothSpellingsKeepTheExceptionsOfTheHost() {
    assertThat(ProxyBypass.variables(Map.of("NO_PROXY", ".corp"), Map.of(), HOSTS))
        .isEqualTo(Map.of("no_proxy", ".corp," + LAB, "NO_PROXY", ".corp," + LAB));
    assertThat(ProxyBypass.variables(Map.of("no_grpc_proxy", "a"), Map.of(), HOSTS))
        .isEqualTo(Map.of("no_proxy", LAB, "NO_PROXY", LAB, "no_grpc_proxy", "a," + LAB));
    assertThat(ProxyBypass.variables(Map.of("no_proxy", "*"), Map.of(), HOSTS))
        .isEqualTo(Map.of("no_proxy", "*", "NO_PROXY", "*"));
  }

  @Test
  void aNodeGetsTheVariablesOfTheUserUnchanged() {
    Map<String, String> given = Map.of("no_proxy", "mirror", "http_proxy", "127.0.0.1:3128");
    ShellProgram program = new ShellProgram("true", OptionalInt.empty(), given, false);
    Map<String, String> environment =
        program.environment(LabSettingsTest.context(program, "10.0.0.1:8080"));
    assertThat(environment).containsAllEntriesOf(given);
    assertThat(environment.get("NO_PROXY").split(","))
        .contains(environment.get("LAB_IPS").split(","));
  }

  @Test
  void aJvmInNamespacesLosesOnlyTheProxy() {
    ProcessBuilder jvm = new ProcessBuilder("java", "-Dhttps.proxyHost=proxy", "-Xmx1g");
    jvm.environment().clear();
    jvm.environment()
        .putAll(
            Map.of(
                "http_proxy", "proxy",
                "HTTPS_PROXY", "proxy",
                "all_proxy", "proxy",
                "ETCD_PROXY", "off",
                "JAVA_TOOL_OPTIONS", "-Dhttp.proxyHost=proxy -Da=b '-DsocksProxyHost=proxy'"));
    ProxyBypass.removeProxy(jvm);
    assertThat(jvm.command()).containsExactly("java", "-Xmx1g");
    assertThat(Map.copyOf(jvm.environment()))
        .isEqualTo(Map.of("ETCD_PROXY", "off", "JAVA_TOOL_OPTIONS", " -Da=b "));
  }
}
