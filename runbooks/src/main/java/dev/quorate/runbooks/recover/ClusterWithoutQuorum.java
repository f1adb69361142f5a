package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.DataExtent;
import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.assessment.health.RetiredHosts;
import dev.quorate.core.assessment.health.SplitBrain;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.members.Whereabouts;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StatefulSetPod;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.survey.Candidate;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Target;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.guards.LeftoverCleanupPlanner;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.FileTimestamp;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.ObservedVersions;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.StartingVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What is left of a cluster without quorum. Its members are assumed to be on the hosts where they were last seen
/// and on those that hold one of its logs. A member list says which of them vote, where one is known.
public final class ClusterWithoutQuorum {

    private final ClusterState seen;

    /// Found once, because for a pod that takes a search through its log.
    private final List<SurvivingMember> hostsWithWal;

    private final Survey survey;
    private final List<SurvivingMember> survivors;

    /// Whether a host that is no member joins, because it has the backup that the cluster is rebuilt from.
    private final boolean takesBackupHost;

    public ClusterWithoutQuorum(ClusterState seen) {
        this(seen, false);
    }

    ClusterWithoutQuorum(ClusterState seen, boolean takesBackupHost) {
        this.seen = seen;
        this.takesBackupHost = takesBackupHost;
        survey = Survey.of(seen);
        hostsWithWal = findHostsWithWal();
        survivors = hasSplitBrain()
                ? hostsWithWal
                : hostsWithWal.stream()
                        .filter(one -> !survey.hasOutdatedId(one.address()))
                        .toList();
    }

    ClusterState seen() {
        return seen;
    }

    Survey survey() {
        return survey;
    }

    /// Returns the hosts that have an endpoint or hold a log. A proxy at an endpoint is not a member.
    List<Address> memberHosts() {
        var hosts = new TreeSet<Address>();
        seen.endpoints().stream()
                .map(seen::nameOf)
                .filter(address -> !isProxy(address) && !hasLeftCluster(address))
                .forEach(hosts::add);
        hostsWithWal().forEach(survivor -> hosts.add(survivor.address()));
        if (takesBackupHost) {
            seen.addresses().stream().filter(survey::offersBackupOn).forEach(hosts::add);
        }
        return List.copyOf(hosts);
    }

    /// Returns the plan that clears what an earlier one left on these hosts, if there is anything.
    Optional<Planned> planCleanup(Ask ask) {
        return new LeftoverCleanupPlanner(ask, seen).plan(memberHosts(), votingSeats());
    }

    String hostList() {
        return memberHosts().stream().map(Address::value).collect(Collectors.joining(", "));
    }

    /// Returns the suffix of the files that a plan sets aside, copies or sends. It is unique per plan.
    String fileSuffix() {
        return FileTimestamp.suffix(seen);
    }

    private boolean isProxy(Address address) {
        return seen.data(address)
                .filter(data -> data.hasProxy() && data.wal().isEmpty())
                .isPresent();
    }

    /// Checks for the state that `remove member` leaves: the log is set aside, and etcd does not start at boot. Such a
    /// host has an endpoint until a quorum has been seen without it. A restore that was cut off leaves the same.
    private boolean hasLeftCluster(Address address) {
        return !seen.lineage().heldDown().contains(address)
                && seen.unit(address)
                        .filter(unit -> unit.stopped() && unit.enablement().equals("disabled"))
                        .isPresent()
                && seen.data(address)
                        .filter(data -> data.wal().isEmpty()
                                && data.entries().stream().anyMatch(FileTimestamp::isSetAsideEntry))
                        .isPresent()
                && !survey.offersBackupOn(address);
    }

    /// Names the endpoints that do not count as members, and the logs that do not count as survivors.
    List<String> remarks() {
        var outdated = hostsWithWal().stream()
                .filter(one -> !survivors.contains(one) && !one.isEmpty() && !one.isUnread())
                .map(one -> one.address() + " has data from before a restore: " + one.describeDataExtent()
                        + ". That data is neither used nor deleted.");
        var restored = seen.addresses().stream()
                .filter(new RestoredData(seen)::holdsForeignRestore)
                .map(host -> host + " has a snapshot of revision "
                        + seen.database(host).orElseThrow().revision()
                        + " that was restored by hand. That data is neither used nor deleted.");
        return Stream.of(outdated, restored, describeRetiredHosts().stream())
                .flatMap(sentences -> sentences)
                .toList();
    }

    private List<String> describeRetiredHosts() {
        return seen.endpoints().stream()
                .map(seen::nameOf)
                .filter(this::hasLeftCluster)
                .map(address -> address + " has left the cluster: its data was moved aside, and etcd is disabled there."
                        + " I do not change that host.")
                .toList();
    }

    /// Returns the survivors, most data first. Logs under different cluster ids cannot work together, so those of an
    /// id that gives way to another are left out. In a split, people decide that.
    List<SurvivingMember> survivors() {
        return survivors;
    }

    String describeSurvivors() {
        var read = survivors().stream().filter(one -> !one.isUnread()).toList();
        var unread = SurvivingMember.hostsOf(
                survivors().stream().filter(SurvivingMember::isUnread).toList());
        var found = read.stream()
                .map(SurvivingMember::describe)
                .collect(Collectors.joining(
                        "; ",
                        read.size() == 1 ? "I found data on one host: " : "I found data on these hosts, newest first: ",
                        "."));
        return unread.isEmpty()
                ? found
                : "I have not read the data on " + Amounts.list(unread) + "." + (read.isEmpty() ? "" : " " + found);
    }

    boolean hasSplitBrain() {
        return SplitBrain.detect(seen).isPresent();
    }

    boolean hasOutdatedPeerUrls() {
        return !Whereabouts.ofVotersIfAllMoved(seen).isEmpty();
    }

    /// Returns the hosts that hold a log, of whichever cluster id, without those that have retired.
    List<SurvivingMember> hostsWithWal() {
        return hostsWithWal;
    }

    private List<SurvivingMember> findHostsWithWal() {
        return survey.members().stream()
                .filter(one ->
                        one.condition() != Candidate.Condition.RETIRED && one.history() != Candidate.History.FOREIGN)
                .flatMap(one -> one.host().flatMap(seen::host).flatMap(host -> Launcher.of(host, seen)).stream())
                .flatMap(place -> SurvivingMember.findOn(place, seen, expectedClusterId()).stream())
                .toList();
    }

    /// The id under which the data that is sought was written; zero if the bot has never seen the cluster.
    ClusterId expectedClusterId() {
        return seen.lineage()
                .continuity()
                .openBreak()
                .map(open -> open.lost().cluster())
                .or(this::clusterId)
                .orElse(new ClusterId(0));
    }

    boolean isStatefulSet() {
        return seen.hosts().stream().anyMatch(host -> host.pod().isPresent());
    }

    /// Members' hosts on which nothing owns etcd.
    List<Address> hostsWithoutUnit() {
        return memberHosts().stream()
                .filter(address -> seen.facts(address)
                        .filter(facts -> facts.owner() instanceof HostView.Nobody)
                        .isPresent())
                .toList();
    }

    /// Members' hosts that can be worked on, whether they hold a log or not.
    List<Launcher> usableHosts() {
        return memberHosts().stream()
                .flatMap(address -> seen.host(address).stream())
                .flatMap(host -> Launcher.of(host, seen).stream())
                .toList();
    }

    /// Those of `places` that are no pods.
    static List<EtcdHost> machinesAmong(List<Launcher> places) {
        return places.stream().flatMap(place -> place.asHost().stream()).toList();
    }

    /// A running member with data keeps those without from founding a cluster, so it is stopped after them.
    List<Launcher> sortEmptyFirst(List<Launcher> places) {
        var withData = survivors().stream()
                .filter(one -> !one.isEmpty() && !one.supervisor().stopped())
                .map(SurvivingMember::address)
                .toList();
        return places.stream()
                .sorted(Comparator.comparing(place -> withData.contains(place.address())))
                .toList();
    }

    List<Launcher> hostsBesides(SurvivingMember chosen) {
        return usableHosts().stream()
                .filter(place -> !place.address().equals(chosen.address()))
                .toList();
    }

    /// Returns the unreachable hosts. Any that has not retired may run a member which was added unseen.
    List<HostView.Unreached> unreachedHosts() {
        return seen.hosts().stream()
                .flatMap(host ->
                        host instanceof HostView.Unreached gone ? Stream.of(gone) : asUnreachedPod(host).stream())
                .filter(gone -> !new RetiredHosts(seen).isGoneForGood(gone.address()))
                .toList();
    }

    /// Kubernetes tells about a pod on a lost node, but its volume is as far out of reach as a host that is off.
    private Optional<HostView.Unreached> asUnreachedPod(HostView host) {
        return ObservedPod.at(host.address(), seen)
                .filter(pod -> !pod.canRunHelper())
                .map(pod -> pod.isNodeLost()
                        ? "its node does not report to Kubernetes"
                        : "the pod " + new StatefulSetPod(pod.facts()).describeState())
                .map(why -> new HostView.Unreached(
                        host.address(), host.evidence(), HostView.Obstacle.UNREACHABLE, why, ""));
    }

    List<Address> unreachedAddresses() {
        return unreachedHosts().stream().map(HostView::address).toList();
    }

    /// Returns the hosts that the target matches by address, by their own host name, or by the member id in their log.
    public List<Address> findHosts(Target target) {
        return memberHosts().stream()
                .filter(address -> address.value().equals(target.word())
                        || seen.facts(address)
                                .filter(facts ->
                                        facts.hostName().equalsIgnoreCase(target.word()) || holdsWalOf(facts, target))
                                .isPresent())
                .toList();
    }

    private static boolean holdsWalOf(HostView.Facts facts, Target target) {
        var owner = facts.data().flatMap(HostView.DataDirectory::wal).map(WalIdentity::member);
        return owner.isPresent() && owner.equals(MemberId.parse(target.word()));
    }

    /// Checks whether the members that lack committed entries of the most advanced one are a majority on their own, or
    /// one of them would be elected. In a joint start they would outvote it, and what only it has would be lost.
    boolean wouldOutvoteNewestData(List<SurvivingMember> together) {
        return together.stream()
                .anyMatch(furthest -> together.stream().anyMatch(furthest::isOverruledBy)
                        || isMajority(together.stream()
                                .filter(one -> one.lacksCommittedOf(furthest))
                                .toList()));
    }

    /// Warns of snapshots and earlier observations that certainly have more data than all of these survivors.
    Remarks warnOfNewerCopies(List<SurvivingMember> keptMembers) {
        var most = keptMembers.stream()
                .mapToLong(one -> one.dataExtent().map(DataExtent::atMost).orElse(Long.MAX_VALUE))
                .max()
                .orElse(0);
        var id = keptMembers.stream().map(one -> one.log().cluster()).findFirst();
        var side = keptMembers.stream()
                .flatMap(one -> one.copy().stream())
                .map(Copy::timeline)
                .findFirst();
        var kept = Copy.atRevision(id, most, seen.lineage()).in(side.orElse(HistoryBreak.Timeline.UNKNOWN));
        var remarks = new Remarks.Builder();
        remarks.addAll(new NewerCopyWarnings(seen, kept).list(_ -> true, seen.before()));
        if (keptMembers.stream()
                .allMatch(one -> one.copy().filter(survey()::hasBetterCopyThan).isPresent())) {
            remarks.add(SnapshotWarnings.LESSER_COPY);
        }
        return remarks.build();
    }

    /// Whether these survivors are a majority of the voters.
    boolean isMajority(List<SurvivingMember> some) {
        var seats = votingSeats().seats();
        var votes = seats.stream()
                .filter(seat -> some.stream()
                        .anyMatch(one -> !one.isUnread() && one.log().member().equals(seat.id())))
                .count();
        return 2 * votes > seats.size();
    }

    /// Returns the voters of the last member list that is known, or none. Several clusters have no common list.
    List<Member> voters() {
        return hasSplitBrain() && !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear)
                ? List.of()
                : TrustedMemberList.of(seen).members().stream()
                        .filter(Member::voter)
                        .toList();
    }

    /// The URL that a rebuild writes into the member list. Call it only after `refuseUnknownPeerUrl`.
    Url peerUrl(Launcher place) {
        return new PeerUrlFinder(place.address(), seen).find().orElseThrow();
    }

    Optional<Refusal> refuseUnknownPeerUrl(RefusalFactory refusals) {
        var unknown = usableHosts().stream()
                .map(Launcher::address)
                .filter(host -> new PeerUrlFinder(host, seen).find().isEmpty())
                .toList();
        var finders = unknown.stream()
                .limit(isStatefulSet() ? 1 : unknown.size())
                .map(host -> new PeerUrlFinder(host, seen))
                .toList();
        var edits = Stream.concat(
                        finders.stream().map(PeerUrlFinder::describeEdit),
                        finders.stream().map(PeerUrlFinder::explainUrl).distinct())
                .collect(Collectors.joining(" "));
        return refusals.refuseIf(
                !unknown.isEmpty(),
                RefusalCode.HOST_NOT_READY,
                "I cannot find the peer URL of " + Amounts.list(unknown)
                        + " in etcd's settings or in a current member list.",
                Remedy.beforeAskingAgain(edits));
    }

    /// Names the host's seat for a start from its own data, where etcd takes its peer URL from that data.
    public Url seatKey(Address host) {
        return new PeerUrlFinder(host, seen).seatKey();
    }

    /// Returns the voters' seats; without a quorum none is healthy. Without a member list, the hosts stand in for it.
    public Arithmetic votingSeats() {
        var seats = voters().isEmpty()
                ? memberHosts().stream().filter(host -> !hasLearner(host)).map(this::seatOf)
                : voters().stream().map(this::seatOf);
        return new Arithmetic(seats.toList());
    }

    int voterCount() {
        return votingSeats().seats().size();
    }

    /// Also gives a seat to a survivor that has no vote yet.
    Arithmetic votingSeatsWith(SurvivingMember chosen) {
        var voters = votingSeats();
        var url = peerUrl(chosen.place());
        var learner = new Arithmetic.Seat(chosen.log().member(), url, url.host(), false, false);
        return voters.seats().stream().anyMatch(seat -> seat.peerUrl().equals(url))
                ? voters
                : new Arithmetic(Stream.concat(voters.seats().stream(), Stream.of(learner))
                        .toList());
    }

    /// Decides from the member's own database, the only source while all members are down.
    private boolean hasLearner(Address address) {
        return survivors().stream().anyMatch(one -> one.address().equals(address) && one.isLearner(seen));
    }

    private Arithmetic.Seat seatOf(Member member) {
        var url = survivors().stream()
                .filter(one -> one.log().member().equals(member.id()))
                .findFirst()
                .map(one -> seatKey(one.address()))
                .orElseGet(() -> member.peerUrls().getFirst());
        var healthy = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health && health.healthy(member);
        return new Arithmetic.Seat(member.id(), url, url.host(), true, healthy);
    }

    private Arithmetic.Seat seatOf(Address address) {
        var id = seen.wal(address).map(WalIdentity::member);

        var serves = seen.answered().stream()
                .anyMatch(view -> seen.nameOf(view).equals(address) && view.reading() instanceof EndpointView.Current);
        return new Arithmetic.Seat(id.orElse(MemberId.NOBODY), seatKey(address), address.value(), true, serves);
    }

    /// The versions of the members that answer, and of what is installed on the hosts.
    ObservedVersions versions() {
        var versions = new TreeMap<>(ObservedVersions.ofMembers(seen).seen());
        memberHosts()
                .forEach(address -> seen.facts(address)
                        .flatMap(HostView.Facts::etcdVersion)
                        .ifPresent(version -> versions.putIfAbsent(address.value(), version)));
        return new ObservedVersions(versions);
    }

    /// The data of etcd 2 has no database that tells its version, so there the other hosts do.
    StartingVersion versionOn(Address host) {
        return generation() == Generation.V2 ? StartingVersion.of(versions().oldest()) : StartingVersion.on(host, seen);
    }

    /// The generation of etcd to recover. Unknown hosts count as etcd 3.
    Generation generation() {
        return versions().isAll(Generation.V2) ? Generation.V2 : Generation.V3;
    }

    /// Prefers the id on record. An etcd on an empty folder may have made up another one.
    public Optional<ClusterId> clusterId() {
        var ids = Stream.concat(
                        seen.answered().stream().map(view -> view.status().clusterId()),
                        seen.hosts().stream()
                                .filter(host -> host.seen()
                                        .filter(facts ->
                                                facts.symptoms().absentMounts().isEmpty())
                                        .isPresent())
                                .flatMap(host -> Lineage.logOn(host).stream()))
                .distinct()
                .toList();
        return seen.lineage().current().or(() -> ids.stream().findFirst().filter(_ -> ids.size() == 1));
    }

    List<ClusterId> clusterIds() {
        return survivors().stream().map(one -> one.log().cluster()).distinct().toList();
    }
}
