package dev.quorate.core.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.notice.Card;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks that no edit of a card takes a fact away.
public final class KeptCards {
    /// The room of Slack, Discord and Mattermost. The last two count their markup.
    public static final List<CardView.SizeLimits> CHATS = List.of(
            new CardView.SizeLimits(6_300, 2_799, Line::length),
            new CardView.SizeLimits(3_150, 3_150, KeptCards::measureMarkdown),
            new CardView.SizeLimits(12_000, 12_000, KeptCards::measureMarkdown));

    private static final String COMMAND = "systemctl start etcd2.service";

    private KeptCards() {}

    private static int measureMarkdown(Line line) {
        return line.length()
                + 4
                        * (int) line.spans().stream()
                                .filter(span -> span.style() != Line.Style.PLAIN)
                                .count();
    }

    /// Returns the card as it is posted, after one vote, and then in every later state, with long texts.
    public static List<Card> listStates(Plan plan) {
        var first = new Vote.Yes(
                "bob", "unix:bob", Scenes.digestOf(plan), Scenes.AT, Optional.of("sure ".repeat(40)), Optional.empty());
        var approved = List.of(first, Scenes.yes(plan, "carol"));
        var steps = plan.steps().size();
        var cards = new ArrayList<Card>();
        cards.add(card(plan, RunState.WAITING, Mark.forward(1), 0, List.of()));
        for (var state : List.of(RunState.WAITING, RunState.DENIED, RunState.EXPIRED, RunState.VOID)) {
            cards.add(card(plan, state, Mark.forward(1), 0, List.of(first)));
        }
        cards.add(card(
                plan, RunState.DENIED, Mark.forward(1), 0, List.of(first, Scenes.no(plan, "dave", "no ".repeat(400)))));
        cards.add(card(plan, RunState.DONE, Mark.forward(steps), steps, approved));
        for (var state :
                List.of(RunState.RUNNING, RunState.PAUSED, RunState.STOPPED, RunState.NEEDS_PERSON, RunState.FAILED)) {
            for (var step : IntStream.of(1, Math.min(2, steps), (steps + 1) / 2, steps)
                    .distinct()
                    .toArray()) {
                cards.add(card(plan, state, Mark.forward(step), step - 1, approved));
                cards.add(card(plan, state, Mark.back((step + 1) / 2), step, approved));
            }
        }
        return cards;
    }

    private static Card card(Plan plan, RunState state, Mark mark, int verified, List<Vote> votes) {
        var card = Scenes.waiting(plan, Scenes.TWO);
        var isHalted = state == RunState.STOPPED || state == RunState.NEEDS_PERSON;
        var abort = isHalted ? "`abort` undoes the steps. ".repeat(20) : "";
        var last = state == RunState.WAITING ? "" : ("Run `" + COMMAND + "`. ").repeat(40);
        return new Card(
                card.run(),
                card.request(),
                state,
                mark,
                verified,
                votes,
                last,
                card.updated(),
                card.evidenceAge(),
                card.via(),
                new Card.Now(Optional.of(new Quorum(2, 2)), false, abort, ""));
    }

    public static void assertKeepsItsFacts(Plan plan) {
        CHATS.forEach(limits -> assertKeepsItsFacts(plan, limits));
    }

    public static void assertKeepsItsFacts(Plan plan, CardView.SizeLimits limits) {
        var cards = listStates(plan);
        var posted = CardView.of(cards.getFirst(), limits);
        var voted = CardView.of(cards.get(1), limits);
        assertThat(listFacts(voted)).containsAll(listFacts(posted));
        for (var card : cards.subList(1, cards.size())) {
            var view = CardView.of(card, limits);
            var lines = Stream.concat(view.summaryLines().stream(), view.detailLines().stream())
                    .toList();
            var text = lines.stream().map(Line::toPlainText).collect(Collectors.joining("\n"));
            var name = CardHeadline.of(card) + " in " + limits.all();
            assertThat(text).as(name).contains(listFacts(voted));
            assertThat(view.showsAll()).as(name).isEqualTo(posted.showsAll());
            assertThat(lines.stream()
                            .mapToInt(line -> limits.length().applyAsInt(line) + 1)
                            .sum())
                    .as(name)
                    .isLessThanOrEqualTo(limits.all());
            assertThat(lines).as(name).allMatch(line -> limits.length().applyAsInt(line) <= limits.line());
            assertThat(text.replace(COMMAND, "")).as(name).doesNotContain("Run s");
        }
    }

    /// Returns every text and label of a waiting card, except for how to approve and the two labels that change.
    public static List<String> listFacts(CardView waiting) {
        var rows = Stream.concat(waiting.facts().stream(), waiting.details().stream())
                .filter(row -> !row.label().equals("Next"))
                .flatMap(row -> Stream.concat(
                        Stream.of(row.label()), row.parts().stream().map(Line::toPlainText)))
                .filter(text -> !List.of("", "Now", "After").contains(text));
        var missing = waiting.missing().map(line -> line.toPlainText().replace(" Read it before you approve.", ""));
        return Stream.concat(rows, missing.stream()).toList();
    }
}
