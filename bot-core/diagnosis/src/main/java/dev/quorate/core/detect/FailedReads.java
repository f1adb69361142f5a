package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.Past.HostReading;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Keeps a read that has failed on the host of a down member from changing the diagnosis.
///
/// A detector reports nothing without its facts, so a more general cause or none would be left. The detectors are
/// therefore asked again, with the missing facts taken from the last reading of that host. Facts are remembered, and
/// not findings: whatever was read now contradicts an old cause as it always does, and the cures fit the cluster as it
/// is now. The completed observation never leaves this class, so no check of a plan is met by an old fact.
public record FailedReads(ClusterState seen) {
    /// More free space than this shows that somebody has cleaned up.
    private static final long MIN_FREED_BYTES = 16L << 20;

    /// Returns `found` with the causes that a failed read has hidden, in the place of those that it has made up.
    List<Finding> correct(List<Finding> found) {
        var corrected = new ArrayList<>(found);
        for (var view : seen.hosts()) {
            var host = view.address();
            var present = causesOn(host, found);
            var recalled = recallCauses(host);
            if (!recalled.isEmpty() && !areAlike(present, recalled)) {
                var place = present.isEmpty() ? corrected.size() : corrected.indexOf(present.getFirst());
                corrected.removeAll(present);
                corrected.addAll(place, recalled);
            } else if (!present.isEmpty() && view.seen().isPresent() && !isMadeUpFor(host)) {
                var first = present.getFirst();
                describeUnread(host)
                        .map(unread -> first.meaning() + " I could not read " + unread + ", so I may miss a cause.")
                        .ifPresent(words -> corrected.set(corrected.indexOf(first), first.meaning(words.strip())));
            }
        }
        return corrected;
    }

    /// Whether an earlier reading has all that this observation lacks.
    private boolean isMadeUpFor(Address host) {
        return findEarlier(host)
                .filter(earlier -> complete(earlier).exam().unread().isEmpty())
                .isPresent();
    }

    /// Returns the causes on this host by the completed facts. None if no read has failed, or none can be made up for.
    List<Finding> recallCauses(Address host) {
        return findEarlier(host)
                .filter(_ -> describeUnread(host).isPresent())
                .map(earlier -> detectWith(complete(earlier)).stream()
                        .map(cause -> cause.meaning((describeAge(earlier) + " " + cause.meaning()).strip()))
                        .map(cause -> hasFailedLook(host) ? withoutPresentFacts(cause, earlier) : cause)
                        .toList())
                .orElse(List.of());
    }

    /// A plan would be refused now, with the advice for a host that is lost.
    private static Finding withoutPresentFacts(Finding cause, HostReading earlier) {
        var evidence = cause.evidence().stream()
                .map(clue -> clue.quoted() ? clue : Clue.read(earlier.at(), clue.text()))
                .toList();
        var cures = List.<Cure>of(
                new Cure.ByHand("I can repair " + earlier.view().address()
                        + " only when it answers me over SSH. Check its load, and that of my own machine."),
                new Cure.Command("Then I can plan the repair.", BotCommand.DIAGNOSE));
        return cause.withEvidence(evidence).withCures(cures);
    }

    /// Says when a cause was seen, if this observation alone does not show it.
    public Optional<String> describeAge(Finding cause) {
        return seen.exam().past().hosts().keySet().stream()
                .filter(host -> cause.isOn(host) && recallCauses(host).stream().anyMatch(cause::isLike))
                .filter(_ -> Detectors.runAll(seen).stream().noneMatch(cause::isLike))
                .flatMap(host -> findEarlier(host).stream())
                .map(this::describeAge)
                .findFirst();
    }

    private String describeAge(HostReading earlier) {
        return "I saw this at " + Utc.clock(earlier.at()) + ". Just now I could not read "
                + describeUnread(earlier.view().address()).orElseThrow() + ".";
    }

    /// Names what could not be read of a member that is down, such as `etcd's log on 10.0.1.2`.
    public Optional<String> describeUnread(Address host) {
        if (hasFailedLook(host)) {
            return Optional.of("anything on " + host);
        }
        var exam = seen.exam().hosts().get(host);
        var isDown = ObservedHost.at(host, seen).filter(one -> one.isMember() && !one.isUp());
        if (exam == null || exam.unread().isEmpty() || isDown.isEmpty()) {
            return Optional.empty();
        }
        var parts = exam.unread().stream().map(FailedReads::describe).toList();
        return Optional.of((exam.isUnread() ? "etcd's log and files" : Amounts.list(parts)) + " on " + host);
    }

    private static String describe(HostExam.Part part) {
        return switch (part) {
            case LOG -> "etcd's log";
            case PROCESS -> "the open ports";
            case SETUP -> "the file permissions";
            case DISK -> "the disk usage";
            case FILES -> "the list of data files";
            case BOOT -> "the boot history";
            case STORED_DATA -> "the member's data";
        };
    }

    /// Returns what to remember of this host after this observation. Empty if nothing is known of it.
    public Optional<HostReading> updateReading(Address host) {
        var earlier = findEarlier(host);
        var exam = seen.exam().hosts().get(host);
        if (exam == null || !(seen.host(host).orElse(null) instanceof HostView.Reached view)) {
            return earlier;
        }
        if (earlier.isEmpty() || exam.unread().isEmpty()) {
            return Optional.of(new HostReading(seen.at(), view, exam));
        }
        var completed = complete(earlier.get());
        var isSeenNow = areAlike(causesOn(host, Detectors.runAll(seen)), detectWith(completed));
        return Optional.of(isSeenNow ? new HostReading(seen.at(), completed.view(), completed.exam()) : completed);
    }

    /// A host that refuses a connection to etcd's port is there. One that is silent at both ports may be gone, which
    /// is news.
    private boolean hasFailedLook(Address host) {
        var member = ObservedMember.at(host, seen).filter(one -> !one.isAnswering());
        return member.isPresent()
                && seen.host(host).orElse(null) instanceof HostView.Unreached away
                && (away.obstacle() == HostView.Obstacle.BOT_LATE
                        || (Set.of(HostView.Obstacle.TIMEOUT, HostView.Obstacle.OTHER)
                                        .contains(away.obstacle())
                                && member.get().isSilent(EndpointView.Silence.REFUSED)));
    }

    /// An earlier reading is void once somebody has worked on the host.
    private Optional<HostReading> findEarlier(Address host) {
        var isInRun = seen.exam().underWay().filter(run -> run.hosts().contains(host));
        return Optional.ofNullable(seen.exam().past().hosts().get(host))
                .filter(earlier -> isInRun.isEmpty()
                        && seen.host(host).stream().noneMatch(now -> hasChanged(earlier.view(), now)));
    }

    private static boolean hasChanged(HostView.Reached earlier, HostView view) {
        return view instanceof HostView.Reached now
                && (!now.facts().bootId().equals(earlier.facts().bootId())
                        || now.facts().freeBytes() - earlier.facts().freeBytes()
                                > Math.max(MIN_FREED_BYTES, earlier.facts().freeBytes())
                        || !now.wal().equals(earlier.wal())
                        || !listSettings(now).equals(listSettings(earlier)));
    }

    private static List<Object> listSettings(HostView view) {
        return view.unit().stream()
                .<Object>flatMap(unit -> Stream.of(unit.environment(), unit.arguments(), unit.configFile()))
                .toList();
    }

    private HostReading complete(HostReading earlier) {
        var host = earlier.view().address();
        if (!(seen.host(host).orElse(null) instanceof HostView.Reached view)) {
            return earlier;
        }
        var exam = seen.exam().hosts().getOrDefault(host, HostExam.UNREAD);
        var facts = earlier.view()
                .data()
                .filter(_ -> exam.unread().contains(HostExam.Part.STORED_DATA))
                .flatMap(old -> view.data()
                        .map(now -> old.damaged()
                                ? now.damaged(old.database())
                                : now.withLogAndDatabase(old.end(), old.database()))
                        .map(now -> now.withV2(old.v2())))
                .map(view.facts()::withDataDirectory)
                .orElse(view.facts());
        return new HostReading(
                earlier.at(), new HostView.Reached(host, view.evidence(), facts), exam.completedBy(earlier.exam()));
    }

    private List<Finding> detectWith(HostReading reading) {
        var host = reading.view().address();
        var completed = seen.replaceHost(reading.view()).withExam(seen.exam().withHost(host, reading.exam()));
        return causesOn(host, Detectors.runAll(completed));
    }

    private static List<Finding> causesOn(Address host, List<Finding> found) {
        return found.stream()
                .filter(finding -> finding.isOn(host) && finding.matters() && finding.layer() != Layer.BOT)
                .toList();
    }

    private static boolean areAlike(List<Finding> some, List<Finding> others) {
        return some.size() == others.size()
                && some.stream().allMatch(one -> others.stream().anyMatch(one::isLike));
    }
}
