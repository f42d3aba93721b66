package ariadne.etcd;

import ariadne.kv.Member;
import ariadne.process.EtcdApiProvider;
import ariadne.process.ServerProcess;
import ariadne.settings.NodeClock;
import ariadne.settings.NodeConfig;
import ariadne.settings.PortSettings;
import ariadne.transport.CertificateFiles;
import java.util.List;
import picocli.CommandLine;

/** Adds etcd's API, with etcd's default limits, to {@code ariadne server}. */
public final class ServerEtcdApi implements EtcdApiProvider {
  @Override
  public int run(NodeConfig config, NodeClock clock) {
    PortSettings ports = config.ports();
    HostUrl url = HostUrl.parse("etcd.listen", ports.scheme() + "://" + ports.etcd().address());
    ServerProcess.checkPortIsFree("etcd.listen", ports.etcd());
    GoDuration.parse("etcd.retention", ports.etcdRetention()); // To name the setting in an error.
    ServiceFlags flags =
        CommandLine.populateCommand(
            new ServiceFlags(),
            "--listen-client-urls=" + url,
            "--auto-compaction-retention=" + ports.etcdRetention(),
            "--cors=" + ports.etcdOrigins(),
            "--host-whitelist=" + ports.etcdHosts());
    flags.check();
    CertificateFiles files = ports.certificates();
    PemFiles clientFiles =
        files == null
            ? new PemFiles(null, null, null, false)
            : new PemFiles(files.certificate(), files.key(), files.authority(), false);
    ClusterFlags.EtcdMember member = new ClusterFlags.EtcdMember(config, ids(config));
    return new EtcdNodeFactory(member, flags, clientFiles, ports.tls()).run(clock);
  }

  /** Derives the ids from names, because addresses and TLS may change in a config file. */
  private static ApiIds ids(NodeConfig config) {
    List<Member> byName =
        config.members().stream().map(m -> new Member(m.id(), m.name(), m.name())).toList();
    return new ApiIds(byName, "", config.cluster());
  }
}
