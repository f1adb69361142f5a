package dev.quorate.core.cluster.versions;

/// What each release of etcd can do. Plans and detectors ask [Version#has], and infer nothing from the major version.
public enum Capability {
    /// Keys outside the database, which no snapshot contains.
    V2_STORE("2.0.0", "3.6.0"),
    /// Serves those keys without `--enable-v2`.
    V2_API_BY_DEFAULT("2.0.0", "3.4.0"),
    /// A database file, of which a member can send a snapshot.
    SNAPSHOTS("3.0.0"),
    /// A limit for the size of that file, and the alarm NOSPACE.
    QUOTA("3.0.0"),
    MOVE_LEADER("3.3.0"),
    /// The hash of the database's keys up to a revision.
    HASH_KV("3.3.0"),
    LEARNERS("3.4.0"),
    ETCDUTL("3.5.0");

    private final String since;

    /// Empty if today's releases have it.
    private final String removedIn;

    Capability(String since) {
        this(since, "");
    }

    Capability(String since, String removedIn) {
        this.since = since;
        this.removedIn = removedIn;
    }

    boolean isIn(Version version) {
        return hasReached(version, since) && !hasReached(version, removedIn);
    }

    private static boolean hasReached(Version version, String release) {
        return Version.parse(release)
                .filter(first -> version.compareTo(first) >= 0)
                .isPresent();
    }
}
