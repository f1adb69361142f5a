package dev.quorate.core.command;

import dev.quorate.core.finding.Question;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Runbook;

/// One entry of the grammar: its syntax, its help text and its meaning.
record Command(Phrase phrase, String summary, Meaning meaning) {
    static final String QUESTIONS = "Questions";
    static final String PLANS = "Plans";
    static final String DECISIONS = "Votes and orders";

    /// What the words stand for, before the slots are filled.
    sealed interface Meaning {}

    record Asks(Runbook runbook) implements Meaning {}

    record Questions(ParsedCommand.Kind kind) implements Meaning {}

    record Inquires(Question question) implements Meaning {}

    record Orders(ParsedCommand.Order order) implements Meaning {}

    record Approves() implements Meaning {}

    record Denies() implements Meaning {}

    record Withdraws() implements Meaning {}

    record Rechecks() implements Meaning {}

    record Previews() implements Meaning {}

    record Quiets() implements Meaning {}

    record Acks() implements Meaning {}

    static Command of(String phrase, String summary, Meaning meaning) {
        return new Command(Phrase.of(phrase), summary, meaning);
    }

    String head() {
        return phrase.head();
    }

    /// Its heading in the help.
    String kind() {
        return switch (meaning) {
            case Questions _, Inquires _, Rechecks _ -> QUESTIONS;
            case Asks _, Previews _ -> PLANS;
            case Orders _, Approves _, Denies _, Withdraws _, Quiets _, Acks _ -> DECISIONS;
        };
    }

    /// Whether it is a vote or an order. `ack` only stands among them in the help.
    boolean decides() {
        return kind().equals(DECISIONS) && !(meaning instanceof Acks);
    }

    /// Whether it is a question about no particular plan.
    boolean isQuestion() {
        return meaning instanceof Questions || meaning instanceof Inquires;
    }

    boolean namesMember() {
        return phrase.parts().stream()
                .anyMatch(part -> part instanceof Phrase.Slot slot && slot.kind() == Phrase.Kind.MEMBER);
    }
}
