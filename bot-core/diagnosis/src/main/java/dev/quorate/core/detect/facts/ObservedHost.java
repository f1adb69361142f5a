package dev.quorate.core.detect.facts;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.members.UnstartedMember;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.BootFacts;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.SizedFile;
import dev.quorate.core.cluster.hosts.HostLookups;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.plan.Mask;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// One host that was reached in an observation, with the facts that the detectors of hosts and data need.
public record ObservedHost(ClusterState seen, ClusterHealth health, HostView.Reached view, StartLog lastStart) {

    public static Stream<ObservedHost> all(ClusterState seen) {
        var health = ClusterHealth.of(seen);
        return seen.reachedHosts().map(view -> new ObservedHost(seen, health, view, StartLog.ofLastStart(view, seen)));
    }

    public static Optional<ObservedHost> at(Address host, ClusterState seen) {
        return seen.host(host).orElse(null) instanceof HostView.Reached view
                ? Optional.of(new ObservedHost(seen, ClusterHealth.of(seen), view, StartLog.ofLastStart(view, seen)))
                : Optional.empty();
    }

    public Address address() {
        return view.address();
    }

    /// Returns where etcd runs, for a sentence: `on 10.0.1.2`, or `in etcd-1`.
    public String place() {
        return view.pod().map(pod -> "in " + pod.name()).orElse("on " + address());
    }

    public Optional<UnitFacts> unit() {
        return view.unit();
    }

    public Optional<DataDirectory> data() {
        return view.facts().data();
    }

    public Symptoms symptoms() {
        return view.facts().symptoms();
    }

    public Optional<HostExam> inspection() {
        return seen.exam().of(address());
    }

    public List<HostExam.FileSystem> disks() {
        return inspection().map(HostExam::disks).orElse(List.of());
    }

    /// The host's IP addresses; none if they were not read.
    public List<String> addresses() {
        return inspection().map(HostExam::addresses).orElse(List.of());
    }

    public List<SizedFile> files() {
        return inspection().map(HostExam::files).orElse(List.of());
    }

    public BootFacts bootFacts() {
        return inspection().map(HostExam::boot).orElse(BootFacts.UNKNOWN);
    }

    /// Whether a file of the unit or of etcd's settings has changed after this time of the host's clock.
    public boolean hasNewSettingsSince(Instant time) {
        var files = inspection().map(exam -> exam.timeline().files()).orElse(Map.of());
        return unit().stream()
                .flatMap(unit -> HostSettings.listFiles(unit).stream())
                .flatMap(path -> Stream.ofNullable(files.get(path)))
                .anyMatch(file -> file.changed().isAfter(time));
    }

    /// By the host's own clock.
    public Optional<Instant> bootTime() {
        return inspection().flatMap(exam -> exam.timeline().booted());
    }

    public List<LogLine> logLines() {
        return seen.exam().log(address());
    }

    public Optional<Version> etcdVersion() {
        return view.facts().etcdVersion();
    }

    /// The time of the observation by the host's own clock, which dates its log.
    public Instant hostTime() {
        return seen.at().plus(view.facts().skew());
    }

    public boolean hasUnit(Predicate<UnitFacts> test) {
        return unit().filter(test).isPresent();
    }

    /// Whether a run of the bot keeps etcd down here. Then the run says how to go on.
    public boolean isMaskedByRun() {
        return hasUnit(unit -> unit.masked() && Mask.isOurs(unit));
    }

    /// Whether etcd would have a quorum as soon as it runs here, as a lone member has.
    public boolean wouldHaveQuorum() {
        return quorum().isPresent() || seen.endpoints().size() == 1;
    }

    /// Whether all voters are up, no plan is under way, and no loss of data is open.
    public boolean isClusterSettled() {
        return seen.exam().underWay().isEmpty()
                && seen.lineage().continuity().openBreak().isEmpty()
                && quorum().filter(clear -> clear.downVoters().isEmpty()).isPresent();
    }

    public HostSettings settings() {
        return HostSettings.of(address(), seen);
    }

    public HostLookups lookups() {
        return inspection().map(HostExam::lookups).orElse(HostLookups.NONE);
    }

    public Optional<ClusterHealth.Clear> quorum() {
        return health instanceof ClusterHealth.Clear clear ? Optional.of(clear) : Optional.empty();
    }

    /// The member at this address, and of several entries the one that answers. Known only with a quorum.
    public Optional<Member> member() {
        return quorum().stream()
                .flatMap(clear -> clear.members().stream())
                .filter(member -> member.isCalled(address()))
                .min(Comparator.comparing(
                        member -> seen.answeringAs(member.id()).isEmpty()));
    }

    /// The voter or learner that was added at this address and has never started, also without a quorum.
    public Optional<Member> findUnstartedMember() {
        return UnstartedMember.at(address(), seen).map(UnstartedMember::member);
    }

    /// Whether etcd should run here. If no member list is known, the configuration counts.
    public boolean isMember() {
        var members = TrustedMemberList.of(seen).members();
        return members.isEmpty()
                ? endpoints().findAny().isPresent()
                : members.stream().anyMatch(member -> member.isAt(address()));
    }

    /// Whether its etcd takes part in a quorum.
    public boolean isUp() {
        return quorum().flatMap(clear -> member().filter(clear::healthy)).isPresent()
                || endpoints().anyMatch(view -> new ObservedMember(seen, health, view).isServing());
    }

    public Stream<EndpointView> endpoints() {
        return seen.endpoints().stream()
                .filter(endpoint -> endpoint.endpoint().address().equals(address()));
    }

    public boolean hasWal() {
        return data().flatMap(DataDirectory::wal).isPresent();
    }

    /// Whether a person stopped the unit. What its last start said may have been put right since.
    public boolean isStopped() {
        return hasUnit(unit -> unit.activeState().equals("inactive"));
    }

    /// How its data relates to that of the quorum, if there is one.
    public Optional<Copies.Standing> compareDataToQuorum() {
        return quorum().map(clear -> new Copies(seen, clear).standing(address()));
    }

    /// Why the gate would never let its data vote again.
    public Optional<StartSafety.Defect> findDataDefect() {
        return new StartSafety(seen, StartRequest.toRejoin(address(), seen)).defect();
    }

    /// The size of its database.
    public Optional<Long> databaseBytes() {
        return files().stream()
                .filter(file -> file.path().endsWith("/member/snap/db"))
                .map(SizedFile::bytes)
                .findFirst();
    }

    public Clue evidence(String fact) {
        return Clue.read(seen.at(), fact);
    }

    public String etcdUser() {
        return unit().map(UnitFacts::user).filter(user -> !user.isEmpty()).orElse("root");
    }
}
