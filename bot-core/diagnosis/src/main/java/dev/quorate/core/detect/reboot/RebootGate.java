package dev.quorate.core.detect.reboot;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.Whereabouts;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.load.BacklogDetector;
import dev.quorate.core.detect.loss.DataLossDetector;
import dev.quorate.core.detect.loss.InconsistencyDetector;
import dev.quorate.core.detect.reboot.RebootReason.Plain;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.RestartCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// The one answer to "may this host be rebooted now?". It judges the open plans, the quorum, the data and the alarms,
/// and asks [NextBootCheck] whether etcd would come back. A reboot takes down every member on the machine.
public record RebootGate(Address host, ClusterState seen, ClusterHealth.Clear health) {
    /// What an observation needs for a yes. With less, the verdict has the same objections about the quorum and the
    /// plans, and names the next start as unchecked.
    public static final Set<Detail> DETAILS = Set.of(Detail.RESTART, Detail.ALL_STORED_DATA, Detail.HASHES);

    public static RebootVerdict judge(Address host, ClusterState seen) {
        var reasons = new ArrayList<RebootReason>();
        seen.exam().runs().forEach(run -> reasons.add(new RebootReason.OpenPlan(run)));
        reasons.addAll(
                switch (ClusterHealth.of(seen)) {
                    case ClusterHealth.Clear health -> new RebootGate(host, seen, health).judgeWithQuorum();
                    case ClusterHealth.NoQuorum _ ->
                        List.of(isQuorumSeenLost(seen) ? Plain.NO_QUORUM : Plain.CANNOT_SEE);
                    case ClusterHealth.Blind _ -> List.of(Plain.CANNOT_SEE);
                });
        return new RebootVerdict(host, reasons, false);
    }

    private static boolean isQuorumSeenLost(ClusterState seen) {
        var findings = Findings.detect(seen);
        return !Findings.isQuorumUnknown(seen, findings) && findings.stream().anyMatch(Findings::isLostQuorum);
    }

    private List<RebootReason> judgeWithQuorum() {
        var members = health.members().stream().filter(this::isOnMachine).toList();
        var reasons = new ArrayList<>(judgeVotes(members));
        reasons.addAll(judgeData());
        health.alarms().stream()
                .map(Alarm::kind)
                .distinct()
                .forEach(kind -> reasons.add(new RebootReason.RaisedAlarm(kind)));
        reasons.addAll(
                KubernetesAccessDetector.isStatefulSet(seen)
                        ? NodeRebootCheck.listReasons(host, seen)
                        : new NextBootCheck(host, members, seen, health).listReasons());
        return reasons;
    }

    private List<RebootReason> judgeVotes(List<Member> members) {
        var voters = members.stream().filter(Member::voter).toList();
        if (voters.isEmpty()) {
            return List.of(members.isEmpty() ? Plain.NOT_A_MEMBER : Plain.LEARNER);
        }
        var others = health.voters().stream()
                .filter(voter -> !voters.contains(voter))
                .sorted(Comparator.comparing(Member::where))
                .toList();
        var down = others.stream().filter(voter -> !health.healthy(voter)).toList();
        var healthy = others.stream().filter(health::healthy).toList();
        // The clients of the rebooted host have to connect to the others anew.
        var closed = healthy.stream()
                .filter(voter -> observe(voter).takesNoNewClient())
                .toList();
        var behind = healthy.stream()
                .filter(voter -> !closed.contains(voter) && isBehind(voter))
                .toList();
        var steady = healthy.stream()
                .filter(voter -> !closed.contains(voter) && !behind.contains(voter))
                .toList();
        var votes = new RebootReason.Votes(
                new Quorum(health.voters().size(), steady.size()), voters.size(), down, closed, behind);
        if (!votes.left().holds()
                || voters.stream().noneMatch(voter -> voter.id().equals(health.leader()))) {
            return List.of(votes);
        }
        var successor = health.has(Capability.MOVE_LEADER)
                ? steady.stream().map(Member::address).findFirst()
                : Optional.<Address>empty();
        return List.of(votes, new RebootReason.Leader(successor));
    }

    /// A member that has just started must stay up for as long as `restart members` would wait for it.
    private boolean isBehind(Member voter) {
        var observed = observe(voter);
        var settling = new RestartCheck.Steady(voter.id(), "").lasting();
        return new BacklogDetector().in(seen).stream().anyMatch(finding -> finding.isOn(observed.host()))
                || observed.startedAt()
                        .filter(start -> Duration.between(start, observed.hostTime())
                                        .abs()
                                        .compareTo(settling)
                                < 0)
                        .isPresent();
    }

    private ObservedMember observe(Member healthy) {
        return new ObservedMember(seen, health, seen.answeringAs(healthy.id()).orElseThrow());
    }

    /// While it is open which copy is right, any host may turn out to hold the one that is needed.
    private List<RebootReason> judgeData() {
        return Stream.of(new DataLossDetector(), new InconsistencyDetector())
                .flatMap(detector -> detector.in(seen).stream())
                .filter(finding ->
                        Findings.isLostData(finding) || finding.code().equals(InconsistencyDetector.DATA_DIFFERS))
                .<RebootReason>map(finding -> new RebootReason.Found(
                        finding.code().equals(DataLossDetector.DATA_AHEAD) && finding.isOn(host)
                                ? RebootCode.ONLY_COPY
                                : RebootCode.DATA_IN_DOUBT,
                        finding))
                .toList();
    }

    /// The member list may have another address of the machine, or an old one. A label stands for its whole host.
    private boolean isOnMachine(Member member) {
        var answersAt =
                seen.answeringAs(member.id()).map(view -> view.endpoint().address());
        if (NodeRebootCheck.listPods(host, seen).stream()
                .anyMatch(pod -> member.isAt(pod.host().address()))) {
            return true;
        }
        if (health.members().stream()
                .anyMatch(other ->
                        other.label().equals(Optional.of(host)) && other.host().equals(member.host()))) {
            return true;
        }
        var holdsLog = Whereabouts.of(seen, health.id(), member).map(Whereabouts::host);
        return Stream.concat(Stream.of(host), seen.addresses().stream().filter(this::isSameMachine))
                .anyMatch(address ->
                        member.isAt(address) || holdsLog.or(() -> answersAt).equals(Optional.of(address)));
    }

    /// Clones share a machine id, and containers a boot id.
    private boolean isSameMachine(Address other) {
        Function<HostView.Facts, List<String>> identity =
                facts -> List.of(facts.machineId(), facts.bootId(), facts.hostName());
        var own = seen.facts(host).map(identity);
        return own.isPresent() && own.equals(seen.facts(other).map(identity));
    }
}
