package dev.quorate.core.detect;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.FatalLine;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.certificates.ClientPortTrust;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.detect.host.LoggedFaultCheck;
import dev.quorate.core.detect.members.MemberListDetector;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Says what is wrong where no detector knows why. It never advises a plan: one that is chosen without a cause may
/// destroy data and cure nothing.
record UnexplainedFaults(ClusterState seen, List<Finding> found) {
    static final Code DOWN_CAUSE_UNKNOWN = new Code("down-cause-unknown", Layer.UNKNOWN, Severity.WARNING);
    static final Code NEW_CONNECTIONS_FAIL = new Code("new-connections-fail", Layer.UNKNOWN, Severity.WARNING);
    private static final int MAX_QUOTED_ERRORS = 2;

    List<Finding> detect() {
        return switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Clear clear -> detectWithQuorum(clear);
            case ClusterHealth.NoQuorum _ ->
                isExplained(finding -> finding.subject() instanceof Subject.Bot) ? List.of() : detectWithoutQuorum();
            case ClusterHealth.Blind(var reasons) ->
                isExplained(finding -> finding.layer() == Layer.BOT
                                || finding.layer() == Layer.CLUSTER
                                || finding.code().equals(MemberListDetector.ENDPOINTS_DISAGREE))
                        ? List.of()
                        : List.of(disagreementFinding(reasons));
        };
    }

    private List<Finding> detectWithQuorum(ClusterHealth.Clear clear) {
        var down = new ArrayList<Finding>();
        for (var member : clear.members()) {
            if (clear.health().get(member.id()) instanceof ClusterHealth.Down(var why)
                    && !isExplained(
                            finding -> finding.subject() instanceof Subject.Host(var host) && member.isCalled(host))) {
                down.add(
                        isUnasked(member)
                                ? unaskedFinding(member)
                                : memberDownFinding(new Address(member.where()), member.endpoint(), why));
            }
        }
        var access = new ClientAccess(seen);
        for (var view : seen.endpoints()) {
            var host = seen.nameOf(view);
            access.findObstacle(view)
                    .filter(_ -> !isExplained(finding -> (finding.isOn(host) && Findings.isAboutCertificates(finding))
                            || finding.code().equals(ClientPortTrust.BOT_CA)))
                    .ifPresent(why -> down.add(closedPortFinding(host, view.endpoint(), why)));
        }
        return List.copyOf(down);
    }

    private boolean isUnasked(Member member) {
        return member.started() && seen.answeringAs(member.id()).isEmpty() && !seen.asked(member);
    }

    private Finding unaskedFinding(Member member) {
        var isConnected = ObservedMember.all(seen).stream()
                .flatMap(peer -> peer.vitals().latest().stream())
                .anyMatch(sample -> sample.of(Metric.ACTIVE_PEERS, member.id()).orElse(0L) > 0);
        var needsHost = seen.hosts().stream().anyMatch(host -> host.unit().isPresent())
                && seen.host(member.host()).isEmpty()
                && seen.sharedHostsOf(member.address()).isEmpty();
        var cure = needsHost
                ? Remedy.describeAddHost(member.host(), seen.name())
                : "Add its client URL to the cluster's `endpoints`, and run `quorate reload` on my machine.";
        return DOWN_CAUSE_UNKNOWN
                .on(member.address(), member.where() + " is a member, but it is not in my configuration.")
                .meaning("I connect only to configured hosts, so I count it as down. "
                        + (isConnected ? "Another member is connected to it." : "It may well be up."))
                .curedBy(new Cure.ByHand(cure));
    }

    private static Finding closedPortFinding(Address host, Url endpoint, String why) {
        return NEW_CONNECTIONS_FAIL
                .on(host, "New clients cannot connect to " + endpoint.brief() + ": " + why + ".")
                .meaning("The member still serves the connections that are open. Do not restart it, which would end"
                        + " them.")
                .curedBy(
                        new Cure.ByHand(
                                "On " + host
                                        + ", check the firewall, and etcd's certificate and key. etcd logs a failed"
                                        + " handshake as \"rejected connection\".",
                                "{ nft list ruleset; iptables-save; } 2>/dev/null | grep -w " + endpoint.port()),
                        new Cure.Command("Read the log of " + host + ".", BotCommand.logs(host)));
    }

    private List<Finding> detectWithoutQuorum() {
        return ObservedMember.all(seen).stream()
                .filter(member -> !isExplained(finding -> finding.isOn(member.host())))
                .flatMap(member -> member.silence().stream())
                .map(silent -> memberDownFinding(seen.nameOf(silent), seen.describe(silent), silent.why()))
                .toList();
    }

    private boolean isRunningButSlow(Address host) {
        return ObservedMember.at(host, seen)
                .filter(member ->
                        member.isSilent(EndpointView.Silence.TIMEOUT) && member.hasUnit(HostView.UnitFacts::running))
                .isPresent();
    }

    private boolean isExplained(Predicate<Finding> about) {
        return found.stream().filter(Finding::matters).anyMatch(about);
    }

    private Finding memberDownFinding(Address host, String name, String why) {
        var isApart = ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                && seen.answered().stream()
                        .anyMatch(view -> seen.describe(view).equals(name) && !clear.isFollowedBy(view.status()));
        var state = isApart
                ? " answers, but does not follow the leader. Either an election is in progress, or it is"
                        + " cut off from the other members."
                : isRunningButSlow(host)
                        ? " is running, but did not answer in time, and I do not know why. Either etcd or my own"
                                + " machine may be overloaded."
                        : new FailedReads(seen)
                                .describeUnread(host)
                                .map(unread -> " is down, and I could not read " + unread + " to find out why.")
                                .orElse(" is down, and I do not know why.");
        var finding = DOWN_CAUSE_UNKNOWN.on(host, name + state).shownBy(Clue.read(seen.at(), why));
        if (KubernetesAccessDetector.isStatefulSet(seen)) {
            return explainPod(finding, host);
        }
        if (seen.unit(host).isEmpty()) {
            return finding.meaning(explainWithoutSsh(host))
                    .curedBy(new Cure.ByHand(
                            "Read etcd's log on " + host + ". Under systemd, it is in the journal:",
                            "journalctl -u 'etcd*' -n 100"));
        }
        var unit = seen.unit(host).orElseThrow();
        var member = ObservedMember.at(host, seen);
        var stuck = member.flatMap(UnexplainedFaults::detectStuckFollower);
        if (stuck.isPresent()) {
            return DOWN_CAUSE_UNKNOWN
                    .on(host, name + " is connected to the leader, but does not accept writes from it.")
                    .shownBy(stuck.get())
                    .meaning("If the other members were started from older copies of their data, only " + host
                            + " has the newest writes. Do not replace it. I can compare its data only while etcd is"
                            + " stopped.")
                    .curedBy(
                            new StopAdvice(host, seen).cure("Stop etcd on " + host + ". The others keep their quorum."),
                            new Cure.Command("Then let me compare the data.", BotCommand.DIAGNOSE));
        }
        var compared = member.map(one -> new SetupChanges(one).addDifferences(finding.shownBy(quoteLastErrors(one))))
                .orElse(finding);
        return compared.meaning("On " + host + ", " + unit.name() + " is " + unit.activeState() + " (" + unit.subState()
                        + "). Do not replace the member before you know the cause: a new member may fail in the"
                        + " same way.")
                .curedBy(new Cure.Command("Read the log of " + host + ".", BotCommand.logs(host)));
    }

    private Finding explainPod(Finding finding, Address host) {
        var pod = ObservedPod.at(host, seen).orElse(null);
        if (pod == null) {
            return finding.meaning("I cannot read its pod.")
                    .curedBy(new Cure.ByHand("Read the pod's state and its log with kubectl."));
        }
        return finding.shownBy(
                        ObservedMember.at(host, seen).map(this::quoteLastErrors).orElse(List.of()))
                .shownBy(pod.describeLastExit())
                .meaning("Do not replace the member before you know the cause: a new member may fail in the same way.")
                .curedBy(pod.leaveToOperator().orElseGet(() -> pod.describe("Read the pod's state and its events:")));
    }

    /// A follower ignores a leader that lacks what the follower has committed, and logs nothing about it. It has
    /// applied all that it has, so it is not merely slow.
    private static Optional<Clue> detectStuckFollower(ObservedMember member) {
        if (!(member.health() instanceof ClusterHealth.Clear clear)
                || !clear.quorum().holds()
                || member.isServing()) {
            return Optional.empty();
        }
        return member.status()
                .filter(own -> own.leader().equals(clear.leader()) && own.appliedIndex() == own.raftIndex())
                .filter(own -> own.term() < clear.term()
                        || Copy.of(own, member.seen().lineage()).isAheadOf(Copy.of(clear, member.seen())))
                .map(own -> Clue.read(
                        member.seen().at(),
                        "Its data is at "
                                + Copy.of(own, member.seen().lineage()).words() + ", term " + own.term()
                                + ". The cluster has revision " + clear.revision() + ", term " + clear.term() + "."));
    }

    /// The line with which etcd ended, unless it has long been ready since. Without one, its last errors.
    private List<Clue> quoteLastErrors(ObservedMember member) {
        var check = ObservedHost.at(member.host(), seen).map(LoggedFaultCheck::new);
        var log = seen.exam().log(member.host()).stream()
                .filter(line -> check.filter(now -> now.checkLine(line) == LoggedFaultCheck.State.MENDED)
                        .isEmpty())
                .toList();
        var ready = new StartLog(log)
                .find(StartLog.READY_LINE)
                .map(found -> found.line().at())
                .orElse(Instant.MIN);
        var fatal = FatalLine.in(log.stream()
                .filter(line -> !line.at().isBefore(ready)
                        || line.at().isAfter(member.hostTime().minus(ObservedMember.RECENT_LOG_WINDOW)))
                .toList());
        if (fatal.isPresent()) {
            return List.of(Clue.logged(fatal.get()));
        }
        var errors = log.stream().filter(LogLine::isTrouble).toList();
        // One error that repeats many times a second must not hide the other.
        var known = new HashSet<String>();
        return (errors.isEmpty() ? log : errors)
                .reversed().stream()
                        .filter(line -> known.add(line.gist()))
                        .limit(MAX_QUOTED_ERRORS)
                        .map(Clue::logged)
                        .toList()
                        .reversed();
    }

    /// What the kind of silence says by itself, and what a login would add.
    private String explainWithoutSsh(Address host) {
        var silence = ObservedMember.all(seen).stream()
                .filter(member -> member.host().equals(host))
                .flatMap(member -> member.silence().stream())
                .findFirst();
        var hint = silence.map(silent -> switch (silent.kind()) {
            case REFUSED -> " The host is up, but nothing listens on etcd's port.";
            case TIMEOUT ->
                " Either the host is down, or a firewall drops my packets. Try to log in to " + host
                        + " to find out which.";
            case TLS, DENIED, OTHER, TUNNEL, BOT_LATE -> "";
        });
        var hasNoLogin = seen.host(host)
                .map(view ->
                        view instanceof HostView.Unreached away && away.obstacle() == HostView.Obstacle.NOT_CONFIGURED)
                .orElse(seen.hosts().isEmpty());
        var shared = seen.sharedHostsOf(host);
        var isForwarded = silence.map(silent -> silent.endpoint().address())
                .filter(dialed -> shared.contains(dialed)
                        && TrustedMemberList.of(seen).members().stream().noneMatch(member -> member.isAt(dialed)))
                .isPresent();
        if (isForwarded) {
            return "I see only its port on " + silence.orElseThrow().endpoint().host()
                    + ". If that port is published or forwarded, check the container or the forwarding too.";
        }
        if (!shared.isEmpty()) {
            return "It shares its host with other members, so I cannot inspect it there." + hint.orElse("");
        }
        return hasNoLogin
                ? (hint.orElse("")
                                + " With an SSH login, I could read the state of etcd's unit, its journal and the"
                                + " disk, and run repairs. To give me one, run `quorate init --add-ssh` on my"
                                + " machine.")
                        .strip()
                : "I cannot inspect etcd on its host." + hint.orElse("");
    }

    private Finding disagreementFinding(List<String> reasons) {
        return MemberListDetector.ENDPOINTS_DISAGREE
                .inCluster("I cannot determine the state of the cluster. " + String.join(" ", reasons))
                .curedBy(new Cure.ByHand(
                        "Check that all endpoints in my configuration belong to this cluster, and that my login"
                                + " works on each of them."));
    }
}
