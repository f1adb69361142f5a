package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.Version;

/// Warnings that explain why a plan uses the forms of etcd 2: what was observed, and what follows from it.
public final class SecondGeneration {
    private SecondGeneration() {}

    /// The warning for members that answer.
    public static String ofMembers(Version version) {
        return "etcd " + version
                + " has no snapshots, learners or leadership transfer. So I run `etcdctl backup` on a member's host,"
                + " add new members as voters, and stop a leader that has to step down.";
    }

    /// The warning for a cluster of which only hosts are left.
    public static String ofHosts(Version version) {
        return "etcd " + version
                + " has no snapshots or learners. So I also run `etcdctl backup`, and add new members as voters.";
    }

    /// The warning for hosts that are only started.
    public static String ofStoppedHosts(Version version) {
        return "The hosts have etcd " + version + ", so I check health with a quorum read over the v2 API.";
    }

    /// Returns the remark that etcd 2 proxies refresh their member list automatically.
    public static String ofProxies() {
        return "Proxies find the new members by themselves (proxy-refresh-interval, 30 s by default).";
    }
}
