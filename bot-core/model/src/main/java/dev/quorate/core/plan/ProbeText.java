package dev.quorate.core.plan;

import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.versions.VersionEffect;

/// What people read about a probe.
final class ProbeText {
    private ProbeText() {}

    /// Returns the noun for the card's list of what was tried.
    static String describeKind(Probe probe) {
        return switch (probe) {
            case Probe.Directory _,
                    Probe.RootsDirectory _,
                    Probe.MovableData _,
                    Probe.UnusedData _,
                    Probe.WritableData _ -> "directories";
            case Probe.Space _ -> "disk space";
            case Probe.Reload _, Probe.User _, Probe.Program _, Probe.RestoreTool _, Probe.BackupTool _ ->
                "the required programs";
            case Probe.Certificate _, Probe.KeyPair _ -> "certificate files";
            case Probe.Kubelet _ -> "kubelet's settings";
            case Probe.WithoutV2 _ -> "whether etcd 3.6 can use the data";
            case Probe.SettingsFiles _, Probe.Flags _ -> "etcd's settings";
            case Probe.Image _ -> "etcd's image";
            case Probe.Connection _, Probe.Listener _ -> "the peer port";
            case Probe.PodRights _ -> "my rights in Kubernetes";
            case Probe.Admission _ -> "admission policies";
            case Probe.RetainedVolume _ -> "the reclaim policy of the old volume";
        };
    }

    static String describeCure(Probe probe) {
        return switch (probe) {
            case Probe.Reload(var host) -> "Make `systemctl daemon-reload` work on " + host + ".";
            case Probe.Directory(var host, var path) -> "Make " + path + " writable for root on " + host + ".";
            case Probe.RootsDirectory(var host, var path) ->
                "Make " + path + " on " + host + " a directory that root, and only root, can write.";
            case Probe.MovableData(var host, var path) -> describeDataCure(host + ":" + path);
            case Probe.UnusedData(var host, var path) ->
                "Stop that process on " + host + ", or make it stop using " + path + ".";
            case Probe.WritableData(var host, var path) -> describeDataCure(host + ":" + path);
            case Probe.Space(var host, var path, _) ->
                "Free space on the disk of " + path + " on " + host + ", but leave etcd's files alone.";
            case Probe.User(var host, var name) -> "Create the user " + name + " on " + host + ".";
            case Probe.Program(var host, _, var path) -> "Install " + path + " on " + host + ".";
            case Probe.Certificate(var host, _, var path, var user) ->
                "Put " + path + " in place on " + host + ", readable for " + user + ".";
            case Probe.KeyPair(var host, var certificate, var key) ->
                "Put a valid " + certificate + (key.isEmpty() ? "" : " and its key " + key) + " in place on " + host
                        + ".";
            case Probe.SettingsFiles(var host, _) -> "Put that file back on " + host + ".";
            case Probe.Image(var host, var engine, _) ->
                "Pull the image with " + engine.replace("ctr", "crictl") + " on " + host + ", or correct its name.";
            case Probe.Kubelet(var host, _) ->
                "Correct that on " + host + ". Do not restart kubelet until you have.";
            case Probe.WithoutV2(var host, _) ->
                "Install 3.5 on " + host + " again, and move any v2 keys to the v3 API. Then "
                        + VersionEffect.V2_WRITES_STOP_START.remedy() + ".";
            case Probe.Flags(var host, _, _, _) ->
                "Correct that on " + host + ". After a change of the unit, reload systemd.";
            case Probe.RestoreTool(var host, _, _, _) ->
                "Put a working `etcdutl` of the cluster's version (before etcd 3.5: `etcdctl`) into /usr/local/bin on "
                        + host + ".";
            case Probe.BackupTool(var host) -> "Install `etcdctl` on " + host + ".";
            case Probe.Connection(_, var to) -> "Open TCP port " + to.port() + " on " + to.host() + ".";
            case Probe.Listener(var host, _) -> "Start etcd on " + host + ".";
            case Probe.PodRights _ ->
                "Apply " + PodRepairFacts.ROLE_FILE
                        + " and my first Role, which `quorate init` writes, with all their rules.";
            case Probe.Admission(var action) ->
                "Exempt my changes of the pod " + action.pod().name()
                        + " from that policy. If it only rejects the helper's image, name another one as"
                        + " `helper-image` in my configuration.";
            case Probe.RetainedVolume(_, var volume) ->
                "Keep the volume beyond its claim: `kubectl " + PodFacts.retainCommand(volume) + "`.";
        };
    }

    private static String describeDataCure(String place) {
        return "Correct the mount or the permissions of " + place + ", and delete nothing in it.";
    }
}
