package dev.quorate.runbooks.recover;

import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.LogReplay;
import dev.quorate.runbooks.steps.Bootstrap;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.Joining;
import dev.quorate.runbooks.steps.LiftedQuota;
import dev.quorate.runbooks.steps.Overrides;
import dev.quorate.runbooks.steps.Refusals;
import dev.quorate.runbooks.steps.Stamp;
import java.util.ArrayList;
import java.util.List;

/// The members that exist when the next one joins. The survivor is named by its id, and earlier joiners by their
/// addresses, because their new ids are not known yet. Joining compares only peer URLs.
record JoinedMembers(LostCluster cluster, Survivor chosen, List<Bootstrap.Seat> seats) {
    static JoinedMembers after(LostCluster cluster, Survivor chosen, List<Joining> joined) {
        var seats = new ArrayList<Bootstrap.Seat>();
        seats.add(new Bootstrap.Seat(chosen.log().member().hex(), List.of(cluster.peerUrl(chosen.place()))));
        joined.forEach(one -> seats.add(new Bootstrap.Seat(one.place().address().value(), List.of(one.peerUrl()))));
        return new JoinedMembers(cluster, chosen, seats);
    }

    Overrides.Made overrides(Refusals refusals, EtcdHost place) {
        var name = place.unit().memberName();
        var sendsLog = cluster.generation() == Generation.V3 && !LoneMember.needsSnapshot(cluster, chosen);
        var replay = sendsLog ? LogReplay.from(chosen.place().address(), cluster.seen()) : LogReplay.NONE;
        return Overrides.joining(
                refusals,
                place,
                new Bootstrap(seats, name, List.of(cluster.peerUrl(place))),
                LiftedQuota.ifNeeded(cluster.seen(), place, chosen.place().version(), replay),
                Stamp.of(cluster.seen()));
    }
}
