package dev.quorate.deploy.kept;

import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.port.EtcdCall;
import java.util.List;

/// Converts etcd calls and host actions to and from the fields of a change log entry.
final class ChangeLogCodec {
    private ChangeLogCodec() {}

    static List<String> of(EtcdCall call, Url via) {
        return switch (call) {
            case EtcdCall.MoveLeader(var to) -> List.of(via.toString(), "MoveLeader", to.hex());
            case EtcdCall.Remove(var member) -> List.of(via.toString(), "Remove", member.hex());
            case EtcdCall.Add(var url, var learner) ->
                List.of(via.toString(), learner ? "AddLearner" : "AddVoter", url.toString());
            case EtcdCall.TryWrite _ -> List.of(via.toString(), "TryWrite");
            case EtcdCall.Promote(var member) -> List.of(via.toString(), "Promote", member.hex());
            case EtcdCall.Update(var member, var url) ->
                List.of(via.toString(), "Update", member.hex(), url.toString());
            case EtcdCall.DisarmNoSpace _ -> List.of(via.toString(), "DisarmNoSpace", "all");
            case EtcdCall.Compact(var revision) -> List.of(via.toString(), "Compact", Long.toString(revision));
            case EtcdCall.Defragment _ -> List.of(via.toString(), "Defragment", "itself");
            case EtcdCall.DisarmAlarms _ -> List.of(via.toString(), "DisarmAlarms", "all");
            case EtcdCall.DisarmCorrupt _ -> List.of(via.toString(), "DisarmCorrupt", "all");
            case EtcdCall.Save(var file) -> List.of(via.toString(), "Save", file);
        };
    }

    static EtcdCall call(List<String> words) {
        if (words.get(1).equals("TryWrite")) {
            return new EtcdCall.TryWrite();
        }
        var about = words.get(2);
        return switch (words.get(1)) {
            case "MoveLeader" -> new EtcdCall.MoveLeader(member(about));
            case "Remove" -> new EtcdCall.Remove(member(about));
            case "AddLearner" -> new EtcdCall.Add(url(about), true);
            case "AddVoter" -> new EtcdCall.Add(url(about), false);
            case "Promote" -> new EtcdCall.Promote(member(about));
            case "Update" -> new EtcdCall.Update(member(about), url(words.get(3)));
            case "DisarmNoSpace" -> new EtcdCall.DisarmNoSpace();
            case "Compact" -> new EtcdCall.Compact(Long.parseLong(about));
            case "Defragment" -> new EtcdCall.Defragment();
            case "DisarmAlarms" -> new EtcdCall.DisarmAlarms();
            case "DisarmCorrupt" -> new EtcdCall.DisarmCorrupt();
            case "Save" -> new EtcdCall.Save(about);
            default -> throw new IllegalArgumentException("no call to etcd: " + words);
        };
    }

    static List<String> of(Action.OnHost action) {
        var kind = action.getClass().getSimpleName();
        var host = action.host().value();
        return switch (action) {
            case Action.Fence(_, var unit) -> List.of(kind, host, unit);
            case Action.StopMember(_, var unit, var member) -> List.of(kind, host, unit, member.hex());
            case Action.UnmaskAndStart(_, var unit) -> List.of(kind, host, unit);
            case Action.SetAside(_, var directory, var suffix) -> List.of(kind, host, directory, suffix);
            case Action.PutBack(_, var directory, var suffix) -> List.of(kind, host, directory, suffix);
            case Action.WriteDropIn(_, var unit, var path, var content) -> List.of(kind, host, unit, path, content);
            case Action.RemoveDropIn(_, var unit, var path) -> List.of(kind, host, unit, path);
            case Action.UnmaskAndReload(_, var unit) -> List.of(kind, host, unit);
            case Action.Reload(_, var unit) -> List.of(kind, host, unit);
            case Action.Starts start ->
                List.of(kind, host, start.unit(), start.peerUrl().toString());
            case Action.WriteSettings(_, var path, var owner, var content) ->
                List.of(kind, host, path, owner, content);
            case Action.StartDependents(_, var units, var later) ->
                List.of(kind, host, String.join(",", units), String.join(",", later));
            case Action.OnCertificates _ -> throw new IllegalArgumentException("a simulated host has no certificates");
            case PodAction _ -> throw new IllegalArgumentException("a simulated host is no pod");
            case Action.MoveManifest(_, var from, var to) -> List.of(kind, host, from, to);
            case Action.Mount(_, var directory, var byUnit) ->
                List.of(kind, host, directory, Boolean.toString(byUnit));
            case Action.ChangeOwner(_, var directory, var owner) -> List.of(kind, host, directory, owner);
            case Action.RemoveSettings(_, var path) -> List.of(kind, host, path);
            case Action.LockStart(_, var unit, var reason) -> List.of(kind, host, unit, reason.name());
            case Action.Disable(_, var unit) -> List.of(kind, host, unit);
            case Action.Enable(_, var unit) -> List.of(kind, host, unit);
            case Action.CopyData(_, var directory, var suffix) -> List.of(kind, host, directory, suffix);
            case Action.CommitLog(_, var directory) -> List.of(kind, host, directory);
            case Action.BackUpData(_, var directory, var suffix) -> List.of(kind, host, directory, suffix);
            case Action.SendSnapshot(_, var file, var sha256, var directory, var name) ->
                List.of(kind, host, file, sha256, directory, name);
            case Action.RestoreData made ->
                List.of(
                        kind,
                        host,
                        made.dataDirectory(),
                        made.snapshotName(),
                        made.program(),
                        made.owner(),
                        made.memberName(),
                        made.initialCluster(),
                        made.token(),
                        made.peerUrl().toString(),
                        Long.toString(made.bump()));
        };
    }

    static Action.OnHost act(List<String> words) {
        var host = new Address(words.get(1));
        var unit = words.get(2);
        return switch (words.getFirst()) {
            case "Fence" -> new Action.Fence(host, unit);
            case "StopMember" -> new Action.StopMember(host, unit, member(words.get(3)));
            case "UnmaskAndStart" -> new Action.UnmaskAndStart(host, unit);
            case "SetAside" -> new Action.SetAside(host, words.get(2), words.get(3));
            case "PutBack" -> new Action.PutBack(host, words.get(2), words.get(3));
            case "WriteDropIn" -> new Action.WriteDropIn(host, unit, words.get(3), words.get(4));
            case "RemoveDropIn" -> new Action.RemoveDropIn(host, unit, words.get(3));
            case "UnmaskAndReload" -> new Action.UnmaskAndReload(host, unit);
            case "Reload" -> new Action.Reload(host, unit);
            case "Start" -> new Action.Start(host, unit, url(words.get(3)));
            case "StartAlone" -> new Action.StartAlone(host, unit, url(words.get(3)));
            case "WriteSettings" -> new Action.WriteSettings(host, words.get(2), words.get(3), words.get(4));
            case "StartDependents" -> new Action.StartDependents(host, units(words.get(2)), units(words.get(3)));
            case "MoveManifest" -> new Action.MoveManifest(host, words.get(2), words.get(3));
            case "Mount" -> new Action.Mount(host, words.get(2), Boolean.parseBoolean(words.get(3)));
            case "ChangeOwner" -> new Action.ChangeOwner(host, words.get(2), words.get(3));
            case "RemoveSettings" -> new Action.RemoveSettings(host, words.get(2));
            case "LockStart" -> new Action.LockStart(host, unit, StartLock.Reason.valueOf(words.get(3)));
            case "Disable" -> new Action.Disable(host, unit);
            case "Enable" -> new Action.Enable(host, unit);
            case "CopyData" -> new Action.CopyData(host, words.get(2), words.get(3));
            case "CommitLog" -> new Action.CommitLog(host, words.get(2));
            case "BackUpData" -> new Action.BackUpData(host, words.get(2), words.get(3));
            case "SendSnapshot" ->
                new Action.SendSnapshot(host, words.get(2), words.get(3), words.get(4), words.get(5));
            case "RestoreData" ->
                new Action.RestoreData(
                        host,
                        words.get(2),
                        words.get(3),
                        words.get(4),
                        words.get(5),
                        words.get(6),
                        words.get(7),
                        words.get(8),
                        url(words.get(9)),
                        Long.parseLong(words.get(10)));
            default -> throw new IllegalArgumentException("no act on a host: " + words);
        };
    }

    private static List<String> units(String word) {
        return word.isEmpty() ? List.of() : List.of(word.split(",", -1));
    }

    static Url url(String text) {
        return Url.parse(text).orElseThrow(() -> new IllegalArgumentException("not a URL: " + text));
    }

    static MemberId member(String hex) {
        return MemberId.parse(hex).orElseThrow(() -> new IllegalArgumentException("not a member: " + hex));
    }
}
