package dev.quorate.core.question;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.facts.HostFinder;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.reboot.RebootGate;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// `check reboot X`: yes or no, and then why. [RebootGate] decides, and [RebootText] words it.
public record RebootQuestion() implements Question {
    @Override
    public Phrase phrase() {
        return Phrase.of("check reboot X:MEMBER");
    }

    @Override
    public String summary() {
        return "whether this host may be rebooted now";
    }

    @Override
    public Set<Detail> details() {
        return RebootGate.DETAILS;
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        var target = member.orElseThrow();
        return findHost(target, seen)
                .map(host -> new RebootText(RebootGate.judge(host, seen), seen).toReport(planner))
                .orElseGet(() -> reportUnknownHost(target, List.of(seen)));
    }

    /// A pod stands for its node. Empty if the word names no host, or several. Without a member list the word stands
    /// for itself, because it
    /// may well be a member's name, and the answer is no for every host.
    public static Optional<Address> findHost(Target target, ClusterState seen) {
        var hosts = HostFinder.findMeant(seen, target);
        var nodes = hosts.stream()
                .map(host -> ObservedPod.at(host, seen).flatMap(ObservedPod::node))
                .distinct()
                .toList();
        if (nodes.size() == 1 && nodes.getFirst().isPresent()) {
            return nodes.getFirst().map(Address::new);
        }
        if (hosts.size() == 1) {
            return Optional.of(hosts.getFirst());
        }
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                ? Optional.empty()
                : Optional.of(new Address(target.word()));
    }

    /// A typo must never pass for a host that may be rebooted.
    public static Report reportUnknownHost(Target target, List<ClusterState> clusters) {
        var rows = new ArrayList<>(List.of(Report.Row.headline("No. I cannot tell which host " + target + " is.")));
        for (var seen : clusters) {
            var hosts = HostFinder.findMeant(seen, target);
            rows.add(
                    hosts.isEmpty()
                            ? UnknownHostText.of(seen, target)
                            : Report.Row.text("`" + target + "` can mean " + Amounts.list(hosts) + "."));
        }
        rows.add(Report.Row.text(
                clusters.stream().anyMatch(KubernetesAccessDetector::isStatefulSet)
                        ? "If the node's name is right, no member of this cluster depends on it. I may not list the"
                                + " nodes to check that."
                        : "Ask again with the address of the host that you mean."));
        return Report.of(rows).judging(false);
    }
}
