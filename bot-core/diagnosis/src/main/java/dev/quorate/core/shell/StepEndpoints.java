package dev.quorate.core.shell;

import dev.quorate.core.assessment.safety.Arithmetic.Seat;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Plan;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// Where a person points etcdctl during one step.
///
/// - `via`: a member that serves at that time
/// - `seats`: the members after the step
record StepEndpoints(Url via, List<Seat> seats, Function<Seat, Url> endpointOf) {

    /// Assumes that all members have the scheme of `via`, and its port unless their label has one. A forwarded port
    /// tells nothing about the others, so `via` stands for them.
    static Function<Seat, Url> like(Url via) {
        return seat -> Url.parse(via.scheme() + "://" + seat.address()).orElseGet(() -> {
            var isForwarded =
                    via.address().isLocal() && !seat.address().isLocal() && !Url.USUAL_PORTS.contains(via.port());
            return isForwarded ? via : new Url(via.scheme(), seat.address().value(), via.port());
        });
    }

    /// Keeps `preferred` unless it belongs to a member that cannot take the step's calls.
    static StepEndpoints at(Plan plan, int number, Url preferred, Function<Seat, Url> endpointOf) {
        var before = plan.membersAfter(number - 1).seats();
        var after = plan.membersAfter(number).seats();
        var serving = after.stream().filter(Seat::voter).filter(Seat::healthy).toList();
        var change = plan.step(number).action().change();
        var best = serving.stream()
                .filter(seat -> change instanceof Change.MoveLeader(var from, _)
                        ? seat.id().equals(from)
                        : before.contains(seat))
                .toList();
        var usable = (best.isEmpty() ? serving : best).stream().map(endpointOf).toList();
        var isMember = plan.start().seats().stream().map(endpointOf).anyMatch(preferred::equals);
        var isKept = !isMember || usable.isEmpty() || usable.contains(preferred);
        return new StepEndpoints(isKept ? preferred : usable.getFirst(), after, endpointOf);
    }

    /// Empty for a learner, which answers few calls, and none that needs a login. Also empty if it is
    /// not known where that voter answers.
    Optional<Url> findVoter(Predicate<Seat> which) {
        return find(which.and(Seat::voter));
    }

    Optional<Url> find(Predicate<Seat> which) {
        return seats.stream()
                .filter(which)
                .findFirst()
                .map(endpointOf)
                .filter(own ->
                        seats.stream().map(endpointOf).filter(own::equals).count() == 1);
    }
}
