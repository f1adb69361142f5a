package dev.quorate.deploy.config;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.approval.TerminalApproval;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.text.Amounts;
import dev.quorate.deploy.yaml.ConfigErrors;
import dev.quorate.deploy.yaml.YamlField;
import dev.quorate.deploy.yaml.YamlSection;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Reads `policy`: for each risk, the overrides of the default rule, and then each cluster's overrides of that. In
/// a rule that applies, no group may be empty and there must be enough approvers. So a rule that nobody can satisfy
/// is found here and not during an incident.
record PolicySection(YamlField root, Supplier<ConfiguredPeople> people) {
    private static final List<String> KEYS =
            List.of("approvals", "from", "expires", "reason", "type-cluster-name", "terminal-approval");
    private static final int MAX_APPROVALS = 9;
    private static final Duration MIN_EXPIRY = Duration.ofSeconds(1);
    private static final Duration MAX_EXPIRY = Duration.ofHours(24);

    /// `clusters` already has the defaults in each cluster.
    ApprovalPolicy read(Optional<YamlField> policy, Supplier<YamlField> clusters) {
        var written = readOverrides(policy);
        var common = applyOverrides(ApprovalPolicy.defaults(), written);
        var own = new HashMap<ClusterName, ApprovalPolicy>();
        var sections = clusters.get().asSection("one key for each cluster").values();
        ConfigErrors.readEach(sections.entrySet(), cluster -> {
            if (ClustersSection.isValidName(cluster.getKey())) {
                var overrides = readOverrides(cluster.getValue().find("policy"));
                var rules = extendDemands(applyOverrides(common, overrides));
                ConfigErrors.readEach(ApprovalPolicy.RISKS_WITH_RULE, risk -> {
                    var field = overrides.getOrDefault(risk, written.getOrDefault(risk, root));
                    refuseEmptyGroups(risk, rules.ruleFor(risk), field);
                    if (rules.ruleFor(risk).terminalApproval()) {
                        requireTerminal(risk, rules.ruleFor(risk), cluster.getValue(), field);
                    }
                });
                if (!rules.equals(extendDemands(common))) {
                    own.put(new ClusterName(cluster.getKey()), rules);
                }
            }
        });
        return new ApprovalPolicy(extendDemands(common).rules(), own);
    }

    private static Map<Risk, YamlField> readOverrides(Optional<YamlField> policy) {
        var written = new EnumMap<Risk, YamlField>(Risk.class);
        policy.map(field -> field.asSection(
                        ApprovalPolicy.RISKS_WITH_RULE.stream().map(Risk::word).toList()))
                .ifPresent(section -> ApprovalPolicy.RISKS_WITH_RULE.forEach(
                        risk -> section.find(risk.word()).ifPresent(field -> written.put(risk, field))));
        return written;
    }

    private static ApprovalPolicy applyOverrides(ApprovalPolicy standard, Map<Risk, YamlField> written) {
        var rules = new EnumMap<>(standard.rules());
        ConfigErrors.readEach(written.entrySet(), one -> {
            var rule = standard.ruleFor(one.getKey());
            rules.put(one.getKey(), applyOverrides(rule, one.getValue().asSection(KEYS)));
        });
        return new ApprovalPolicy(rules, Map.of());
    }

    /// A demand for the terminal also holds for the riskier plans, and a demand for several approvals keeps a small
    /// team from lowering theirs. Otherwise people could restore a whole cluster who may not remove one member.
    private static ApprovalPolicy extendDemands(ApprovalPolicy policy) {
        var rules = new EnumMap<Risk, Rule>(Risk.class);
        var isDemanded = false;
        var milderNeedsSeveral = false;
        for (var risk : ApprovalPolicy.RISKS_WITH_RULE) {
            var rule = policy.ruleFor(risk);
            isDemanded |= rule.terminalApproval();
            rules.put(
                    risk,
                    new Rule(
                            rule.approvals(),
                            rule.from(),
                            rule.expires(),
                            rule.reason(),
                            rule.typeClusterName(),
                            isDemanded,
                            rule.fitsTeam() && !milderNeedsSeveral));
            milderNeedsSeveral |= rule.approvals() > 1;
        }
        return new ApprovalPolicy(rules, Map.of());
    }

    private static Rule applyOverrides(Rule standard, YamlSection section) {
        return new Rule(
                section.read("approvals", field -> field.asInt(1, MAX_APPROVALS), standard.approvals()),
                section.read("from", field -> Set.copyOf(field.asTexts("[etcd-oncall]")), standard.from()),
                section.read("expires", PolicySection::readExpiry, standard.expires()),
                section.read("reason", PolicySection::readReasonRequired, standard.reason()),
                section.read("type-cluster-name", YamlField::asBoolean, standard.typeClusterName()),
                section.read("terminal-approval", YamlField::asBoolean, standard.terminalApproval()),
                standard.fitsTeam() && section.find("approvals").isEmpty());
    }

    private static Duration readExpiry(YamlField field) {
        return field.asDuration(MIN_EXPIRY, MAX_EXPIRY, "a time such as 30s, 15m or 1h, at most 24h");
    }

    private static boolean readReasonRequired(YamlField field) {
        return switch (field.asText("required or optional").toLowerCase(Locale.ROOT)) {
            case "required" -> true;
            case "optional" -> false;
            default -> throw field.error("unknown value; write required or optional");
        };
    }

    private void refuseEmptyGroups(Risk risk, Rule rule, YamlField field) {
        var groups = rule.from().stream().sorted().toList();
        for (var group : groups) {
            if (people.get().countInGroups(Set.of(group)) == 0) {
                throw field.error(nameDefaultRule(risk, field) + "nobody is in the group " + group
                        + ", so nobody could approve; write groups: [" + group
                        + "] for the people who may approve, or name another group here");
            }
        }
        var allowed = people.get().countInGroups(rule.from());
        var isWritten = !field.keyPath().isEmpty();
        if (isWritten && !rule.fitsTeam() && rule.approvals() > allowed) {
            throw field.error("needs " + rule.approvals() + " approvals from "
                    + String.join(", ", groups) + ", which has only "
                    + Amounts.count(allowed, "person", "people")
                    + "; add people to the group, or require fewer approvals");
        }
    }

    private void requireTerminal(Risk risk, Rule rule, YamlField cluster, YamlField field) {
        var rooms = cluster.find("rooms");
        if (rooms.isPresent()
                && rooms.get().asTexts("[\"console:ops\"]").stream().noneMatch(room -> room.startsWith("console:"))) {
            throw rooms.get().error("terminal-approval needs a room in the terminal; add \"console:ops\" to this list");
        }
        var configured = people.get();
        var withLogin = configured.namesOn(TerminalApproval.ACCOUNT_KIND).values();
        if (configured.all().stream().filter(rule::allows).map(Person::name).noneMatch(withLogin::contains)) {
            throw field.error(nameDefaultRule(risk, field)
                    + "terminal-approval needs an approver with a login; write unix: LOGIN for somebody in "
                    + rule.groupNames());
        }
    }

    /// Names the rule if the default applies, because there is no line in the file to point to.
    private static String nameDefaultRule(Risk risk, YamlField field) {
        return field.keyPath().isEmpty() ? "policy." + risk.word() + " (the default): " : "";
    }
}
