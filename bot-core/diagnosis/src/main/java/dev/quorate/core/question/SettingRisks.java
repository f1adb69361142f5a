package dev.quorate.core.question;

import dev.quorate.core.assessment.hosts.MemberQuota;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.ConfiguredSetting;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.settings.GoIntegers;
import dev.quorate.core.settings.RenamedFlag;
import dev.quorate.core.settings.SettingValues;
import dev.quorate.core.settings.SettingWriter;
import dev.quorate.core.text.Amounts;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What speaks against a change of a setting on these hosts. Values are in etcd's own unit.
record SettingRisks(String flag, List<Address> hosts, ClusterState seen) {
    static final String QUOTA = "quota-backend-bytes";

    private static final String HEARTBEAT = "heartbeat-interval";
    private static final String ELECTION = "election-timeout";
    private static final long LARGEST_ADVISED_QUOTA = 8L << 30;

    /// A smaller size is a number whose unit was forgotten.
    private static final long MIN_BYTES = 64 << 10;

    /// By a pattern of flags, why an edit and a restart are the wrong way to change them.
    private static final Map<String, String> NOT_BY_EDIT = Map.of(
            "(data|wal)-dir",
                    "etcd would start without its data. The files must move too, while that member is stopped: see"
                            + " `help stop member`.",
            "name|initial-cluster.*|discovery.*",
                    "It tells a member who it is and how to join. To change the members, see `help replace member` and"
                            + " `help add member`.",
            ".*-peer-urls",
                    "The other members would keep calling the old address. See `help move member` and `help fix peer"
                            + " url of`.",
            "force-new-cluster",
                    "With it, each member would drop all others, and the cluster would split. If it is set, or the"
                            + " quorum is lost, ask `diagnose`.",
            "config-file", "With a configuration file, etcd ignores all flags and variables, also its data directory.",
            "proxy|version", "With it, etcd may not start as a member. To upgrade etcd, see `help check upgrade`.");

    /// Returns why this setting should be left alone. `value` is empty if none was named.
    Optional<String> findBan(String value) {
        if (flag.equals("force-new-cluster") && SettingValues.isFalse(value)) {
            return Optional.empty();
        }
        return NOT_BY_EDIT.entrySet().stream()
                .filter(ban -> flag.matches(ban.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(this::findFeatureGate);
    }

    /// Returns why the etcd of some member would not read this setting.
    Optional<String> findLack() {
        for (var host : hosts) {
            if (writerAt(host).write(flag, "VALUE") instanceof SettingWriter.Refused(var why, var wayOut)) {
                return Optional.of("On " + host + ", " + why + ". You can " + wayOut + ".");
            }
        }
        return Optional.empty();
    }

    /// Returns why this value must not be written.
    Optional<String> findObjection(String value) {
        var correction = SettingValues.findCorrection(flag, value);
        if (correction.isPresent()) {
            return Optional.of("The value must be "
                    + (flag.endsWith("-bytes") ? "a size, such as 4MiB or 8GiB" : correction.get()) + ".");
        }
        long number = GoIntegers.parseFlag(value).orElse(0L);
        if (flag.endsWith("-bytes") && number >= 0 && number < MIN_BYTES) {
            return Optional.of("That is only " + Amounts.count(number, "byte") + ". Add a unit, such as MiB or GiB.");
        }
        return switch (flag) {
            case QUOTA -> checkQuota(number);
            case HEARTBEAT, ELECTION ->
                hosts.stream()
                        .flatMap(host -> checkTiming(host, number).stream())
                        .findFirst();
            case "auto-compaction-retention" -> checkRetention(value);
            default -> Optional.empty();
        };
    }

    /// Returns what to know before the edit. `value` is empty if none was named.
    Optional<String> findWarning(String value) {
        if (hosts.stream().anyMatch(host -> writerAt(host).isGuess(flag))) {
            return Optional.of("I do not know whether this release has " + flag
                    + ". Look for it in `etcd --help` first, because etcd does not start with an unknown flag.");
        }
        long number = GoIntegers.parseFlag(value).orElse(0L);
        if (flag.equals(QUOTA) && (number < 0 || number > LARGEST_ADVISED_QUOTA)) {
            return Optional.of(
                    "etcd advises at most 8 GiB. A larger database needs more memory and disk, and restores slowly.");
        }
        if (flag.equals(HEARTBEAT) || flag.equals(ELECTION)) {
            var isChecked = !value.isEmpty()
                    && hosts.stream().allMatch(host -> otherTiming(host).isKnown());
            return isChecked
                    ? Optional.empty()
                    : Optional.of("Check first that election-timeout (1000 ms by default) will be at least 5 times"
                            + " heartbeat-interval (100 ms by default). Otherwise etcd does not start.");
        }
        if (flag.equals("unsafe-no-fsync") && !SettingValues.isFalse(value)) {
            return Optional.of("Without fsync, a power failure loses writes, and can corrupt the data.");
        }
        if (flag.equals("log-level") && !runsAtLeast(5)) {
            return Optional.of("etcd 3.4 uses log-level only together with `setting logger zap`.");
        }
        if (flag.endsWith("-urls")) {
            return Optional.of("Each member needs its own address here. Keep the URLs that clients and I use.");
        }
        if (flag.matches(".*(-file|-tls|cert-auth|-allowed-.*)|tls-.*|cipher-suites")) {
            return Optional.of("A wrong TLS setting locks out clients or members. For new certificates, see `help renew"
                    + " certificates`.");
        }
        return Optional.empty();
    }

    /// Whether some member is known to run this minor version of etcd 3, or a later one.
    boolean runsAtLeast(int minor) {
        return seen.answered().stream().anyMatch(view -> view.status().version().isAtLeast(3, minor, 0));
    }

    private SettingWriter writerAt(Address host) {
        return HostSettings.of(host, seen).writer();
    }

    private Optional<String> findFeatureGate() {
        return RenamedFlag.of("experimental-" + flag)
                .filter(renamed -> renamed.isGate() && runsAtLeast(6))
                .map(gate ->
                        "Since etcd 3.6 it is the feature gate " + gate.successor() + ". See `setting feature-gates`.");
    }

    private Optional<String> checkQuota(long quota) {
        return seen.answered().stream()
                .max(Comparator.comparingLong(view -> view.status().dbBytes()))
                .filter(view ->
                        quota > 0 && MemberQuota.isNearlyFull(view.status().dbBytes(), quota))
                .map(view -> "The database on " + seen.nameOf(view) + " already has "
                        + Amounts.bytes(view.status().dbBytes())
                        + ", so etcd would refuse all writes. Choose a larger quota, or ask `space` what would"
                        + " shrink it.");
    }

    private Optional<String> checkRetention(String value) {
        if (!value.matches("\\d+")
                && hosts.stream().anyMatch(host -> new ConfiguredSetting(flag, host, seen).countsRevisions())) {
            return Optional.of("auto-compaction-mode is revision, so the value must be a number of revisions.");
        }
        return Optional.empty();
    }

    private Optional<String> checkTiming(Address host, long millis) {
        var isHeartbeat = flag.equals(HEARTBEAT);
        if (!(isHeartbeat ? isValidTiming(millis, 50_000) : isValidTiming(1, millis))) {
            return Optional.of("etcd starts only with " + (isHeartbeat ? "1 ms to 10 s." : "5 ms to 50 s."));
        }
        var setting = otherTiming(host);
        long other = setting.value().flatMap(GoIntegers::parseYaml).orElse(isHeartbeat ? 1000L : 100L);
        if (!setting.isKnown() || (isHeartbeat ? isValidTiming(millis, other) : isValidTiming(other, millis))) {
            return Optional.empty();
        }
        var fitting = isHeartbeat ? Math.min(50_000, 10 * millis) : Math.max(1, millis / 10);
        return Optional.of(
                "etcd would not start, because election-timeout must be at least 5 times heartbeat-interval. On " + host
                        + ", " + setting.flag() + " is " + other + " ms. Change that first: `setting " + setting.flag()
                        + " " + fitting + "ms`.");
    }

    private ConfiguredSetting otherTiming(Address host) {
        return new ConfiguredSetting(flag.equals(HEARTBEAT) ? ELECTION : HEARTBEAT, host, seen);
    }

    private static boolean isValidTiming(long heartbeat, long election) {
        return SettingValues.isValidTiming(BigInteger.valueOf(heartbeat), BigInteger.valueOf(election));
    }
}
