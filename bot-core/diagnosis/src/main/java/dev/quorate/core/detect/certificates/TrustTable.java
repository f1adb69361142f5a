package dev.quorate.core.detect.certificates;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.cluster.hosts.HostTimes;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.PeerLines;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which CA has signed each member's peer certificate, and which CAs each member trusts, on disk and in its running
/// process. The two differ, because etcd reads its certificate at every handshake, and its CA file only at startup.
///
/// A process does not tell what it has read. A CA in its file counts as unread only with one of these proofs:
///
/// - The CA was issued after the process started.
/// - The client port names the CAs that it accepts, and leaves this one out.
/// - The file has changed since the start, and the process logs a member that is out as an `unknown authority`.
///
/// A CA that was signed again with its own key is unread too, and yet accepted. Certificates that are older than the CA
/// show that.
record TrustTable(List<Row> rows) {
    /// Of a larger bundle, such as the system's, only the beginning is read.
    private static final int BUNDLE_READ_LIMIT = 6;

    /// For the clock of whoever has signed a CA.
    private static final Duration ISSUE_MARGIN = Duration.ofSeconds(5);

    /// Tools such as cfssl date a certificate some minutes back.
    private static final Duration BACKDATING = Duration.ofMinutes(10);

    private static final LogPattern UNKNOWN_CA_LINE =
            LogPattern.of("^rejected connection(?! on client).*signed by unknown authority");

    /// `presented` and `caFile` are empty if they were not read. `unread` are CAs of that file.
    record Row(
            ObservedMember member,
            Optional<MemberCertificate> presented,
            Optional<MemberCertificate> caFile,
            List<CertificateChain> unread) {
        List<CertificateChain> onDisk() {
            return caFile.flatMap(MemberCertificate::chain)
                    .map(CertificateChain::each)
                    .orElse(List.of());
        }

        /// Returns the CAs in this member's file that have signed the other's certificate.
        List<CertificateChain> signersOf(Row other) {
            return onDisk().stream()
                    .filter(ca ->
                            other.chain().filter(chain -> chain.isSignedBy(ca)).isPresent())
                    .toList();
        }

        boolean trustsOnDisk(Row other) {
            return !signersOf(other).isEmpty();
        }

        /// False also if a file was not read, or not to its end.
        boolean rejectsOnDisk(Row other) {
            return !onDisk().isEmpty()
                    && onDisk().size() <= BUNDLE_READ_LIMIT
                    && other.chain().isPresent()
                    && !trustsOnDisk(other);
        }

        boolean rejectsUntilRestart(Row other) {
            return !equals(other)
                    && member.isRunning()
                    && trustsOnDisk(other)
                    && signersOf(other).stream().allMatch(ca -> unread.contains(ca) && !other.isOlderThan(ca));
        }

        boolean hasReadNoCa() {
            return !unread.isEmpty() && unread.containsAll(onDisk());
        }

        private boolean isOlderThan(CertificateChain ca) {
            var written =
                    findChange(this, presented).map(at -> at.plus(ISSUE_MARGIN)).orElse(Instant.MAX);
            return written.isBefore(ca.from())
                    || chain().orElseThrow().from().plus(BACKDATING).isBefore(ca.from());
        }

        private Optional<CertificateChain> chain() {
            return presented.flatMap(MemberCertificate::chain);
        }
    }

    static TrustTable of(ClusterState seen) {
        var files = ObservedMember.all(seen).stream()
                .map(member -> new Row(
                        member,
                        MemberCertificate.find(member, Role.PEER),
                        MemberCertificate.find(member, Role.PEER_CA),
                        List.of()))
                .toList();
        return new TrustTable(files.stream()
                .map(row -> new Row(row.member(), row.presented(), row.caFile(), findUnread(row, files)))
                .toList());
    }

    List<Row> othersThan(Row row) {
        return rows.stream().filter(other -> !other.equals(row)).toList();
    }

    /// Returns the members whose files accept this one, and whose processes do not.
    List<Row> findRejecting(Row row) {
        return rows.stream().filter(other -> other.rejectsUntilRestart(row)).toList();
    }

    List<Row> listRejected() {
        return rows.stream().filter(row -> !findRejecting(row).isEmpty()).toList();
    }

    /// Returns the CAs in one of a member's files that its start time or its client port proves unread.
    static List<CertificateChain> findUnreadCas(ObservedMember member, MemberCertificate file) {
        var started = member.process().map(HostExam.EtcdProcess::started);
        var isOfClientPort = MemberCertificate.find(member, Role.CLIENT_CA)
                .filter(clients -> clients.name().equals(file.name()))
                .isPresent();
        var named = isOfClientPort
                ? member.handshake().map(Contact.Tls::authorities).orElse(List.of())
                : List.<String>of();
        return file.chain().stream()
                .flatMap(bundle -> bundle.each().stream())
                .filter(ca -> (started.isPresent()
                                && ca.from().isAfter(started.get().plus(ISSUE_MARGIN))
                                && ca.from().isBefore(member.hostTime()))
                        || (!named.isEmpty() && !named.contains(ca.subject())))
                .toList();
    }

    /// Lines from before the last change of either side's file say nothing about the present ones.
    static List<LogLine> findRejections(Row verifier, Row caller) {
        var since = Stream.of(findChange(verifier, verifier.caFile()), findChange(caller, caller.presented()))
                .flatMap(Optional::stream)
                .max(Instant::compareTo)
                .orElse(Instant.MIN);
        return verifier
                .member()
                .searchLog(PeerLines.REJECTED_CALLER, caller.member().host().value())
                .stream()
                .filter(line -> UNKNOWN_CA_LINE.matches(line) && line.at().isAfter(since.plusSeconds(1)))
                .toList();
    }

    private static List<CertificateChain> findUnread(Row row, List<Row> all) {
        var started = row.member().process().map(HostExam.EtcdProcess::started).orElse(Instant.MAX);
        var hasChanged = findChange(row, row.caFile()).orElse(Instant.MIN).isAfter(started);
        var logged = all.stream()
                .filter(caller -> hasChanged
                        && !caller.member().isServing()
                        && !findRejections(row, caller).isEmpty())
                .flatMap(caller -> row.signersOf(caller).stream());
        var proven = row.caFile().stream().flatMap(file -> findUnreadCas(row.member(), file).stream());
        return Stream.concat(proven, logged).distinct().toList();
    }

    private static Optional<Instant> findChange(Row row, Optional<MemberCertificate> file) {
        return row.member()
                .inspection()
                .flatMap(exam -> file.flatMap(read -> exam.timeline().of(read.name())))
                .map(HostTimes.File::changed);
    }

    /// Returns the table as evidence. Members that are alike share a line, and one whose files were not read has none.
    List<Clue> describe() {
        var hostsByText = rows.stream()
                .filter(row -> row.chain().isPresent() && !row.onDisk().isEmpty())
                .collect(Collectors.groupingBy(
                        this::describe, LinkedHashMap::new, Collectors.mapping(Row::member, Collectors.toList())));
        return hostsByText.entrySet().stream()
                .map(line -> Clue.read(
                        line.getValue().getFirst().seen().at(),
                        ObservedMember.listHosts(line.getValue()) + ": " + line.getKey()))
                .toList();
    }

    private String describe(Row row) {
        var issuer = rows.stream()
                .flatMap(other -> other.signersOf(row).stream())
                .findFirst()
                .map(this::name)
                .orElse(TextEscaper.sanitizeName(row.chain().orElseThrow().issuer()) + ", which is in no CA file");
        var inFile = row.onDisk().stream()
                .map(ca -> name(ca) + (row.unread().contains(ca) ? " (not read by etcd)" : ""))
                .toList();
        return "The certificate is from " + issuer + ". The CA file has " + Amounts.list(inFile) + ".";
    }

    /// A playbook gives a new CA the name of the old one, so the name alone does not tell them apart.
    private String name(CertificateChain ca) {
        return TextEscaper.sanitizeName(ca.subject()) + " of " + Utc.day(ca.from());
    }
}
