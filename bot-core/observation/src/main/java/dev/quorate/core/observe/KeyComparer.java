package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.health.MemberData;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.keys.OwnKeys;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.history.KeyVersion;
import dev.quorate.core.port.EtcdReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Where members hold different data, finds the keys that only one side has. Revisions and majorities cannot tell
/// that: a member with every key can be alone and have the lower revision.
record KeyComparer(EtcdReader etcd) {
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final int PAGE_SIZE = 1000;
    private static final int MAX_KEYS = 100_000;

    /// In hex digits, for all names of one side.
    private static final long MAX_NAMES_LENGTH = 32L << 20;

    private static final int MAX_REREAD = 200;
    private static final int MAX_EXAMPLES = 5;
    private static final int MAX_EXAMPLE_LENGTH = 80;

    /// The first keys of one side, each with its version.
    private record Listing(MemberData source, NavigableMap<String, KeyVersion> keys, boolean isComplete) {
        boolean covers(String key) {
            return isComplete || key.compareTo(keys.lastKey()) <= 0;
        }
    }

    ClusterState addOwnKeys(ClusterState seen) throws InterruptedException {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && DataComparison.of(seen, health) instanceof DataComparison.Different different)) {
            return seen;
        }
        var sources = different.groups().stream()
                .flatMap(group -> MemberData.of(seen, health).stream()
                        .filter(one -> group.members().contains(one.member()))
                        .limit(1))
                .toList();
        var sides = BatchRunner.mapAllInParallel(
                        sources, source -> etcd.readKeys(source.endpoint(), DEADLINE, keys -> list(source, keys)))
                .stream()
                .flatMap(read -> read.flatMap(listing -> listing).stream())
                .toList();
        var found = new HashMap<MemberId, OwnKeys>();
        if (sides.size() == different.groups().size()) {
            for (var at = 0; at < sides.size(); at++) {
                var own = findOwnKeys(sides.get(at), sides, seen.lineage());
                different.groups().get(at).members().forEach(member -> found.put(member.id(), own));
            }
        }
        // The databases cannot show that a side has no v2 key of its own.
        found.values().removeIf(own -> own.isNone() && seen.hasV2Keys());
        return seen.withExam(seen.exam().withOwnKeys(found));
    }

    private static Optional<Listing> list(MemberData source, KeySpace member) {
        var keys = new TreeMap<String, KeyVersion>();
        var length = 0L;
        while (keys.size() < MAX_KEYS && length < MAX_NAMES_LENGTH) {
            var from = keys.isEmpty() ? "00" : keys.lastKey() + "00";
            if (!(member.readPage(from, PAGE_SIZE, source.later()) instanceof KeySpace.Lookup.Found(var page))) {
                return Optional.empty();
            }
            page.forEach(key -> keys.put(key.key(), key));
            length += page.stream().mapToLong(key -> key.key().length()).sum();
            if (page.size() < PAGE_SIZE) {
                return Optional.of(new Listing(source, keys, true));
            }
        }
        return Optional.of(new Listing(source, keys, false));
    }

    private OwnKeys findOwnKeys(Listing side, List<Listing> all, Lineage lineage) {
        var missing = new HashSet<String>();
        var newer = new HashSet<String>();
        for (var other :
                all.stream().filter(one -> !one.source().equals(side.source())).toList()) {
            var ahead = side.keys().values().stream()
                    .filter(key -> other.covers(key.key()) && isAhead(key, other.keys()))
                    .sorted(Comparator.comparingLong(KeyVersion::modified).reversed())
                    .map(KeyVersion::key)
                    .toList();
            var settled = findSettled(ahead.stream().limit(MAX_REREAD).toList(), side, other);
            ahead.stream()
                    .filter(key -> !settled.contains(key))
                    .forEach(key -> (other.keys().containsKey(key) ? newer : missing).add(key));
        }
        newer.removeAll(missing);
        var names = Stream.concat(missing.stream().sorted(), newer.stream().sorted());
        return new OwnKeys(
                missing.size(),
                newer.size(),
                pickExamples(names),
                all.stream().allMatch(Listing::isComplete),
                hasLostWrite(side, all, lineage));
    }

    /// An old disk may end before the last writes that the bot saw, and still have most of what was lost.
    /// No break is open if only half of the members began again, but they still lack the oldest keys.
    private static boolean hasLostWrite(Listing side, List<Listing> all, Lineage lineage) {
        Predicate<KeyVersion> isLost = key -> lineage.continuity()
                .openBreak()
                .map(open -> open.isLostWrite(key.key(), key.created(), key.modified()))
                .orElseGet(() -> lineage.oldestKeys().getOrDefault(key.key(), 0L) == key.created());
        return side.keys().values().stream()
                .filter(isLost)
                .anyMatch(key -> all.stream()
                        .anyMatch(other -> other.covers(key.key())
                                && Optional.ofNullable(other.keys().get(key.key()))
                                        .filter(isLost)
                                        .isEmpty()));
    }

    private static boolean isAhead(KeyVersion key, Map<String, KeyVersion> others) {
        var other = others.get(key.key());
        return other == null || other.version() < key.version();
    }

    /// The sides were listed a moment apart, while clients wrote to both. Returns the keys that only differed by
    /// that.
    private List<String> findSettled(List<String> keys, Listing side, Listing other) {
        var own = readNow(keys, side);
        var theirs = readNow(keys, other);
        return own.isEmpty() || theirs.isEmpty()
                ? List.of()
                : keys.stream()
                        .filter(key -> {
                            var now = own.get().get(key);
                            return now == null || !isAhead(now, theirs.get());
                        })
                        .toList();
    }

    private Optional<Map<String, KeyVersion>> readNow(List<String> keys, Listing side) {
        return keys.isEmpty()
                ? Optional.empty()
                : etcd.readKeys(side.source().endpoint(), DEADLINE, member -> member.read(keys, KeySpace.NOW))
                        .flatMap(lookup -> lookup instanceof KeySpace.Lookup.Found(var found)
                                ? Optional.of(
                                        found.stream().collect(Collectors.toMap(KeyVersion::key, Function.identity())))
                                : Optional.empty());
    }

    /// One key of each prefix says more than several of the first.
    private static List<String> pickExamples(Stream<String> keys) {
        var prefixes = new HashSet<String>();
        return keys.map(KeyComparer::toPrintable)
                .filter(name -> prefixes.add(name.contains("/") ? name.substring(0, name.lastIndexOf('/')) : name))
                .limit(MAX_EXAMPLES)
                .toList();
    }

    private static String toPrintable(String hex) {
        var bytes = HexFormat.of().parseHex(hex, 0, Math.min(hex.length(), 2 * MAX_EXAMPLE_LENGTH));
        var name = new String(bytes, StandardCharsets.UTF_8).replaceAll("[\\p{C}\\p{Zl}\\p{Zp}`]", "?");
        return hex.length() > 2 * MAX_EXAMPLE_LENGTH ? name + "..." : name;
    }
}
