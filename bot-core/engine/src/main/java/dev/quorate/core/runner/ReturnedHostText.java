package dev.quorate.core.runner;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.DataTrail.Retirement;
import dev.quorate.core.notice.Sentences;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.text.Amounts;

/// The reports on a retired host that has come back. `plan` has retired it.
record ReturnedHostText(Address host, Digest plan, ClusterName cluster) {
    /// `seen` must have the stored data of the stopped etcd.
    String stopped(Retirement retirement, ClusterState seen) {
        var kept = seen.data(host)
                .filter(data -> data.wal().isPresent())
                .map(data -> " I deleted nothing: its data is in " + data.path() + ".")
                .orElse("");
        return introduce() + " etcd there is now stopped and locked, as the plan announced.\n"
                + describeWrites(retirement, seen) + kept;
    }

    String leftAlone(String why) {
        return introduce() + " I leave it alone, because " + why + ". If its etcd should not run, say "
                + BotCommand.stop(host) + ".";
    }

    String notStopped(String why) {
        return introduce() + " I could not stop and lock its etcd, which may take writes that the cluster never gets.\n"
                + Sentences.withFullStop(why) + " Say "
                + BotCommand.stop(host) + ".";
    }

    private String introduce() {
        return host + " answers again, after plan " + plan.brief() + " took it out of " + cluster + ".";
    }

    /// A new cluster begins at revision 1, and each write adds one. Writes through the v2 API have no revision.
    private String describeWrites(Retirement retirement, ClusterState seen) {
        var data = seen.data(host).orElse(null);
        if (data == null || (data.hasMember() && data.wal().isEmpty())) {
            return "I could not read its data, so I do not know whether it took writes.";
        }
        if (data.wal().isEmpty()) {
            return "It has no data, so it took no writes.";
        }
        var revision = data.database().map(DatabaseEnd::revision);
        if (revision.isPresent() && !seen.hasV2Keys() && ReturnedHost.hasNewData(host, retirement, seen)) {
            return revision.get() <= 1
                    ? "It had started a new, empty cluster, and took no writes."
                    : "It had started a new, empty cluster, and took " + Amounts.count(revision.get() - 1, "write")
                            + " that " + cluster + " does not have. Find the clients that still use " + host + ".";
        }
        return data.shared() == Shared.YES
                ? "I found no write there that " + cluster + " lacks."
                : revision.map(last -> "It is at revision " + last + ", and").orElse("It") + " may have writes that "
                        + cluster + " lacks.";
    }
}
