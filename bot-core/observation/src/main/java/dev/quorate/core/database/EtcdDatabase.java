package dev.quorate.core.database;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.data.StoredMembership;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.ProtobufFields;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads the database file of etcd 3.4 to 3.7.
///
/// The bucket `key` has one entry for each change. Its key is the revision, `main u64, '_', sub u64`, big-endian. Its
/// value is `mvccpb.KeyValue{key=1, create_revision=2}`, with only the key for a deletion. The bucket `meta` has the
/// last applied index and how far compaction went.
public final class EtcdDatabase {
    /// A key that is longer than this is not compared.
    private static final int MAX_VALUE_BYTES = 4096;

    /// How many of the last changes are read, to compare them with a cluster that has compacted them.
    private static final int RECENT_CHANGES = 8;

    private static final int OLDEST_CHANGES = 32;

    /// No user-chosen name can match these: Go escapes a quote within a string as `\\"`.
    private static final String LEARNER_JSON = "\"isLearner\":true";

    private static final String PEER_URL_JSON = "\"peerURLs\":[\"";

    private static final int MAX_VERSION_BYTES = 32;

    private EtcdDatabase() {}

    public sealed interface Result {}

    public record Found(DatabaseEnd end) implements Result {}

    /// `why` is a clause about the file.
    public record Damaged(String why) implements Result {}

    /// Reads how far the database goes. Throws if the bytes cannot be read.
    public static Result readLatestState(ByteSource file) throws IOException {
        try {
            var bolt = BoltFile.open(file);
            var keys =
                    bolt.findBucket("key").orElseThrow(() -> new CorruptFileException("it lacks etcd's bucket `key`"));
            var meta = bolt.findBucket("meta")
                    .orElseThrow(() -> new CorruptFileException("it lacks etcd's bucket `meta`"));
            var last = keys.findLast();
            var newest = last.isPresent() ? readLong(last.get().key()) : 1;
            // If the newest change was a deletion, it may be compacted away. etcd then counts from the compaction.
            var compacted = readCompactRevision(meta);
            var index = readNumber(meta, "consistent_index");
            var change = last.isPresent()
                    ? toChange(last.get(), newest, readRecentKeys(keys))
                    : Optional.<StoredChange>empty();
            var end = DatabaseEnd.of(Math.max(newest, compacted), index)
                    .withNewest(change)
                    .withOldest(tryReadOldest(keys, compacted > 0))
                    .withCompacted(compacted > 0)
                    .withMembersAndLearners(tryReadMembers(bolt))
                    .withAlarms(readAlarms(bolt))
                    .withLacksLogin(lacksLogin(bolt))
                    .withBytes(bolt.allocatedBytes())
                    .withClusterVersion(tryReadVersion(bolt));
            return new Found(StoredMembership.correctRoles(readConfState(meta), end));
        } catch (CorruptFileException e) {
            return new Damaged(String.valueOf(e.getMessage()));
        }
    }

    /// Returns the version that the members had agreed on. Its patch number is always 0.
    static Optional<Version> readVersion(BoltFile bolt) throws IOException {
        var entry = bolt.findEntry("cluster", "clusterVersion");
        return entry.isEmpty()
                ? Optional.empty()
                : Version.parse(decodeAscii(entry.get().readValue(MAX_VERSION_BYTES)));
    }

    private static Optional<Version> tryReadVersion(BoltFile bolt) throws IOException {
        try {
            return readVersion(bolt);
        } catch (CorruptFileException _) {
            return Optional.empty();
        }
    }

    static boolean requiresLogin(BoltFile bolt) throws IOException {
        var flag = bolt.findEntry("auth", "authEnabled");
        return flag.isPresent() && flag.get().readValue(1).equals(ByteBuffer.wrap(new byte[] {1}));
    }

    /// False also if that part of the file is damaged.
    private static boolean lacksLogin(BoltFile bolt) throws IOException {
        try {
            return !requiresLogin(bolt);
        } catch (CorruptFileException _) {
            return false;
        }
    }

    /// Reads the bucket `alarm`, whose keys are `AlarmMember{memberID=1, alarm=2}`. Returns none if it is damaged.
    private static List<Alarm> readAlarms(BoltFile bolt) throws IOException {
        try {
            var stored = bolt.findBucket("alarm");
            return stored.isEmpty()
                    ? List.of()
                    : stored.get().readEntries().stream()
                            .map(entry -> ProtobufFields.of(entry.key()))
                            .map(alarm -> new Alarm(new MemberId(alarm.number(1)), toAlarmKind(alarm.number(2))))
                            .toList();
        } catch (CorruptFileException _) {
            return List.of();
        }
    }

    private static Alarm.Kind toAlarmKind(long number) {
        return number == 1 ? Alarm.Kind.NOSPACE : number == 2 ? Alarm.Kind.CORRUPT : Alarm.Kind.UNKNOWN;
    }

    private static List<StoredMembers.One> tryReadMembers(BoltFile bolt) throws IOException {
        try {
            return readMembers(bolt) instanceof StoredMembers.Listed(var listed) ? listed : List.of();
        } catch (CorruptFileException _) {
            return List.of();
        }
    }

    /// Reads the bucket `members`: keys are hex ids, values are JSON from Go. Throws for a damaged file as for an
    /// unreadable one.
    static StoredMembers readMembers(ByteSource file) throws IOException {
        return readMembers(BoltFile.open(file));
    }

    private static StoredMembers readMembers(BoltFile bolt) throws IOException {
        var stored = bolt.findBucket("members")
                .orElseThrow(() -> new CorruptFileException("it lacks etcd's bucket `members`"));
        var members = new ArrayList<StoredMembers.One>();
        for (var entry : stored.readEntries()) {
            var id = MemberId.parse(decodeAscii(entry.key()))
                    .orElseThrow(() -> new CorruptFileException("a member in it has no id"));
            var json = StandardCharsets.UTF_8
                    .decode(entry.readValue(MAX_VALUE_BYTES))
                    .toString();
            members.add(parseMember(id, json));
        }
        return new StoredMembers.Listed(members);
    }

    /// Parses a member's JSON, which has the same form in the database, the log and a Raft snapshot.
    public static StoredMembers.One parseMember(MemberId id, String json) {
        return new StoredMembers.One(id, json.contains(LEARNER_JSON), parsePeerUrl(json));
    }

    /// Reads `{"voters":[1,2],"learners":[3]}`. A database of etcd 3.4 has none.
    private static StoredMembership.ConfState readConfState(BoltBucket meta) throws IOException {
        var entry = meta.get("confState");
        var json = entry.isEmpty() ? "" : decodeAscii(entry.get().readValue(MAX_VALUE_BYTES));
        return new StoredMembership.ConfState(parseIds("voters", json), parseIds("learners", json));
    }

    private static String decodeAscii(ByteBuffer bytes) {
        return StandardCharsets.US_ASCII.decode(bytes).toString();
    }

    private static Set<MemberId> parseIds(String field, String json) {
        return Pattern.compile("\"" + field + "\":\\[([\\d,]*)]")
                .matcher(json)
                .results()
                .flatMap(list -> Arrays.stream(list.group(1).split(",", -1)))
                .filter(id -> !id.isEmpty())
                .map(id -> new MemberId(new BigInteger(id).longValue()))
                .collect(Collectors.toSet());
    }

    private static String parsePeerUrl(String json) {
        var start = json.indexOf(PEER_URL_JSON) + PEER_URL_JSON.length();
        var end = json.indexOf('"', start);
        return start < PEER_URL_JSON.length() || end < 0 ? "" : json.substring(start, end);
    }

    static long readCompactRevision(BoltBucket meta) throws IOException {
        return Math.max(readNumber(meta, "finishedCompactRev"), readNumber(meta, "scheduledCompactRev"));
    }

    static long readNumber(BoltBucket bucket, String name) throws IOException {
        var entry = bucket.get(name);
        return entry.isPresent() ? readLong(entry.get().readValue(Long.BYTES)) : 0;
    }

    /// etcd's own numbers are big-endian on every machine.
    static long readLong(ByteBuffer bytes) throws IOException {
        if (bytes.remaining() < Long.BYTES) {
            throw new CorruptFileException("a number in it is too short");
        }
        return bytes.duplicate().order(ByteOrder.BIG_ENDIAN).getLong();
    }

    private static Optional<StoredChange> toChange(
            BucketEntry entry, long revision, SortedMap<Long, Set<String>> recent) throws IOException {
        var fields = KeyValueFields.of(entry.readValue(MAX_VALUE_BYTES));
        return keyAsHex(fields).map(key -> new StoredChange(key, revision, fields.createRevision(), recent));
    }

    private static Optional<String> keyAsHex(KeyValueFields change) {
        return Optional.of(change.keyAsHex()).filter(hex -> !hex.isEmpty());
    }

    /// Returns the keys of the last revisions. Each revision in it is complete, and none lacks between them.
    private static SortedMap<Long, Set<String>> readRecentKeys(BoltBucket keys) throws IOException {
        var recent = new TreeMap<Long, Set<String>>();
        var entries = keys.readLast(RECENT_CHANGES);
        var incomplete = 0L;
        for (var entry : entries) {
            var revision = readLong(entry.key());
            var key = keyAsHex(KeyValueFields.of(entry.readValue(MAX_VALUE_BYTES)));
            key.ifPresent(hex ->
                    recent.computeIfAbsent(revision, _ -> new HashSet<>()).add(hex));
            // A transaction may have more changes before the first one that was read.
            if (key.isEmpty() || (entry.equals(entries.getFirst()) && !isFirstOfItsRevision(entry))) {
                incomplete = revision;
            }
        }
        return recent.tailMap(incomplete, false);
    }

    /// Returns the first changes as far as none can be missing, because a missing one would pass for another history.
    /// etcd stores every revision from 2 on, in order, and only a compaction leaves gaps. Anything else is damage.
    private static List<StoredChange> tryReadOldest(BoltBucket keys, boolean isCompacted) {
        var changes = new ArrayList<StoredChange>();
        try {
            for (var entry : keys.readFirst(OLDEST_CHANGES)) {
                var revision = readLong(entry.key());
                var previous = changes.isEmpty() ? 1 : changes.getLast().revision();
                var isInOrder = isCompacted
                        ? revision >= Math.max(2, previous)
                        : revision == (isFirstOfItsRevision(entry) ? previous + 1 : previous) && revision >= 2;
                var change = toChange(entry, revision, new TreeMap<>());
                if (!isInOrder || change.isEmpty()) {
                    break;
                }
                changes.add(change.get());
            }
        } catch (IOException _) {
            return List.of();
        }
        return changes;
    }

    private static boolean isFirstOfItsRevision(BucketEntry entry) {
        var key = entry.key();
        return key.remaining() >= 2 * Long.BYTES + 1 && key.getLong(Long.BYTES + 1) == 0;
    }
}
