package dev.quorate.core.detect.bot;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The bot does not get through to members that may be well.
public final class BotNetworkDetector implements Detector {
    static final Code WRONG_SCHEME = new Code("bot-wrong-scheme", Layer.BOT, Severity.CRITICAL);
    static final Code CANNOT_RESOLVE = new Code("bot-cannot-resolve", Layer.BOT, Severity.CRITICAL);
    static final Code REACHES_NOTHING = new Code("bot-reaches-nothing", Layer.BOT, Severity.CRITICAL);
    static final Code CLIENT_PORT_BLOCKED = new Code("bot-blocked-from-client-port", Layer.BOT, Severity.CRITICAL);

    private static final String BOT_FAULT_NOTE =
            "Until this is fixed, I cannot check etcd there. The cluster itself may be healthy.";

    @Override
    public List<Finding> in(ClusterState seen) {
        var silent = ObservedMember.all(seen).stream()
                .filter(member -> !member.isAnswering() && !isUnreadyPod(member))
                .toList();
        if (silent.isEmpty()) {
            return List.of();
        }
        // While the quorum is seen, a member that the bot cannot see is a case of its own, and no emergency.
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                ? silent.stream()
                        .flatMap(member -> explainSilence(seen, List.of(member)))
                        .map(found -> found.as(Severity.WARNING))
                        .toList()
                : explainSilence(seen, silent).toList();
    }

    /// It may have no address and no DNS name, and Kubernetes tells why.
    private static boolean isUnreadyPod(ObservedMember member) {
        return member.seen()
                .pod(member.host())
                .filter(pod -> pod.status()
                        .filter(status -> status.isReady() && status.deleted().isEmpty())
                        .isEmpty())
                .isPresent();
    }

    private static Stream<Finding> explainSilence(ClusterState seen, List<ObservedMember> silent) {
        return Stream.of(
                        detectWrongScheme(silent),
                        detectDnsFailure(silent),
                        detectNothingReachable(seen, silent),
                        detectBlockedPort(silent))
                .flatMap(Optional::stream);
    }

    private static Optional<Finding> detectWrongScheme(List<ObservedMember> silent) {
        var wrong = silent.stream()
                .filter(member -> isTls(member)
                        ? member.vitals().clientPort() instanceof Contact.Plain
                        : member.vitals().clientPort() instanceof Contact.Tls)
                .toList();
        if (wrong.isEmpty()) {
            return Optional.empty();
        }
        var right = isTls(wrong.getFirst()) ? "http" : "https";
        var urls = wrong.stream().map(member -> member.view().endpoint()).toList();
        var summary = "My configuration has " + Amounts.list(urls) + ", but etcd uses " + right + " there.";
        var rest = right.equals("https")
                ? "add a tls section with etcd's CA, and restart me."
                : "remove the tls section, and restart me. If etcd should use TLS, correct its"
                        + " --listen-client-urls instead.";
        return Optional.of(WRONG_SCHEME
                .at(chooseSubject(wrong), summary)
                .meaning(BOT_FAULT_NOTE)
                .curedBy(new Cure.ByHand("Write " + right + ":// in my endpoints, " + rest)));
    }

    private static Optional<Finding> detectDnsFailure(List<ObservedMember> silent) {
        var lost = silent.stream()
                .filter(member -> member.vitals().clientPort() instanceof Contact.Unresolved)
                .toList();
        var names = lost.stream()
                .flatMap(member -> member.vitals().clientPort() instanceof Contact.Unresolved(var name)
                        ? Stream.of(name)
                        : Stream.empty())
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        var spelled = names.stream()
                .map(name ->
                        KubernetesAccessDetector.spellOut(name, lost.getFirst().seen()))
                .toList();
        var found = CANNOT_RESOLVE.at(chooseSubject(lost), "I cannot resolve " + Amounts.list(spelled) + ".");
        var pod = lost.getFirst().seen().pod(lost.getFirst().host());
        if (pod.isPresent()) {
            return Optional.of(found.meaning("The name of a pod resolves only inside its Kubernetes cluster, and only"
                            + " while the headless Service " + pod.get().set().service() + " selects that pod. "
                            + BOT_FAULT_NOTE)
                    .curedBy(new Cure.ByHand("Write `connect: port-forward` under `kubernetes` in my configuration,"
                            + " and restart me. That needs no DNS, but my Role must allow pods/portforward.")));
        }
        var others = lost.getFirst().others().stream().anyMatch(ObservedMember::isAnswering);
        return Optional.of(
                found.meaning(others ? "Either the name is wrong, or it was deleted with its host." : BOT_FAULT_NOTE)
                        .curedBy(new Cure.ByHand(
                                "Test the name on my machine. Then repair the DNS entry or /etc/resolv.conf, or put the"
                                        + " address into my endpoints.",
                                "getent hosts " + names.getFirst())));
    }

    private static Optional<Finding> detectNothingReachable(ClusterState seen, List<ObservedMember> silent) {
        var noEndpoint = silent.size() == seen.endpoints().size()
                && silent.stream()
                        .allMatch(member -> member.vitals().clientPort() instanceof Contact.Unreachable
                                || (member.isSilent(EndpointView.Silence.TIMEOUT)
                                        && member.vitals().clientPort() instanceof Contact.Untried));
        var away = Set.of(
                HostView.Obstacle.UNREACHABLE,
                HostView.Obstacle.TIMEOUT,
                HostView.Obstacle.NOT_CONFIGURED,
                HostView.Obstacle.RETIRED);
        var noHost = seen.hosts().stream()
                .allMatch(host -> host instanceof HostView.Unreached unreached && away.contains(unreached.obstacle()));
        if (!noEndpoint || !noHost) {
            return Optional.empty();
        }
        return Optional.of(REACHES_NOTHING
                .at(new Subject.Bot(), "I get no answer from any host of this cluster, not even a refused connection.")
                .shownBy(
                        silent.stream().map(BotNetworkDetector::describeSilence).toList())
                .meaning("Either my own network is cut off, or all members are down or stalled. If clients still"
                        + " work, the problem is my network.")
                .curedBy(new Cure.ByHand(
                        "Do not stop any member yet. Run this on a client's machine. Any answer, even a TLS"
                                + " error, means that the fault is between me and the cluster.",
                        "curl -m 5 " + silent.getFirst().view().endpoint() + "/version")));
    }

    private static Optional<Finding> detectBlockedPort(List<ObservedMember> silent) {
        var blocked = silent.stream()
                .filter(member -> findSignOfLife(member).isPresent())
                .toList();
        if (blocked.isEmpty()) {
            return Optional.empty();
        }
        var first = blocked.getFirst();
        var port = first.view().endpoint().port();
        var summary = "etcd runs on "
                + ObservedMember.listHosts(blocked)
                + ", but I cannot connect to its client port " + port + ".";
        return Optional.of(CLIENT_PORT_BLOCKED
                .at(chooseSubject(blocked), summary)
                .shownBy(describeSilence(first), findSignOfLife(first).orElseThrow())
                .meaning("Either a firewall blocks me, or etcd listens on another address. Other clients may be"
                        + " blocked too. A restart or a replacement would not help.")
                .curedBy(new Cure.ByHand(
                        "On " + first.host()
                                + ", check the addresses that etcd listens on, and the firewall rules. Then open the"
                                + " port to my machine, or correct "
                                + first.settings().locate("listen-client-urls").describe() + ".",
                        "ss -ltnp | grep etcd",
                        "{ nft list ruleset; iptables-save; } 2>/dev/null | grep -w " + port)));
    }

    /// A refusal alone proves no firewall: etcd may be between two starts.
    private static Optional<Clue> findSignOfLife(ObservedMember member) {
        var port = member.vitals().clientPort();
        var seen = member.seen();
        if (!(port instanceof Contact.Unreachable || port instanceof Contact.Refused)
                || member.hasStartedSinceSilence()) {
            return Optional.empty();
        }
        if (Copies.growing(seen).contains(member.host())) {
            return Optional.of(Clue.read(seen.at(), member.host() + " commits entries, so it has a quorum."));
        }
        var runs = member.hasUnit(unit -> unit.running() && unit.activeState().equals("active"));
        // A member that is stopping closes its client port first. A frozen one drops calls once its queue is full.
        var frozen = member.process()
                .filter(process -> process.state() != HostExam.EtcdProcess.State.RUNNING)
                .isPresent();
        if (frozen || (member.unit().isPresent() && !runs)) {
            return Optional.empty();
        }
        if (port instanceof Contact.Unreachable) {
            return Optional.of(Clue.read(seen.at(), "SSH to " + member.host() + " works, and shows etcd running."))
                    .filter(_ -> runs);
        }
        // Without a unit, only a second sample shows that etcd was not just stopping.
        return member.others().stream()
                .filter(other -> runs || other.vitals().samples().size() > 1)
                .filter(other -> hasActivePeer(other, member))
                .findFirst()
                .map(other -> other.sampleEvidence(other.host() + " is in contact with " + member.host() + "."));
    }

    private static boolean hasActivePeer(ObservedMember member, ObservedMember peer) {
        var samples = member.vitals().samples();
        return !samples.isEmpty()
                && samples.stream()
                        .allMatch(sample -> peer.id()
                                        .flatMap(id -> sample.of(Metric.ACTIVE_PEERS, id))
                                        .orElse(0L)
                                > 0);
    }

    /// The finding belongs to a member if only that one is hidden.
    private static Subject chooseSubject(List<ObservedMember> hidden) {
        return hidden.size() == 1 ? new Subject.Host(hidden.getFirst().host()) : new Subject.Bot();
    }

    private static Clue describeSilence(ObservedMember member) {
        var why = member.view() instanceof EndpointView.Silent silent ? silent.why() : "";
        return Clue.read(member.view().evidence().at(), member.view().endpoint() + ": " + why + ".");
    }

    private static boolean isTls(ObservedMember member) {
        return member.view().endpoint().scheme().equals("https");
    }
}
