package dev.quorate.core.cluster.versions;

import java.util.Optional;

/// A version of etcd, as its servers report it: `3.4.23`.
public record Version(int major, int minor, int patch) implements Comparable<Version> {
    public static Optional<Version> parse(String text) {
        var parts = text.split("[.+-]", 4);
        try {
            return parts.length < 3
                    ? Optional.empty()
                    : Optional.of(new Version(
                            Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2])));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    public boolean isAtLeast(int otherMajor, int otherMinor, int otherPatch) {
        return compareTo(new Version(otherMajor, otherMinor, otherPatch)) >= 0;
    }

    public Generation generation() {
        return major < 3 ? Generation.V2 : Generation.V3;
    }

    public boolean has(Capability capability) {
        return capability.isIn(this);
    }

    public boolean hasLearners() {
        return has(Capability.LEARNERS);
    }

    /// Whether an add needs a quorum of connected voters, and not all of them.
    public boolean addsWithQuorumOnly() {
        return !VersionEffect.ADD_WANTS_EVERYBODY.in(this);
    }

    /// Whether `snapshot restore` can let revisions jump ahead.
    public boolean bumpsRevisions() {
        return !VersionEffect.RESTORE_KEEPS_REVISIONS.in(this);
    }

    /// Whether this version can start with force-new-cluster on a log in which a learner was added.
    public boolean isForcedDespiteLearners() {
        return !VersionEffect.LONE_START_PANICS.in(this);
    }

    /// Since 3.5 `etcdutl` restores; before, `etcdctl` did.
    public boolean hasEtcdutl() {
        return has(Capability.ETCDUTL);
    }

    public boolean sameMinor(Version other) {
        return major == other.major && minor == other.minor;
    }

    @Override
    public int compareTo(Version other) {
        var byMajor = Integer.compare(major, other.major);
        var byMinor = Integer.compare(minor, other.minor);
        return byMajor != 0 ? byMajor : byMinor != 0 ? byMinor : Integer.compare(patch, other.patch);
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
