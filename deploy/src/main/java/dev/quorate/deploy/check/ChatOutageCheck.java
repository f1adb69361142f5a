package dev.quorate.deploy.check;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.run.Place;
import dev.quorate.core.text.Amounts;
import dev.quorate.deploy.config.Configuration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Checks whether a plan can still be asked for and approved while one chat service is down.
final class ChatOutageCheck {
    private static final int MAX_WARNINGS_PER_CHAT = 5;

    /// The risks whose plans could not be approved, and how to change that.
    private record Gap(List<String> risks, String advice) {}

    private ChatOutageCheck() {}

    static List<CheckLine> run(Configuration configuration) {
        return configuration.chats().services().stream()
                .flatMap(service -> checkWithout(service.name(), configuration).stream())
                .toList();
    }

    private static List<CheckLine> checkWithout(String chat, Configuration configuration) {
        var gaps = new LinkedHashMap<Gap, List<ClusterName>>();
        for (var cluster : configuration.inventories()) {
            var chats = new TreeSet<String>();
            cluster.rooms().forEach(room -> chats.add(new Place(room, "").chat()));
            if (chats.remove(chat)) {
                findGap(configuration, cluster, chats)
                        .ifPresent(gap -> gaps.computeIfAbsent(gap, _ -> new ArrayList<>())
                                .add(cluster.name()));
            }
        }
        var tooFew = chat + ": if this chat is down, too few people can ask for and approve ";
        var lines = new ArrayList<CheckLine>();
        var others = new ArrayList<ClusterName>();
        gaps.forEach((gap, clusters) -> {
            if (lines.size() < MAX_WARNINGS_PER_CHAT) {
                lines.add(CheckLine.warn(
                        tooFew + Amounts.list(gap.risks()) + " plans in " + PolicyCheck.listClusters(clusters),
                        gap.advice()));
            } else {
                others.addAll(clusters);
            }
        });
        if (!others.isEmpty()) {
            lines.add(CheckLine.warn(
                    tooFew + "plans in " + PolicyCheck.listClusters(others),
                    "fix the clusters above, and run the check again"));
        }
        return lines;
    }

    /// Whether one of those who are present can ask for a plan that the others approve. The whole team decides the
    /// number of approvals.
    private static boolean canApprove(List<Person> present, Rule rule, List<Person> team) {
        return present.stream()
                .map(Person::name)
                .anyMatch(asker -> rule.listApprovers(asker, present).size()
                        >= rule.fitTo(asker, team).approvals());
    }

    /// Leaves out a rule that all people together cannot meet, because [PolicyCheck] reports it.
    private static Optional<Gap> findGap(Configuration configuration, Inventory cluster, Set<String> otherChats) {
        var people = configuration.people();
        var accountKeys = otherChats.stream().map(PolicyCheck::toAccountKind).toList();
        var names = new HashSet<String>();
        accountKeys.forEach(key -> names.addAll(people.namesOn(key).values()));
        var left = people.all().stream()
                .filter(person -> names.contains(person.name()))
                .toList();
        var policy = configuration.policy().forCluster(cluster.name());
        var speakers = PolicyCheck.findSpeakers(configuration, cluster);
        var team = speakers.all();
        var risks = ApprovalPolicy.RISKS_WITH_RULE.stream()
                .filter(risk -> canApprove(people.all(), policy.ruleFor(risk), team)
                        && !canApprove(left, policy.ruleFor(risk), team))
                .toList();
        if (risks.isEmpty()) {
            return Optional.empty();
        }
        var rule = PolicyCheck.fitToSmallest(policy.ruleFor(risks.getLast()), List.of(speakers));
        var needed = "an asker and " + Amounts.count(rule.approvals(), "approver") + " from " + rule.groupNames();
        var advice = otherChats.isEmpty()
                ? "add the console or a second chat to `chats` and to the cluster's `rooms`, with accounts under"
                        + " `people` for "
                        + needed
                : "under `people`, give " + String.join(" or ", accountKeys) + " accounts to " + needed;
        return Optional.of(new Gap(risks.stream().map(Risk::word).toList(), advice));
    }
}
