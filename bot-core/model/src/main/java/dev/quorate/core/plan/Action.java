package dev.quorate.core.plan;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Effects.Fact;
import dev.quorate.core.plan.Effects.Lifecycle;
import dev.quorate.core.plan.Effects.Pace;
import dev.quorate.core.plan.Effects.Via;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What a step does, as a value. Every parameter is fixed when the plan is made. Only the id of a member that the plan
/// adds is looked up later, by its peer URL.
public sealed interface Action {
    /// Declares what the action does and what it needs. There is no default, so that no action can leave it out.
    Effects effects();

    /// Returns the action's effect on the quorum.
    default Change change() {
        return effects().quorum();
    }

    /// Returns the peer URL of the member that the action adds, if any.
    default Optional<Url> adds() {
        return effects().explains().stream()
                .flatMap(fact -> fact instanceof Fact.MemberAt(var url) ? Stream.of(url) : Stream.empty())
                .findFirst();
    }

    /// Whether the other side only notes the action, and carries it out within some seconds.
    default boolean takesEffectLater() {
        return false;
    }

    /// Whether the member on the action's host has other data afterwards, or none.
    default boolean replacesData() {
        return false;
    }

    /// Whether the action works on this host, and that host can come back with another IP address.
    default boolean mayRenumber(Address host) {
        return false;
    }

    /// Returns this action if it is of that kind, for whoever needs its parameters. What it does is in its effects.
    default <T extends Action> Optional<T> as(Class<T> kind) {
        return kind.isInstance(this) ? Optional.of(kind.cast(this)) : Optional.empty();
    }

    /// Changes nothing: the step consists only of its check.
    record Look() implements Action {
        @Override
        public Effects effects() {
            return Effects.ofApi(new Change.None(), new Via.Nowhere(), Pace.PROMPT);
        }
    }

    /// A call to etcd's API.
    sealed interface OnCluster extends Action {}

    /// Stream a snapshot from one member into the bot's own state directory and verify its checksum.
    record SaveSnapshot(Url endpoint, String fileName) implements OnCluster {
        @Override
        public Effects effects() {
            var via = new Via.Endpoint(endpoint);
            return Effects.ofApi(
                    new Change.None(), via, Pace.DOWNLOADS_DATA, new Need.Administration(), new Need.OwnDisk());
        }
    }

    record MoveLeader(MemberId from, MemberId to) implements OnCluster {
        @Override
        public Effects effects() {
            return Effects.ofLeaderCall(new Change.MoveLeader(from, to));
        }
    }

    record RemoveMember(MemberId member) implements OnCluster {
        @Override
        public Effects effects() {
            return Effects.ofLeaderCall(
                    new Change.RemoveMember(member), new Fact.Member(member), new Fact.Exit(member));
        }
    }

    record AddLearner(Url peerUrl) implements OnCluster {
        @Override
        public Effects effects() {
            return Effects.ofAdd(new Change.AddLearner(peerUrl), peerUrl);
        }
    }

    /// For versions without learners.
    record AddVoter(Url peerUrl) implements OnCluster {
        @Override
        public Effects effects() {
            return Effects.ofAdd(new Change.AddVoter(peerUrl), peerUrl);
        }
    }

    record Promote(Url peerUrl) implements OnCluster {
        @Override
        public Effects effects() {
            return Effects.ofLeaderCall(new Change.Promote(peerUrl), new Fact.Promotion(peerUrl));
        }
    }

    /// Undoes an add, using the id currently listed for the peer URL. Never removes a pre-existing member.
    record RemoveAdded(Url peerUrl) implements OnCluster {
        @Override
        public Effects effects() {
            return Effects.ofLeaderCall(new Change.None());
        }
    }

    /// Give the member this one peer URL. Never use it on a learner: some versions would make it a voter.
    record UpdatePeerUrl(MemberId member, Url peerUrl) implements OnCluster {
        @Override
        public Effects effects() {
            return Effects.ofLeaderCall(new Change.None(), new Fact.Member(member));
        }
    }

    /// Clear every CORRUPT alarm: etcd refuses all writes while there is one.
    record DisarmCorrupt() implements OnCluster {
        @Override
        public Effects effects() {
            return Effects.ofLeaderCall(new Change.None(), new Fact.Alarms(Alarm.Kind.CORRUPT));
        }
    }

    /// Clear every alarm. etcd raises NOSPACE again at the next write if a database is still at its quota.
    record DisarmAlarms() implements OnCluster {
        @Override
        public Effects effects() {
            return Effects.ofLeaderCall(
                    new Change.None(), new Fact.Alarms(Alarm.Kind.CORRUPT), new Fact.Alarms(Alarm.Kind.NOSPACE));
        }
    }

    /// Clear every NOSPACE alarm, and no other.
    record DisarmNoSpace() implements OnCluster {
        @Override
        public Effects effects() {
            return Effects.ofLeaderCall(new Change.None(), new Fact.Alarms(Alarm.Kind.NOSPACE));
        }
    }

    /// Drop the history before this revision on all members, and wait until the one at this endpoint has done so.
    /// Repeated at another member, it only waits for that one.
    record Compact(Url endpoint, long revision) implements OnCluster {
        @Override
        public Effects effects() {
            return Effects.ofDatabaseCall(endpoint, Pace.COPIES_DATA);
        }
    }

    /// Rewrite the member's database without its free pages. It keeps voting meanwhile.
    ///
    /// - `heir`: takes the lead first if an election has given it to the member; NOBODY if no other can
    /// - `foretoldMillis`: the pause that the card names
    record Defragment(MemberId member, Url endpoint, MemberId heir, long foretoldMillis) implements OnCluster {
        @Override
        public Effects effects() {
            return Effects.ofDatabaseCall(endpoint, Pace.BLOCKS_MEMBER);
        }

        /// Returns the actions that carry it out now. A blocked leader would hold up every client's leases.
        public List<Action> actionsIn(ClusterState seen) {
            var leads = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                    && health.leader().equals(member);
            return leads && !heir.isNobody() ? List.of(new MoveLeader(member, heir), this) : List.of(this);
        }
    }

    /// Transactions for the keys in a file on the bot's disk, which must have this checksum. Each of these
    /// actions keeps a journal, and goes on from there when it is sent again.
    sealed interface OnKeys extends OnCluster {
        String path();

        String sha256();

        default boolean isUndo() {
            return this instanceof RemoveRestoredKeys || this instanceof UndoRevertedKeys;
        }

        @Override
        default Effects effects() {
            return Effects.ofLeaderCall(new Change.None());
        }
    }

    /// Create each of the file's keys that is absent at that instant. `keys` is their number.
    record RestoreKeys(String path, String sha256, int keys) implements OnKeys {}

    /// Undoes RestoreKeys: deletes each key whose last change is that write, unless it holds a Kubernetes object.
    record RemoveRestoredKeys(String path, String sha256) implements OnKeys {}

    /// Create, overwrite or delete each of the file's keys whose last change is still the one that the file names.
    record RevertKeys(String path, String sha256, int keys) implements OnKeys {}

    /// Undoes RevertKeys: puts back what it has replaced, for each key whose last change is that write.
    record UndoRevertedKeys(String path, String sha256) implements OnKeys {}

    /// A command on a host over SSH, or a change of a pod.
    sealed interface OnHost extends Action
            permits PodAction,
                    Fence,
                    StopMember,
                    UnmaskAndStart,
                    SetAside,
                    PutBack,
                    Mount,
                    ChangeOwner,
                    WriteDropIn,
                    RemoveDropIn,
                    WriteSettings,
                    RemoveSettings,
                    MoveManifest,
                    Disable,
                    LockStart,
                    Enable,
                    CopyData,
                    CommitLog,
                    BackUpData,
                    UnmaskAndReload,
                    Reload,
                    Starts,
                    StartDependents,
                    OnCertificates,
                    SendSnapshot,
                    RestoreData {
        Address host();
    }

    /// Mask the unit until the next boot and stop it: neither a restart policy nor a person starts it by
    /// accident.
    record Fence(Address host, String unit) implements OnHost {
        @Override
        public Effects effects() {
            return Effects.ofMaskAndStop(host, new Change.None());
        }
    }

    /// Mask and stop the unit of a member that is still voting, so that another member leads.
    record StopMember(Address host, String unit, MemberId member) implements OnHost {
        @Override
        public Effects effects() {
            return Effects.ofMaskAndStop(host, new Change.Stop(member))
                    .withExplainedFacts(new Fact.Host(host), new Fact.Member(member));
        }
    }

    /// Undoes a fence. It lifts a start lock, except that of a pod, whose kubelet then starts without etcd.
    record UnmaskAndStart(Address host, String unit) implements OnHost {
        @Override
        public Effects effects() {
            return Effects.ofUnitChange(
                    host, new Change.None(), Pace.LOADS_DATA, new Lifecycle.Resumed(), new Probe.Reload(host));
        }
    }

    /// Rename `member` (and `proxy`) in the data directory to a sibling name. Nothing is deleted.
    record SetAside(Address host, String dataDirectory, String suffix) implements OnHost {
        @Override
        public boolean replacesData() {
            return true;
        }

        @Override
        public Effects effects() {
            return Effects.ofFileChange(
                    host, new Probe.MovableData(host, dataDirectory), new Probe.UnusedData(host, dataDirectory));
        }
    }

    /// Undoes SetAside: renames the data back, unless something else has taken its place.
    record PutBack(Address host, String dataDirectory, String suffix) implements OnHost {
        @Override
        public boolean replacesData() {
            return true;
        }

        @Override
        public Effects effects() {
            return Effects.ofFileChange(host, new Probe.MovableData(host, dataDirectory));
        }
    }

    /// Mount what the host's own /etc/fstab, or else its mount unit, puts at this directory.
    record Mount(Address host, String directory, boolean byUnit) implements OnHost {
        @Override
        public boolean replacesData() {
            return true;
        }

        @Override
        public Effects effects() {
            return Effects.ofFileChange(host);
        }
    }

    /// Give the data directory and the member's files to this user. No link is followed.
    record ChangeOwner(Address host, String dataDirectory, String owner) implements OnHost {
        @Override
        public Effects effects() {
            return Effects.ofFileChange(host, new Probe.User(host, owner), new Probe.Directory(host, dataDirectory));
        }
    }

    /// Write the drop-in atomically, root:root 0644.
    record WriteDropIn(Address host, String unit, String path, String content) implements OnHost {
        @Override
        public Effects effects() {
            return Effects.ofFileChange(host, new Probe.Directory(host, Effects.folderOf(path)));
        }
    }

    record RemoveDropIn(Address host, String unit, String path) implements OnHost {
        @Override
        public Effects effects() {
            return Effects.ofFileChange(host);
        }
    }

    /// Atomically write our settings file in /run, which a drop-in names, with mode 0600 for `owner`.
    record WriteSettings(Address host, String path, String owner, String content) implements OnHost {
        @Override
        public Effects effects() {
            return Effects.ofFileChange(
                    host, new Probe.RootsDirectory(host, Effects.folderOf(path)), new Probe.User(host, owner));
        }
    }

    record RemoveSettings(Address host, String path) implements OnHost {
        @Override
        public Effects effects() {
            return Effects.ofFileChange(host);
        }
    }

    /// Move a rival of etcd's manifest out of kubelet's folder, or back into it. Nothing is replaced.
    record MoveManifest(Address host, String from, String to) implements OnHost {
        @Override
        public Effects effects() {
            var source = new Probe.Directory(host, Effects.folderOf(from));
            return Effects.ofFileChange(host, source, new Probe.Directory(host, Effects.folderOf(to)));
        }
    }

    /// Keep the unit from starting at boot. A running unit keeps running.
    record Disable(Address host, String unit) implements OnHost {
        @Override
        public Effects effects() {
            return Effects.ofBootChange(host, unit, new Lifecycle.LeftToKubelet());
        }
    }

    /// Keep a stopped etcd from starting, until an action starts it on purpose.
    record LockStart(Address host, String unit, StartLock.Reason reason) implements OnHost {
        @Override
        public Effects effects() {
            return Effects.ofLock(host, unit);
        }

        public StartLock lock() {
            return new StartLock(host, unit, reason);
        }
    }

    /// Undoes Disable: the unit starts at boot again. A pod loses its start lock.
    record Enable(Address host, String unit) implements OnHost {
        @Override
        public Effects effects() {
            return Effects.ofBootChange(host, unit, new Lifecycle.HandedToKubelet());
        }
    }

    /// Copy `member` in the data directory to a sibling name, with the checksums of its files beside it. The original
    /// is not changed.
    record CopyData(Address host, String dataDirectory, String suffix) implements OnHost {
        @Override
        public Effects effects() {
            var writable = new Probe.WritableData(host, dataDirectory);
            var unused = new Probe.UnusedData(host, dataDirectory);
            return Effects.ofFileChange(host, Pace.COPIES_DATA, writable, unused, new Need.SpaceForCopy(host));
        }
    }

    /// Mark all entries in the log of a stopped member as committed. Only for a member that continues alone: it is
    /// then the whole quorum, and force-new-cluster would drop unmarked entries.
    record CommitLog(Address host, String dataDirectory) implements OnHost {
        @Override
        public Effects effects() {
            return Effects.ofFileChange(host, new Probe.WritableData(host, dataDirectory));
        }
    }

    /// Run `etcdctl backup` for an etcd 2 member, which may keep running. The backup goes to a sibling of `member`,
    /// with the checksums of its files beside it. It can only start as a one-member cluster.
    record BackUpData(Address host, String dataDirectory, String suffix) implements OnHost {
        @Override
        public Effects effects() {
            var data = new Probe.WritableData(host, dataDirectory);
            Need[] needs = {data, new Probe.BackupTool(host), new Need.SpaceForCopy(host)};
            return Effects.ofFileChange(host, Pace.COPIES_DATA, needs).withExplainedFacts();
        }
    }

    /// Unmask the unit and reload systemd. Complaints from PID 1 about the unit count as a refusal, unless the
    /// check after the step finds the exact settings anyway: an old complaint about somebody else's file must not
    /// block it.
    record UnmaskAndReload(Address host, String unit) implements OnHost {
        @Override
        public Effects effects() {
            return Effects.ofFileChange(host, new Probe.Reload(host));
        }
    }

    /// Let systemd read its files again; complaints count as with UnmaskAndReload.
    record Reload(Address host, String unit) implements OnHost {
        @Override
        public Effects effects() {
            return Effects.ofFileChange(host, new Probe.Reload(host));
        }
    }

    /// Ask systemd to start the unit without waiting: with Type=notify and no quorum the wait would never end.
    /// It lifts a start lock first. `peerUrl` belongs to the member that will answer from that host.
    sealed interface Starts extends OnHost {
        String unit();

        Url peerUrl();
    }

    record Start(Address host, String unit, Url peerUrl) implements Starts {
        @Override
        public Effects effects() {
            return Effects.ofStart(this, new Change.Start(peerUrl), Pace.RECEIVES_DATA);
        }
    }

    /// Start the member with force-new-cluster set, which drops all other members from its list.
    record StartAlone(Address host, String unit, Url peerUrl) implements Starts {
        @Override
        public Effects effects() {
            return Effects.ofStart(this, new Change.StandAlone(peerUrl), Pace.LOADS_DATA);
        }
    }

    /// Start units that depend on etcd's unit, without what they require. So it never starts etcd.
    ///
    /// - `onlyAfterAbort`: units that cannot run without the etcd that the plan takes away
    record StartDependents(Address host, List<String> units, List<String> onlyAfterAbort) implements OnHost {
        public StartDependents {
            units = List.copyOf(units);
            onlyAfterAbort = List.copyOf(onlyAfterAbort);
        }

        @Override
        public Effects effects() {
            return Effects.ofFileChange(host);
        }
    }

    /// Works on a member's keys and certificates. A new file lies beside its old one as `FILE.new` until it is put in
    /// place, and the old one is then kept as `FILE.suffix`.
    sealed interface OnCertificates extends OnHost {
        List<String> files();

        String suffix();

        @Override
        default Effects effects() {
            return Effects.ofCertificates(this, new Change.None());
        }
    }

    /// Have kubeadm make new files for those in its `folder`.
    record RenewWithKubeadm(Address host, List<String> files, String suffix, String folder) implements OnCertificates {
        public RenewWithKubeadm {
            files = List.copyOf(files);
        }
    }

    /// Have the operator's command make new files. What it writes into the files themselves is moved to `FILE.new`.
    record RenewWithCommand(
            Address host, List<String> files, String suffix, String command, SortedMap<String, String> variables)
            implements OnCertificates {
        public RenewWithCommand {
            files = List.copyOf(files);
            variables = new TreeMap<>(variables);
        }
    }

    /// Undoes a renewal: removes the new files.
    record DiscardCertificates(Address host, List<String> files, String suffix) implements OnCertificates {
        public DiscardCertificates {
            files = List.copyOf(files);
        }
    }

    /// Put the new files in place. `rejoins` is the peer URL of a member that only its old ones keep out.
    record InstallCertificates(Address host, List<String> files, String suffix, Optional<Url> rejoins)
            implements OnCertificates {
        public InstallCertificates {
            files = List.copyOf(files);
        }

        @Override
        public Effects effects() {
            return Effects.ofCertificates(
                    this, rejoins.<Change>map(Change.Start::new).orElseGet(Change.None::new));
        }
    }

    /// Undoes InstallCertificates.
    record RestoreCertificates(Address host, List<String> files, String suffix) implements OnCertificates {
        public RestoreCertificates {
            files = List.copyOf(files);
        }
    }

    /// Copy a snapshot from the bot's state directory into the host's data directory under `name`. The file arrives
    /// complete and with this checksum, or not at all.
    record SendSnapshot(Address host, String fileName, String sha256, String dataDirectory, String name)
            implements OnHost {
        @Override
        public Effects effects() {
            var writable = new Probe.WritableData(host, dataDirectory);
            return Effects.ofFileChange(host, Pace.COPIES_DATA, writable, new Need.SnapshotFile(host, fileName));
        }
    }

    /// Recreate `member` in the data directory from a snapshot file there, as a member of a new cluster.
    ///
    /// - `snapshotName`: a file that was sent, or `databaseAside` for the host's own database
    /// - `program`: `etcdutl`, or `etcdctl` for versions without it
    /// - `owner`: the user that the unit runs as
    /// - `bump`: how far revisions jump ahead, 0 for not at all
    record RestoreData(
            Address host,
            String dataDirectory,
            String snapshotName,
            String program,
            String owner,
            String memberName,
            String initialCluster,
            String token,
            Url peerUrl,
            long bump)
            implements OnHost {
        private static final String SET_ASIDE_PREFIX = "member.";
        private static final String DATABASE_SUFFIX = "/snap/db";

        @Override
        public boolean replacesData() {
            return true;
        }

        /// Returns the name of the database that `SetAside` has moved with this suffix.
        public static String databaseAside(String suffix) {
            return SET_ASIDE_PREFIX + suffix + DATABASE_SUFFIX;
        }

        /// Where the tool writes. `member` is moved out of there once it is whole.
        public String stagingDirectory() {
            return dataDirectory + "/.restored-" + token;
        }

        /// Returns the arguments with which the tool restores into this directory.
        public List<String> arguments(String directory) {
            var words = new ArrayList<>(List.of("snapshot", "restore", dataDirectory + "/" + snapshotName));
            fromAside().ifPresent(_ -> words.add("--skip-hash-check"));
            words.addAll(List.of("--name", memberName, "--initial-cluster", initialCluster));
            words.addAll(List.of("--initial-cluster-token", token));
            words.addAll(List.of("--initial-advertise-peer-urls", peerUrl.toString(), "--data-dir", directory));
            if (bump > 0) {
                words.addAll(List.of("--bump-revision", Long.toString(bump), "--mark-compacted"));
            }
            return words;
        }

        /// Returns the directory that was set aside, if its database is the source. Unlike a snapshot, a database ends
        /// with no checksum.
        public Optional<String> fromAside() {
            return snapshotName.startsWith(SET_ASIDE_PREFIX) && snapshotName.endsWith(DATABASE_SUFFIX)
                    ? Optional.of(snapshotName.substring(0, snapshotName.length() - DATABASE_SUFFIX.length()))
                    : Optional.empty();
        }

        @Override
        public Effects effects() {
            var tool = new Probe.RestoreTool(host, dataDirectory, program, owner);
            Need[] needs = {new Probe.User(host, owner), tool, new Need.Newcomer(peerUrl)};
            return Effects.ofFileChange(host, Pace.COPIES_DATA, needs)
                    .withExplainedFacts(new Fact.Host(host), new Fact.Identity());
        }
    }
}
