package dev.quorate.core.plan;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import java.util.List;

/// A preflight check on one host. It writes nothing.
public sealed interface Probe extends Need {
    Address host();

    /// /run has the space that systemd demands for a reload.
    record Reload(Address host) implements Probe {}

    /// Root can create a file in this directory, or create the directory.
    record Directory(Address host, String path) implements Probe {}

    /// Like Directory, and nobody but root can write there.
    record RootsDirectory(Address host, String path) implements Probe {}

    /// The member's data in this directory can be renamed.
    record MovableData(Address host, String path) implements Probe {}

    /// No process but the member's etcd holds a file in this directory, or stands in it.
    record UnusedData(Address host, String path) implements Probe {}

    /// Data can be written into this directory, by the user in whose hands it is.
    record WritableData(Address host, String path) implements Probe {}

    /// The file system of this directory has so many bytes free.
    record Space(Address host, String path, long bytes) implements Probe {}

    record User(Address host, String name) implements Probe {}

    /// The unit can execute this file.
    record Program(Address host, String unit, String path) implements Probe {}

    /// The file has content that the unit can read as this user.
    record Certificate(Address host, String unit, String path, String user) implements Probe {}

    /// The file holds a certificate, and `key` belongs to it. `key` is empty for an authority.
    record KeyPair(Address host, String certificate, String key) implements Probe {}

    /// The files of variables that the unit insists on are there.
    record SettingsFiles(Address host, String unit) implements Probe {}

    /// The engine has the image, so that a start need not pull it.
    record Image(Address host, String engine, String image) implements Probe {}

    /// kubelet would start again, and with it the static pods.
    record Kubelet(Address host, String unit) implements Probe {}

    /// The etcd that has this directory open was started without the v2 API, and nothing of that API is left in its
    /// data.
    record WithoutV2(Address host, String dataDirectory) implements Probe {}

    /// etcd runs, and accepts these words and these variables, which are written as flags. It gets neither data nor a
    /// network. `program` is a path, or `ENGINE IMAGE PROGRAM`.
    record Flags(Address host, String program, List<String> words, List<String> variables) implements Probe {
        public Flags {
            words = List.copyOf(words);
            variables = List.copyOf(variables);
        }
    }

    /// The tool runs in the way in which a restore into this directory would run it.
    record RestoreTool(Address host, String dataDirectory, String program, String owner) implements Probe {}

    /// `etcdctl` is there, for a backup of etcd 2.
    record BackupTool(Address host) implements Probe {}

    /// A TCP connection from the host to this URL gets through.
    record Connection(Address host, Url to) implements Probe {}

    /// Some process listens on this port. It tells a firewall's refusal from that of an idle port.
    record Listener(Address host, int port) implements Probe {}

    /// The bot's Role has every verb that this action needs.
    record PodRights(PodAction action) implements Probe {
        @Override
        public Address host() {
            return action.host();
        }
    }

    /// Kubernetes accepts this action as a dry run, and no admission policy changes what it sets.
    record Admission(PodAction action) implements Probe {
        @Override
        public Address host() {
            return action.host();
        }
    }

    /// The reclaim policy of this PersistentVolume is `Retain`, so that it outlives its claim.
    record RetainedVolume(PodTarget pod, String volume) implements Probe {
        @Override
        public Address host() {
            return pod.host();
        }
    }

    /// What a host answered. Each `why` is one clause.
    sealed interface Result {
        record Met() implements Result {}

        record Unmet(String why) implements Result {}

        /// A Connection was answered with a reset, as it is when nothing listens.
        record Reset() implements Result {}

        /// The host lacks the means to try it.
        record Untried(String why) implements Result {}

        /// The host did not answer, or does not let the bot be root.
        record Unreached(String why) implements Result {}
    }
}
