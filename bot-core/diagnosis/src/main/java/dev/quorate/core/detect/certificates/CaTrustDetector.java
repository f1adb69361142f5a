package dev.quorate.core.detect.certificates;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.cluster.hosts.UnitCommands;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.certificates.TrustTable.Row;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.plan.CertificateCheck;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides from the [TrustTable] who rejects whom for a CA. Only the first stage that has a finding is reported,
/// because the cure of a later one would do harm before it:
///
/// 1. The members' files contradict each other. They are corrected before any restart, which would read them.
/// 2. The files agree, and a running member rejects another, because it has not read its CA file.
/// 3. The members accept each other. What is left is at the client ports, or a file that a restart will read.
public final class CaTrustDetector implements Detector {
    public static final Code WRONG_CA = new Code("certificate-wrong-authority", Layer.HOST, Severity.CRITICAL);
    private static final Code CA_NOT_READ = new Code("certificate-ca-not-read", Layer.HOST, Severity.WARNING);
    private static final Code NOT_RELOADED = new Code("certificate-not-reloaded", Layer.PROCESS, Severity.WARNING);

    @Override
    public List<Finding> in(ClusterState seen) {
        var table = TrustTable.of(seen);
        var wrongFiles = checkFiles(table);
        if (!wrongFiles.isEmpty()) {
            return wrongFiles;
        }
        var rejected = table.listRejected();
        // With a CA that has kept its key, all goes on working. So somebody must be seen to fail.
        if (rejected.stream().map(Row::member).anyMatch(member -> !member.isServing() || member.takesNoNewClient())) {
            var cures = adviseRestarts(rejected, table);
            return rejected.stream()
                    .map(row -> rejectionFinding(row, table).curedBy(cures))
                    .toList();
        }
        var stale = ObservedMember.all(seen).stream().flatMap(member -> detectStaleFile(member).stream());
        return Stream.concat(ClientPortTrust.detect(seen).stream(), stale).toList();
    }

    /// Finds a member that would reject this one after a restart, when every connection is a new one.
    public static Optional<Finding> findRejectingPeer(Address host, ClusterState seen) {
        var table = TrustTable.of(seen);
        return table.rows().stream()
                .filter(row -> row.member().host().equals(host))
                .flatMap(row -> table.findRejecting(row).stream())
                .findFirst()
                .map(other -> other.member().host())
                .map(other -> NOT_RELOADED
                        .on(
                                other,
                                "etcd on " + other + " has not read the CA that has signed the new certificate of "
                                        + host + ".")
                        .meaning("It would reject " + host + " after a restart.")
                        .curedBy(adviseRestarts(table.listRejected(), table)));
    }

    /// Finds a member whose CA file was replaced as a whole. Its files may agree with each other, and etcd does not.
    public static Optional<Finding> findReplacedCa(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .flatMap(member -> listCaFiles(member)
                        .filter(ca -> ca.chain().isPresent()
                                && TrustTable.findUnreadCas(member, ca)
                                        .containsAll(ca.chain().get().each()))
                        .map(ca -> NOT_RELOADED.on(member.host(), describeUnread(member, ca))))
                .findFirst()
                .map(found -> found.meaning(CertificateCheck.NEW_CA_REFUSAL + ".")
                        .curedBy(new Cure.ByHand(
                                "If the old CA is still valid, put it back. If you have signed it again with its own"
                                        + " key, restart one member at a time.")));
    }

    /// A member that differs from all others is at fault. Otherwise no file is known to be the right one.
    private static List<Finding> checkFiles(TrustTable table) {
        var odd = table.rows().stream()
                .flatMap(row -> detectOddMember(row, table).stream())
                .toList();
        return odd.isEmpty()
                ? table.rows().stream()
                        .flatMap(row -> detectMissingCa(row, table).stream())
                        .toList()
                : odd;
    }

    /// The members whose own files fit each other are the measure.
    private static Optional<Finding> detectOddMember(Row row, TrustTable table) {
        var member = row.member();
        var sound = table.othersThan(row).stream()
                .filter(other -> other.trustsOnDisk(other))
                .toList();
        if (sound.isEmpty()) {
            return Optional.empty();
        }
        if (sound.stream().allMatch(other -> other.rejectsOnDisk(row))) {
            var peer = row.presented().orElseThrow();
            var summary =
                    peer.describeOn(member) + " is not signed by a CA in the CA file of " + listHosts(sound) + ".";
            return Optional.of(wrongFileFinding(row, summary, table).curedBy(peer.adviseReissueFor(member)));
        }
        if (!sound.stream().allMatch(row::rejectsOnDisk)) {
            return Optional.empty();
        }
        var ca = row.caFile().orElseThrow();
        var theirs = sound.getFirst().caFile().orElseThrow().name() + " of "
                + sound.getFirst().member().host();
        return Optional.of(
                wrongFileFinding(row, ca.describeOn(member) + " is not the CA of " + listHosts(sound) + ".", table)
                        .curedBy(new Cure.ByHand("Copy " + theirs + " to " + ca.name() + " on " + member.host()
                                + ". Then restart etcd there: it reads its CA file only at startup.")));
    }

    private static Optional<Finding> detectMissingCa(Row row, TrustTable table) {
        var rejected = table.othersThan(row).stream().filter(row::rejectsOnDisk).toList();
        if (rejected.isEmpty()) {
            return Optional.empty();
        }
        var file = row.caFile().orElseThrow().name() + " on " + row.member().host();
        return Optional.of(wrongFileFinding(
                        row,
                        file + " lacks the CA that has signed the certificate of " + listHosts(rejected) + ".",
                        table)
                .curedBy(new Cure.ByHand("If the CA is being replaced on purpose, put both the old and the new CA into "
                        + file + ". Otherwise put the files back that were changed. Restart no member until then.")));
    }

    private static Finding wrongFileFinding(Row row, String summary, TrustTable table) {
        var found = WRONG_CA.on(row.member().host(), summary).shownBy(table.describe());
        return CertificateMismatchDetector.addPeerImpact(found, row.member());
    }

    private static Finding rejectionFinding(Row row, TrustTable table) {
        var verifiers = table.findRejecting(row);
        var member = row.member();
        var summary = member.host() + (member.isServing() ? " gets no new connection" : " is rejected")
                + ", because etcd on " + listHosts(verifiers) + " has not read the new CA that signed its certificate.";
        return CA_NOT_READ
                .on(member.host(), summary)
                .shownBy(table.describe())
                .shownBy(ObservedMember.lastAsEvidence(TrustTable.findRejections(verifiers.getFirst(), row)))
                .meaning("etcd reads a CA file only at startup. The data is not the cause, and a new member with"
                        + " such a certificate would be rejected too.");
    }

    /// A restart keeps the quorum only if the cluster can spare the member, and takes it back afterwards. The leader
    /// comes last.
    private static List<Cure> adviseRestarts(List<Row> rejected, TrustTable table) {
        var verifiers = table.rows().stream()
                .filter(row -> rejected.stream().anyMatch(row::rejectsUntilRestart))
                .sorted(Comparator.comparing((Row row) -> row.member().isLeader())
                        .thenComparing(rejected::contains))
                .toList();
        var first = verifiers.getFirst().member();
        var restart = first.unit().stream()
                .map(unit -> UnitCommands.restart(unit.name()))
                .toList();
        var order =
                verifiers.stream().map(row -> row.member().host().value()).collect(Collectors.joining(", then on "));
        var clients = verifiers.stream().anyMatch(Row::hasReadNoCa)
                ? " Afterwards etcd no longer trusts the old CA, so its clients and I may need new files too."
                : "";
        var notes = clients + new StopAdvice(first.host(), first.seen()).describeDependents();
        if (!(first.health() instanceof ClusterHealth.Clear clear)) {
            return List.of(new Cure.ByHand("Restart etcd on " + order + "." + notes, restart));
        }
        var comeBack = verifiers.stream().noneMatch(rejected::contains);
        if (comeBack && clear.quorum().failureTolerance() > 0) {
            return verifiers.stream()
                    .map(row -> row.member().host())
                    .<Cure>map(host -> new Cure.Command(
                            "Restart " + host + ", so that it reads its CA file:", BotCommand.restart(host)))
                    .toList();
        }
        var cures = new ArrayList<>(adviseOldCertificates(rejected, verifiers));
        cures.add(new Cure.ByHand(
                "If the old files are gone, restart etcd yourself on " + order + ". "
                        + (comeBack
                                ? "Wait for each to be up again. The cluster has no quorum during the first restart"
                                : "Do not wait in between. The cluster has no quorum until a majority has restarted")
                        + ", so I offer no plan for this." + notes,
                restart));
        return cures;
    }

    /// With the old certificates, every process accepts every member, and the new CA can be read one member at a time.
    private static List<Cure> adviseOldCertificates(List<Row> rejected, List<Row> verifiers) {
        var peer = rejected.getFirst().presented().orElseThrow();
        var putBack = "To keep the quorum, put the old certificate and its key back"
                + (peer.isFile() ? " at " + peer.name() : "") + " on " + listHosts(rejected)
                + ". That needs no restart.";
        if (verifiers.stream().anyMatch(Row::hasReadNoCa)) {
            return List.of(new Cure.ByHand(putBack + " Also add the old CA to "
                    + verifiers.getFirst().caFile().orElseThrow().name() + " on every member."));
        }
        return List.of(
                new Cure.ByHand(putBack),
                new Cure.Command(
                        "When all members are up, restart them, so that they read the new CA. Replace the"
                                + " certificates afterwards.",
                        BotCommand.RESTART_MEMBERS));
    }

    private static Optional<Finding> detectStaleFile(ObservedMember member) {
        var allServe = ObservedMember.all(member.seen()).stream().allMatch(ObservedMember::isServing);
        var check = "First check that its CA files trust the certificates of all members and clients. ";
        return listCaFiles(member)
                .filter(ca -> !TrustTable.findUnreadCas(member, ca).isEmpty())
                .findFirst()
                .map(ca -> describeUnread(member, ca))
                .or(() -> describeStaleLeaf(member))
                .map(summary -> NOT_RELOADED
                        .on(member.host(), summary)
                        .as(allServe ? Severity.NOTE : Severity.WARNING)
                        .meaning("Until a restart, etcd keeps using the old file.")
                        .curedBy(
                                member.isServing()
                                        ? new Cure.Command(
                                                check + "Then restart it.", BotCommand.restart(member.host()))
                                        : new Cure.ByHand(check + "Then restart etcd on " + member.host()
                                                + ", and no other member meanwhile.")));
    }

    private static Optional<String> describeStaleLeaf(ObservedMember member) {
        return member.handshake()
                .map(tls -> tls.shown())
                .flatMap(shown -> MemberCertificate.find(member, Role.SERVER)
                        .filter(file -> file.facts().until().isAfter(shown.until()))
                        .filter(file ->
                                file.chain().map(chain -> chain.subject()).equals(Optional.of(shown.subject())))
                        .map(file -> file.name() + " on " + member.host()
                                + " was renewed, but etcd still presents the old certificate, which is valid until "
                                + Utc.day(shown.until()) + "."));
    }

    private static Stream<MemberCertificate> listCaFiles(ObservedMember member) {
        return MemberCertificate.listByRole(member).values().stream().filter(MemberCertificate::isAuthority);
    }

    private static String describeUnread(ObservedMember member, MemberCertificate ca) {
        return "etcd on " + member.host() + " has not read the new CA in " + ca.name() + ".";
    }

    private static String listHosts(List<Row> rows) {
        return Amounts.list(
                rows.stream().map(row -> row.member().host()).sorted().toList());
    }
}
