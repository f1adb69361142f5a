package dev.quorate.deploy.serve;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.watch.ClusterStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Gives a view of the rehearsal cluster what a real one has too: certificates, proven snapshots and a change log.
final class RichViews {

    private RichViews() {}

    static CertificateChain certificate(String name) {
        try {
            return CertificateChain.parse(Files.readString(Path.of(
                            "../bot-core/diagnosis/src/test/resources/dev/quorate/core/detect/certificates",
                            name + ".pem")))
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The proof is 5 s younger than the snapshot.
    static Snapshot snapshot(long second, Proof.Kind proof) {
        var at = Instant.ofEpochSecond(second);
        return Snapshot.of(at, "/s/" + second, 1, "", 1)
                .withProvenance(Provenance.OF_A_PLAN
                        .copiedTo("/mnt")
                        .withKeyCount(KeyCount.of(1, 40))
                        .provenBy(new Proof(
                                proof,
                                at.plusSeconds(5),
                                "",
                                OptionalLong.empty(),
                                OptionalLong.empty(),
                                OptionalLong.empty())));
    }

    static ClusterStatus of(ClusterStatus view, String name, CertificateChain shown, List<Snapshot> snapshots) {
        var seen = view.seen().orElseThrow();
        var vitals = new HashMap<>(seen.exam().endpoints());
        var authority = new Credentials(
                Optional.of(new Credentials.Pem("/ca.pem", Optional.of(certificate("ca")))),
                Optional.empty(),
                Optional.empty());
        vitals.replaceAll((url, read) -> Vitals.NONE
                .withCredentials(authority)
                .withClientPort(new Contact.Tls(url.host(), shown, List.of(), false))
                .withDenial(read.denial())
                .withSamples(read.samples()));
        var named = new ClusterName(name);
        return new ClusterStatus(
                Inventory.of(named, view.inventory().endpoints(), List.of(), List.of()),
                true,
                Optional.of(ClusterState.of(named, seen.at(), seen.endpoints(), List.of(), snapshots)
                        .withExam(Examination.NONE.withEndpoints(vitals))
                        .withSchedule(SnapshotScheduleState.UNKNOWN.withChangeLog(changeLog(snapshots.getLast())))),
                view.headline(),
                view.advice(),
                view.past(),
                view.quietUntil(),
                Map.of());
    }

    /// Has two spans, of which the newer ends 500 s after the snapshot.
    private static ChangeLogState changeLog(Snapshot base) {
        var spans = Stream.of(100, 500)
                .map(seconds -> new ChangeLogState.Span(
                        new ClusterId(1),
                        new ChangeLogState.Position(base.revision(), base.at()),
                        new ChangeLogState.Position(
                                base.revision() + seconds, base.at().plusSeconds(seconds)),
                        List.of(base),
                        false));
        return new ChangeLogState(true, spans.toList(), List.of(), Map.of(), List.of(), Optional.empty());
    }
}
