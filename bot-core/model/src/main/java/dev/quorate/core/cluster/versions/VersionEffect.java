package dev.quorate.core.cluster.versions;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The single table of version-specific etcd behavior that matters to a repair or an upgrade.
/// docs/reference/versions.md shows the same rows. `upgrade.KnownReleases` says up to which day they are known.
///
/// - `effect`: a clause that follows `etcd 3.5.16`
/// - `remedy`: what to do about it, as an instruction
/// - `source`: where it is described, or with which versions it was seen
public enum VersionEffect {
    CRASH_PARTS_DATA(
            Moment.ANY_TIME,
            "3.5.0 to 3.5.2",
            "may leave its members with different data after a crash under load",
            "compare the data with `health`, then install the newest 3.5 on one member at a time",
            "etcd-io/etcd#13766"),
    RESTART_PANICS(
            Moment.ANY_TIME,
            "3.6.0 to 3.6.3",
            "may panic at its next start if a member that joined as a learner has been removed",
            "install 3.6.4 or newer on every member before you restart one",
            "etcd-io/etcd#20340"),
    ADD_WANTS_EVERYBODY(
            Moment.CHANGING_MEMBERS,
            "up to 3.5.29, 3.6.0 to 3.6.10",
            "refuses to add a member while another voting member is down",
            "remove the dead member first, as `replace member` does",
            "etcd-io/etcd#21640"),
    LEARNER_PANICS(
            Moment.CHANGING_MEMBERS,
            "3.5, 3.6",
            "may panic on a learner that rejoins a cluster it was removed from",
            "no workaround is known. The learner's journal shows `is out of range`",
            "etcd-io/etcd#21178"),
    LEARNER_LEAVES(
            Moment.CHANGING_MEMBERS,
            "3.6",
            "may let a learner leave the cluster by itself after it received the data",
            "no workaround is known. The learner's journal says that it was removed",
            "etcd-io/etcd#21610"),
    STATUS_PANICS(
            Moment.CHANGING_MEMBERS,
            "3.5.0 and newer",
            "may panic, instead of exiting cleanly, on a member that is being removed",
            "no action is needed. The member has left, and the others keep running",
            "etcd-io/etcd#21966"),
    RECEIVED_SNAPSHOT_NOT_SYNCED(
            Moment.CHANGING_MEMBERS,
            "up to 3.5.34, 3.6.0 to 3.6.14, 3.7.0 to 3.7.1",
            "may not start again if its host loses power just after it received a snapshot from the leader",
            "if its journal then shows `failed to find database snapshot file`, replace the member",
            "etcd-io/etcd#22314"),
    LONE_START_FORGETS_LOG(
            Moment.STARTING_ALONE,
            "3.4, 3.5.0 to 3.5.21, 3.6.0",
            "may drop writes from its Raft log at a start with `--force-new-cluster`, so that members that join later"
                    + " lack them",
            "set `--snapshot-count=1`, so that new members get the whole database, and repeat a test write until one"
                    + " succeeds, as `recover cluster` does",
            "etcd-io/etcd#20339"),
    LONE_START_PANICS(
            Moment.STARTING_ALONE,
            "3.4.0 to 3.4.13",
            "panics at a start with `--force-new-cluster` if a member recently joined as a learner",
            "install 3.4.14 or later",
            "etcd-io/etcd#12285"),
    LONE_START_KEEPS_LEARNER(
            Moment.STARTING_ALONE,
            "3.4, 3.5.0 to 3.5.24, 3.6.0 to 3.6.5",
            "may keep a learner in its member list after a start with `--force-new-cluster`",
            "if that happens, remove the learner with `etcdctl member remove`, then `retry`",
            "etcd-io/etcd#20893"),
    LONE_START_RUINS_LOG(
            Moment.STARTING_ALONE,
            "3.5.22 to 3.5.35, 3.6.1 to 3.6.16, 3.7.0 to 3.7.3",
            "never starts again after `--force-new-cluster` if its disk had lost the end of its write-ahead log",
            "if that happens, put the backup of its data back, as `abort` does, and restore a snapshot",
            "etcd-io/etcd#22688"),
    RESTORE_KEEPS_REVISIONS(
            Moment.RESTORING,
            "up to 3.4.26, 3.5.0 to 3.5.9",
            "is too old to keep the revision from going back in a restore",
            "if you cannot restart the clients afterwards, upgrade etcd to 3.4.27, 3.5.10 or newer before the restore",
            "etcd-io/etcd#16028"),
    DEFRAG_MEETS_SNAPSHOT(
            Moment.DEFRAGMENTING,
            "up to 3.4.37, 3.5.0 to 3.5.22, 3.6.0 to 3.6.4",
            "may corrupt its data if the leader sends it a snapshot while it defragments",
            "defragment only a member that has caught up, while few clients write",
            "etcd-io/etcd#20650"),
    DEFRAG_CRASH_PARTS_REVISIONS(
            Moment.DEFRAGMENTING,
            "3.5.0 to 3.5.5",
            "may end up with different revisions after a crash during a defragmentation",
            "do not stop or restart etcd during the defragmentation, and compare the data with `health` afterwards",
            "etcd-io/etcd#14733"),
    DEFRAG_ERROR_PANICS(
            Moment.DEFRAGMENTING,
            "up to 3.4.34, 3.5.0 to 3.5.16",
            "may panic if a defragmentation fails, as on a full disk",
            "first check that its disk has room for a second copy of the database",
            "etcd-io/etcd#18842"),
    DEFRAG_NOT_SYNCED(
            Moment.DEFRAGMENTING,
            "up to 3.5.36, 3.6.0 to 3.6.17, 3.7.0 to 3.7.4",
            "may return to its old database if its host loses power just after a defragmentation",
            "after such a power failure, compare the data with `health`",
            "github.com/etcd-io/etcd/blob/v3.6.18/server/storage/backend/backend.go"),
    EMPTY_MAJORITY_FOUNDS(
            Moment.FOUNDING,
            "all",
            "creates a new cluster with the old ids if most members of a static `initial-cluster` start with empty"
                    + " disks",
            "compare the revisions of all members before you change anything, as `health` does",
            "seen with 3.4, 3.6 and 3.7"),
    DISCOVERY_IGNORED(
            Moment.FOUNDING,
            "3.7.0 and newer",
            "ignores ETCD_DISCOVERY without an error, so that each new host creates a separate cluster",
            "list all members in initial-cluster",
            "etcd-io/etcd#20109"),
    PROMOTION_NOT_SAVED(
            Moment.UPGRADING,
            "3.5.1 to 3.5.19",
            "leaves a promoted member marked as a learner in its database, and 3.6 may refuse to start with that",
            "ask `check upgrade 3.6` before the upgrade",
            "etcd-io/etcd#19557"),
    REMOVED_MEMBERS_RETURN(
            Moment.UPGRADING,
            "3.5.0 to 3.5.25",
            "may keep removed members in its database, and they reappear after the upgrade to 3.6",
            "install the newest 3.5 on every member before the upgrade",
            "etcd-io/etcd#20995"),
    V2_WRITES_STOP_START(
            Moment.UPGRADING,
            "3.5",
            "with `--enable-v2` writes entries to its write-ahead log that make 3.6 panic",
            "remove `--enable-v2` while the member still runs 3.5, and restart it once with `--snapshot-count=1`, so"
                    + " that a snapshot cleans the log. Continue when `etcdutl check v2store` of 3.5.32 or a later 3.5"
                    + " finds nothing; older releases do not read the log",
            "etcd.io/docs/v3.6/upgrades/upgrade_3_6"),
    TOO_OLD_BESIDE_3_7(
            Moment.UPGRADING,
            "3.6.0 to 3.6.10",
            "may not work together with members that already run 3.7",
            "install the newest 3.6 on every member before the upgrade",
            "etcd.io/docs/v3.7/upgrades/upgrade_3_7"),
    OLD_LOG_ENTRIES_PANIC(
            Moment.ARRIVING,
            "3.7.0 to 3.7.3",
            "panics if its write-ahead log still has entries in the v2 format, which 3.5 wrote",
            "if this cluster ever ran 3.5, install 3.7.4 or newer",
            "github.com/etcd-io/etcd/blob/v3.7.4/server/etcdserver/apply/apply.go");

    /// When an effect matters.
    public enum Moment {
        ANY_TIME,
        CHANGING_MEMBERS,
        STARTING_ALONE,
        RESTORING,
        DEFRAGMENTING,
        FOUNDING,
        UPGRADING,
        ARRIVING
    }

    private final Moment moment;
    private final String versions;
    private final String effect;
    private final String remedy;
    private final String source;

    VersionEffect(Moment moment, String versions, String effect, String remedy, String source) {
        this.moment = moment;
        this.versions = versions;
        this.effect = effect;
        this.remedy = remedy;
        this.source = source;
    }

    private VersionRanges affectedRanges() {
        return VersionRanges.of(versions);
    }

    /// Checks whether this version is affected.
    public boolean in(Version version) {
        return affectedRanges().contains(version);
    }

    /// Returns all effects of this version at this moment.
    public static List<VersionEffect> of(Version version, Moment moment) {
        return Arrays.stream(values())
                .filter(row -> row.moment == moment && row.in(version))
                .toList();
    }

    /// Returns the bugs that speak against upgrading this release to the next minor version. A newer patch cures each.
    public static List<VersionEffect> ofLeaving(Version version) {
        return of(version, Moment.UPGRADING).stream()
                .filter(row -> row != V2_WRITES_STOP_START)
                .toList();
    }

    /// Returns the effects that speak against installing `to` on a member that runs `from`.
    public static List<VersionEffect> ofInstalling(Version from, Version to) {
        return Arrays.stream(values())
                .filter(row -> row.moment == Moment.ANY_TIME || (row.moment == Moment.ARRIVING && !from.sameMinor(to)))
                .filter(row -> row.in(to))
                .toList();
    }

    /// Returns the next unaffected release of the same minor version; empty if all are affected.
    public Optional<Version> next(Version version) {
        return affectedRanges()
                .findLastPatch(version.major(), version.minor())
                .filter(last -> last.patch() < Integer.MAX_VALUE)
                .map(last -> new Version(last.major(), last.minor(), last.patch() + 1));
    }

    /// Everything, without the final period: `etcd 3.6.2 may panic ... (etcd-io/etcd#20340). Install ...`.
    public String words(Version version) {
        return describeIn(version) + " " + Character.toUpperCase(remedy.charAt(0)) + remedy.substring(1);
    }

    /// Like `words`, without the remedy.
    public String describeIn(Version version) {
        return "etcd " + version + " " + effect + " (" + source + ").";
    }

    public Moment moment() {
        return moment;
    }

    /// Returns the affected versions as people write them.
    public String versions() {
        return versions;
    }

    public String effect() {
        return effect;
    }

    public String remedy() {
        return remedy;
    }

    public String source() {
        return source;
    }
}
