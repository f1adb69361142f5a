package dev.quorate.core.plan;

import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Url;

/// Builds etcdctl command lines for one endpoint, in the syntax of the members' generation.
record EtcdctlCommands(Url via, Generation generation) {
    String command(String words) {
        return switch (generation) {
            case V2 -> "etcdctl --endpoint=" + via + " " + words;
            case V3 -> "etcdctl --endpoints=" + via + " " + words;
        };
    }

    String healthCommand() {
        return command(pickByApiVersion("cluster-health", "endpoint health --cluster"));
    }

    /// The command that shows the leader. The v2 member list shows it, the v3 list does not.
    String statusCommand() {
        return command(pickByApiVersion("member list", "endpoint status --cluster"));
    }

    /// The command that hashes each member's data. etcd 2 has none, so there it lists the keys.
    String hashCommand() {
        return command(pickByApiVersion("ls --recursive --sort /", "endpoint hashkv --cluster"));
    }

    String memberListCommand() {
        return command("member list");
    }

    /// The command that shows whether the endpoint answers at all.
    String pingCommand() {
        return command(pickByApiVersion("cluster-health", "endpoint status"));
    }

    String memberAddCommand(String name, Url peerUrl) {
        return command("member add " + name + pickByApiVersion(" ", " --peer-urls=") + peerUrl);
    }

    String memberUpdateCommand(MemberId member, Url peerUrl) {
        return command("member update " + member + pickByApiVersion(" ", " --peer-urls=") + peerUrl);
    }

    private String pickByApiVersion(String v2, String v3) {
        return switch (generation) {
            case V2 -> v2;
            case V3 -> v3;
        };
    }
}
