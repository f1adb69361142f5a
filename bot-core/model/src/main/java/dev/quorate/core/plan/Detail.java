package dev.quorate.core.plan;

/// Data that an observation collects only when a check asks for it, because it puts load on the hosts or members.
public enum Detail {
    /// How far the data of a stopped member goes: the end of its log and the revision of its database.
    STORED_DATA,
    /// STORED_DATA for all hosts.
    ALL_STORED_DATA,
    /// Whether each member that can read through a quorum also accepts a write.
    WRITES,
    /// The hash of what each member holds.
    HASHES,
    /// Each member's metrics as they are now, and whether Kubernetes keeps its data in the cluster.
    DATABASES,
    /// DATABASES, and what fills the database. One member sends a snapshot for that.
    USAGE,
    /// Whether most keys were deleted lately. One member counts its keys at up to a dozen revisions, and at more if it
    /// finds a fall.
    KEY_HISTORY,
    /// What explains a member that is down: its log, its host's disk and memory, certificates, the peer ports.
    CAUSES,
    /// The certificates of every member and of the bot: from the files, and else from the ports. etcd logs each
    /// connection to its peer port as a rejected connection, so this is not for every minute.
    CERTIFICATES,
    /// VITALS, and a preflight check of the files, the program and the settings that each running member's next
    /// start would read.
    NEXT_START,
    /// NEXT_START for somebody who is about to stop a member. It waits longer, may start a container to try an image,
    /// and reads the databases if an upgrade depends on them.
    RESTART,
    /// CAUSES for every member, a first sample of each one's metrics, and KEY_HISTORY.
    VITALS,

    /// For planning: the hashes of the healthy voters, also while another voter is down.
    HASHES_IF_DEGRADED,
    /// For a renewal: each host's certificate files, and the new ones beside them.
    RENEWAL,
    /// RENEWAL, and what each member's ports show. Without a quorum, a client port keeps each caller waiting.
    RENEWAL_PORTS,
    /// Without a quorum, where the log of each member ends, also while it runs.
    ELECTION,
    /// For a step: the log of the pod that it works on.
    POD_LOG,
    /// For planning: the keys that the request names, as they were and as they are.
    DELETED_KEYS,
    /// For planning: without a quorum, the databases of members that answer and may send their whole log to a new one.
    REPLAYED_DATA,
    /// For an answer: what each member has logged as a warning or worse in the last hour.
    WARNINGS
}
