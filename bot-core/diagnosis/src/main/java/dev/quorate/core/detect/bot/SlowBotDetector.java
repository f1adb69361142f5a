package dev.quorate.core.detect.bot;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The bot's own machine is short of CPU. That says nothing about the members.
public final class SlowBotDetector implements Detector {
    public static final String CURE = "Raise my CPU limit, or stop other work on my machine.";

    static final Code TOO_SLOW = new Code("bot-too-slow", Layer.BOT, Severity.CRITICAL);
    static final Code SLOW = new Code("bot-slow", Layer.BOT, Severity.NOTE);

    /// A person would not notice less.
    private static final Duration MIN_REPORTED_STALL = Duration.ofSeconds(5);

    /// Returns the warning of `quorate check` for a bot that has lost this much of the last minute, if it is worth
    /// one.
    public static Optional<Finding> detectCpuStall(Duration lost) {
        return toNote(lost, ", so my answers may be slow. This does not affect etcd.");
    }

    /// Returns the note if the bot's stall may be why a member timed out. `found` is what the detectors have found.
    public static Optional<Finding> explainTimeouts(ClusterState seen, List<Finding> found) {
        var members = ObservedMember.all(seen);
        var late = members.stream()
                .filter(member -> member.isSilent(EndpointView.Silence.TIMEOUT) && !hasOtherCause(member, found))
                .toList();
        if (late.isEmpty() || members.stream().anyMatch(SlowBotDetector::isStateUnknown)) {
            return Optional.empty();
        }
        return toNote(
                seen.exam().lostLately(),
                ". That may be why " + ObservedMember.listHosts(late) + " did not answer in time.");
    }

    /// A login that timed out as well proves nothing, but a missing route to the host does.
    private static boolean hasOtherCause(ObservedMember member, List<Finding> found) {
        if (member.seen().host(member.host()).orElse(null) instanceof HostView.Unreached gone
                && (gone.obstacle() == HostView.Obstacle.TIMEOUT || gone.obstacle() == HostView.Obstacle.UNREACHABLE)) {
            return gone.obstacle() == HostView.Obstacle.UNREACHABLE;
        }
        return member.hasUnit(unit -> !unit.running())
                || found.stream()
                        .anyMatch(finding -> finding.isOn(member.host())
                                && finding.matters()
                                && finding.layer() != Layer.UNKNOWN
                                && finding.layer() != Layer.BOT);
    }

    private static Optional<Finding> toNote(Duration lost, String effect) {
        if (lost.compareTo(MIN_REPORTED_STALL) < 0) {
            return Optional.empty();
        }
        var summary = "My own machine is short of CPU: I was stalled for " + Amounts.duration(lost)
                + " of the last minute" + effect;
        return Optional.of(SLOW.at(new Subject.Bot(), summary).curedBy(new Cure.ByHand(CURE)));
    }

    /// Whether it is that note. An answer tells it last.
    public static boolean isSlownessNote(Finding finding) {
        return finding.code().equals(SLOW);
    }

    /// Whether the bot was too slow for an endpoint or a host of this observation.
    public static boolean missedAnyAnswer(ClusterState seen) {
        return ObservedMember.all(seen).stream().anyMatch(SlowBotDetector::isStateUnknown)
                || seen.hosts().stream()
                        .anyMatch(host -> host instanceof HostView.Unreached gone
                                && gone.obstacle() == HostView.Obstacle.BOT_LATE);
    }

    @Override
    public List<Finding> in(ClusterState seen) {
        var silent = ObservedMember.all(seen).stream()
                .filter(member -> !member.isAnswering())
                .toList();
        var unknown = silent.stream().filter(SlowBotDetector::isStateUnknown).toList();
        if (unknown.isEmpty()) {
            return List.of();
        }
        var hasQuorum = ClusterHealth.of(seen) instanceof ClusterHealth.Clear;
        // A finding about the bot would also excuse the members that are really down.
        if (!hasQuorum && unknown.size() == silent.size()) {
            return List.of(toFinding(new Subject.Bot(), unknown));
        }
        return unknown.stream()
                .map(member -> toFinding(new Subject.Host(member.host()), List.of(member)))
                .map(found -> hasQuorum ? found.as(Severity.WARNING) : found)
                .toList();
    }

    /// If its host shows that etcd does not run, the member is down however slow the bot is.
    private static boolean isStateUnknown(ObservedMember member) {
        return member.isSilent(EndpointView.Silence.BOT_LATE) && !member.hasUnit(unit -> !unit.running());
    }

    private static Finding toFinding(Subject subject, List<ObservedMember> unknown) {
        var hosts = ObservedMember.listHosts(unknown);
        return TOO_SLOW.at(subject, "My own machine is too slow for me to tell whether etcd is up on " + hosts + ".")
                .shownBy(unknown.stream()
                        .limit(1)
                        .flatMap(member -> member.silence().stream())
                        .map(silent -> Clue.read(silent.evidence().at(), silent.why() + "."))
                        .toList())
                .meaning("The problem is on my side. etcd may be healthy there, so do not stop or replace any"
                        + " member.")
                .curedBy(new Cure.ByHand(CURE));
    }
}
