package dev.quorate.core.intake;

import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.approval.TerminalApproval;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.People;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.run.Place;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Refuses a plan that the configured people cannot approve, so that nobody waits for it to expire.
///
/// - `rooms`: those of the plan's cluster
record ApproverShortage(People people, Notifier notifier, List<String> rooms) {

    /// - `command`: the request as one would type it
    /// - `accountKind`: that of the asker's chat, where a colleague will most likely approve
    Optional<Refusal> findRefusal(Plan plan, Rule rule, String command, String accountKind) {
        var asker = plan.ask().asker();
        var approvers = people.all().stream()
                .filter(person -> rule.allows(person) && !person.name().equals(asker))
                .filter(person -> listAccountKinds(person).anyMatch(this::hasRoom))
                .toList();
        String why;
        var colleague = "LOGIN";
        if (approvers.size() < rule.approvals()) {
            var names = approvers.stream().map(Person::name).sorted().toList();
            why = "It needs " + Amounts.count(rule.approvals(), "approval") + " from " + rule.groupNames() + " (not "
                    + asker + "), and "
                    + (names.isEmpty() ? "nobody else" : "only " + Amounts.list(names))
                    + " in that group has an account for the rooms of "
                    + plan.ask().cluster() + ".";
            if (!accountKind.equals(TerminalApproval.ACCOUNT_KIND) && !rule.terminalApproval()) {
                colleague = "NAME --accounts " + accountKind + ":ID";
            }
        } else if (rule.terminalApproval()
                && approvers.stream()
                        .flatMap(this::listAccountKinds)
                        .noneMatch(TerminalApproval.ACCOUNT_KIND::equals)) {
            why = "It needs an approval in the terminal, and nobody in " + rule.groupNames() + " but " + asker
                    + " has a login there.";
        } else {
            return Optional.empty();
        }
        return Optional.of(new Refusal(
                RefusalCode.SECOND_PERSON_NEEDED,
                "I posted no plan, because too few people could approve it.",
                why,
                "To add a colleague, run `quorate init --add-person " + colleague
                        + "` and `quorate reload` on the bot's machine,"
                        + " and ask again. To see the plan and its commands, say `preview " + command + "`."));
    }

    private Stream<String> listAccountKinds(Person person) {
        return people.accounts(person.name()).stream().map(People.Account::chat);
    }

    private boolean hasRoom(String accountKind) {
        return notifier.chatForAccounts(accountKind).stream()
                .anyMatch(chat -> rooms.stream()
                        .anyMatch(room -> new Place(room, "").chat().equals(chat.chat())));
    }
}
