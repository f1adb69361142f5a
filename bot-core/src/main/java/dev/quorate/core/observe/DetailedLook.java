package dev.quorate.core.observe;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Step;
import dev.quorate.core.port.Clock;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// Adds to a look the details that a question, a plan or the checks of one step need.
public record DetailedLook(ClusterReader cluster, Clock clock) {
    public ClusterState at(Step step, Optional<HostFocus> focus, ClusterState seen, Writes writes)
            throws InterruptedException {
        var wanted = EnumSet.noneOf(Detail.class);
        wanted.addAll(step.before().details());
        wanted.addAll(step.after().details());
        // A removal names no host, so the focus is still that of the step before. In a plan for several members it is
        // another one.
        var read = step.before() instanceof DataCheck.DownWithoutMore(_, var host)
                        && focus.filter(one -> one.address().equals(host)).isEmpty()
                ? new StoredData(cluster, clock).on(host, seen)
                : seen;
        return wanted.isEmpty() ? read : with(wanted, focus, read, Optional.of(writes));
    }

    public ClusterState atAllLogs(ClusterState seen) throws InterruptedException {
        return new DatabaseLook(cluster).withHiddenQuotas(new StoredData(cluster, clock).forElection(seen));
    }

    /// Adds how far the data in this directory goes, if it can be read.
    public ClusterState atBackup(Address host, String path, ClusterState seen) {
        return new AsideCopies(cluster.hosts()).with(host, path, seen);
    }

    public ClusterState atData(HostFocus focus, ClusterState seen) {
        return new StoredData(cluster, clock).on(focus.address(), seen);
    }

    public ClusterState with(Set<Detail> wanted, ClusterState seen) throws InterruptedException {
        return with(wanted, Optional.empty(), seen, Optional.empty());
    }

    private ClusterState with(Set<Detail> wanted, Optional<HostFocus> focus, ClusterState seen, Optional<Writes> writes)
            throws InterruptedException {
        var closer = seen;
        if (wanted.contains(Detail.STORED_DATA) && focus.isPresent()) {
            closer = atData(focus.get(), closer);
        }
        var all = wanted.contains(Detail.VITALS) || wanted.contains(Detail.CERTIFICATES);
        Examiner.Reading stored =
                wanted.contains(Detail.ALL_STORED_DATA) ? new StoredData(cluster, clock)::in : look -> look;
        if (wanted.contains(Detail.RESTART)) {
            closer = new NextStarts(cluster, clock).beforeStop(closer, focus, stored);
        } else if (wanted.contains(Detail.NEXT_START)) {
            closer = new NextStarts(cluster, clock).forQuestion(closer, stored);
        } else if (all || wanted.contains(Detail.CAUSES)) {
            closer = new Examiner(cluster, clock).in(closer, all, stored);
        } else {
            closer = stored.in(closer);
        }
        if (wanted.contains(Detail.CERTIFICATES)) {
            closer = new EndpointExams(cluster, clock).withCertificates(closer);
        }
        if (wanted.contains(Detail.ELECTION) && closer.health() instanceof ClusterHealth.NoQuorum) {
            closer = new StoredData(cluster, clock).anewForElection(closer);
        }
        if (wanted.contains(Detail.RENEWAL) || wanted.contains(Detail.RENEWAL_PORTS)) {
            closer = new CertificateLook(cluster, wanted.contains(Detail.RENEWAL_PORTS)).in(closer);
        }
        if (wanted.contains(Detail.DATABASES)) {
            closer = new DatabaseLook(cluster).sampled(closer);
        }
        if (wanted.contains(Detail.KEY_HISTORY) || wanted.contains(Detail.VITALS)) {
            closer = new DatabaseLook(cluster).withKeyHistory(closer);
        }
        if (wanted.contains(Detail.WRITES)) {
            closer = writes.orElseThrow(() -> new IllegalArgumentException("only a step may try a write"))
                    .in(closer);
        }

        return wanted.contains(Detail.HASHES) ? new Hashes(cluster, clock).in(closer) : closer;
    }
}
