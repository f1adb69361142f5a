package dev.quorate.core.cluster;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Supervisor;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotList;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.cluster.versions.Capability;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// One observation of one cluster: each endpoint, each host, and the snapshots on the bot's disk. All views were
/// taken in parallel and carry their own evidence. `at` is when the observation began. `hashes` holds the members'
/// data hashes, if they were requested. `before` is how far the data went in an earlier observation, `lineage` what
/// else is known of its past. `aside` holds the data that lies set aside, if it was read, and `exam` what was read
/// to find causes.
@Copyable
public record ClusterState(
        ClusterName name,
        Instant at,
        List<EndpointView> endpoints,
        List<HostView> hosts,
        List<Snapshot> snapshots,
        Map<MemberId, DataHash> hashes,
        Optional<Sighting> before,
        Lineage lineage,
        List<AsideCopy> aside,
        Examination exam,
        SnapshotScheduleState schedule)
        implements ClusterStateBuilder.With {

    public static ClusterState of(
            ClusterName name,
            Instant at,
            List<EndpointView> endpoints,
            List<HostView> hosts,
            List<Snapshot> snapshots) {
        return new ClusterState(
                name,
                at,
                endpoints,
                hosts,
                snapshots,
                Map.of(),
                Optional.empty(),
                Lineage.UNKNOWN,
                List.of(),
                Examination.NONE,
                SnapshotScheduleState.UNKNOWN);
    }

    public ClusterState {
        hashes = Map.copyOf(hashes);
        endpoints = List.copyOf(endpoints);
        hosts = List.copyOf(hosts);
        snapshots = SnapshotList.of(snapshots);
        aside = List.copyOf(aside);
    }

    public Optional<HostView> host(Address address) {
        for (var host : hosts) {
            if (host.address().equals(address)) {
                return Optional.of(host);
            }
        }
        return Optional.empty();
    }

    /// Returns every host that was observed or that answers at an endpoint.
    public List<Address> addresses() {
        var answering = answered().stream().map(this::nameOf);
        return Stream.concat(hosts.stream().map(HostView::address), answering)
                .distinct()
                .toList();
    }

    /// Returns the observation as if no etcd answered on these hosts.
    public ClusterState withoutEndpointsOn(Collection<Address> absent) {
        return withEndpoints(endpoints.stream()
                .filter(view -> !absent.contains(nameOf(view)))
                .toList());
    }

    public Optional<HostView.Facts> facts(Address address) {
        return host(address).flatMap(HostView::seen);
    }

    public Optional<HostView.DataDirectory> data(Address address) {
        return host(address).flatMap(HostView::data);
    }

    public Optional<WalIdentity> wal(Address address) {
        return host(address).flatMap(HostView::wal);
    }

    /// Returns how far the database on this host goes, if it was read.
    public Optional<DatabaseEnd> database(Address address) {
        return data(address).flatMap(HostView.DataDirectory::database);
    }

    /// Returns the id of the cluster whose log is on this host.
    public Optional<ClusterId> clusterIdOn(Address address) {
        return wal(address).map(WalIdentity::cluster);
    }

    public Optional<HostView.UnitFacts> unit(Address address) {
        return host(address).flatMap(HostView::unit);
    }

    public Optional<Supervisor> supervisor(Address address) {
        return host(address).flatMap(HostView::supervisor);
    }

    /// Empty unless the host is a pod of a StatefulSet.
    public Optional<PodFacts> pod(Address address) {
        return host(address).flatMap(HostView::pod);
    }

    public List<EndpointView.Answered> answered() {
        var found = new ArrayList<EndpointView.Answered>(endpoints.size());
        for (var view : endpoints) {
            if (view instanceof EndpointView.Answered answered) {
                found.add(answered);
            }
        }
        return Collections.unmodifiableList(found);
    }

    /// The hosts that the bot could inspect.
    public Stream<HostView.Reached> reachedHosts() {
        return hosts.stream().filter(HostView.Reached.class::isInstance).map(HostView.Reached.class::cast);
    }

    public Stream<HostView.Unreached> unreachedHosts() {
        return hosts.stream().filter(HostView.Unreached.class::isInstance).map(HostView.Unreached.class::cast);
    }

    /// Returns the endpoints that have read through a quorum.
    public List<EndpointView.Answered> servingEndpoints() {
        return answered().stream().filter(EndpointView.Answered::isServing).toList();
    }

    /// Returns the first endpoint on this host that answers.
    public Optional<EndpointView.Answered> findAnswerAt(Address host) {
        return answered().stream().filter(view -> nameOf(view).equals(host)).findFirst();
    }

    public boolean isServingAt(Address host) {
        return servingEndpoints().stream().anyMatch(view -> nameOf(view).equals(host));
    }

    /// Whether an endpoint on this host neither answers nor refuses the connection.
    public boolean isUnresponsiveAt(Address host) {
        return endpoints.stream()
                .anyMatch(view -> nameOf(view).equals(host)
                        && view instanceof EndpointView.Silent silent
                        && silent.kind() != EndpointView.Silence.REFUSED);
    }

    /// Whether the members that answer, or else the installed programs, are all of releases without this capability.
    public boolean lacks(Capability capability) {
        var running = answered().stream().map(view -> view.status().version());
        var installed = hosts.stream().flatMap(host -> host.seen().flatMap(HostView.Facts::etcdVersion).stream());
        var versions = (answered().isEmpty() ? installed : running).toList();
        return !versions.isEmpty() && versions.stream().noneMatch(version -> version.has(capability));
    }

    /// Whether clients have written v2 keys, as a member, its files or an earlier observation shows.
    public boolean hasV2Keys() {
        return lineage.v2().hasKeys()
                || answered().stream().anyMatch(view -> view.status().v2().hasKeys())
                || hosts.stream().anyMatch(host -> presenceOn(host.address()) == DataPresence.V2_KEYS);
    }

    /// Whether the files on this host have data, as far as they were read.
    public DataPresence presenceOn(Address host) {
        return data(host).map(HostView.DataDirectory::presence).orElse(DataPresence.UNKNOWN);
    }

    /// Checks whether a leader election may be under way: most endpoints answer, but none can do a quorum read. Fewer
    /// members could not elect a leader.
    public boolean mayBeElecting() {
        return 2 * answered().size() > endpoints.size()
                && servingEndpoints().isEmpty()
                && answered().stream().noneMatch(this::listsTooFewToElect);
    }

    /// A member that has never started gives no vote, and neither does one whose port is closed.
    private boolean listsTooFewToElect(EndpointView.Answered view) {
        if (!(view.reading() instanceof EndpointView.NotCurrent(_, var listed))) {
            return false;
        }
        var voters = listed.stream().filter(Member::voter).toList();
        var able = voters.stream()
                .filter(voter -> answeringAs(voter.id()).isPresent() || (voter.started() && !isRefusing(voter)))
                .count();
        return voters.stream().anyMatch(Member::started) && 2 * able <= voters.size();
    }

    private boolean isRefusing(Member member) {
        return endpoints.stream()
                .anyMatch(view -> isEndpointOf(member, view) && view.isSilent(EndpointView.Silence.REFUSED));
    }

    /// The endpoint that answers as this member, if any does.
    public Optional<EndpointView.Answered> answeringAs(MemberId id) {
        for (var view : endpoints) {
            if (view instanceof EndpointView.Answered answered
                    && answered.status().memberId().equals(id)) {
                return Optional.of(answered);
            }
        }
        return Optional.empty();
    }

    /// Checks whether an endpoint at this member's address was queried. If not, it counts as down but may be alive.
    public boolean asked(Member member) {
        return endpoints.stream().anyMatch(view -> isEndpointOf(member, view))
                || (member.started() && !MemberLocator.of(this).listUnpaired().isEmpty());
    }

    /// Returns what messages and commands call the member behind this endpoint. That is the endpoint's host, unless
    /// other endpoints or members share it. So it is no address to connect to.
    public Address nameOf(EndpointView view) {
        var host = view.endpoint().address();
        return host.isLocal() || MemberLocator.isAnyShared(endpoints)
                ? MemberLocator.of(this).nameOf(view)
                : host;
    }

    /// Returns the name of the member at this endpoint, or its host if it was not observed.
    public Address nameOf(Url endpoint) {
        return endpoints.stream()
                .filter(view -> view.endpoint().equals(endpoint))
                .findFirst()
                .map(this::nameOf)
                .orElse(endpoint.address());
    }

    /// Like [#nameOf(EndpointView)], and a host comes with its port if that is not the usual one.
    public String describe(EndpointView view) {
        var name = nameOf(view);
        return name.equals(view.endpoint().address()) ? view.endpoint().brief() : name.value();
    }

    /// Returns the hosts on which several members run.
    public List<Address> sharedHosts() {
        return MemberLocator.of(this).listSharedHosts();
    }

    /// Returns those of them on which the member of this name runs, or has its endpoint.
    public List<Address> sharedHostsOf(Address name) {
        return MemberLocator.of(this).listSharedHostsOf(name);
    }

    /// Returns the one of these members that is behind this endpoint. Empty if several fit.
    public Optional<Member> findMemberBehind(EndpointView view, List<Member> members) {
        return new MemberLocator(endpoints, members, exam).findMember(view);
    }

    /// Whether this endpoint has its member only because no other is left. That is too little to act on.
    public boolean isMemberGuessed(EndpointView view) {
        return MemberLocator.of(this).isGuessed(view);
    }

    /// Returns a list that a member has sent, with labels for those that share a host.
    public List<Member> addLabels(List<Member> listed) {
        return listed.stream()
                .map(new MemberLocator(endpoints, listed, exam)::addLabel)
                .toList();
    }

    /// Whether this endpoint is where the member would answer.
    public boolean isEndpointOf(Member member, EndpointView view) {
        return member.isCalled(nameOf(view));
    }

    /// Returns a copy with a newer view of one host.
    public ClusterState replaceHost(HostView later) {
        var views = hosts.stream()
                .map(old -> old.address().equals(later.address()) ? later : old)
                .toList();
        return withHosts(views);
    }

    public DependentUnits dependentUnits(Address host) {
        return facts(host).map(HostView.Facts::dependents).orElse(DependentUnits.NONE);
    }

    /// Whether the data on this host is a founder's, and was created after this time.
    public boolean isFoundedAfter(Instant time, Address host) {
        return data(host)
                        .flatMap(HostView.DataDirectory::times)
                        .flatMap(DataTimes::born)
                        .filter(time::isBefore)
                        .isPresent()
                && wal(host)
                        .filter(log -> Lineage.isFounder(log.member(), hosts))
                        .isPresent();
    }
}
