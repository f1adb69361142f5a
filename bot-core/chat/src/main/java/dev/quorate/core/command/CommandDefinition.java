package dev.quorate.core.command;

import dev.quorate.core.finding.Question;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Runbook;
import java.util.Set;

/// One entry of the grammar: its syntax, its help text and its meaning.
record CommandDefinition(Phrase phrase, String summary, Meaning meaning) {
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

    record Explain(Topic topic) implements Meaning {}

    record Preview() implements Meaning {}

    record Quiet() implements Meaning {}

    record Ack() implements Meaning {}

    static CommandDefinition of(String phrase, String summary, Meaning meaning) {
        return new CommandDefinition(Phrase.of(phrase), summary, meaning);
    }

    String leadingWords() {
        return phrase.head();
    }

    /// The first word of its name.
    String verb() {
        return leadingWords().split(" ", 2)[0];
    }

    /// Its heading in the help.
    String helpHeading() {
        return CommandExamples.of(this).subject();
    }

    /// Whether it is a vote or an order.
    boolean isDecision() {
        return switch (meaning) {
            case RunControl _, Approve _, Deny _, Withdraw _, Quiet _ -> true;
            case BotQuestion _, ClusterQuestion _, Explain _, Recheck _, PlanRequest _, Preview _, Ack _ -> false;
        };
    }

    boolean isPlan() {
        return meaning instanceof PlanRequest;
    }

    /// Whether it is a question about no particular plan.
    boolean isQuestion() {
        return meaning instanceof BotQuestion || meaning instanceof ClusterQuestion || meaning instanceof Explain;
    }

    boolean namesMember() {
        return phrase.parts().stream()
                .anyMatch(part -> part instanceof Phrase.Slot slot
                        && Set.of(Phrase.Kind.MEMBER, Phrase.Kind.MEMBERS, Phrase.Kind.ADDRESS)
                                .contains(slot.kind()));
    }
}
