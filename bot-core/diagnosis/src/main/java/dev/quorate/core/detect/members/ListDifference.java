package dev.quorate.core.detect.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.health.SplitBrain;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Answered;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The members serve as one cluster, and their member lists differ. Each member answers with its own stored copy of
/// the list, so that is no split.
///
/// - `alike`: the observation as if all had the likeliest list. No plan may rest on it
/// - `health`: derived from `alike`
public record ListDifference(ClusterState seen, ClusterState alike, ClusterHealth.Clear health) {
    public static Optional<ListDifference> in(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Blind)
                || SplitBrain.detect(seen).isPresent()) {
            return Optional.empty();
        }
        return seen.answered().stream()
                .filter(Answered::isServing)
                .map(ListDifference::readList)
                .min(likeliestFirst(seen))
                .map(list -> seen.withEndpoints(seen.endpoints().stream()
                        .map(view -> replaceList(view, list))
                        .toList()))
                .flatMap(alike -> ClusterHealth.of(alike) instanceof ClusterHealth.Clear health
                        ? Optional.of(new ListDifference(seen, alike, health))
                        : Optional.empty());
    }

    /// A majority may list former members too, so the fewest leftovers count before the most hosts.
    private static Comparator<List<Member>> likeliestFirst(ClusterState seen) {
        return Comparator.<List<Member>>comparingLong(list ->
                        list.stream().filter(entry -> isLeftover(entry, seen)).count())
                .thenComparingLong(list -> -seen.answered().stream()
                        .filter(view -> hasList(view, list))
                        .count());
    }

    private static EndpointView replaceList(EndpointView view, List<Member> list) {
        return view instanceof Answered(var url, var evidence, var status, EndpointView.Current own)
                ? new Answered(url, evidence, status, new EndpointView.Current(own.revision(), list, own.alarms()))
                : view;
    }

    public boolean hasDifferentData() {
        return DataComparison.of(seen, health) instanceof DataComparison.Different;
    }

    /// Returns the one host whose list differs from that of a majority. Empty unless all the others are healthy, and
    /// list the members that really answer.
    public Optional<Address> findOddHost() {
        var odd = listServing().stream()
                .filter(view -> !hasList(view, health.members()))
                .toList();
        return odd.size() == 1 && health.voters().size() > 2 && isWhole()
                ? Optional.of(seen.nameOf(odd.getFirst()))
                : Optional.empty();
    }

    /// Whether every endpoint serves, and so does every member of the likeliest list.
    boolean isWhole() {
        return listServing().size() == seen.endpoints().size()
                && health.members().stream().allMatch(health::healthy)
                && listServing().stream()
                        .allMatch(
                                view -> health.member(view.status().memberId()).isPresent());
    }

    /// Returns the entries that not every list has, by id, role and peer URLs.
    List<Member> listDisputed() {
        return listServing().stream()
                .flatMap(view -> readList(view).stream())
                .map(ListDifference::dropNames)
                .distinct()
                .filter(entry -> !listServing().stream().allMatch(view -> lists(view, entry)))
                .sorted()
                .toList();
    }

    List<Member> listLeftovers() {
        return listDisputed().stream().filter(entry -> isLeftover(entry, seen)).toList();
    }

    List<Address> findHostsListing(Member entry) {
        return listServing().stream()
                .filter(view -> lists(view, entry))
                .map(seen::nameOf)
                .toList();
    }

    private List<Answered> listServing() {
        return seen.answered().stream().filter(Answered::isServing).toList();
    }

    /// Nobody answers under its id, and no silent endpoint could.
    private static boolean isLeftover(Member entry, ClusterState seen) {
        return seen.answeringAs(entry.id()).isEmpty()
                && seen.endpoints().stream()
                        .noneMatch(view -> view instanceof EndpointView.Silent && seen.isEndpointOf(entry, view));
    }

    private static List<Member> readList(Answered view) {
        return view.reading() instanceof EndpointView.Current current ? current.members() : List.of();
    }

    private static boolean hasList(Answered view, List<Member> list) {
        return readList(view).size() == list.size() && list.stream().allMatch(entry -> lists(view, entry));
    }

    private static boolean lists(Answered view, Member entry) {
        return readList(view).stream().map(ListDifference::dropNames).anyMatch(dropNames(entry)::equals);
    }

    /// A member publishes its name and client URLs at each start, so they differ for a moment in a healthy cluster.
    private static Member dropNames(Member entry) {
        return entry.withName("").withClientUrls(List.of()).withLabel(Optional.empty());
    }
}
