package dev.quorate.core.command;

import dev.quorate.core.plan.Phrase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes out a command with the hosts, the time and the version that a message names.
record SlotFiller(Sentence sentence) {
    private static final String DEFAULT_TIME = "1h";

    /// The default must not pass for `until 18:00`.
    private static final String OTHER_TIMES = "until|till?|tonight|overnight|tomorrow|night|weekend";

    /// A host that the leadership or a member should leave is not where it should go.
    private static final Set<String> LEAVING = Set.of("from", "off", "away");

    private static final Set<String> HELPING = Set.of("with", "by", "from");

    /// In `node1 is fine, replace the dead member`, the named host is not meant.
    private static final String OTHER_HOST = "others?|another|rest|@\\d+ (?:is )?(?:state|leader)";

    /// - `text`: only the command's leading words, unless it `isComplete`
    /// - `usesAllHosts`: false if the clause names more hosts than the command takes
    record Filled(String text, boolean isComplete, boolean usesAllHosts) {}

    Filled fill(CommandRanker.Match match) {
        var command = match.command();
        var hosts = findHosts(match);
        var words = new ArrayList<String>();
        for (var part : command.phrase().parts()) {
            var word = switch (part) {
                case Phrase.Word(var text) -> Optional.of(text);
                case Phrase.Slot slot -> takeValue(slot.kind(), hosts, match.clause());
                case Phrase.Clause(var text, var slot) ->
                    match.clause().contains(text)
                            ? takeValue(slot.kind(), hosts, List.of()).map(value -> text + " " + value)
                            : Optional.<String>empty();
            };
            if (word.isEmpty() && part instanceof Phrase.Slot slot && !slot.optional()) {
                return new Filled(command.leadingWords(), false, true);
            }
            word.ifPresent(words::add);
        }
        return new Filled(String.join(" ", words), true, hosts.isEmpty() || !command.namesMember());
    }

    /// In `node2 is dead, replace it` the verb is about the host of the other clause.
    private Deque<String> findHosts(CommandRanker.Match match) {
        var clause = match.clause();
        var wantsDestination = match.command().leadingWords().endsWith(" to");
        if (wantsDestination && clause.stream().anyMatch(LEAVING::contains)) {
            clause = clause.stream().dropWhile(word -> !word.equals("to")).toList();
        }
        // In `replace the dead member with node4` and `rebuild it from node1`, the member is not named.
        var beginsWithHelper =
                clause.stream().takeWhile(word -> !Sentence.isHost(word)).anyMatch(HELPING::contains);
        if (beginsWithHelper
                && match.command().isPlan()
                && !match.command().leadingWords().endsWith(" from")) {
            return new ArrayDeque<>();
        }
        var hosts = clause.stream()
                .filter(Sentence::isHost)
                .distinct()
                .map(word -> sentence.hosts()
                        .get(Integer.parseInt(word.substring(1)))
                        .word())
                .collect(Collectors.toCollection(ArrayDeque::new));
        if (hosts.isEmpty() && !wantsDestination && !sentence.hasTerm(OTHER_HOST)) {
            sentence.hosts().forEach(host -> hosts.add(host.word()));
        }
        return hosts;
    }

    private Optional<String> takeValue(Phrase.Kind kind, Deque<String> hosts, List<String> clause) {
        return switch (kind) {
            case MEMBER, ADDRESS -> Optional.ofNullable(hosts.poll());
            case NAME -> hosts.size() == 2 ? Optional.of(hosts.remove()) : Optional.empty();
            case MEMBERS -> {
                var count = clause.contains("with") ? hosts.size() / 2 : hosts.size();
                var taken = Stream.generate(hosts::remove).limit(count).toList();
                yield taken.isEmpty() ? Optional.empty() : Optional.of(String.join(",", taken));
            }
            case TIME ->
                DurationParser.findFirst(String.join(" ", sentence.typed()))
                        .or(() -> Optional.of(DEFAULT_TIME).filter(_ -> !sentence.hasTerm(OTHER_TIMES)));
            case VERSION ->
                clause.reversed().stream().filter(Sentence::isVersion).findFirst();
            case SNAPSHOT, CLUSTER, PLAN, RUN, COMMAND, REASON, STEP, PERIOD, KEYS, VALUE -> Optional.empty();
        };
    }
}
