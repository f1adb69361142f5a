package dev.quorate.core.detect.bot;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;

/// Kubernetes does not show the pods, or opens no port-forward. That says nothing about etcd.
public final class KubernetesAccessDetector implements Detector {
    private static final Code API_FAILS = new Code("bot-kubernetes-api", Layer.BOT, Severity.CRITICAL);
    private static final Code PORT_FORWARD_FAILS = new Code("bot-port-forward", Layer.BOT, Severity.CRITICAL);

    /// Whether the hosts of this observation are pods. One without hosts does not tell.
    public static boolean isStatefulSet(ClusterState seen) {
        return seen.hosts().stream().anyMatch(host -> host.pod().isPresent())
                || !findHiddenPods(seen).isEmpty();
    }

    /// Returns a DNS name for a sentence that is about that name. Messages shorten that of a pod unless it is quoted.
    public static String spellOut(String dnsName, ClusterState seen) {
        return isStatefulSet(seen) ? '"' + dnsName + '"' : dnsName;
    }

    public static List<HostView.Unreached> findHiddenPods(ClusterState seen) {
        return seen.unreachedHosts()
                .filter(host -> host.obstacle() == HostView.Obstacle.KUBERNETES_API)
                .toList();
    }

    /// Whether the bot's own way to some members is closed, so that they must not be called down.
    public static boolean hidesMembers(List<Finding> findings) {
        return findings.stream()
                .anyMatch(finding -> finding.matters()
                        && List.of(API_FAILS, PORT_FORWARD_FAILS).contains(finding.code()));
    }

    @Override
    public List<Finding> in(ClusterState seen) {
        var hidden = findHiddenPods(seen);
        var found = new ArrayList<Finding>();
        var closed = ObservedMember.all(seen).stream()
                .filter(member -> member.isSilent(EndpointView.Silence.TUNNEL))
                .toList();
        var unread = closed.stream()
                .filter(member ->
                        hidden.stream().anyMatch(host -> host.address().equals(member.host())))
                .toList();
        if (!hidden.isEmpty()) {
            var finding = API_FAILS
                    .at(new Subject.Bot(), "I cannot read the pods from Kubernetes.")
                    .shownBy(hidden.stream()
                            .map(HostView.Unreached::why)
                            .distinct()
                            .map(why -> new Clue(seen.at(), why, true))
                            .toList())
                    .curedBy(new Cure.ByHand(hidden.getFirst().instead()));
            found.addAll(
                    unread.isEmpty()
                            ? List.of(finding.as(Severity.NOTE)
                                    .meaning("I still reach etcd, but cannot tell why a pod is down."))
                            : weigh(finding, unread, seen));
        }
        var running = closed.stream()
                .filter(member -> ObservedPod.at(member.host(), seen)
                        .filter(pod -> !pod.isNodeLost() && pod.hasRun())
                        .isPresent())
                .toList();
        if (!running.isEmpty()) {
            found.addAll(weigh(portForwardFinding(running, seen), running, seen));
        }
        return found;
    }

    private static Finding portForwardFinding(List<ObservedMember> closed, ClusterState seen) {
        var pods = closed.stream()
                .flatMap(member -> ObservedPod.at(member.host(), seen).stream())
                .toList();
        var names = Amounts.list(pods.stream().map(ObservedPod::name).toList());
        return PORT_FORWARD_FAILS
                .at(new Subject.Bot(), "Kubernetes gives me no port-forward to " + names + ".")
                .shownBy(closed.stream()
                        .flatMap(member -> member.silence().stream())
                        .map(EndpointView.Silent::why)
                        .distinct()
                        .map(why -> new Clue(seen.at(), why, true))
                        .toList())
                .curedBy(PodWork.CONFIGURE_BOT.advise(
                        "Check my Role and the nodes. Kubernetes needs about a minute to notice a lost node:",
                        pods.getFirst().facts().set().kubectl("get nodes")));
    }

    /// Beside a quorum, the finding is why each of these members counts as down.
    private static List<Finding> weigh(Finding finding, List<ObservedMember> closed, ClusterState seen) {
        var told = finding.meaning("So I cannot check etcd there. It may be healthy, so restart and replace nothing.");
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                ? closed.stream()
                        .map(member -> told.withSeverity(Severity.WARNING).withSubject(new Subject.Host(member.host())))
                        .toList()
                : List.of(told);
    }
}
