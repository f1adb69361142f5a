package dev.quorate.core.cluster.metrics;

/// The metrics of etcd that a diagnosis reads. These names hold from 3.4.23 to 3.7.
public enum Metric {
    WAL_FSYNC("etcd_disk_wal_fsync_duration_seconds"),
    BACKEND_COMMIT("etcd_disk_backend_commit_duration_seconds"),
    DEFRAGMENTING("etcd_disk_defrag_inflight"),
    DEFRAG_SECONDS("etcd_disk_backend_defrag_duration_seconds_sum"),
    DEFRAGS("etcd_disk_backend_defrag_duration_seconds_count"),
    SNAPSHOTS_BEGUN("grpc_server_started_total", "Snapshot"),
    SNAPSHOTS_ENDED("grpc_server_handled_total", "Snapshot"),
    ROUND_TRIP("etcd_network_peer_round_trip_time_seconds"),
    SEND_FAILURES("etcd_network_peer_sent_failures_total"),
    ACTIVE_PEERS("etcd_network_active_peers"),
    LATE_HEARTBEATS("etcd_server_heartbeat_send_failures_total"),
    SLOW_APPLIES("etcd_server_slow_apply_total"),
    SLOW_READS("etcd_server_slow_read_indexes_total"),
    FAILED_PROPOSALS("etcd_server_proposals_failed_total"),
    LEADER_CHANGES("etcd_server_leader_changes_seen_total"),
    COMMITTED("etcd_server_proposals_committed_total"),
    APPLIED("etcd_server_proposals_applied_total"),
    QUOTA("etcd_server_quota_backend_bytes"),
    KEYS("etcd_debugging_mvcc_keys_total"),
    /// Counts a whole range as one, and each key of a lease that ends as one.
    DELETES("etcd_mvcc_delete_total"),
    REVISION("etcd_debugging_mvcc_current_revision"),
    COMPACTED("etcd_debugging_mvcc_compact_revision"),
    WATCHERS("etcd_debugging_mvcc_watcher_total"),
    SLOW_WATCHERS("etcd_debugging_mvcc_slow_watcher_total"),
    PENDING_EVENTS("etcd_debugging_mvcc_pending_events_total"),
    LEASES_GRANTED("etcd_debugging_lease_granted_total"),
    LEASES_REVOKED("etcd_debugging_lease_revoked_total"),
    /// The minor number of the version that the members have agreed on: 5 for 3.5.
    CLUSTER_VERSION("etcd_cluster_version"),
    OPEN_FILES("process_open_fds"),
    MOST_FILES("process_max_fds"),
    STARTED("process_start_time_seconds"),
    LOGINS("grpc_server_started_total", "Authenticate"),
    /// Grows with each change of a user or a role, and when authentication is switched off.
    AUTH_REVISION("etcd_debugging_auth_revision"),
    V2_PUTS("etcd_http_received_total", "PUT"),
    V2_POSTS("etcd_http_received_total", "POST"),
    V2_DELETES("etcd_http_received_total", "DELETE"),
    V2_WATCHERS("etcd_debugging_store_watchers");

    private final String word;

    /// Of a metric that counts calls, the one gRPC or HTTP method that counts.
    private final String method;

    Metric(String word) {
        this(word, "");
    }

    Metric(String word, String method) {
        this.word = word;
        this.method = method;
    }

    /// Tells it from the other metrics with the same name.
    String key() {
        return word + method;
    }

    /// The name in etcd's `/metrics`.
    public String word() {
        return word;
    }
}
