package dev.quorate.deploy.check;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.HostView.DropIn;
import dev.quorate.core.cluster.HostView.Facts;
import dev.quorate.core.cluster.HostView.Foreign;
import dev.quorate.core.cluster.HostView.Nobody;
import dev.quorate.core.cluster.HostView.Reached;
import dev.quorate.core.cluster.HostView.Unit;
import dev.quorate.core.cluster.HostView.UnitFacts;
import dev.quorate.core.cluster.HostView.Unreached;
import dev.quorate.core.cluster.Repairs;
import dev.quorate.core.plan.Mask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Evaluates the look at one host. Pure.
record HostFindings(ClusterName cluster) {
    private static final Duration MOST_SKEW = Duration.ofSeconds(2);
    private static final long LITTLE_SPACE = 1L << 30;

    List<CheckLine> of(HostView view) {
        var name = "host " + view.address() + " of " + cluster;
        return switch (view) {
            case Unreached(_, _, var obstacle, var why, _)
            when obstacle == HostView.Obstacle.NOT_CONFIGURED ->
                List.of(CheckLine.ok(name + ": not checked, because " + why));
            case Unreached(_, _, _, var why, var instead) ->
                List.of(CheckLine.fail(name + ": " + why, instead));
            case Reached(_, var evidence, var facts) ->
                reached(name, facts, evidence.took().toMillis());
        };
    }

    private static List<CheckLine> reached(String name, Facts facts, long millis) {
        var findings = new ArrayList<CheckLine>();
        findings.add(owner(name, facts, millis));
        if (facts.skew().abs().compareTo(MOST_SKEW) > 0) {
            findings.add(CheckLine.warn(
                    name + ": its clock is " + Amounts.duration(facts.skew().abs()) + " off this machine's",
                    "turn on time synchronization on both machines"));
        }
        if (facts.data().isPresent() && facts.freeBytes() < LITTLE_SPACE) {
            findings.add(CheckLine.warn(
                    name + ": " + (facts.freeBytes() >> 20) + " MiB free for the data directory",
                    "free some space; a new member needs room for the whole database"));
        }
        if (facts.owner() instanceof Unit && facts.restorer().isEmpty()) {
            findings.add(CheckLine.warn(
                    name + ": no `etcdutl` (before etcd 3.5: `etcdctl`) in /usr/bin, /usr/local/bin or /opt/bin",
                    "install it in the same version as etcd; `restore cluster` needs it"));
        }
        if (facts.owner() instanceof Unit(var unit)) {
            findings.addAll(unit(name, unit));
        }
        return findings;
    }

    private static CheckLine owner(String name, Facts facts, long millis) {
        return switch (facts.owner()) {
            case Unit(var unit) ->
                CheckLine.ok(name + ": login, sudo, " + state(unit) + data(facts) + ", " + millis + " ms");
            case Foreign(var owner) ->
                CheckLine.warn(
                        name + ": login, sudo; " + owner + " manages this etcd and would undo a repair",
                        "replace members of this cluster with the tools of " + owner);
            case Nobody(var why) ->
                CheckLine.warn(
                        name + ": login, sudo; no etcd was found: " + why,
                        "install etcd's systemd unit before this host becomes a member");
        };
    }

    private static String state(UnitFacts unit) {
        return unit.name() + " is " + unit.activeState() + " (" + unit.subState() + ")";
    }

    private static String data(Facts facts) {
        return facts.data()
                .map(data -> ", data in " + data.path() + ", " + Amounts.bytes(facts.freeBytes()) + " free")
                .orElse("");
    }

    private static List<CheckLine> unit(String name, UnitFacts unit) {
        var findings = new ArrayList<CheckLine>();
        if (unit.needsReload()) {
            findings.add(CheckLine.warn(
                    name + ": files of " + unit.name() + " have changed, and systemd has not reloaded them",
                    "read the change, then run `sudo systemctl daemon-reload` there"));
        }
        if (unit.masked()) {
            findings.add(CheckLine.warn(
                    name + ": " + unit.name() + " is masked",
                    "find out who masked it; as root, `" + Mask.lift(unit) + "` lifts it"));
        }
        if (unit.crashLoops()) {
            findings.add(CheckLine.warn(
                    name + ": " + unit.name() + " was restarted " + unit.restarts() + " times and is in a crash loop",
                    "read `journalctl -u " + unit.name() + "` there"));
        }
        unit.dropIns().stream()
                .filter(HostFindings::isLeftOver)
                .forEach(dropIn -> findings.add(CheckLine.warn(
                        name + ": the drop-in " + dropIn.path() + " is left over from a repair",
                        "read it; once the member is in the cluster, remove it and reload systemd")));
        return findings;
    }

    private static boolean isLeftOver(DropIn dropIn) {
        return Repairs.isOne(dropIn.fileName());
    }
}
