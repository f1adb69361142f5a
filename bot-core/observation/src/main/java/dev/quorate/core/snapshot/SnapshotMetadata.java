package dev.quorate.core.snapshot;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.snapshots.MemberAgreement;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.text.TextEscaper;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The text of the `.properties` file beside a snapshot or its copy. Only time, size, checksum and revision are
/// required, and unknown keys are ignored.
public final class SnapshotMetadata {
    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");
    private static final int MAX_REASON_LENGTH = 200;
    private static final Instant MAX_DATE = Instant.parse("9999-12-31T00:00:00Z");

    private final Properties properties = new Properties();

    private SnapshotMetadata() {}

    public static SnapshotMetadata parse(byte[] text) {
        var parsed = new SnapshotMetadata();
        try {
            parsed.properties.load(new ByteArrayInputStream(text));
        } catch (IOException | IllegalArgumentException _) {
            parsed.properties.clear();
        }
        return parsed;
    }

    public static SnapshotMetadata of(Snapshot snapshot, Optional<String> endpoint) {
        var made = new SnapshotMetadata();
        made.set("time", snapshot.at());
        made.set("bytes", snapshot.bytes());
        made.set("sha256", snapshot.sha256());
        made.set("revision", snapshot.revision());
        endpoint.ifPresent(url -> made.set("endpoint", url));
        made.setOrigin(snapshot.provenance());
        made.setTestResults(snapshot.provenance());
        return made;
    }

    /// This note is not encrypted, so it leaves out the words of a test, which may quote etcd. It adds what can
    /// otherwise be read from the file.
    public static SnapshotMetadata forCopy(Snapshot snapshot) {
        var known = snapshot.provenance().withoutCopy();
        var made = of(
                snapshot.withProvenance(
                        snapshot.keyCount().map(known::withKeyCount).orElse(known)),
                Optional.empty());
        List.of("proof.detail", "proof.keys", "proof.keys.unleased", "proof.keys.permanent")
                .forEach(made.properties::remove);
        snapshot.alarms().stream()
                .filter(alarm -> alarm.kind() == Alarm.Kind.CORRUPT)
                .forEach(alarm -> made.set("alarm.corrupt", alarm.member()));
        return made;
    }

    private void setOrigin(Provenance known) {
        set("maker", known.maker());
        set("purpose", known.purpose());
        set("history.precedes-break", known.history().precedesBreak());
        known.history().settled().ifPresent(at -> set("history.settled", at));
        known.history().baseAt().ifPresent(at -> set("history.base", at));
        known.cluster().ifPresent(id -> set("cluster", id.hex()));
        known.sequence().ifPresent(sequence -> {
            set("series", sequence.series());
            set("series.number", sequence.number());
        });
        known.hash().ifPresent(hash -> {
            set("hash", hash.hash());
            set("hash.revision", hash.revision());
            set("hash.compacted", hash.compactRevision());
        });
        known.agreement().ifPresent(found -> {
            set("voters", found.voters());
            set("voters.agreeing", found.agreeing());
            var differing = found.differing().stream().map(MemberId::hex);
            set("voters.differing", differing.collect(Collectors.joining(",")));
        });
    }

    private void setTestResults(Provenance known) {
        known.keys()
                .ifPresent(
                        count -> setKeys("keys", OptionalLong.of(count.keys()), count.unleased(), count.permanent()));
        known.proof().ifPresent(proof -> {
            set("proof", proof.kind());
            set("proof.time", proof.at());
            set("proof.detail", proof.detail());
            setKeys("proof.keys", proof.keys(), proof.unleasedKeys(), proof.permanentKeys());
        });
        known.copy().ifPresent(place -> set("copy", place));
        known.held().ifPresent(why -> set("held", why));
        known.keysLost().ifPresent(lost -> {
            set("lost.revision", lost.revision());
            set("lost.time", lost.at());
        });
    }

    private void setKeys(String key, OptionalLong all, OptionalLong unleased, OptionalLong permanent) {
        all.ifPresent(keys -> set(key, keys));
        unleased.ifPresent(keys -> set(key + ".unleased", keys));
        permanent.ifPresent(keys -> set(key + ".permanent", keys));
    }

    private void set(String key, Object value) {
        properties.setProperty(key, value.toString());
    }

    /// A colon in a value needs no escape, and scripts read the times.
    public byte[] toBytes() throws IOException {
        var text = new ByteArrayOutputStream();
        properties.store(text, "a verified etcd snapshot; sha256 is that of the whole file");
        return text.toString(StandardCharsets.ISO_8859_1).replace("\\:", ":").getBytes(StandardCharsets.ISO_8859_1);
    }

    public Optional<String> endpoint() {
        return readText("endpoint");
    }

    /// Empty if the note is damaged. `defaultMaker` is the maker if it names none.
    public Optional<Snapshot> toSnapshot(String path, Provenance.Maker defaultMaker) {
        try {
            var alarms = readText("alarm.corrupt")
                    .map(member -> new Alarm(MemberId.parse(member).orElse(MemberId.NOBODY), Alarm.Kind.CORRUPT))
                    .stream()
                    .toList();
            var sha256 = properties.getProperty("sha256", "");
            if (!SHA_256.matcher(sha256).matches()) {
                return Optional.empty();
            }
            var known = readProvenance(defaultMaker);
            return Optional.of(Snapshot.of(readTime("time"), path, readNumber("bytes"), sha256, readNumber("revision"))
                    .withAlarms(alarms)
                    .withProvenance(known));
        } catch (IllegalArgumentException | DateTimeException _) {
            return Optional.empty();
        }
    }

    private Provenance readProvenance(Provenance.Maker defaultMaker) {
        return new Provenance(
                readText("maker").map(Provenance.Maker::valueOf).orElse(defaultMaker),
                readText("cluster").flatMap(ClusterId::parse),
                readText("hash").map(_ -> readHash()),
                readText("proof").map(this::readTestResult),
                readText("copy"),
                readText("held").map(why -> TextEscaper.truncate(TextEscaper.escapeLabel(why), MAX_REASON_LENGTH)),
                readOrigin(),
                readText("keys").map(_ -> readKeyCount()),
                readText("lost.revision")
                        .map(_ -> new Provenance.KeysLost(readNumber("lost.revision"), readTime("lost.time"))));
    }

    private DataHash.Hashed readHash() {
        return new DataHash.Hashed(readNumber("hash.revision"), readNumber("hash.compacted"), readNumber("hash"));
    }

    private Proof readTestResult(String kind) {
        return new Proof(
                Proof.Kind.valueOf(kind),
                readTime("proof.time"),
                TextEscaper.escapeLine(properties.getProperty("proof.detail", "its metadata file says so")),
                readCount("proof.keys"),
                readCount("proof.keys.unleased"),
                readCount("proof.keys.permanent"));
    }

    private KeyCount readKeyCount() {
        return new KeyCount(
                readNumber("revision"), readNumber("keys"), readCount("keys.unleased"), readCount("keys.permanent"));
    }

    private Provenance.Origin readOrigin() {
        var differing = Arrays.stream(
                        properties.getProperty("voters.differing", "").split(",", -1))
                .flatMap(id -> MemberId.parse(id).stream())
                .toList();
        return new Provenance.Origin(
                readText("series")
                        .map(series -> new Provenance.Sequence(
                                series, Math.clamp(readNumber("series.number"), 0, Long.MAX_VALUE / 2))),
                readText("purpose").map(Provenance.Purpose::valueOf).orElse(Provenance.Purpose.UNKNOWN),
                readText("voters")
                        .map(voters -> new MemberAgreement(
                                Integer.parseInt(properties.getProperty("voters.agreeing", "")),
                                Integer.parseInt(voters),
                                differing)),
                new Provenance.History(
                        Boolean.parseBoolean(properties.getProperty("history.precedes-break")),
                        readText("history.settled").map(_ -> readTime("history.settled")),
                        readText("history.base").map(_ -> readTime("history.base"))));
    }

    private Optional<String> readText(String key) {
        return Optional.ofNullable(properties.getProperty(key));
    }

    private Instant readTime(String key) {
        var time = Instant.parse(properties.getProperty(key, ""));
        if (Math.abs(time.getEpochSecond()) > MAX_DATE.getEpochSecond()) {
            throw new DateTimeException("no clock shows this");
        }
        return time;
    }

    private long readNumber(String key) {
        return Long.parseLong(properties.getProperty(key, ""));
    }

    private OptionalLong readCount(String key) {
        return readText(key).stream().mapToLong(Long::parseLong).findFirst();
    }
}
