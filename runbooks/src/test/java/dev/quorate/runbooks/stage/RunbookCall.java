package dev.quorate.runbooks.stage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Target;
import dev.quorate.core.planning.ManualRepair;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.runner.PlanWalk;
import dev.quorate.runbooks.Runbooks;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A runbook's answer to a line of text in a hand-built scene.
public record RunbookCall(Runbook runbook, String line, Scene scene) {
    /// Returns the plan, or fails on a refusal.
    public Plan plan() {
        return switch (planned()) {
            case Plan plan -> plan;
            case Refusal refusal -> throw new AssertionError("no plan: " + refusal.text());
        };
    }

    /// Returns the refusal, or fails on a plan.
    public Refusal refusal() {
        return switch (planned()) {
            case Refusal refusal -> refusal;
            case Plan plan -> throw new AssertionError(line + " was planned: " + plan.title());
        };
    }

    /// Returns the refusal as a person gets it: with the plan's script, if the hosts are the obstacle.
    public Refusal refusalWithScript() {
        var refusal = refusal();
        return new ManualRepair(runbook, ask(), scene.state()).answer(refusal).orElse(refusal);
    }

    private Ask ask() {
        var words = new ArrayDeque<>(List.of(line.split(" ", -1)));
        var slots = new HashMap<String, Ask.Argument>();
        runbook.phrase().parts().forEach(part -> read(part, words, slots));
        return new Ask(runbook.name(), Scene.NAME, slots, Optional.of("its disk died"), "alice");
    }

    public Planned planned() {
        var planned = runbook.plan(ask(), scene.state());
        if (planned instanceof Refusal refusal) {
            assertNoCommandHidesInWords(refusal.remedy());
        }
        assertThat(PlanWalk.refuseIfItWouldHalt(planned, scene.state()))
                .as("the walk through the plan")
                .isSameAs(planned);
        return planned;
    }

    private static void read(Phrase.Part part, Deque<String> words, Map<String, Ask.Argument> slots) {
        switch (part) {
            case Phrase.Word _ -> words.remove();
            case Phrase.Slot slot -> slots.put(slot.name(), argument(slot, words.remove()));
            case Phrase.Clause(var word, var slot) -> {
                if (word.equals(words.peek())) {
                    words.remove();
                    slots.put(slot.name(), argument(slot, words.remove()));
                }
            }
        }
    }

    private static Ask.Argument argument(Phrase.Slot slot, String word) {
        return switch (slot.kind()) {
            case ADDRESS -> new Ask.ForAddress(new Address(word));
            case MEMBERS ->
                new Ask.ForMembers(
                        Arrays.stream(word.split(",", -1)).map(Target::new).toList());
            case NAME, SNAPSHOT, KEYS -> new Ask.ForName(word);
            case MEMBER, PERIOD, VALUE, CLUSTER, PLAN, RUN, COMMAND, REASON, VERSION, TIME, STEP ->
                new Ask.ForMember(new Target(word));
        };
    }

    /// The advisor would not check it.
    private static void assertNoCommandHidesInWords(Remedy remedy) {
        var grammar = new Grammar(Runbooks.all());
        var quoted = Stream.concat(
                        Stream.of(remedy.caution()),
                        remedy.cures().stream()
                                .flatMap(cure -> cure.spelledOut().stream())
                                .map(Cure::words))
                .flatMap(words -> Pattern.compile("`([^`]+)`").matcher(words).results())
                .map(found -> found.group(1));
        assertThat(quoted)
                .as(remedy.text())
                .noneMatch(text -> grammar.parse(text) instanceof ParsedCommand.PlanRequest);
    }
}
