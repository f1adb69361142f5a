package dev.quorate.core.history;

import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.HistoryBreak;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The stored form of a mark or a break: lines of words, each named by its first word. Lines of another name are
/// ignored, so that a later release can add some. Reading a damaged text throws a RuntimeException.
public record MarkText(String text) {
    private static final Pattern HEX = Pattern.compile("[0-9a-f]*+");

    /// `after` names the last events that had changed the cluster's history, in one word.
    public static MarkText of(HistoryMark mark, String after) {
        var lines = new ArrayList<String>();
        var evidence = mark.evidence();
        lines.add(line("after", after));
        lines.add(line("seen", words(mark.sighting())));
        lines.add(line("term", mark.term()));
        mark.servedBy().stream().map(MemberId::hex).sorted().forEach(id -> lines.add(line("member", id)));
        mark.unconfirmed().ifPresent(earlier -> lines.add(line("unconfirmed", words(earlier))));
        lines.add(line(
                "evidence",
                evidence.revision(),
                evidence.oldest().before(),
                evidence.oldest().isFull()));
        evidence.keys().forEach(key -> lines.add(format("key", key)));
        lines.add(line("whole-revisions", true));
        evidence.recent()
                .forEach((revision, keys) ->
                        keys.stream().sorted().forEach(key -> lines.add(line("recent", revision, key))));
        new TreeMap<>(evidence.oldest().created()).forEach((key, created) -> lines.add(line("oldest", key, created)));
        if (!mark.v2().equals(V2Store.OFF)) {
            lines.addAll(format(mark.v2()));
        }
        return new MarkText(String.join("", lines));
    }

    private static String format(String name, KeyVersion key) {
        return line(name, key.key(), key.created(), key.modified(), key.version(), key.checksum());
    }

    private static List<String> format(V2Store v2) {
        var lines = new ArrayList<>(
                List.of(line("v2", v2.presence(), v2.index(), v2.topLevel().isPresent(), v2.isOnlyStore())));
        new TreeMap<>(v2.topLevel().orElse(Map.of()))
                .forEach((created, name) -> lines.add(line("v2-key", created, name)));
        return lines;
    }

    private V2Store toV2Store(List<String> head) {
        var keys = all("v2-key").collect(Collectors.toMap(words -> number(words, 0), words -> number(words, 1)));
        return new V2Store(
                DataPresence.valueOf(head.getFirst()),
                number(head, 1),
                Boolean.parseBoolean(head.get(2)) ? Optional.of(keys) : Optional.empty(),
                Boolean.parseBoolean(head.get(3)));
    }

    public static MarkText of(LostHistory lost, String after) {
        return new MarkText(of(lost.mark(), after).text()
                + line("found", words(lost.found()))
                + line(
                        "break",
                        lost.latest(),
                        lost.sign(),
                        lost.fork().lastShared(),
                        lost.fork().firstLost(),
                        lost.fork().notBefore())
                + lost.holders().stream()
                        .map(id -> line("holder", id.hex()))
                        .sorted()
                        .collect(Collectors.joining()));
    }

    /// `run` takes the place of `after`.
    public static MarkText of(RunEvidence evidence, String run) {
        return new MarkText(of(evidence.mark(), run).text()
                + evidence.stable().keys().stream()
                        .map(key -> format("stable-key", key))
                        .collect(Collectors.joining())
                + line("log-term", evidence.logTerm())
                + line("missed", evidence.wasMissed())
                + line("location", evidence.location().replaceAll("\\R", " ")));
    }

    public RunEvidence toRunEvidence() {
        return new RunEvidence(
                toMark(),
                new StableKeys(toKeys("stable-key")),
                number(only("log-term"), 0),
                String.join(" ", only("location")),
                Boolean.parseBoolean(only("missed").getFirst()));
    }

    private static String line(Object... words) {
        return Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ", "", "\n"));
    }

    private static String words(Sighting seen) {
        return seen.cluster().hex() + " " + seen.revision() + " " + seen.index() + " " + seen.at();
    }

    public String readAfter() {
        return only("after").getFirst();
    }

    public HistoryMark toMark() {
        return new HistoryMark(
                toSighting(only("seen")),
                number(only("term"), 0),
                toMembers("member"),
                toEvidence(),
                all("unconfirmed").findFirst().map(MarkText::toSighting),
                all("v2").findFirst().map(this::toV2Store).orElse(V2Store.OFF));
    }

    private Set<MemberId> toMembers(String name) {
        return all(name)
                .map(words -> MemberId.parse(words.getFirst()).orElseThrow())
                .collect(Collectors.toSet());
    }

    private List<KeyVersion> toKeys(String name) {
        return all(name)
                .map(words -> new KeyVersion(
                        toKey(words.getFirst()),
                        number(words, 1),
                        number(words, 2),
                        number(words, 3),
                        number(words, 4)))
                .toList();
    }

    private KeyEvidence toEvidence() {
        var head = only("evidence");
        TreeMap<Long, Set<String>> recent = all("recent")
                .collect(Collectors.groupingBy(
                        words -> number(words, 0),
                        TreeMap::new,
                        Collectors.mapping(words -> toKey(words.get(1)), Collectors.toSet())));
        // Without `whole-revisions`, the last revision may lack keys. Only a break keeps it, to place the copies.
        if (all("whole-revisions").findAny().isEmpty() && all("break").findAny().isEmpty()) {
            recent.remove(number(head, 0));
        }
        var created =
                all("oldest").collect(Collectors.toMap(words -> toKey(words.getFirst()), words -> number(words, 1)));
        return new KeyEvidence(
                number(head, 0),
                toKeys("key"),
                recent,
                new OldestKeys(created, number(head, 1), Boolean.parseBoolean(head.get(2))));
    }

    /// Empty if the text is only a mark.
    public Optional<LostHistory> toLostHistory() {
        return all("break")
                .findFirst()
                .map(words -> new LostHistory(
                        toMark(),
                        toSighting(only("found")),
                        Instant.parse(words.getFirst()),
                        HistoryBreak.Sign.valueOf(words.get(1)),
                        new HistoryBreak.Fork(number(words, 2), number(words, 3), Instant.parse(words.get(4))),
                        toMembers("holder")));
    }

    private static Sighting toSighting(List<String> words) {
        var cluster = ClusterId.parse(words.getFirst()).orElseThrow();
        return new Sighting(cluster, number(words, 1), number(words, 2), Instant.parse(words.get(3)));
    }

    private static String toKey(String word) {
        if (word.isEmpty() || word.length() % 2 != 0 || !HEX.matcher(word).matches()) {
            throw new IllegalArgumentException("a key is not in hex");
        }
        return word;
    }

    private static long number(List<String> words, int at) {
        return Long.parseLong(words.get(at));
    }

    private List<String> only(String name) {
        return all(name).findFirst().orElseThrow();
    }

    private Stream<List<String>> all(String name) {
        var prefix = name + " ";
        return text.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> List.of(line.substring(prefix.length()).split(" ", -1)));
    }
}
