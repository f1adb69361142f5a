package dev.quorate.core.assessment.safety;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.cluster.members.Url;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Quorum arithmetic: who votes and who is healthy before a change, at its worst moment, and after it. Members are
/// identified by peer URL, because a member that is yet to be added has no id.
public record Arithmetic(List<Seat> seats) {
    /// A member, reduced to what the quorum depends on. `id` is NOBODY for a member that is only planned.
    public record Seat(MemberId id, Url peerUrl, String where, boolean voter, boolean healthy) {
        /// Its host, or its label on a shared host. The peer URL need not name either.
        public Address address() {
            return Address.isValid(where) ? new Address(where) : peerUrl.address();
        }

        Seat withHealth(boolean now) {
            return new Seat(id, peerUrl, where, voter, now);
        }

        Seat asVoter() {
            return new Seat(id, peerUrl, where, true, healthy);
        }
    }

    public Arithmetic {
        seats = List.copyOf(seats);
    }

    /// Returns what the member with this peer URL is called, or the host if there is none yet.
    public Address nameOf(Url peerUrl) {
        return seats.stream()
                .filter(seat -> seat.peerUrl().equals(peerUrl))
                .map(Seat::address)
                .findFirst()
                .orElse(peerUrl.address());
    }

    public static Arithmetic of(ClusterHealth.Clear health) {
        Function<Member, Seat> toSeat =
                one -> new Seat(one.id(), one.peerUrls().getFirst(), one.where(), one.voter(), health.healthy(one));
        return new Arithmetic(health.members().stream().map(toSeat).toList());
    }

    public Quorum quorum() {
        var voters = seats.stream().filter(Seat::voter).toList();
        return new Quorum(
                voters.size(), (int) voters.stream().filter(Seat::healthy).count());
    }

    /// Returns the healthy voters whose loss alone would break quorum; none if quorum is already lost.
    public List<Seat> cannotBeSpared() {
        return quorum().failureTolerance() != 0
                ? List.of()
                : seats.stream().filter(Seat::voter).filter(Seat::healthy).toList();
    }

    /// Returns the quorum at the worst moment of the change. A removed member votes until it leaves the list, and the
    /// list shrinks at that instant. So it is enough to compare before and after.
    public Quorum during(Change change) {
        var after = apply(change).quorum();
        return change instanceof Change.RemoveMember ? pickWorse(after, quorum()) : pickWorse(quorum(), after);
    }

    public Arithmetic apply(Change change) {
        return switch (change) {
            case Change.None _, Change.MoveLeader _ -> this;
            case Change.Stop(var id) -> mapSeats(seat -> seat.id().equals(id) ? seat.withHealth(false) : seat);
            case Change.RemoveMember(var id) ->
                new Arithmetic(
                        seats.stream().filter(seat -> !seat.id().equals(id)).toList());
            case Change.AddLearner(var url) -> withSeat(new Seat(MemberId.NOBODY, url, url.host(), false, false));
            case Change.AddVoter(var url) -> withSeat(new Seat(MemberId.NOBODY, url, url.host(), true, false));
            case Change.Start(var url) -> mapSeats(seat -> seat.peerUrl().equals(url) ? seat.withHealth(true) : seat);
            case Change.StandAlone(var url) ->
                new Arithmetic(seats.stream()
                        .filter(seat -> seat.peerUrl().equals(url))
                        .map(seat -> seat.withHealth(true).asVoter())
                        .toList());
            case Change.Promote(var url) -> mapSeats(seat -> seat.peerUrl().equals(url) ? seat.asVoter() : seat);
        };
    }

    private Arithmetic mapSeats(UnaryOperator<Seat> change) {
        return new Arithmetic(seats.stream().map(change).toList());
    }

    private Arithmetic withSeat(Seat seat) {
        var more = new ArrayList<>(seats);
        more.add(seat);
        return new Arithmetic(more);
    }

    private static Quorum pickWorse(Quorum one, Quorum other) {
        return other.failureTolerance() < one.failureTolerance() ? other : one;
    }
}
