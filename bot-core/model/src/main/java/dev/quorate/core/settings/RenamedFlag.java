package dev.quorate.core.settings;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// A flag that a version of etcd has dropped, and whose function goes on under another name. Whoever only takes it out
/// loses that function without a word. Each successor works in the version before, too.
///
/// - `successor`: another flag, or with `isGate` the name of a feature gate
public record RenamedFlag(String name, String successor, boolean isGate) {
    private static final String EXPERIMENTAL = "experimental-";
    private static final String FEATURE_GATES = "feature-gates";

    public static final List<RenamedFlag> ALL = List.of(
            new RenamedFlag("log-output", "log-outputs", false),
            withoutPrefix("bootstrap-defrag-threshold-megabytes"),
            withoutPrefix("compact-hash-check-time"),
            withoutPrefix("compaction-batch-limit"),
            withoutPrefix("compaction-sleep-interval"),
            withoutPrefix("corrupt-check-time"),
            withoutPrefix("distributed-tracing-address"),
            withoutPrefix("distributed-tracing-instance-id"),
            withoutPrefix("distributed-tracing-sampling-rate"),
            withoutPrefix("distributed-tracing-service-name"),
            withoutPrefix("downgrade-check-time"),
            withoutPrefix("enable-distributed-tracing"),
            withoutPrefix("memory-mlock"),
            withoutPrefix("peer-skip-client-san-verification"),
            withoutPrefix("snapshot-catchup-entries"),
            // That is how a configuration file spells it.
            new RenamedFlag(EXPERIMENTAL + "snapshot-catch-up-entries", "snapshot-catchup-entries", false),
            withoutPrefix("warning-apply-duration"),
            withoutPrefix("warning-unary-request-duration"),
            withoutPrefix("watch-progress-notify-interval"),
            asFeatureGate("compact-hash-check-enabled", "CompactHashCheck"),
            asFeatureGate("enable-lease-checkpoint", "LeaseCheckpoint"),
            asFeatureGate("enable-lease-checkpoint-persist", "LeaseCheckpointPersist"),
            asFeatureGate("initial-corrupt-check", "InitialCorruptCheck"),
            asFeatureGate("stop-grpc-service-on-defrag", "StopGRPCServiceOnDefrag"),
            asFeatureGate("txn-mode-write-with-shared-buffer", "TxnModeWriteWithSharedBuffer"));

    private static RenamedFlag withoutPrefix(String name) {
        return new RenamedFlag(EXPERIMENTAL + name, name, false);
    }

    private static RenamedFlag asFeatureGate(String name, String gate) {
        return new RenamedFlag(EXPERIMENTAL + name, gate, true);
    }

    /// `name` has no leading dashes.
    public static Optional<RenamedFlag> of(String name) {
        return ALL.stream().filter(flag -> flag.name.equals(name)).findFirst();
    }

    /// Says what to write for this flag of the unit, as in `replace --log-output with --log-outputs`.
    public String adviseReplacement(SettingSource unit) {
        return describeReplacement(
                flag -> unit.spellLike(name, flag),
                unit.setting(SettingNames.toVariable(name)).orElse(""));
    }

    /// A feature gate gets the old flag's `value`. etcd reads only the last list of gates.
    public String describeReplacement(UnaryOperator<String> spelling, String value) {
        return "replace " + spelling.apply(name) + " with "
                + (isGate
                        ? successor + "=" + !SettingValues.isFalse(value) + " in a single, comma-separated "
                                + spelling.apply(FEATURE_GATES)
                        : spelling.apply(successor));
    }
}
