package dev.quorate.etcd;

import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.etcd.connection.EtcdHttpResponse;
import java.util.Optional;

/// The versions from `/version`: the member's own, and the cluster's, which is that of its oldest member. A 3.0 member
/// in a 2.3 cluster serves only the v2 API until the last member is upgraded.
record ReportedVersion(Version server, Optional<Version> cluster) {
    /// Parses the answer; empty if it is not from an etcd. 2.0 answers in plain text or with other field names.
    static Optional<ReportedVersion> parse(EtcdHttpResponse answer) {
        if (!answer.isSuccess()) {
            return Optional.empty();
        }
        var json = answer.json();
        var cluster = Version.parse(json.path("etcdcluster").asText());
        return Version.parse(json.path("etcdserver").asText())
                .or(() -> Version.parse(json.path("releaseVersion").asText()))
                .or(() -> Version.parse(answer.body().strip().replace("etcd ", "")))
                .map(server -> new ReportedVersion(server, cluster));
    }

    boolean speaksV2Only() {
        return server.generation() == Generation.V2
                || cluster.filter(version -> version.generation() == Generation.V2)
                        .isPresent();
    }
}
