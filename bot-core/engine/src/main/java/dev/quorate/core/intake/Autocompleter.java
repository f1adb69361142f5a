package dev.quorate.core.intake;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.DroppedFlags;
import dev.quorate.core.command.CompletionItem;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.MomentWords;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.runner.RunQueue;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Suggests values while a user fills in a field. Uses only the configuration, the open runs and the latest
/// observation, so that typing never waits for an endpoint.
public record Autocompleter(Grammar grammar, RoomDirectory rooms, RunRecorder recorder) {

    /// Returns candidates only from this room's clusters, or from the one that is filled in on the same form.
    public List<CompletionItem> suggest(Phrase.Kind kind, String room, Optional<String> cluster, String typed) {
        var roomQueues = rooms.queuesInRoom(room).stream()
                .filter(queue -> cluster.isEmpty()
                        || queue.name().value().equals(cluster.get().strip()))
                .toList();
        return switch (kind) {
            case MEMBER -> filterByTyped(roomQueues.stream().flatMap(Autocompleter::memberCandidates), typed);
            case MEMBERS -> completeCommaList(roomQueues, typed);
            case ADDRESS -> filterByTyped(roomQueues.stream().flatMap(Autocompleter::hostCandidates), typed);
            case CLUSTER ->
                filterByTyped(
                        rooms.queuesInRoom(room).stream()
                                .map(queue -> CompletionItem.of(queue.name().value())),
                        typed);
            case PLAN, RUN -> filterByTyped(roomQueues.stream().flatMap(this::openRuns), typed);
            case SNAPSHOT -> completeSource(roomQueues, typed);
            case COMMAND ->
                grammar.complete(typed).stream().map(CompletionItem::of).toList();
            case VERSION -> filterByTyped(knownVersions(), typed);
            case TIME -> filterByTyped(Stream.of("30m", "2h", "8h", "off").map(CompletionItem::of), typed);
            case NAME, REASON, STEP, PERIOD, KEYS, VALUE -> List.of();
        };
    }

    /// A moment comes first. Otherwise Enter would choose a snapshot whose name has the same digits.
    private static List<CompletionItem> completeSource(List<RunQueue> roomQueues, String typed) {
        var moment = MomentWords.toWord(typed)
                .map(word -> new CompletionItem(
                        word,
                        word.matches("\\d+") ? "revision " + word : word + (word.matches(".*:[\\d.]+") ? " UTC" : "")));
        var files = filterByTyped(roomQueues.stream().flatMap(Autocompleter::snapshotCandidates), typed);
        return Stream.concat(moment.stream(), files.stream()).toList();
    }

    /// Returns the versions whose changes are known.
    private static Stream<CompletionItem> knownVersions() {
        return Arrays.stream(DroppedFlags.values()).map(DroppedFlags::since).map(CompletionItem::of);
    }

    private static List<CompletionItem> filterByTyped(Stream<CompletionItem> all, String typed) {
        return all.distinct().filter(item -> item.matches(typed)).toList();
    }

    /// Completes the word after the last comma. Lists are for members, and for hosts that are to join.
    private static List<CompletionItem> completeCommaList(List<RunQueue> roomQueues, String typed) {
        var comma = typed.lastIndexOf(',');
        var before = typed.substring(0, comma + 1);
        var members = roomQueues.stream().flatMap(Autocompleter::memberCandidates);
        var spares = roomQueues.stream().flatMap(Autocompleter::spareHosts);
        return filterByTyped(Stream.concat(members, spares), typed.substring(comma + 1)).stream()
                .filter(item -> !List.of(before.split(",", -1)).contains(item.value()))
                .map(item -> new CompletionItem(before + item.value(), before + item.label()))
                .toList();
    }

    /// Names members by host, or by id if two share a host. Before the first observation it names the hosts of the
    /// endpoints.
    private static Stream<CompletionItem> memberCandidates(RunQueue queue) {
        var members = queue.lastMembers();
        var names = PodNames.of(queue.inventory());
        var all = members.isEmpty()
                ? queue.inventory().endpoints().stream().map(endpoint -> CompletionItem.of(endpoint.brief()))
                : members.stream().map(member -> toCandidate(member, members));
        return all.map(item -> new CompletionItem(names.shorten(item.value()), names.shorten(item.label())));
    }

    private static CompletionItem toCandidate(Member member, List<Member> all) {
        var name = member.started() ? member.name() + ", " : "not started, ";
        return new CompletionItem(
                memberLabel(member, all),
                member.where() + " (" + name + member.id().hex() + ")");
    }

    static String memberLabel(Member member, List<Member> all) {
        var onSameHost = all.stream().filter(other -> other.where().equals(member.where()));
        return onSameHost.count() == 1 ? member.where() : member.id().hex();
    }

    /// Lists hosts without a member first, because a user who is entering an address usually wants a new host.
    private static Stream<CompletionItem> hostCandidates(RunQueue queue) {
        var hosts = queue.inventory().hosts();
        return Stream.concat(
                spareHosts(queue),
                hosts.stream()
                        .filter(host -> !hostsNoMember(queue, host))
                        .map(host -> CompletionItem.of(host.value())));
    }

    private static Stream<CompletionItem> spareHosts(RunQueue queue) {
        return queue.inventory().hosts().stream()
                .filter(host -> hostsNoMember(queue, host))
                .map(host -> CompletionItem.of(host.value()));
    }

    private static boolean hostsNoMember(RunQueue queue, Address host) {
        return queue.lastMembers().stream().noneMatch(member -> member.isAt(host));
    }

    private Stream<CompletionItem> openRuns(RunQueue queue) {
        return recorder.openRuns(queue.name()).stream().map(Autocompleter::toCandidate);
    }

    private static CompletionItem toCandidate(RunProgress run) {
        var brief = run.digest().brief();
        return new CompletionItem(
                brief, brief + ": " + run.plan().title() + ", " + run.state().label());
    }

    private static Stream<CompletionItem> snapshotCandidates(RunQueue queue) {
        return queue.cluster().etcd().listSnapshots().stream()
                .map(Snapshot::fileName)
                .map(CompletionItem::of);
    }
}
