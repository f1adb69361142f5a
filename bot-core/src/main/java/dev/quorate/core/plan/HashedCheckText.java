package dev.quorate.core.plan;

/// The sentence that a digest covers for each check, as the first releases showed it. Nobody reads it any more, and it
/// must never change: a stored plan would no longer match its digest. People read [Check#words()].
///
/// A new check needs no sentence here and returns `""`, because the digest also covers all its components.
final class HashedCheckText {
    private HashedCheckText() {}

    static String of(Check check) {
        return switch (check) {
            case Check.Anything _ -> "nothing else has changed";
            case ClusterCheck cluster -> of(cluster);
            case DataCheck data -> of(data);
            case HostCheck host -> of(host);
            case RecoveryCheck recovery -> of(recovery);
            case SpaceCheck _, KeyCheck _ -> "";
            case RestartCheck _ -> "";
            case CureCheck _ -> "";
            case CertificateCheck _ -> "";
            case PodCheck _, VolumeCheck _ -> "";
        };
    }

    private static String of(ClusterCheck check) {
        return switch (check) {
            case ClusterCheck.StillDown(var member) -> "member " + member + " is still listed and still down";
            case ClusterCheck.SnapshotSince(var since) -> "a verified snapshot younger than " + since + " exists";
            case ClusterCheck.Leads(var member) -> "member " + member + " leads";
            case ClusterCheck.LedByAnother(var member) -> "another member than " + member + " leads";
            case ClusterCheck.Absent(var member) -> "member " + member + " is not in the list";
            case ClusterCheck.Joined(var url, var learner) ->
                "a " + (learner ? "learner" : "voter") + " at " + url + " is in the list";
            case ClusterCheck.Listed(var url) -> "a voter at " + url + " is in the list, as far as any member can say";
            case ClusterCheck.NobodyAt(var url) -> "nobody in the list has the peer URL " + url;
            case ClusterCheck.Answers(_, _, var url) -> "the member at " + url + " answers as itself";
            case ClusterCheck.CaughtUp(var url, var behind) ->
                "the learner at " + url + " is less than " + behind + " entries behind the leader";
            case ClusterCheck.AllHealthy(var voters, var revision) ->
                "all " + voters + " voters are healthy, none else is listed, revision is at least " + revision;
            case ClusterCheck.StandsAlone(var member) -> "member " + member + " is the only one and healthy";
            case ClusterCheck.HealthyVoters(var atLeast) ->
                "at least " + atLeast + " voters are healthy and have a quorum";
            case ClusterCheck.NoneAnswers _ -> "no endpoint answers";
            case ClusterCheck.PeerUrlIs(var member, var url) ->
                "member " + member + " has the peer URL " + url + " and no other";
        };
    }

    private static String of(DataCheck check) {
        return switch (check) {
            case DataCheck.DownWithoutMore(var member, _) ->
                "member " + member + " is still down and holds nothing that the cluster lacks";
            case DataCheck.HoldsMost(var host, var others) -> "none of " + others + " holds more than " + host;
            case DataCheck.NotOverruled(var host, var others) ->
                "none of " + others + " would overwrite what " + host + " holds";
            case DataCheck.LogCommitted(var host) -> "the log on " + host + " is committed to its end";
            case DataCheck.SameData(var atLeast) ->
                atLeast + " voters or more are healthy, and all of these hold the same data";
            case DataCheck.OutsideMajority(var member) ->
                "a majority holds the same data, and member " + member + " is not part of it";
            case DataCheck.LossAccepted _, DataCheck.DeletionAccepted _, DataCheck.Covered _ -> "";
            case DataCheck.NotCorrupt _ -> "no alarm CORRUPT is raised";
            case DataCheck.WritesAlone(var member) ->
                "member " + member + " is the only one, healthy, and takes writes";
        };
    }

    private static String of(HostCheck check) {
        return switch (check) {
            case HostCheck.Fenced(var host, var unit) -> unit + " on " + host + " is masked and not running";
            case HostCheck.Unmasked(var host, var unit) -> unit + " on " + host + " is not masked";
            case HostCheck.Cleared(var host, var unit) ->
                unit + " on " + host + " is not masked and has no drop-in of ours";
            case HostCheck.NoData(var host, var directory) -> directory + " on " + host + " holds no member data";
            case HostCheck.NothingAside(var host, var directory, var suffix) ->
                "nothing in " + directory + " on " + host + " is called *." + suffix;
            case HostCheck.DropInOnDisk(var host, var path, var sha256) ->
                path + " on " + host + " has sha256 " + sha256.substring(0, 12);
            case HostCheck.DropInGone(var host, var path) -> path + " on " + host + " is gone";
            case HostCheck.Computed(var host, var unit, var environment, var arguments, var dropIns, _) ->
                "systemd computes the planned settings for " + unit + " on " + host + ": " + environment.size()
                        + " variables, " + arguments.size() + " words of ExecStart, drop-ins " + dropIns;
            case HostCheck.RestartsFromLog(var host, var url, _, var settings) ->
                "the next start on " + host + " rejoins from the log of the member at " + url + ", and " + of(settings);
            case HostCheck.Enabled(var host, var unit, var enabled) ->
                unit + " on " + host + (enabled ? " starts at boot" : " does not start at boot");
            case HostCheck.StartLocked _ -> "";
            case HostCheck.RivalManifest(var host, var path, var present) ->
                "kubelet on " + host + (present ? " finds " : " does not find ") + path;
            case HostCheck.DataEntry(var host, var directory, var name) -> directory + " on " + host + " holds " + name;
            case HostCheck.Runs(var host, var unit) -> "a process of " + unit + " runs on " + host;
            case HostCheck.HoldsLog(var host, var directory, var log) ->
                directory + " on " + host + " holds the log of member " + log.member() + " of cluster " + log.cluster();
        };
    }

    private static String of(RecoveryCheck check) {
        return switch (check) {
            case RecoveryCheck.DownWithMore(var member, _, var others) ->
                "member " + member + " is still down and holds data that " + others + " lack";
            case RecoveryCheck.Reproducible(var host) ->
                "the log on " + host + " is committed to its end, and new members will get all its data";
            case RecoveryCheck.MayServe(var member, var host) ->
                "member " + member + " answers, or runs on " + host + " where I cannot ask it";
            case RecoveryCheck.StartedWith(var settings) -> of(settings) + ", and it is started";
            case RecoveryCheck.NoOldAlarm(var quota) ->
                "no alarm is raised, except NOSPACE for a database at its quota of " + quota + " bytes";
            case RecoveryCheck.AllBack(var voters) ->
                "all " + voters + " voters are healthy, none else is listed, and no alarm but NOSPACE is raised";
            case RecoveryCheck.SelfPromoted _, RecoveryCheck.FurthestOfSide _ -> "";
            case RecoveryCheck.ServesOrDenies(var hosts) -> "etcd serves or denies access on " + hosts;
            case RecoveryCheck.Reached(var revision) -> "revision is at least " + revision;
        };
    }
}
