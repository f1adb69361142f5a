package dev.quorate.core.detect.facts;

import dev.quorate.core.settings.SettingNames;

/// The settings for which a finding or a refusal names a new value. `AdvisedEditsTest` starts real etcd with each.
public enum AdvisedSetting {
    NAME,
    INITIAL_CLUSTER,
    INITIAL_CLUSTER_STATE,
    ADVERTISE_CLIENT_URLS,
    AUTO_COMPACTION_MODE,
    AUTO_COMPACTION_RETENTION,
    CERT_FILE,
    DATA_DIR,
    ELECTION_TIMEOUT,
    ENABLE_GRPC_GATEWAY,
    INITIAL_ADVERTISE_PEER_URLS,
    KEY_FILE,
    LISTEN_CLIENT_URLS,
    LISTEN_PEER_URLS,
    MAX_WALS,
    PEER_CERT_FILE,
    PEER_KEY_FILE,
    PRE_VOTE,
    QUOTA_BACKEND_BYTES,
    SNAPSHOT_COUNT,
    WAL_DIR;

    public String flag() {
        return SettingNames.normalize(name());
    }
}
