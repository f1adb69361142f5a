package dev.quorate.core.engine;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.DroppedFlags;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.command.CompletionItem;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.run.Progress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Suggests values while a user fills in a field. Uses only the configuration, the open runs and the latest
/// observation, so that typing never waits for an endpoint.
record Completion(Grammar grammar, Rooms rooms, Ledger recorder) {

    /// Returns candidates only from this room's clusters, or from the one that is filled in on the same form.
    List<CompletionItem> fitting(Phrase.Kind kind, String room, Optional<String> cluster, String typed) {
        var here = rooms.boundTo(room).stream()
                .filter(queue -> cluster.isEmpty()
                        || queue.name().value().equals(cluster.get().strip()))
                .toList();
        return switch (kind) {
            case MEMBER -> those(here.stream().flatMap(Completion::members), typed);
            case MEMBERS -> several(here, typed);
            case ADDRESS -> those(here.stream().flatMap(Completion::freeHosts), typed);
            case CLUSTER ->
                those(
                        rooms.boundTo(room).stream()
                                .map(queue -> CompletionItem.of(queue.name().value())),
                        typed);
            case PLAN, RUN -> those(here.stream().flatMap(this::runs), typed);
            case SNAPSHOT -> those(here.stream().flatMap(Completion::snapshots), typed);
            case COMMAND ->
                grammar.complete(typed).stream().map(CompletionItem::of).toList();
            case VERSION -> those(versions(), typed);
            case TIME -> those(Stream.of("30m", "2h", "8h", "off").map(CompletionItem::of), typed);
            case NAME, REASON -> List.of();
        };
    }

    /// Returns the versions whose changes are known.
    private static Stream<CompletionItem> versions() {
        return Arrays.stream(DroppedFlags.values()).map(DroppedFlags::since).map(CompletionItem::of);
    }

    private static List<CompletionItem> those(Stream<CompletionItem> all, String typed) {
        return all.distinct()
                .filter(completionItem -> completionItem.matches(typed))
                .toList();
    }

    /// Completes the word after the last comma. Lists are for members, and for hosts that are to join.
    private static List<CompletionItem> several(List<RunQueue> here, String typed) {
        var comma = typed.lastIndexOf(',');
        var before = typed.substring(0, comma + 1);
        return those(
                        Stream.concat(
                                here.stream().flatMap(Completion::members),
                                here.stream().flatMap(Completion::spares)),
                        typed.substring(comma + 1))
                .stream()
                .filter(completionItem -> !List.of(before.split(",", -1)).contains(completionItem.value()))
                .map(completionItem ->
                        new CompletionItem(before + completionItem.value(), before + completionItem.label()))
                .toList();
    }

    /// Names members by host, or by id if two share a host. Before the first observation it names the hosts of the
    /// endpoints.
    private static Stream<CompletionItem> members(RunQueue queue) {
        var members = queue.lastMembers();
        return members.isEmpty()
                ? queue.inventory().endpoints().stream()
                        .map(endpoint -> CompletionItem.of(endpoint.address().value()))
                : members.stream().map(member -> candidate(member, members));
    }

    private static CompletionItem candidate(Member member, List<Member> all) {
        var name = member.started() ? member.name() + ", " : "not started, ";
        return new CompletionItem(
                word(member, all), member.where() + " (" + name + member.id().hex() + ")");
    }

    static String word(Member member, List<Member> all) {
        return all.stream()
                                .filter(other -> other.where().equals(member.where()))
                                .count()
                        == 1
                ? member.where()
                : member.id().hex();
    }

    /// Lists hosts without a member first, because a user who is entering an address usually wants a new host.
    private static Stream<CompletionItem> freeHosts(RunQueue queue) {
        var hosts = queue.inventory().hosts();
        return Stream.concat(
                spares(queue),
                hosts.stream().filter(host -> !isFree(queue, host)).map(host -> CompletionItem.of(host.value())));
    }

    private static Stream<CompletionItem> spares(RunQueue queue) {
        return queue.inventory().hosts().stream()
                .filter(host -> isFree(queue, host))
                .map(host -> CompletionItem.of(host.value()));
    }

    private static boolean isFree(RunQueue queue, Address host) {
        return queue.lastMembers().stream().noneMatch(member -> member.isAt(host));
    }

    private Stream<CompletionItem> runs(RunQueue queue) {
        return recorder.open(queue.name()).stream().map(Completion::run);
    }

    private static CompletionItem run(Progress run) {
        var plan = run.plan();
        return new CompletionItem(
                plan.digest().brief(),
                plan.digest().brief() + ": " + plan.title() + ", " + run.state().word());
    }

    private static Stream<CompletionItem> snapshots(RunQueue queue) {
        return queue.cluster().etcd().snapshots().stream()
                .map(Snapshot::fileName)
                .map(CompletionItem::of);
    }
}
