package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Report;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// All of one observation, as one file for a colleague or a bug report. Settings are listed by name, never
/// copied wholesale, because a unit's environment may hold secrets that the bot does not know.

record DiagnosisFile(ClusterState seen, List<Finding> findings) {
    private static final List<String> REPORTED_SETTINGS = Stream.of(
                    "NAME DATA_DIR WAL_DIR LISTEN_CLIENT_URLS LISTEN_PEER_URLS ADVERTISE_CLIENT_URLS"
                            + " INITIAL_ADVERTISE_PEER_URLS",
                    "INITIAL_CLUSTER INITIAL_CLUSTER_STATE FORCE_NEW_CLUSTER HEARTBEAT_INTERVAL ELECTION_TIMEOUT"
                            + " SNAPSHOT_COUNT",
                    "QUOTA_BACKEND_BYTES AUTO_COMPACTION_MODE AUTO_COMPACTION_RETENTION CERT_FILE TRUSTED_CA_FILE"
                            + " PEER_CERT_FILE PEER_TRUSTED_CA_FILE")
            .flatMap(names -> Stream.of(names.split(" ", -1)))
            .map("ETCD_"::concat)
            .toList();

    Report.Attachment toAttachment() {
        var lines = new ArrayList<>(List.of(StatusHeadline.of(seen, findings), "Seen at " + Utc.day(seen.at()) + "."));
        for (var finding : findings) {
            lines.add("\n== " + finding.code().id() + " (" + finding.severity().word() + ")");
            lines.add(Report.of(FindingText.whole(finding)).text());
        }
        seen.endpoints().forEach(view -> lines.addAll(describeEndpoint(view)));
        seen.hosts().forEach(host -> lines.addAll(describeHost(host)));
        return new Report.Attachment(
                "diagnosis-" + seen.name() + ".txt", "Full diagnosis", String.join("\n", lines) + "\n");
    }

    private static List<String> describeEndpoint(EndpointView view) {
        var lines = new ArrayList<>(List.of("\n== endpoint " + view.evidence().line()));
        switch (view) {
            case EndpointView.Silent silent -> lines.add(silent.why());
            case EndpointView.Answered(_, _, var status, var reading) -> {
                lines.add("etcd " + status.version() + ", member " + status.memberId() + " of cluster "
                        + status.clusterId() + ", leader " + status.leader());
                lines.add("term " + status.term() + ", index " + status.raftIndex() + ", applied "
                        + status.appliedIndex() + ", revision " + status.revision());
                lines.add("database " + Amounts.bytes(status.dbBytes()) + ", " + Amounts.bytes(status.dbInUseBytes())
                        + " in use");
                switch (reading) {
                    case EndpointView.Current current ->
                        current.members().forEach(member -> lines.add(describeMember(member)));
                    case EndpointView.NotCurrent(var why, var members) -> {
                        lines.add(why);
                        members.forEach(member -> lines.add(describeMember(member)));
                    }
                }
            }
        }
        return lines;
    }

    private static String describeMember(Member member) {
        return (member.learner() ? "learner " : "voter ") + member.id() + " " + member.name() + " " + member.peerUrls()
                + " " + member.clientUrls();
    }

    private List<String> describeHost(HostView host) {
        var lines = new ArrayList<>(List.of("\n== host " + host.address()));
        if (host instanceof HostView.Unreached gone) {
            lines.add(gone.why());
        }
        host.seen().ifPresent(facts -> {
            var version = facts.etcdVersion().map(one -> ", etcd " + one).orElse("");
            lines.add(facts.hostName() + ", clock " + facts.skew().toMillis() + " ms off" + version);
        });
        host.unit().ifPresent(unit -> {
            lines.add(unit.name() + " is " + unit.loadState() + ", " + unit.activeState() + " (" + unit.subState()
                    + "), " + unit.restarts() + " restarts");
            unit.dropIns().forEach(file -> lines.add("drop-in " + file.path()));
            REPORTED_SETTINGS.forEach(name -> unit.setting(name).ifPresent(value -> lines.add(name + "=" + value)));
        });
        host.data().ifPresent(data -> {
            var state = data.exists()
                    ? " of " + data.owner() + ", mode " + data.mode() + ", holds " + data.entries()
                    : " does not exist";
            var wal = data.wal().map(log -> ", log of member " + log.member() + " in cluster " + log.cluster());
            lines.add(data.path() + state + wal.orElse(""));
        });
        seen.exam().log(host.address()).forEach(line -> lines.add("| " + Utc.day(line.at()) + " " + line.text()));
        return lines;
    }
}
