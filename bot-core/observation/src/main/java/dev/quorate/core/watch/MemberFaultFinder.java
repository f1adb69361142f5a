package dev.quorate.core.watch;

import com.google.common.collect.Comparators;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.watch.polling.FaultKeys;
import dev.quorate.core.watch.polling.PollResult;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Finds the outages, the losses of data and the members that are down in a poll, and how long each must last. A
/// member that takes no new client counts as down. What the current step of a plan explains is no fault.
record MemberFaultFinder(PollResult poll, CallRules rules) {

    private static final Duration DEFRAG_GRACE = Duration.ofMinutes(10);
    /// Time for the people who asked for a plan to answer its halt.
    private static final Duration HALT_GRACE = Duration.ofMinutes(5);
    /// The other clusters are observed a little later, and their deadlines must pass too.
    private static final Duration OTHER_CLUSTERS_GRACE = Duration.ofSeconds(5);

    /// During a repair the cluster can look whole with a member less, so nothing is over before the run is.
    Optional<ActiveFault> find() {
        if (PollResult.areAllHealthy(poll.seen())
                && poll.unavailableHosts().isEmpty()
                && poll.seen().exam().underWay().isEmpty()
                && poll.losses().isEmpty()) {
            return Optional.empty();
        }
        var marks = new TreeMap<String, Duration>();
        poll.losses().forEach(loss -> marks.put(loss, Duration.ZERO));
        var failed = Set.<String>of();
        if (hasClearHealth() || !poll.planned().outage()) {
            findOutage().ifPresent(outage -> marks.put(outage, outageGracePeriod(outage)));
            failed = findFailedHosts();
        }
        var hasMargin = hasMargin();
        failed.forEach(host -> addMember(marks, host, hasMargin));
        var isLeftDown = hasClearHealth()
                && !poll.planned().isExecuting()
                && !(poll.planned().down().isEmpty()
                        && Collections.disjoint(rules.quietHosts(), poll.unavailableHosts()));
        return Optional.of(
                new ActiveFault(marks, this::mayFaultPersist, changeSignature(), urgencyOf(marks), isLeftDown));
    }

    /// The keys for a cluster with a margin are there without one too, so that their times run on.
    private void addMember(Map<String, Duration> marks, String host, boolean hasMargin) {
        if (poll.planned().down().contains(host)) {
            marks.put(
                    FaultKeys.HALTED + host, hasMargin ? Comparators.max(HALT_GRACE, rules.memberDown()) : HALT_GRACE);
            return;
        }
        var grace = gracePeriod(host);
        marks.put(FaultKeys.AWAY + host, grace);
        marks.put(FaultKeys.OVERDUE + host, Comparators.max(grace, rules.memberDown()));
        if (!hasMargin) {
            marks.put(host, grace);
        }
    }

    /// Whether one more voter can fail, and a majority would still serve and take new clients.
    private boolean hasMargin() {
        if (!(ClusterHealth.of(poll.seen()) instanceof ClusterHealth.Clear clear)) {
            return false;
        }
        var closed = new ClientAccess(poll.seen()).unreachableVoters(clear);
        var usable = clear.healthyVoters().stream()
                .filter(voter -> !closed.contains(voter))
                .count();
        return 2 * (usable - 1) > clear.voters().size();
    }

    private boolean hasClearHealth() {
        return ClusterHealth.of(poll.seen()) instanceof ClusterHealth.Clear;
    }

    private Urgency urgencyOf(Map<String, Duration> marks) {
        if (marks.keySet().stream().anyMatch(FaultKeys::isOutageOrLoss)) {
            return Urgency.OUTAGE;
        }
        var isMild = marks.keySet().stream()
                .allMatch(key -> !key.startsWith(FaultKeys.HALTED) && isJoining(FaultKeys.hostOf(key)));
        return isMild ? Urgency.WARNING : Urgency.CRITICAL;
    }

    private Optional<String> findOutage() {
        if (hasClearHealth()) {
            return Optional.of(FaultKeys.NO_NEW_CLIENTS)
                    .filter(_ -> !poll.planned().outage() && new ClientAccess(poll.seen()).isOutage());
        }
        if (poll.isHiddenBySlowBot()) {
            return Optional.empty();
        }
        if (poll.isSilent() && !isMajorityDefragging()) {
            return Optional.of(FaultKeys.SILENCE);
        }
        var refusing = poll.silentHosts(EndpointView.Silence.REFUSED).size();
        if (!poll.hostsDenyingBot().isEmpty()
                && 2 * refusing < poll.seen().endpoints().size()) {
            return Optional.of(FaultKeys.ACCESS_DENIED);
        }
        return Optional.of(poll.hasQuorumRead() ? FaultKeys.SPLIT : FaultKeys.QUORUM);
    }

    /// A member that the bot merely cannot see has no fault key, so that its death is still news.
    private Set<String> findFailedHosts() {
        var failed = poll.unavailableHosts();
        if (poll.planned().isExecuting()) {
            failed.removeAll(poll.planned().down());
        }
        failed.removeAll(rules.quietHosts());
        poll.silentHosts(EndpointView.Silence.BOT_LATE).forEach(failed::remove);
        poll.hostsDenyingBot().forEach(failed::remove);
        return poll.isSilent() ? Set.of() : failed;
    }

    private boolean mayFaultPersist(String faultKey) {
        if (!hasClearHealth()) {
            return !(poll.hasQuorumRead() && FaultKeys.isOutage(faultKey));
        }
        // A plan that halts again is news, unless it does so at once.
        return (poll.unavailableHosts().contains(FaultKeys.hostOf(faultKey))
                        && !(faultKey.startsWith(FaultKeys.HALTED)
                                && poll.planned().isExecuting()))
                || (faultKey.equals(FaultKeys.DATA_AHEAD)
                        && !PollResult.downHosts(poll.seen()).isEmpty()
                        && !poll.planned().lostWrites());
    }

    /// A new term or process may mean other data, which is then compared with that of the members that are down.
    private String changeSignature() {
        var seen = poll.seen();
        var run = seen.exam().underWay();
        var plan = run.map(open -> open.plan() + "/" + open.state()).orElse("");
        var silences = seen.endpoints().stream()
                .map(view -> view instanceof EndpointView.Silent silent
                        ? silent.kind().name()
                        : new ClientAccess(seen).findObstacle(view).orElse(""))
                .toList();
        var started = seen.answered().stream()
                .map(view ->
                        seen.exam().of(view.endpoint()).flatMap(Vitals::latest).flatMap(Metrics::started))
                .toList();
        return plan + PollResult.downHosts(seen) + silences + started
                + poll.losses().size() + "/"
                + (ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear ? clear.term() : 0);
    }

    /// Long enough for an election with a split vote, or for the restart of a lone member.
    private Duration outageGracePeriod(String faultKey) {
        if (isMajorityDefragging()) {
            return DEFRAG_GRACE;
        }
        // A playbook copies a certificate and its key one after the other.
        if (faultKey.equals(FaultKeys.NO_NEW_CLIENTS)) {
            return rules.brief();
        }
        var election = rules.brief().multipliedBy(3).dividedBy(5);
        return (rules.crowded() && faultKey.equals(FaultKeys.SILENCE)) ? election.plus(OTHER_CLUSTERS_GRACE) : election;
    }

    private boolean isMajorityDefragging() {
        return 2 * poll.defragmenting().size() > poll.seen().endpoints().size();
    }

    /// A learner has no vote, and whoever adds a member by hand needs a moment to start it.
    private Duration gracePeriod(String host) {
        if (poll.defragmenting().contains(host)) {
            return DEFRAG_GRACE;
        }
        return isJoining(host) ? FaultFinder.LONG_GRACE : rules.brief();
    }

    private boolean isJoining(String host) {
        return ClusterHealth.of(poll.seen()) instanceof ClusterHealth.Clear clear
                && clear.members().stream()
                        .filter(member -> member.where().equals(host))
                        .allMatch(member -> member.learner() || !member.started());
    }
}
