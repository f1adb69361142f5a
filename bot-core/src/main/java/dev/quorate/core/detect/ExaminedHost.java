package dev.quorate.core.detect;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.cluster.HostExam.SizedFile;
import dev.quorate.core.cluster.HostLookups;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.HostView.DataDirectory;
import dev.quorate.core.cluster.HostView.UnitFacts;
import dev.quorate.core.cluster.LogLine;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.StartRequest;
import dev.quorate.core.cluster.StartSafety;
import dev.quorate.core.cluster.Symptoms;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.plan.Mask;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// One host that was reached in an observation, with the facts that the detectors of hosts and data need.
record ExaminedHost(ClusterState seen, ClusterHealth health, HostView.Reached view, LastStart lastStart) {

    static Stream<ExaminedHost> all(ClusterState seen) {
        var health = seen.health();
        return seen.hosts().stream()
                .filter(HostView.Reached.class::isInstance)
                .map(HostView.Reached.class::cast)
                .map(view -> new ExaminedHost(seen, health, view, LastStart.on(view, seen)));
    }

    static Optional<ExaminedHost> at(Address host, ClusterState seen) {
        return seen.host(host).orElse(null) instanceof HostView.Reached view
                ? Optional.of(new ExaminedHost(seen, seen.health(), view, LastStart.on(view, seen)))
                : Optional.empty();
    }

    Address address() {
        return view.address();
    }

    Optional<UnitFacts> unit() {
        return view.unit();
    }

    Optional<DataDirectory> data() {
        return view.facts().data();
    }

    Symptoms symptoms() {
        return view.facts().symptoms();
    }

    Optional<HostExam> exam() {
        return seen.exam().of(address());
    }

    List<HostExam.FileSystem> disks() {
        return exam().map(HostExam::disks).orElse(List.of());
    }

    List<SizedFile> files() {
        return exam().map(HostExam::files).orElse(List.of());
    }

    List<LogLine> log() {
        return seen.exam().log(address());
    }

    Optional<Version> etcdVersion() {
        return view.facts().etcdVersion();
    }

    /// The time of the observation by the host's own clock, which dates its log.
    Instant hostTime() {
        return seen.at().plus(view.facts().skew());
    }

    boolean hasUnit(Predicate<UnitFacts> test) {
        return unit().filter(test).isPresent();
    }

    /// Whether a run of the bot keeps etcd down here. Then the run says how to go on.
    boolean isHeldByPlan() {
        return hasUnit(unit -> unit.masked() && Mask.isOurs(unit));
    }

    /// Whether etcd would have a quorum as soon as it runs here, as a lone member has.
    boolean couldServe() {
        return quorum().isPresent() || seen.endpoints().size() == 1;
    }

    HostLookups lookups() {
        return exam().map(HostExam::lookups).orElse(HostLookups.NONE);
    }

    Optional<ClusterHealth.Clear> quorum() {
        return health instanceof ClusterHealth.Clear clear ? Optional.of(clear) : Optional.empty();
    }

    /// The member at this address. Known only with a quorum.
    Optional<Member> member() {
        return quorum().stream()
                .flatMap(clear -> clear.members().stream())
                .filter(member -> member.isAt(address()))
                .findFirst();
    }

    /// Whether etcd should run here. If no member list is known, the configuration counts.
    boolean isMember() {
        var members = seen.lastMemberList();
        return members.isEmpty()
                ? endpoints().findAny().isPresent()
                : members.stream().anyMatch(member -> member.isAt(address()));
    }

    /// Whether its etcd takes part in a quorum.
    boolean isUp() {
        return quorum().flatMap(clear -> member().filter(clear::healthy)).isPresent()
                || endpoints()
                        .anyMatch(view -> view instanceof EndpointView.Answered answered
                                && answered.reading() instanceof EndpointView.Current);
    }

    Stream<EndpointView> endpoints() {
        return seen.endpoints().stream()
                .filter(endpoint -> endpoint.endpoint().address().equals(address()));
    }

    boolean hasLog() {
        return data().flatMap(DataDirectory::wal).isPresent();
    }

    /// Whether a person stopped the unit. What its last start said may have been put right since.
    boolean isStopped() {
        return hasUnit(unit -> unit.activeState().equals("inactive"));
    }

    /// How its data relates to that of the quorum, if there is one.
    Optional<Copies.Standing> standing() {
        return quorum().map(clear -> new Copies(seen, clear).standing(address()));
    }

    /// Why the gate would never let its data vote again.
    Optional<StartSafety.Defect> defect() {
        return new StartSafety(seen, StartRequest.toRejoin(address(), seen)).defect();
    }

    /// The size of its database.
    Optional<Long> databaseBytes() {
        return files().stream()
                .filter(file -> file.path().endsWith("/member/snap/db"))
                .map(SizedFile::bytes)
                .findFirst();
    }

    Clue read(String fact) {
        return Clue.read(seen.at(), fact);
    }

    String user() {
        return unit().map(UnitFacts::user).filter(user -> !user.isEmpty()).orElse("root");
    }
}
