package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostView.UnitFacts;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.cluster.StartRequest;
import dev.quorate.core.cluster.StartSafety;
import dev.quorate.core.cluster.StartVerdict;

/// The one answer to "may etcd start on this host now?". The runner asks right before every action whose effects can
/// start etcd. Planning and the detectors ask too, so that cards and advice say what the run will do.
///
/// It asks three questions, and the first objection stands:
///
/// 1. Can a majority form without the furthest copy? [StartSafety] answers.
/// 2. Will the member come back with these settings and this quota? [NextSettings] and [NextQuota] answer.
/// 3. Does the start change the cluster's version for good? [NextVersion] answers.
public final class StartGate {
    private StartGate() {}

    /// `seen` must hold the stored data of all hosts. A masked unit shows no settings, so the answer is then unknown.
    public static StartVerdict verdict(StartRequest start, ClusterState seen) {
        var data = new StartSafety(seen, start).verdict();
        return data instanceof StartVerdict.Safe ? apartFromData(start, seen) : data;
    }

    /// For planning. Data that cannot be compared before the plan has stopped the member, or has put it there, is left
    /// to the run, which asks again.
    public static StartVerdict forecast(StartRequest start, ClusterState seen) {
        var isThere = start.kind() != StartRequest.Kind.NEW_MEMBER
                && !start.pending().changed().contains(start.host())
                && seen.unit(start.host()).filter(UnitFacts::running).isEmpty();
        return isThere && new StartSafety(seen, start).verdict() instanceof StartVerdict.Unsafe unsafe
                ? unsafe
                : apartFromData(start, seen);
    }

    static StartVerdict apartFromData(StartRequest start, ClusterState seen) {
        return ExaminedHost.at(start.host(), seen)
                .flatMap(host -> host.unit().filter(unit -> !unit.masked()).map(unit -> on(start, host, unit)))
                .orElseGet(() -> new StartVerdict.Unknown(
                        "I cannot read the settings of etcd on " + start.host() + ".", Remedy.diagnose(start.host())));
    }

    private static StartVerdict on(StartRequest start, ExaminedHost host, UnitFacts unit) {
        if (unit.forcesNewCluster() && start.kind() != StartRequest.Kind.ALONE) {
            return unfit(
                    "force-new-cluster is set on " + host.address()
                            + ", so a start would throw every other member out.",
                    "On " + host.address() + ", take that setting out, and run `systemctl daemon-reload`.");
        }
        return new NextSettings(host, unit)
                .refused()
                .map(lack -> unfit("etcd on " + host.address() + " would not start: " + lack.why() + ".", lack.cure()))
                .or(() -> new NextQuota(host, unit)
                        .exceededBy(start)
                        .map(lack -> unfit(
                                "A start of etcd on " + host.address() + " would stop all writes: " + lack.why() + ".",
                                lack.cure())))
                .orElseGet(() -> new NextVersion(host.seen(), start).verdict());
    }

    static StartVerdict unfit(String why, String instead) {
        return new StartVerdict.Unsafe(StartVerdict.Reason.SETTINGS, why, instead);
    }
}
