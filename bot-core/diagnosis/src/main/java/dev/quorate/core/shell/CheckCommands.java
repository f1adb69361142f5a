package dev.quorate.core.shell;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.plan.CertificateCheck;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.CureCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.HostShell;
import dev.quorate.core.plan.KeyCheck;
import dev.quorate.core.plan.PodCheck;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.RestartCheck;
import dev.quorate.core.plan.SpaceCheck;
import dev.quorate.core.plan.VolumeCheck;
import dev.quorate.core.settings.ShellWords;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The commands that show whether a check holds, and what a [PlanScript] waits for in their output.
record CheckCommands(StepEndpoints endpoints, Generation generation) {

    /// From 3.5 on, etcdctl calls a member unhealthy while the database is full.
    private static final String SERVING = " is healthy|Alarm\\(s\\): NOSPACE *$";

    /// `condition` is the script's call that succeeds once the check holds. It is empty if only a person can judge.
    record Reading(String command, Optional<String> condition) {}

    List<Reading> of(Check check) {
        var etcdctl = new EtcdctlCommands(endpoints.via(), generation);
        var members = etcdctl.memberListCommand();
        return switch (check) {
            case Check.Anything _,
                    ClusterCheck.SnapshotSince _,
                    DataCheck.HoldsMost _,
                    DataCheck.NotOverruled _,
                    DataCheck.Covered _,
                    DataCheck.LogCommitted _,
                    RecoveryCheck.Reproducible _,
                    RecoveryCheck.SelfPromoted _,
                    RecoveryCheck.FurthestOfSide _,
                    SpaceCheck.Compacted _,
                    CureCheck.OwnedBy _,
                    CertificateCheck _,
                    KeyCheck.KeysWritten _,
                    KeyCheck.KeysReverted _,
                    KeyCheck.KeysRemoved _,
                    VolumeCheck _ -> List.of();
            case PodCheck onPod ->
                shows("kubectl -n " + onPod.pod().namespace() + " get pod "
                        + onPod.pod().name());
            case ClusterCheck.StillDown _,
                    DataCheck.DownWithoutMore _,
                    DataCheck.LossAccepted _,
                    DataCheck.DeletionAccepted _,
                    ClusterCheck.CaughtUp _,
                    RecoveryCheck.DownWithMore _,
                    RecoveryCheck.ServesOrDenies _,
                    CureCheck.ServesNobody _,
                    CureCheck.SafeToStart _,
                    CureCheck.NotAhead _,
                    CureCheck.NeverJoined _,
                    KeyCheck.KeysFitQuota _,
                    SpaceCheck.MayBlock _,
                    SpaceCheck.BelowQuota _,
                    SpaceCheck.Replayed _,
                    SpaceCheck.FitsQuota _,
                    RestartCheck.ComesBack _ -> shows(etcdctl.statusCommand());
            case ClusterCheck.Leads(var member) -> has(etcdctl.leaderCommand(), 1, ledBy(member));
            case ClusterCheck.LedByAnother(var member) ->
                lacks(etcdctl.leaderCommand(), ledBy(member) + "|" + ledBy(MemberId.NOBODY));
            case ClusterCheck.NoneAnswers _ -> shows(etcdctl.pingCommand());
            case ClusterCheck.Absent(var member) -> lacks(members, "^" + member + ",");
            case ClusterCheck.NobodyAt(var url) -> lacks(members, listed(url));
            case ClusterCheck.Joined(var url, var isLearner) -> has(members, 1, listed(url) + ".* " + isLearner + "$");
            case ClusterCheck.Listed(var url) -> has(members, 1, listed(url));
            case ClusterCheck.PeerUrlIs(var member, var url) -> has(members, 1, "^" + member + ",.*" + listed(url));
            case ClusterCheck.Answers(_, _, var url) ->
                endpoints
                        .findVoter(seat -> seat.peerUrl().equals(url))
                        .map(own -> succeeds(new EtcdctlCommands(own, generation).pingCommand()))
                        .orElseGet(() -> has(members, 1, ", started,.*" + listed(url)));
            case RestartCheck.Steady(var member, _) -> serves(member, etcdctl);
            case SpaceCheck.Shrunk(var member, _) -> serves(member, etcdctl);
            case ClusterCheck.AllHealthy(var voters, _) -> has(etcdctl.healthCommand(), voters, " is healthy");
            case RecoveryCheck.AllBack(var voters) -> has(etcdctl.healthCommand(), voters, SERVING);
            case ClusterCheck.HealthyVoters(var atLeast) -> has(etcdctl.healthCommand(), atLeast, SERVING);
            case ClusterCheck.StandsAlone _, RecoveryCheck.MayServe _, RecoveryCheck.Reached _ ->
                has(etcdctl.healthCommand(), 1, SERVING);
            case SpaceCheck.TakesWrites _, DataCheck.WritesAlone _ -> succeeds(etcdctl.writeCommand());
            case SpaceCheck.Disarmed _ -> lacks(etcdctl.command("alarm list"), "alarm:NOSPACE");
            case DataCheck.NotCorrupt _, RecoveryCheck.NoOldAlarm _ ->
                lacks(etcdctl.command("alarm list"), "alarm:CORRUPT");
            case DataCheck.SameData(var atLeast) -> judged(etcdctl.hashCommand(), "same_data " + atLeast + " ");
            case DataCheck.OutsideMajority _ -> shows(etcdctl.hashCommand());
            case RecoveryCheck.StartedWith(var settings) -> of(settings);
            case CureCheck.Mounted(var host, var directory) -> succeeds(on(host, "findmnt", directory));
            case RestartCheck.Resumed(var host, var unit) -> shows(show(host, unit, "LoadState,ActiveState"));
            case RestartCheck.DependentsRun run ->
                run.units().stream()
                        .flatMap(unit -> has(show(run.host(), unit, "ActiveState"), 1, "=activ").stream())
                        .toList();
            case HostCheck onHost -> onHost(onHost);
        };
    }

    private static List<Reading> onHost(HostCheck check) {
        return switch (check) {
            case HostCheck.Enabled(var host, var unit, var isEnabled)
            when Container.isKubelet(unit) ->
                succeeds(on(host, isEnabled ? "test -f" : "test ! -f", Container.MANIFEST));
            case HostCheck.Enabled(var host, var unit, _) -> shows(on(host, "systemctl is-enabled", unit));
            case HostCheck.Runs(var host, var unit) ->
                has(show(host, unit, "ActiveState,MainPID"), 1, "^MainPID=[1-9]");
            case HostCheck.Fenced(var host, var unit) ->
                has(show(host, unit, "LoadState,ActiveState,MainPID"), 2, "^(LoadState=masked|MainPID=0)$");
            case HostCheck.Unmasked(var host, var unit) -> has(show(host, unit, "LoadState"), 1, "=loaded$");
            case HostCheck.Cleared(var host, var unit) -> has(show(host, unit, "LoadState,DropInPaths"), 1, "=loaded$");
            case HostCheck.DataEntry(var host, var directory, var name) ->
                succeeds(on(host, "ls -d", directory + "/" + name));
            case HostCheck.HoldsLog(var host, var directory, _) ->
                succeeds(on(host, "ls -A", directory + "/member"));
            case HostCheck.NoData(var host, var directory) -> succeeds(on(host, "test ! -e", directory + "/member"));
            case HostCheck.NothingAside(var host, var directory, _) -> shows(on(host, "ls -A", directory));
            case HostCheck.DropInOnDisk(var host, var path, var sha256) ->
                has(on(host, "sha256sum", path), 1, "^" + sha256);
            case HostCheck.DropInGone(var host, var path) -> succeeds(on(host, "test ! -e", path));
            case HostCheck.StartLocked(var host, var unit) -> succeeds(on(host, "cat", StartLock.path(unit)));
            case HostCheck.RivalManifest(var host, _, _) -> shows(on(host, "ls", Container.MANIFESTS));
            case HostCheck.Computed settings -> loads(settings, "journalctl -q _PID=1 -n 20 -u");
            case HostCheck.RestartsFromLog(_, _, _, var settings) -> loads(settings, "systemctl cat");
        };
    }

    /// `context` is a command that takes the unit, and shows a person more about it.
    private static List<Reading> loads(HostCheck.Computed settings, String context) {
        var dropIns =
                settings.loadedDropIns().stream().map(CheckCommands::escape).collect(Collectors.joining(".*"));
        var command = show(settings.host(), settings.unit(), "DropInPaths,NeedDaemonReload,Environment,ExecStart");
        var loaded = has(command, 2, "^NeedDaemonReload=no|^DropInPaths=.*" + dropIns);
        return Stream.concat(shows(on(settings.host(), context, settings.unit())).stream(), loaded.stream())
                .toList();
    }

    private List<Reading> serves(MemberId member, EtcdctlCommands etcdctl) {
        return endpoints
                .findVoter(seat -> seat.id().equals(member))
                .map(own -> has(new EtcdctlCommands(own, generation).ownHealthCommand(), 1, SERVING))
                .orElseGet(() -> shows(etcdctl.statusCommand()));
    }

    private static String on(Address host, String start, String argument) {
        return HostShell.sudo(host, command(start, argument));
    }

    private static String show(Address host, String unit, String properties) {
        return HostShell.sudo(host, command("systemctl show", unit, "-p", properties));
    }

    private static String ledBy(MemberId member) {
        return "^\"Leader\" : " + Long.toUnsignedString(member.value()) + "$";
    }

    private static String listed(Url peerUrl) {
        return escape(peerUrl.toString()) + ",";
    }

    /// Escapes for `grep -E`. A dot stays, because it matches itself too.
    private static String escape(String text) {
        return text.replaceAll("[\\[\\\\+*?(){|^$]", "\\\\$0");
    }

    private static List<Reading> shows(String command) {
        return List.of(new Reading(command, Optional.empty()));
    }

    private static List<Reading> succeeds(String command) {
        return judged(command, "");
    }

    private static List<Reading> has(String command, int lines, String pattern) {
        return judged(command, "has " + lines + " " + ShellWords.quoteAlways(pattern) + " ");
    }

    private static List<Reading> lacks(String command, String pattern) {
        return judged(command, "lacks " + ShellWords.quoteAlways(pattern) + " ");
    }

    private static List<Reading> judged(String command, String judge) {
        return List.of(new Reading(command, Optional.of(judge + command)));
    }
}
