package dev.quorate.core.command;

import dev.quorate.core.finding.Question;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Runbook;

/// One entry of the grammar: its syntax, its help text and its meaning.
record CommandDefinition(Phrase phrase, String summary, Meaning meaning) {
    static final String QUESTIONS_HEADING = "Questions";
    static final String PLANS_HEADING = "Plans";
    static final String DECISIONS_HEADING = "Votes and orders";

    /// What the words stand for, before the slots are filled.
    sealed interface Meaning {}

    record PlanRequest(Runbook runbook) implements Meaning {}

    record BotQuestion(ParsedCommand.QuestionKind kind) implements Meaning {}

    record ClusterQuestion(Question question) implements Meaning {}

    record RunControl(ParsedCommand.RunAction order) implements Meaning {}

    record Approve() implements Meaning {}

    record Deny() implements Meaning {}

    record Withdraw() implements Meaning {}

    record Recheck() implements Meaning {}

    record Explain() implements Meaning {}

    record Preview() implements Meaning {}

    record Quiet() implements Meaning {}

    record Ack() implements Meaning {}

    static CommandDefinition of(String phrase, String summary, Meaning meaning) {
        return new CommandDefinition(Phrase.of(phrase), summary, meaning);
    }

    String leadingWords() {
        return phrase.head();
    }

    /// Its heading in the help.
    String helpHeading() {
        return switch (meaning) {
            case BotQuestion _, ClusterQuestion _, Explain _, Recheck _ -> QUESTIONS_HEADING;
            case PlanRequest _, Preview _ -> PLANS_HEADING;
            case RunControl _, Approve _, Deny _, Withdraw _, Quiet _, Ack _ -> DECISIONS_HEADING;
        };
    }

    /// Whether it is a vote or an order. `ack` only stands among them in the help.
    boolean isDecision() {
        return helpHeading().equals(DECISIONS_HEADING) && !(meaning instanceof Ack);
    }

    /// Whether it is a question about no particular plan.
    boolean isQuestion() {
        return meaning instanceof BotQuestion || meaning instanceof ClusterQuestion || meaning instanceof Explain;
    }

    boolean namesMember() {
        return phrase.parts().stream()
                .anyMatch(part -> part instanceof Phrase.Slot slot && slot.kind() == Phrase.Kind.MEMBER);
    }
}
