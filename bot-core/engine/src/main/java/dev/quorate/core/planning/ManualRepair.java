package dev.quorate.core.planning;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.notice.DataLossText;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.runner.PlanWalk;
import dev.quorate.core.shell.BlankHostShell;
import dev.quorate.core.shell.SupposedHosts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/// Gives a person the plan's script where the bot cannot work on the hosts: it has no login, something else than a
/// unit runs etcd, members share a host, or a unit's settings cannot be changed. The runbook plans again, for
/// [SupposedHosts].
public record ManualRepair(Runbook runbook, Ask ask, ClusterState seen) {

    /// Refusals that rest on the request and on what the members say. Others may quote what was only supposed.
    private static final Set<RefusalCode> ABOUT_CLUSTER = Set.of(
            RefusalCode.UNKNOWN_MEMBER,
            RefusalCode.AMBIGUOUS,
            RefusalCode.INVALID_ARGUMENT,
            RefusalCode.MEMBER_RUNNING,
            RefusalCode.NO_QUORUM,
            RefusalCode.QUORUM_AT_RISK,
            RefusalCode.CLUSTER_UNREACHABLE,
            RefusalCode.DATA_AT_RISK,
            RefusalCode.DATA_DIFFERS,
            RefusalCode.UNSUPPORTED_VERSION);

    /// Returns the refusal with the script, or another refusal that would hold on any host. Empty if `refusal` stands
    /// as it is.
    public Optional<Refusal> answer(Refusal refusal) {
        var why = explainObstacle(refusal);
        if (why.isEmpty() || !runbook.touchesMembers() || seen.hosts().stream().anyMatch(this::isUnsafe)) {
            return Optional.empty();
        }
        var hosts = new SupposedHosts(ask, seen);
        var others = new HashSet<Refusal>();
        for (var supposed : hosts.listObservations()) {
            var walked = PlanWalk.refuseIfItWouldHalt(runbook.plan(ask, supposed), supposed);
            var planned = ClusterIdGuard.refuseIfForeign(walked, seen);
            // That guard has judged the real hosts.
            if (!planned.equals(walked) && planned instanceof Refusal foreign) {
                return Optional.of(foreign);
            }
            switch (planned) {
                case Plan plan -> {
                    var script = BlankHostShell.write(plan, StoredJson.digestOfNew(plan), hosts, supposed);
                    return script.isEmpty()
                            ? Optional.empty()
                            : Optional.of(new Refusal(
                                    refusal.code(), refusal.what(), why.get(), toRemedy(refusal, plan, script)));
                }
                case Refusal found -> others.add(found);
            }
        }
        // A refusal that differs with what was supposed says nothing about this cluster.
        return others.stream()
                .filter(found -> others.size() == 1 && ABOUT_CLUSTER.contains(found.code()))
                .findFirst();
    }

    static boolean hasWayForBot(Refusal refusal) {
        var remedy = refusal.remedy();
        return refusal.code() == RefusalCode.UNSUPPORTED_INSTALLATION
                && (remedy.use() == Remedy.Use.BEFORE_ASKING_AGAIN
                        || !remedy.commands().isEmpty());
    }

    /// A container that is down leaves no trace of what runs it. A runbook then finds neither a unit nor data.
    private Optional<String> explainObstacle(Refusal refusal) {
        var hasNoUnit = seen.hosts().stream().anyMatch(host -> host.seen().isPresent())
                && seen.hosts().stream().allMatch(host -> host.unit().isEmpty());
        var code = refusal.code();
        if (code == RefusalCode.UNSUPPORTED_INSTALLATION) {
            return Optional.of(refusal.why());
        }
        if (code == RefusalCode.NOT_CONFIGURED && seen.hosts().stream().anyMatch(SupposedHosts::hasNoLogin)) {
            return Optional.of("This cluster has no `ssh` in my configuration, so I cannot see or change its hosts.");
        }
        return hasNoUnit && (code == RefusalCode.HOST_NOT_READY || code == RefusalCode.DATA_UNUSABLE)
                ? Optional.of("No systemd unit runs etcd on its hosts, so I cannot stop or start it.")
                : Optional.empty();
    }

    /// A pod has a script of its own. The data of a container without a mount may be deleted at its stop, and a
    /// separate log would stay behind when the data is moved. A container that is just starting shows
    /// no mount either, so for one that does not answer, the script checks that itself.
    private boolean isUnsafe(HostView host) {
        var showsMounts =
                host.unit().isPresent() || seen.findAnswerAt(host.address()).isPresent();
        return host.pod().isPresent()
                || (showsMounts && host.dataFolder().filter(String::isEmpty).isPresent())
                || host.unit().flatMap(HostView.UnitFacts::walDirectory).isPresent();
    }

    /// A way on which the bot does the work stays first.
    private Remedy toRemedy(Refusal refusal, Plan plan, List<Cure> script) {
        var own = refusal.remedy();
        var cures = new ArrayList<Cure>();
        if (hasWayForBot(refusal)) {
            cures.addAll(own.followedBy(List.of()).cures());
        }
        var words = new StringJoiner(" ");
        words.add((cures.isEmpty() ? "You can" : "Or") + " run my plan yourself, with the script below.");
        Optional.of(describeRisks(plan)).filter(risks -> !risks.isEmpty()).ifPresent(words::add);
        if (plan.survivor().isPresent() && plan.hostsBySplitSide().isEmpty()) {
            words.add("If most members still have their data, start them or repair the network instead.");
        }
        plan.remarks().ofKind(Remark.Kind.AFTERWARDS).forEach(remark -> words.add(remark.text()));
        cures.add(new Cure.ByHand(
                words.add("Nobody approves it, so show it to somebody first.").toString()));
        cures.addAll(script);
        return Remedy.of(cures).withCaution(own.caution()).asScriptOfPlan();
    }

    /// Returns the warnings of the card, for a script. That cannot commit the write-ahead log.
    static String describeRisks(Plan plan) {
        var steps = plan.steps().stream()
                .filter(step -> step.action().as(Action.CommitLog.class).isEmpty());
        var remarks = plan.remarks().all().stream().filter(one -> one.kind() != Remark.Kind.KEEPS_ALL_WRITES);
        var byHand = plan.withSteps(steps.toList()).withRemarks(new Remarks(remarks.toList()));

        var words = new StringJoiner(" ");
        new DataLossText(byHand).describePlanned().ifPresent(words::add);
        if (byHand.steps().size() < plan.steps().size()) {
            words.add("Only I can keep the end of the write-ahead log, because no tool of etcd does.");
        }
        byHand.remarks().all().stream().filter(Remark::isWarning).forEach(warning -> words.add(warning.words()));
        return words.toString();
    }
}
