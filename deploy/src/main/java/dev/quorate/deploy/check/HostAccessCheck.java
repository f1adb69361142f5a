package dev.quorate.deploy.check;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.Facts;
import dev.quorate.core.cluster.hosts.HostView.Foreign;
import dev.quorate.core.cluster.hosts.HostView.Nobody;
import dev.quorate.core.cluster.hosts.HostView.Reached;
import dev.quorate.core.cluster.hosts.HostView.Unit;
import dev.quorate.core.cluster.hosts.HostView.Unreached;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.text.Amounts;

/// Says whether the bot can log in on a host and control etcd there. [ClusterWarnings] has the faults of the host.
record HostAccessCheck(ClusterName cluster) {

    CheckLine run(HostView view, boolean isRetired) {
        var name = "host " + view.address() + " of " + cluster;
        return switch (view) {
            case Unreached(_, _, var obstacle, var why, _)
            when obstacle == HostView.Obstacle.NOT_CONFIGURED -> CheckLine.ok(name + ": not checked, because " + why);
            case Unreached(_, _, _, var why, _)
            when isRetired -> CheckLine.ok(name + ": it has left the cluster, and I cannot reach it: " + why);
            case Unreached(_, _, _, var why, var instead) -> CheckLine.fail(name + ": " + why, instead);
            case Reached(_, var evidence, var facts) ->
                describeOwner(name, facts, evidence.took().toMillis());
        };
    }

    private static CheckLine describeOwner(String name, Facts facts, long millis) {
        var data = facts.data()
                .map(found -> ", data in " + found.path() + ", " + Amounts.bytes(facts.freeBytes()) + " free")
                .orElse("");
        return switch (facts.owner()) {
            case Unit(var unit) ->
                CheckLine.ok(name + ": login and sudo work, " + unit.name() + " is " + unit.activeState() + " ("
                        + unit.subState() + ")" + data + ", " + millis + " ms");
            case Foreign(var owner, _) ->
                CheckLine.warn(
                        name + ": login and sudo work, but " + owner + " manages this etcd and would undo a repair",
                        "replace members of this cluster with the tools of " + owner);
            case HostView.Pod(var pod) -> CheckLine.ok(name + ": I can read the pod " + pod.name());
            case Nobody(var why) ->
                CheckLine.warn(
                        name + ": login and sudo work, but no etcd was found: " + why,
                        "install etcd's systemd unit before this host becomes a member");
        };
    }
}
