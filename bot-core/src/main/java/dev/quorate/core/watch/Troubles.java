package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Metrics;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.certificates.CertificateExpiry;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.incident.Urgency;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Finds the faults in a poll, and how long each must last before people are called. What the current step of a plan
/// explains is no fault.
///
/// - `brief`: how long a member may be away, as for a restart
/// - `crowded`: whether other clusters are watched, whose silence would put the fault with the bot
record Troubles(Sight poll, Duration brief, boolean crowded) {

    /// For what does not hurt clients yet, and for load, which comes and goes.
    static final Duration LASTING = Duration.ofMinutes(2);
    /// The days before the end of a certificate at which the room is told. People are only called at the last.
    private static final List<Integer> REMINDERS = List.of(30, 7, 2);

    private static final Duration LONG_DEFRAGMENTATION = Duration.ofMinutes(10);
    /// The other clusters are observed a little later, and their deadlines must pass too.
    private static final Duration FOR_THE_OTHERS = Duration.ofSeconds(5);

    /// Whether the poll tells anything about this topic. What a missing member hides is neither begun nor ended.
    boolean judges(Topic topic) {
        return showsAllOf(topic)
                || (isClear()
                        && poll.findings().stream()
                                .anyMatch(finding -> Topic.of(finding).equals(topic) && isCriticalElsewhere(finding)));
    }

    private boolean showsAllOf(Topic topic) {
        return topic.equals(Topic.MEMBERS)
                || topic.equals(AlertText.OTHER)
                || Sight.isWhole(poll.seen())
                || ((topic.isAboutData() || topic.isAboutSnapshots()) && isClear());
    }

    /// The causes of a member's absence belong to the notice on that member.
    private boolean isCriticalElsewhere(Finding finding) {
        return finding.severity() == Severity.CRITICAL
                && finding.layer() != Layer.BOT
                && !(finding.subject() instanceof Subject.Host(var host)
                        && Sight.down(poll.seen()).contains(host.value()));
    }

    private boolean isClear() {
        return poll.seen().health() instanceof ClusterHealth.Clear;
    }

    Map<Topic, Trouble> all() {
        var all = new HashMap<Topic, Trouble>();
        poll.findings().stream()
                .filter(Troubles::counts)
                .collect(Collectors.groupingBy(Topic::of))
                .forEach((topic, findings) -> {
                    if (judges(topic) && !topic.equals(Topic.MEMBERS)) {
                        all.put(topic, of(topic, findings));
                    }
                });
        members().ifPresent(fault -> all.put(Topic.MEMBERS, fault));
        // Steps copy databases and change the leader.
        if (poll.planned().isExecuting()) {
            all.computeIfPresent(Topic.LOAD, (_, load) -> load.excused());
        }
        return all;
    }

    /// A run's thread speaks for itself. Of the notes, only the end of a certificate turns into an outage by waiting.
    static boolean counts(Finding finding) {
        return (finding.matters() || CertificateExpiry.isDue(finding)) && !Findings.isOwnRun(finding);
    }

    private Trouble of(Topic topic, List<Finding> findings) {
        if (topic.isAboutSnapshots()) {
            // The schedule has waited already, and nobody needs to get up for it.
            return new Trouble(Map.of(topic.name(), Duration.ZERO), topic.name(), Urgency.NONE);
        }
        var marks = new TreeMap<String, Duration>();
        for (var finding : findings) {
            if (topic.equals(Topic.LOAD)) {
                marks.put(topic.name(), LASTING);
            } else if (topic.equals(Topic.DELETED_KEYS)) {
                marks.put(Marks.LOST_DATA + topic.name(), Duration.ZERO);
                poll.deletion()
                        .ifPresent(
                                fall -> marks.put(Marks.LOST_DATA + fall.after().revision(), Duration.ZERO));
            } else if (!finding.matters()) {
                var days = CertificateExpiry.daysLeft(finding.subject(), poll.seen());
                var prefix = finding.code().id() + "/" + finding.subject().word() + "/";
                REMINDERS.stream().filter(left -> days < left).forEach(left -> marks.put(prefix + left, LASTING));
            } else {
                var kind = topic.equals(Topic.DIFFERENT_DATA)
                        ? topic.name()
                        : finding.code().id();
                marks.put(
                        kind + "/" + finding.subject().word() + "/"
                                + finding.severity().word(),
                        finding.severity() == Severity.CRITICAL ? brief : LASTING);
            }
        }
        var signs = findings.stream()
                .map(finding -> finding.code().id() + "/" + finding.subject().word())
                .sorted()
                .collect(Collectors.joining(" "));
        return new Trouble(marks, _ -> !showsAllOf(topic), signs, urgency(topic, findings), false);
    }

    /// A critical finding about the data is an alarm that stops all writes, or a loss.
    private Urgency urgency(Topic topic, List<Finding> findings) {
        if (findings.stream().anyMatch(finding -> finding.severity() == Severity.CRITICAL)) {
            return topic.isAboutData() ? Urgency.OUTAGE : Urgency.CRITICAL;
        }
        var isUrgent = findings.stream()
                .anyMatch(finding -> finding.matters()
                        || CertificateExpiry.daysLeft(finding.subject(), poll.seen()) < REMINDERS.getLast());
        return isUrgent ? Urgency.WARNING : Urgency.NONE;
    }

    /// During a repair the cluster can look whole with a member less, so nothing is over before the run is.
    Optional<Trouble> members() {
        if (Sight.isWhole(poll.seen())
                && poll.seen().exam().underWay().isEmpty()
                && poll.losses().isEmpty()) {
            return Optional.empty();
        }
        var marks = new TreeMap<String, Duration>();
        poll.losses().forEach(loss -> marks.put(loss, Duration.ZERO));
        if (isClear() || !poll.planned().outage()) {
            findOutage().ifPresent(outage -> marks.put(outage, outagePatience(outage)));
            findFailed().forEach(host -> marks.put(host, patience(host)));
        }
        var isLeftDown = isClear()
                && !poll.planned().isExecuting()
                && !poll.planned().down().isEmpty();
        return Optional.of(new Trouble(marks, this::mayLast, signs(), urgency(marks.keySet()), isLeftDown));
    }

    private Urgency urgency(Set<String> marksOfMembers) {
        if (marksOfMembers.stream().anyMatch(Marks::isGrave)) {
            return Urgency.OUTAGE;
        }
        return marksOfMembers.stream().allMatch(this::isJoining) ? Urgency.WARNING : Urgency.CRITICAL;
    }

    private Optional<String> findOutage() {
        if (isClear() || poll.isHiddenByLateness()) {
            return Optional.empty();
        }
        if (poll.isSilent() && !isPaused()) {
            return Optional.of(Marks.SILENCE);
        }
        var refusing = poll.silent(EndpointView.Silence.REFUSED).size();
        if (!poll.shutOut().isEmpty() && 2 * refusing < poll.seen().endpoints().size()) {
            return Optional.of(Marks.SHUT_OUT);
        }
        return Optional.of(poll.serves() ? Marks.SPLIT : Marks.QUORUM);
    }

    /// A member that the bot merely cannot see has no fault key, so that its death is still news.
    private Set<String> findFailed() {
        var failed = Sight.down(poll.seen());
        failed.removeAll(poll.planned().down());
        poll.silent(EndpointView.Silence.BOT_LATE).forEach(failed::remove);
        poll.shutOut().forEach(failed::remove);
        return poll.isSilent() ? Set.of() : failed;
    }

    private boolean mayLast(String mark) {
        if (!isClear()) {
            return !(poll.serves() && Marks.isOutage(mark));
        }
        var down = Sight.down(poll.seen());
        return down.contains(mark)
                || (mark.equals(Marks.DATA_AHEAD)
                        && !down.isEmpty()
                        && !poll.planned().lostWrites());
    }

    /// A new term or process may mean other data, which is then compared with that of the members that are down.
    private String signs() {
        var seen = poll.seen();
        var plan = seen.exam()
                .underWay()
                .map(open -> open.plan() + "/" + open.state())
                .orElse("");
        var silences = seen.endpoints().stream()
                .map(view -> view instanceof EndpointView.Silent silent
                        ? silent.kind().name()
                        : "")
                .toList();
        var started = seen.answered().stream()
                .map(view ->
                        seen.exam().of(view.endpoint()).flatMap(Vitals::latest).flatMap(Metrics::started))
                .toList();
        return plan + Sight.down(seen) + silences + started + poll.losses().size() + "/"
                + (seen.health() instanceof ClusterHealth.Clear clear ? clear.term() : 0);
    }

    /// Long enough for an election with a split vote, or for the restart of a lone member.
    private Duration outagePatience(String mark) {
        if (isPaused()) {
            return LONG_DEFRAGMENTATION;
        }
        var election = brief.multipliedBy(3).dividedBy(5);
        return (crowded && mark.equals(Marks.SILENCE)) ? election.plus(FOR_THE_OTHERS) : election;
    }

    private boolean isPaused() {
        return 2 * poll.defragmenting().size() > poll.seen().endpoints().size();
    }

    /// A learner has no vote, and whoever adds a member by hand needs a moment to start it.
    private Duration patience(String host) {
        if (poll.defragmenting().contains(host)) {
            return LONG_DEFRAGMENTATION;
        }
        return isJoining(host) ? LASTING : brief;
    }

    private boolean isJoining(String host) {
        return poll.seen().health() instanceof ClusterHealth.Clear clear
                && clear.members().stream()
                        .filter(member -> member.where().equals(host))
                        .allMatch(member -> member.learner() || !member.started());
    }
}
