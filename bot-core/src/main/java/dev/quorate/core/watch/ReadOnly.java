package dev.quorate.core.watch;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.LogEntry;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.StoredChange;
import dev.quorate.core.cluster.StoredMembers;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.observe.Watched;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.LogRead;
import dev.quorate.core.port.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A cluster behind ports that cannot change it.
final class ReadOnly {

    private static final String NEVER = "the watch only reads";

    private ReadOnly() {}

    /// For a look that finds causes.
    static Watched closely(Watched cluster) {
        return new Watched(
                cluster.names(),
                new Etcd(cluster.etcd(), false, cluster.etcd()::snapshots),
                new Hosts(cluster.hosts()),
                cluster.silences());
    }

    /// For the look of every few seconds, which keeps its connections and leaves the snapshots' folder alone.
    static Watched briefly(Watched cluster) {
        return new Watched(cluster.names(), new Etcd(cluster.etcd(), true, List::of), new Hosts(cluster.hosts()));
    }

    private record Etcd(EtcdPort etcd, boolean brief, Supplier<List<Snapshot>> saved) implements EtcdPort {
        @Override
        public EndpointView look(Url endpoint, Duration deadline) {
            return brief ? etcd.glance(endpoint, deadline) : etcd.look(endpoint, deadline);
        }

        @Override
        public EndpointView glance(Url endpoint, Duration deadline) {
            return etcd.glance(endpoint, deadline);
        }

        @Override
        public DataHash hash(Url endpoint, long revision, Duration deadline) {
            return new DataHash.Unable("writes wait while a member hashes its data");
        }

        @Override
        public Shared has(StoredChange change, Url endpoint, Duration deadline) {
            return etcd.has(change, endpoint, deadline);
        }

        @Override
        public StoredMembers members(Url endpoint, Duration deadline) {
            return new StoredMembers.Unread("that would read the whole database");
        }

        @Override
        public Probe.Result mayAdminister(Url endpoint, Duration deadline) {
            return etcd.mayAdminister(endpoint, deadline);
        }

        @Override
        public Vitals vitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
            return etcd.vitals(endpoint, parts, deadline);
        }

        @Override
        public Outcome call(EtcdCall call, Url via, Duration deadline) {
            throw new IllegalStateException(NEVER);
        }

        @Override
        public Outcome save(EtcdCall.Save call, Url via, Duration still, Transfer transfer) {
            throw new IllegalStateException(NEVER);
        }

        @Override
        public List<Snapshot> snapshots() {
            return saved.get();
        }

        @Override
        public boolean isIntact(Snapshot snapshot) {
            return etcd.isIntact(snapshot);
        }
    }

    private record Hosts(HostPort hosts) implements HostPort {
        @Override
        public HostView look(Address host, Optional<HostFocus> focus, Duration deadline) {
            return hosts.look(host, focus, deadline);
        }

        @Override
        public Optional<HostExam> examine(HostView.Reached host, Duration deadline) {
            return hosts.examine(host, deadline);
        }

        @Override
        public void reachAs(Address name, Address configured) {
            hosts.reachAs(name, configured);
        }

        @Override
        public LogRead readLog(Address host, String dataDirectory, Duration deadline) {
            return hosts.readLog(host, dataDirectory, deadline);
        }

        @Override
        public LogRead readLogInUse(Address host, String dataDirectory, Duration deadline) {
            return hosts.readLogInUse(host, dataDirectory, deadline);
        }

        @Override
        public Shared hasLogged(Address host, String dataDirectory, LogEntry entry, Duration deadline) {
            return hosts.hasLogged(host, dataDirectory, entry, deadline);
        }

        @Override
        public Optional<DatabaseEnd> readSetAside(Address host, String directory, Duration deadline) {
            return hosts.readSetAside(host, directory, deadline);
        }

        @Override
        public void readAhead(Address host, String dataDirectory, Duration deadline) {
            hosts.readAhead(host, dataDirectory, deadline);
        }

        @Override
        public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
            return hosts.probe(host, probes, deadline);
        }

        @Override
        public Following follow(Address host, String unit, Consumer<String> line) {
            return hosts.follow(host, unit, line);
        }

        @Override
        public Outcome act(Action.OnHost action, Duration deadline) {
            throw new IllegalStateException(NEVER);
        }

        @Override
        public Acted actAndLook(Action.OnHost action, HostFocus focus, Duration deadline) {
            throw new IllegalStateException(NEVER);
        }
    }
}
