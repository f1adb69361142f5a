package dev.quorate.core.detect.loss;

import dev.quorate.core.cluster.AsideCopy;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.KeptCopies;
import dev.quorate.core.cluster.StopAdvice;
import dev.quorate.core.detect.data.DataMove;
import dev.quorate.core.finding.Cure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Data that a plan has set aside, and that has more than anything else from which the cluster could be rebuilt.
public record SetAsideData(ClusterState seen) {

    /// Returns how to recover from a directory that is ahead of `best`, or else the `usual` cures, which use `best`.
    public List<Cure> adviseIfAhead(Copy best, List<Cure> usual) {
        var ahead = new KeptCopies(seen)
                .recoverableCopies()
                .filter(aside -> Copy.of(aside, seen.lineage()).isAheadOf(best))
                .filter(this::hasMoreThanIsServed)
                .toList();
        for (var aside : Copy.furthestFirst(ahead, aside -> Optional.of(Copy.of(aside, seen.lineage())))) {
            var focus = DataMove.findFocus(aside.host(), seen);
            if (focus.isPresent()
                    && seen.unit(aside.host())
                            .filter(HostView.UnitFacts::masked)
                            .isEmpty()) {
                return adviseRecovery(aside, focus.get());
            }
        }
        return usual;
    }

    /// Beside a quorum, a recovery from any other copy would be refused.
    private boolean hasMoreThanIsServed(AsideCopy aside) {
        return !(seen.health() instanceof ClusterHealth.Clear health)
                || Copy.of(aside, seen.lineage()).isAheadOf(Copy.of(health, seen));
    }

    private List<Cure> adviseRecovery(AsideCopy aside, HostFocus focus) {
        var host = aside.host();
        var data = seen.data(host).orElseThrow();

        var lines = new ArrayList<String>();
        if (data.hasMember()) {
            lines.add(focus.moveAside(DataMove.labelOfReplaced(host, seen)));
        }
        lines.add(focus.moveBackCommand(aside.suffix()));
        var why = aside.path() + " on " + host + " is a backup at revision " + aside.revision()
                + (Copy.of(aside, seen.lineage()).timeline() == Copy.Timeline.LOST
                        ? ", which has more of the lost data than any member or snapshot."
                        : ", which is newer than any member or snapshot.");
        var cures = new ArrayList<>(new StopAdvice(host, seen)
                .before(why, "move the backup into place, but do not start etcd. This deletes nothing.", lines));
        if (seen.isRetired(host)) {
            cures.add(new Cure.ByHand(host
                    + " is not a member, so I would ignore its data. Add it to the cluster's"
                    + " `endpoints` in my configuration, and run `systemctl reload quorate` on my"
                    + " host."));
        }
        cures.add(new Cure.Command(
                "Then rebuild the cluster from that data. Writes that are not in it will be lost.",
                new RebuildSource(seen).recoverCommand(host)));
        return cures;
    }
}
