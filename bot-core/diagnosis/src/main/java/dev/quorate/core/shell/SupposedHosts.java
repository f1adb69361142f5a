package dev.quorate.core.shell;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.ClusterVersion;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Status;
import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Lets a runbook plan for hosts that the bot cannot work on. Each member gets a host of its own, with a faultless
/// unit and with placeholders that [BlankHostShell] turns into blanks. What the members say stays as it was seen.
///
/// The disk of a member that does not answer is unread, so its content is supposed. No such plan may ever run, and
/// its script reads that disk before it relies on what was supposed.
public record SupposedHosts(Ask ask, ClusterState seen) {
    static final String DATA_DIRECTORY = "/supposed-data-directory";
    static final String OWNER = "supposed-owner";

    private static final int PEER_PORT = 2380;

    /// If nothing tells the version. The script finds out what the hosts' tools can do.
    private static final Version RECENT = new Version(3, 6, 0);

    /// Returns the observations to plan from, until one has a plan. In the first, the unread disks are empty. In the
    /// second, the member that the request names has its data, as a start or a recovery needs it.
    public List<ClusterState> listObservations() {
        return List.of(suppose(false), suppose(true));
    }

    public static boolean hasNoLogin(HostView host) {
        return host instanceof HostView.Unreached unreached && unreached.obstacle() == HostView.Obstacle.NOT_CONFIGURED;
    }

    private ClusterState suppose(boolean namedHasData) {
        var hosts = new ArrayList<HostView>();
        for (var name : listNames()) {
            var real = findRealHost(name).orElse(seen.hosts().getFirst());
            if (real instanceof HostView.Unreached gone && (!hasNoLogin(gone) || isDeclaredLost(name))) {
                var obstacle = hasNoLogin(gone) ? HostView.Obstacle.UNREACHABLE : gone.obstacle();
                hosts.add(new HostView.Unreached(name, gone.evidence(), obstacle, gone.why(), gone.instead()));
            } else {
                hosts.add(new HostView.Reached(name, real.evidence(), supposeFacts(name, namedHasData)));
            }
        }
        return seen.withHosts(hosts);
    }

    /// Without a login, a new host need not be in the configuration.
    private List<Address> listNames() {
        var known = seen.hosts().stream()
                .map(HostView::address)
                .filter(host -> !seen.sharedHosts().contains(host));
        var added = ask.slots().entrySet().stream()
                .flatMap(slot -> slot.getValue() instanceof Ask.ForAddress
                        ? Stream.of(ask.target(slot.getKey()))
                        : ask.targets(slot.getKey()).stream())
                .filter(target ->
                        seen.hosts().stream().allMatch(host -> hasNoLogin(host) && !isCalled(host.address(), target)))
                .map(target -> new Address(target.word()));
        return Stream.of(seen.endpoints().stream().map(seen::nameOf), known, added)
                .flatMap(names -> names)
                .distinct()
                .toList();
    }

    /// A member has the same number in every script, because a blank stays in the shell for the next one.
    int numberOf(Address member) {
        return listNames().indexOf(member) + 1;
    }

    /// Returns the machine of the member with this name, which is a label if it shares that machine.
    Optional<HostView> findRealHost(Address name) {
        return seen.host(name)
                .or(() -> seen.sharedHostsOf(name).stream().findFirst().flatMap(seen::host));
    }

    /// A list beside another argument names hosts that are lost, or that others replace. A host in two lists
    /// replaces itself.
    private boolean isDeclaredLost(Address name) {
        var listed = ask.slots().keySet().stream()
                .flatMap(slot -> ask.targets(slot).stream())
                .filter(target -> isCalled(name, target));
        return ask.slots().size() > 1
                && listed.count() == 1
                && findEndpoint(name).isPresent();
    }

    private boolean isCalled(Address name, Target target) {
        return target.word().equals(name.value())
                || findMember(name).stream()
                        .anyMatch(member -> target.word().equals(member.name())
                                || target.word().equals(member.id().hex()));
    }

    private HostView.Facts supposeFacts(Address name, boolean namedHasData) {
        var real = seen.sharedHostsOf(name).isEmpty() ? seen.facts(name) : Optional.<HostView.Facts>empty();
        var answer = seen.findAnswerAt(name).map(EndpointView.Answered::status);
        var supposed = answer.map(status -> toData(Optional.of(new WalIdentity(status.memberId(), status.clusterId()))))
                .orElseGet(() -> namedHasData && isNamed(name) ? supposeNewestData(name) : toData(Optional.empty()));
        var read = real.filter(facts -> facts.owner() instanceof HostView.Unit).flatMap(HostView.Facts::data);
        var data =
                read.map(own -> own.withPath(DATA_DIRECTORY).withOwner(OWNER)).orElse(supposed);
        var version = answer.map(Status::version)
                .or(() -> real.flatMap(HostView.Facts::etcdVersion))
                .or(() -> seen.answered().isEmpty() && ClusterVersion.of(seen).isEmpty()
                        ? Optional.of(RECENT)
                        : Optional.empty());
        var memberName = findMember(name).map(Member::name).filter(Address::isValid);
        return new HostView.Facts(
                name.value(),
                name.value(),
                memberName.orElse(name.value()),
                Duration.ZERO,
                new HostView.Unit(supposeUnit(
                        name,
                        memberName,
                        answer.isPresent() || seen.isUnresponsiveAt(name),
                        data.wal().isPresent())),
                Optional.of(data),
                read.isPresent() ? real.orElseThrow().freeBytes() : Long.MAX_VALUE,
                0,
                version,
                List.of("etcdutl", "/usr/bin/etcdctl"),
                Symptoms.NONE,
                Map.of("etcdutl", version.orElse(RECENT)),
                DependentUnits.NONE);
    }

    private boolean isNamed(Address name) {
        return ask.slots().values().stream()
                .anyMatch(slot -> slot instanceof Ask.ForMember(var target) && isCalled(name, target));
    }

    private static HostView.DataDirectory toData(Optional<WalIdentity> wal) {
        return HostView.DataDirectory.of(
                DATA_DIRECTORY, true, "700", OWNER, wal.isPresent() ? List.of("member") : List.of(), wal);
    }

    /// The log ends with an entry that is not marked as committed, as a follower's usually does. An id that is made up
    /// reaches no command: it only names a peer in `initial-cluster`.
    private HostView.DataDirectory supposeNewestData(Address name) {
        var answers =
                seen.answered().stream().map(EndpointView.Answered::status).toList();
        var cluster = seen.lineage()
                .current()
                .or(() -> answers.stream().map(Status::clusterId).findFirst());
        var wal = new WalIdentity(
                findMember(name).map(Member::id).orElse(new MemberId(1)), cluster.orElse(new ClusterId(1)));
        long term = answers.stream().map(Status::term).reduce(2L, Math::max);
        long index = answers.stream()
                .map(Status::raftIndex)
                .reduce(seen.before().map(Sighting::index).orElse(1L), Math::max);
        return toData(Optional.of(wal))
                .withLogAndDatabase(
                        Optional.of(new LogEnd(term, index + 1, index, term, false)),
                        Optional.of(DatabaseEnd.of(findHighestRevision(), index)));
    }

    /// Returns how far the data is known to have come. With a quorum, that is the cluster's own revision.
    long findHighestRevision() {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health) {
            return health.revision();
        }
        return Stream.of(
                        seen.answered().stream().map(view -> view.status().revision()),
                        seen.before().map(Sighting::revision).stream(),
                        SnapshotCatalog.of(seen).latestToRestore().map(Snapshot::revision).stream())
                .flatMap(revisions -> revisions)
                .reduce(2L, Math::max);
    }

    /// An etcd without data may be started again and again. A plan then stops it before the members that have data.
    private HostView.UnitFacts supposeUnit(Address name, Optional<String> memberName, boolean runs, boolean hasData) {
        var loops = !runs && !hasData && findEndpoint(name).isPresent();
        var like = findEndpoint(name).orElse(seen.endpoints().getFirst().endpoint());
        var client = findEndpoint(name).orElseGet(() -> new Url(like.scheme(), name.value(), like.port()));
        var peer = supposePeerUrl(name).toString();
        var settings = new TreeMap<>(Map.of(
                "ETCD_NAME",
                memberName.orElse(name.value().replace(':', '-')),
                "ETCD_DATA_DIR",
                DATA_DIRECTORY,
                "ETCD_LISTEN_CLIENT_URLS",
                client.toString(),
                "ETCD_ADVERTISE_CLIENT_URLS",
                client.toString(),
                "ETCD_LISTEN_PEER_URLS",
                peer,
                "ETCD_INITIAL_ADVERTISE_PEER_URLS",
                peer));
        return new HostView.UnitFacts(
                "etcd",
                "",
                "",
                HostView.UnitFacts.SUPPOSED,
                runs || loops ? "active" : "inactive",
                runs ? "running" : loops ? "auto-restart" : "dead",
                "no",
                0,
                false,
                List.of(),
                List.of(),
                settings,
                List.of(),
                List.of("etcd"),
                runs ? 1 : 0,
                "enabled",
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    /// A new member gets the scheme and the port of the others. Without a member list, they are blanks.
    Url supposePeerUrl(Address name) {
        var like = TrustedMemberList.of(seen).members().stream()
                .map(member -> member.peerUrls().getFirst())
                .findFirst()
                .orElse(new Url("http", "localhost", PEER_PORT));
        var host = findEndpoint(name).map(Url::host).orElse(name.value());
        return findMember(name)
                .map(member -> member.peerUrls().getFirst())
                .orElseGet(() -> new Url(like.scheme(), host, like.port()));
    }

    boolean knowsMembers() {
        return !TrustedMemberList.of(seen).members().isEmpty();
    }

    Optional<Member> findMember(Address name) {
        return TrustedMemberList.of(seen).members().stream()
                .filter(member -> member.isCalled(name))
                .findFirst();
    }

    Optional<Url> findEndpoint(Address name) {
        return seen.endpoints().stream()
                .filter(view -> seen.nameOf(view).equals(name))
                .map(EndpointView::endpoint)
                .findFirst();
    }
}
