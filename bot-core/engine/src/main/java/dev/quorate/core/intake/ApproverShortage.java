package dev.quorate.core.intake;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.approval.TerminalApproval;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.run.Place;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Why the configured people cannot approve somebody's plan. Such a plan is refused, so that nobody waits for it to
/// expire, and `quorate check` reports it beforehand.
///
/// - `lacksLogin`: there are enough approvers, but none for the terminal
public record ApproverShortage(Rule rule, String why, boolean lacksLogin) {

    /// The people who can speak in the rooms of a cluster, and the names of those with a login for the terminal.
    public record Speakers(ClusterName cluster, List<Person> all, List<String> withLogin) {
        /// The notifier has every configured chat, so one that is down never lowers the number of approvals.
        static Speakers of(Inventory cluster, People people, Notifier notifier) {
            var chats = cluster.rooms().stream()
                    .map(room -> new Place(room, "").chat())
                    .toList();
            return of(
                    cluster.name(),
                    people,
                    kind -> notifier.chatForAccounts(kind).stream().anyMatch(chat -> chats.contains(chat.chat())));
        }

        /// `hasRoom` says whether accounts of a kind, such as `unix`, have a room of the cluster.
        public static Speakers of(ClusterName cluster, People people, Predicate<String> hasRoom) {
            var all = listWithAccount(people, hasRoom);
            var withLogin = listWithAccount(people, TerminalApproval.ACCOUNT_KIND::equals);
            return new Speakers(
                    cluster, all, withLogin.stream().map(Person::name).toList());
        }

        /// Returns the rule for this plan, with the number of approvals that these people need for it.
        Rule fitRule(ApprovalPolicy policy, Plan plan) {
            return policy.ruleFor(plan).fitTo(plan.ask().asker(), all);
        }

        private static List<Person> listWithAccount(People people, Predicate<String> isKind) {
            return people.all().stream()
                    .filter(person -> people.accounts(person.name()).stream()
                            .map(People.Account::chat)
                            .anyMatch(isKind))
                    .toList();
        }
    }

    public static Optional<ApproverShortage> find(Rule written, String asker, Speakers speakers) {
        var rule = written.fitTo(asker, speakers.all());
        var names = rule.listApprovers(asker, speakers.all());
        if (names.size() < rule.approvals()) {
            var why =
                    "It needs " + Amounts.count(rule.approvals(), "approval") + " from " + rule.groupNames() + " (not "
                            + asker + "), and "
                            + (names.isEmpty() ? "nobody else" : "only " + Amounts.list(names))
                            + " in that group has an account for the rooms of " + speakers.cluster() + ".";
            return Optional.of(new ApproverShortage(rule, why, false));
        }
        if (rule.terminalApproval() && names.stream().noneMatch(speakers.withLogin()::contains)) {
            var why = "It needs an approval in the terminal, and nobody in " + rule.groupNames() + " but " + asker
                    + " has a login there.";
            return Optional.of(new ApproverShortage(rule, why, true));
        }
        return Optional.empty();
    }

    /// - `command`: the request as one would type it
    /// - `accountKind`: that of the asker's chat, where a colleague will most likely approve
    Refusal toRefusal(String command, String accountKind) {
        var colleague = accountKind.equals(TerminalApproval.ACCOUNT_KIND) || rule.terminalApproval()
                ? "LOGIN"
                : "NAME --accounts " + accountKind + ":ID";
        return new Refusal(
                RefusalCode.SECOND_PERSON_NEEDED,
                "I posted no plan, because too few people could approve it.",
                why,
                "To add a colleague, run `quorate init --add-person " + colleague
                        + "` and `quorate reload` on the bot's machine,"
                        + " and ask again. To see the plan and its commands, say `preview " + command + "`.");
    }
}
