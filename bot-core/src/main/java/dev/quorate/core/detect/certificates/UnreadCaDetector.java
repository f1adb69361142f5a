package dev.quorate.core.detect.certificates;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.CertificateChain;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostExam.Role;
import dev.quorate.core.cluster.LogLine;
import dev.quorate.core.cluster.LogPattern;
import dev.quorate.core.cluster.StopAdvice;
import dev.quorate.core.cluster.UnitCommands;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.PeerLines;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A member has a certificate of a new CA. The others have that CA in their files, and still run without it.
public final class UnreadCaDetector implements Detector {
    private static final LogPattern UNKNOWN_CA_LINE =
            LogPattern.of("^rejected connection(?! on client).*signed by unknown authority");

    private static final Code CA_NOT_READ = new Code(
            "certificate-ca-not-read",
            Layer.HOST,
            Severity.WARNING,
            "A member does not rejoin with its new certificate, and the others log `unknown authority`.",
            "The other members were started before the new CA was put into their CA file.",
            "Put its old certificate back, `restart members`, and only then replace the certificates.");

    @Override
    public List<Code> codes() {
        return List.of(CA_NOT_READ);
    }

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .filter(member -> !member.isServing())
                .flatMap(member -> MemberCertificate.find(member, Role.PEER).stream()
                        .flatMap(peer -> detectRejection(member, peer).stream()))
                .toList();
    }

    private static Optional<Finding> detectRejection(ObservedMember member, MemberCertificate peer) {
        var verifiers = member.others().stream()
                .filter(ObservedMember::isRunning)
                .filter(other -> peer.chain().stream().anyMatch(chain -> rejectsChain(other, member, chain)))
                .sorted(Comparator.comparing(ObservedMember::isLeader))
                .toList();
        if (verifiers.isEmpty()) {
            return Optional.empty();
        }
        var names = Amounts.list(
                verifiers.stream().map(ObservedMember::host).sorted().toList());
        var summary = member.host() + " is rejected, because etcd on " + names
                + " has not read the new CA that signed its certificate.";
        return Optional.of(CA_NOT_READ
                .on(member.host(), summary)
                .shownBy(ObservedMember.lastAsEvidence(findRejections(verifiers.getFirst(), member)))
                .meaning("etcd reads a CA file only at startup. Its data is not the cause, and a new member with"
                        + " this certificate would be rejected too.")
                .curedBy(adviseRestarts(member, peer, verifiers)));
    }

    /// Whether the judge's CA file has signed the chain, and what its process has read of that file has not.
    private static boolean rejectsChain(ObservedMember verifier, ObservedMember member, CertificateChain chain) {
        var file = MemberCertificate.listByRole(verifier).get(Role.PEER_CA);
        if (file == null) {
            return false;
        }
        var signers = file.chain().stream()
                .flatMap(bundle -> bundle.each().stream())
                .filter(chain::isSignedBy)
                .toList();
        return !signers.isEmpty()
                && (StaleCertificateDetector.findUnreadCas(verifier, file).containsAll(signers)
                        || (hasCaFileChanged(verifier, file)
                                && !findRejections(verifier, member).isEmpty()));
    }

    private static List<LogLine> findRejections(ObservedMember verifier, ObservedMember member) {
        return verifier.searchLog(PeerLines.REJECTED_CALLER, member.host().value()).stream()
                .filter(UNKNOWN_CA_LINE::matches)
                .toList();
    }

    private static boolean hasCaFileChanged(ObservedMember verifier, MemberCertificate file) {
        var process = verifier.process();
        return process.isPresent()
                && verifier.inspection()
                        .flatMap(inspection -> inspection.timeline().of(file.name()))
                        .filter(read -> read.changed().isAfter(process.get().started()))
                        .isPresent();
    }

    private static List<Cure> adviseRestarts(
            ObservedMember member, MemberCertificate peer, List<ObservedMember> verifiers) {
        var first = verifiers.getFirst();
        var restart = first.unit().stream()
                .map(unit -> UnitCommands.restart(unit.name()))
                .toList();
        var order =
                verifiers.stream().map(verifier -> verifier.host().value()).collect(Collectors.joining(", then on "));
        var dependents = new StopAdvice(first.host(), member.seen()).describeDependents();
        if (!(member.health() instanceof ClusterHealth.Clear clear)) {
            return List.of(new Cure.ByHand("Restart etcd on " + order + "." + dependents, restart));
        }
        if (clear.quorum().failureTolerance() > 0) {
            return verifiers.stream()
                    .<Cure>map(verifier -> new Cure.Command(
                            "Restart " + verifier.host() + ", so that it reads its CA file:",
                            BotCommand.restart(verifier.host())))
                    .toList();
        }
        return List.of(
                new Cure.ByHand("On " + member.host() + ", put the old certificate and its key back"
                        + (peer.isFile() ? " at " + peer.name() : "") + ". It then rejoins without a restart."),
                new Cure.Command(
                        "When it is back, restart all members, so that they read the new CA. Replace the"
                                + " certificates afterwards.",
                        BotCommand.RESTART_MEMBERS),
                new Cure.ByHand(
                        "If the old certificate is gone, restart etcd yourself on " + order
                                + ". Wait for each to be up again. I do not offer a plan for this, because the cluster"
                                + " has no quorum during the first restart." + dependents,
                        restart));
    }
}
