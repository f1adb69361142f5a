package dev.quorate.core.watch;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.OpenRun;
import dev.quorate.core.detect.CertificateEnd;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Severity;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Decides what in a sight is worth a message.
///
/// - `brief`: how long a member may be away, as for a restart
/// - `crowded`: whether other clusters are watched, whose silence would put the fault with the bot
/// - `released`: the members that have served since the open run came to a stand
record Troubles(Sight sight, Duration brief, boolean crowded, Set<String> released) {

    static final String SILENCE = "silence";
    private static final String QUORUM = "quorum";
    private static final String SHUT_OUT = "shut-out";

    /// For what does not hurt clients yet, and for load, which comes and goes.
    static final Duration LASTING = Duration.ofMinutes(2);
    /// The days before the end of a certificate at which the room is told. People are only called at the last.
    private static final List<Integer> REMINDERS = List.of(30, 7, 2);

    private static final Duration LONG_DEFRAGMENTATION = Duration.ofMinutes(10);
    /// The other clusters are looked at a little later, and their deadlines must pass too.
    private static final Duration FOR_THE_OTHERS = Duration.ofSeconds(5);

    /// Whether the sight tells anything about this topic. What a missing member hides is neither begun nor ended.
    boolean judges(Topic topic) {
        return topic.equals(Topic.MEMBERS)
                || Sight.isWhole(sight.seen())
                || (topic.isAlarm() && sight.seen().health() instanceof ClusterHealth.Clear);
    }

    /// Whether the mark is about the whole cluster, and not about one member.
    static boolean isOutage(String mark) {
        return mark.equals(QUORUM) || mark.equals(SILENCE) || mark.equals(SHUT_OUT);
    }

    Map<Topic, Trouble> all() {
        var all = new HashMap<Topic, Trouble>();
        sight.findings().stream()
                .filter(Troubles::counts)
                .collect(Collectors.groupingBy(Topic::of))
                .forEach((topic, findings) -> {
                    if (judges(topic)) {
                        all.put(topic, of(topic, findings));
                    }
                });
        members().ifPresent(trouble -> all.put(Topic.MEMBERS, trouble));
        // A run guards the cluster itself, and calls people when it halts.
        if (sight.hasRunningPlan()) {
            all.replaceAll((_, trouble) -> trouble.excused());
        }
        return all;
    }

    /// A run's thread and the snapshots' schedule speak for themselves. Of the notes, only the end of a certificate
    /// turns into an outage by waiting.
    static boolean counts(Finding finding) {
        return (finding.matters() || CertificateEnd.isDue(finding))
                && !Findings.isOwnRun(finding)
                && !finding.code().id().startsWith("snapshot-");
    }

    private Trouble of(Topic topic, List<Finding> findings) {
        var marks = new TreeMap<String, Duration>();
        for (var finding : findings) {
            if (topic.equals(Topic.LOAD)) {
                marks.put(topic.name(), LASTING);
            } else if (!finding.matters()) {
                var days = CertificateEnd.daysLeft(finding.subject(), sight.seen());
                REMINDERS.stream()
                        .filter(left -> days < left)
                        .forEach(left -> marks.put(
                                finding.code().id() + "/" + finding.subject().word() + "/" + left, LASTING));
            } else {
                marks.put(
                        finding.code().id() + "/" + finding.subject().word() + "/"
                                + finding.severity().word(),
                        finding.severity() == Severity.CRITICAL ? brief : LASTING);
            }
        }
        var signs = findings.stream()
                .map(finding -> finding.code().id() + "/" + finding.subject().word())
                .sorted()
                .collect(Collectors.joining(" "));
        var isUrgent = findings.stream()
                .anyMatch(finding -> finding.matters()
                        || CertificateEnd.daysLeft(finding.subject(), sight.seen()) < REMINDERS.getLast());
        return new Trouble(marks, signs, isUrgent);
    }

    /// During a repair the cluster can look whole with a member less, so nothing is over before the run is.
    private Optional<Trouble> members() {
        var seen = sight.seen();
        var run = seen.exam().underWay();
        if (Sight.isWhole(seen) && run.isEmpty()) {
            return Optional.empty();
        }
        var ours = run.stream()
                .flatMap(open -> open.hosts().stream())
                .map(Address::value)
                .toList();
        var down = Sight.down(seen);
        var others = down.stream()
                .filter(host -> !ours.contains(host) || released.contains(host))
                .toList();
        var defragments = !others.isEmpty() && sight.defragmenting().containsAll(others);
        var shutOut = sight.shutOut();
        var marks = new TreeMap<String, Duration>();
        if (sight.isSilent() && !defragments && !others.isEmpty()) {
            marks.put(SILENCE, crowded ? brief.plus(FOR_THE_OTHERS) : brief);
        } else if (!shutOut.isEmpty() && !others.isEmpty()) {
            // With marks of their own, these members could die later and be no news.
            others.forEach(host -> marks.put(shutOut.contains(host) ? SHUT_OUT : host, brief));
        } else {
            others.forEach(host -> marks.put(host, patience(host)));
            if (!(seen.health() instanceof ClusterHealth.Clear) && (ours.isEmpty() || !others.isEmpty())) {
                marks.put(QUORUM, defragments ? LONG_DEFRAGMENTATION : brief);
            }
        }
        return Optional.of(new Trouble(marks, signs(down, run), true));
    }

    private String signs(Set<String> down, Optional<OpenRun> run) {
        var plan = run.map(open -> open.plan() + "/" + open.state()).orElse("");
        if (sight.hasRunningPlan()) {
            return plan;
        }
        var silences = sight.seen().endpoints().stream()
                .map(view -> view instanceof EndpointView.Silent silent
                        ? silent.kind().name()
                        : "")
                .toList();
        return plan + down + silences + (sight.seen().health() instanceof ClusterHealth.Clear);
    }

    /// A learner has no vote, and whoever adds one by hand needs a moment to start it.
    private Duration patience(String host) {
        if (sight.defragmenting().contains(host)) {
            return LONG_DEFRAGMENTATION;
        }
        var isLearner = sight.seen().health() instanceof ClusterHealth.Clear clear
                && clear.members().stream()
                        .filter(member -> member.where().equals(host))
                        .allMatch(Member::learner);
        return isLearner ? LASTING : brief;
    }
}
