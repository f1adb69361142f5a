package dev.quorate.core.watch;

import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.watch.FaultExplanation.Completeness;
import dev.quorate.core.watch.polling.FaultKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Turns the faults of one cluster, or of the bot's network, into notices: one when a fault has lasted, new versions
/// while it changes, and a last one when it is over. Only a new notice calls people, and `isNewFault` is the rule for
/// that. A call that nobody takes is repeated. Used by one thread.
final class FaultEscalator {

    /// A fault that returns within this time belongs to its old notice.
    static final Duration RECURRENCE_WINDOW = Duration.ofMinutes(15);
    /// People may have read "over" and gone to bed. So if it then stays for this long, they are called again.
    static final Duration RELAPSE_CALL_DELAY = Duration.ofMinutes(5);

    /// A host that was too slow to be read is asked again after this time.
    private static final Duration REREAD_DELAY = Duration.ofMinutes(1);

    /// Finds the words for a fault.
    interface Explainer {
        /// Observes the hosts. Empty if that does not confirm the fault, or has to wait.
        Optional<FaultExplanation> explain(FaultToExplain subject) throws InterruptedException;

        /// One sentence on how things stand.
        String describeState(IncidentTopic topic);

        /// Whether something is still wrong, even if it is no reason for a notice.
        default boolean needsAttention() {
            return false;
        }
    }

    /// - `news`: the fault keys for which people are about to be called; none for an edit
    /// - `due`: since when, by the monotonic clock
    /// - `posted`: the notice that people already have
    record FaultToExplain(
            IncidentTopic topic, ActiveFault fault, List<String> news, Duration due, Optional<PostedNotice> posted) {}

    /// One round of the watch. `elapsed` and `at` are its beginning.
    ///
    /// - `judged`: the topics of which it can tell
    /// - `muted`: the topics that may not begin a notice
    record Round(
            Map<IncidentTopic, ActiveFault> faults,
            Predicate<IncidentTopic> judged,
            Predicate<IncidentTopic> muted,
            Duration elapsed,
            Instant at) {
        boolean mayHave(IncidentTopic topic) {
            return faults.containsKey(topic) || !judged.test(topic);
        }
    }

    /// The state of a topic that is kept only in memory.
    private static final class TopicState {
        private final FaultTimer timer;
        private Optional<String> explainedSignature = Optional.empty();
        private Duration explainedAt = Duration.ZERO;
        private boolean hasFailedReads;
        private Optional<Round> firstHealthyRound = Optional.empty();

        TopicState(Duration begun) {
            timer = new FaultTimer(begun);
        }
    }

    private final IncidentNotifier notifier;
    private final Explainer explainer;
    private final Duration pollInterval;
    private final Map<IncidentTopic, TopicState> states = new HashMap<>();

    FaultEscalator(IncidentNotifier notifier, Explainer explainer, Duration pollInterval) {
        this.notifier = notifier;
        this.explainer = explainer;
        this.pollInterval = pollInterval;
    }

    /// Returns how soon after this round's beginning a fault will have lasted long enough, if that is by the next
    /// regular round.
    Optional<Duration> evaluate(Round round) throws InterruptedException {
        notifier.retrySave();
        var topics = new HashSet<>(round.faults().keySet());
        topics.addAll(states.keySet());
        topics.addAll(notifier.openTopics());
        var ripe = new ArrayList<Duration>();
        for (var topic : topics) {
            if (!round.judged().test(topic)) {
                continue;
            }
            var state = states.computeIfAbsent(topic, _ -> resumeState(topic, round));
            var fault = round.faults().get(topic);
            state.timer.update(fault == null ? Set.of() : fault.marks().keySet(), round.elapsed(), round.at());
            if (fault == null) {
                handleNoFault(topic, state, round);
            } else {
                handleFault(topic, fault, state, round);
                remindIfDue(topic, fault, state, round);
                state.timer.timeUntilDue(fault).ifPresent(ripe::add);
            }
        }
        return ripe.stream().min(Duration::compareTo).filter(time -> time.compareTo(pollInterval) <= 0);
    }

    /// A restart of the bot must not put off a call that is waiting.
    private TopicState resumeState(IncidentTopic topic, Round round) {
        var state = new TopicState(round.elapsed());
        notifier.findOpenNotice(topic)
                .filter(PostedNotice::isWithoutCall)
                .ifPresent(posted -> posted.marks().stream()
                        .filter(faultKey -> faultKey.startsWith(FaultKeys.AWAY))
                        .forEach(faultKey -> state.timer.resume(
                                FaultKeys.OVERDUE + FaultKeys.hostOf(faultKey), posted.returned(), round.at())));
        return state;
    }

    /// A fault that has lasted is news, unless people were called for it and it has not ended since. A lesser one
    /// that ended lately must first stay, or a member that flaps would call each time.
    private static boolean isNewFault(String faultKey, Optional<PostedNotice> posted, FaultTimer timer) {
        if (posted.filter(old -> old.coversFault(faultKey)).isPresent()) {
            return false;
        }
        return FaultKeys.isOutageOrLoss(faultKey)
                || posted.filter(old -> old.hasEndedFault(faultKey)).isEmpty()
                || timer.age(faultKey).compareTo(RELAPSE_CALL_DELAY) >= 0;
    }

    private void handleFault(IncidentTopic topic, ActiveFault fault, TopicState state, Round round)
            throws InterruptedException {
        state.firstHealthyRound = Optional.empty();
        var timer = state.timer;
        notifier.findNotice(topic)
                .ifPresent(old -> notifier.save(old.withEndedFaults(fault::isOver, timer::isLongGone)));
        var posted = notifier.findNotice(topic);
        var lasting = timer.lastingFaults(fault);
        var news = lasting.stream()
                .filter(faultKey -> isNewFault(faultKey, posted, timer))
                .toList();
        var isMuted = round.muted().test(topic);
        var subject = new FaultToExplain(
                topic, fault, isMuted ? List.of() : news, timer.earliestDueTime(fault, news), posted);
        var open = posted.filter(PostedNotice::isOpen);
        if (!subject.news().isEmpty()) {
            var since = timer.earliestOnset(news).orElse(round.at());
            explain(subject, state, round, found -> postNews(subject, since, found));
        } else if (posted.isPresent() && open.isEmpty() && !news.containsAll(lasting)) {
            var since = timer.earliestOnset(lasting).orElse(round.at());
            var back = Optional.of(posted.get().reopenedAt(since));
            explain(subject, state, round, found -> updateNotice(back, subject, found, round));
        } else if ((!news.isEmpty() || fault.needsHosts() || open.isPresent())
                && hasChanged(fault, state, round)
                && open.stream().noneMatch(notice -> isAboutToCall(notice, fault, lasting))) {
            // A muted fault is explained too, for the page.
            explain(subject, state, round, found -> updateNotice(open, subject, found, round));
        }
    }

    /// A fault that will call within a round is left to that call, or the rooms would be told of it twice.
    private boolean isAboutToCall(PostedNotice open, ActiveFault fault, List<String> lasting) {
        return fault.marks().entrySet().stream()
                .filter(mark -> mark.getValue().compareTo(pollInterval) <= 0)
                .map(Map.Entry::getKey)
                .anyMatch(faultKey -> !lasting.contains(faultKey) && !open.coversFault(faultKey));
    }

    /// News that calls nobody leaves the keys that would call for later, and joins a notice that has called.
    private void postNews(FaultToExplain subject, Instant since, FaultExplanation found) {
        var isWithoutCall = subject.news().stream().allMatch(faultKey -> faultKey.startsWith(FaultKeys.AWAY))
                && found.marks().stream()
                        .noneMatch(faultKey -> FaultKeys.isLostData(faultKey)
                                && subject.posted()
                                        .filter(posted -> posted.coversFault(faultKey))
                                        .isEmpty());
        if (!isWithoutCall) {
            notifier.postNew(subject.topic(), subject.fault(), since, found);
            return;
        }
        var called =
                subject.posted().filter(posted -> posted.isOpen() && !posted.isWithoutCall() && !posted.isOnlyAlerts());
        if (called.isEmpty()) {
            notifier.postNew(subject.topic(), subject.fault(), since, found.keepingMarks(subject.news()::contains));
            return;
        }
        var joined = called.get();
        for (var faultKey : subject.news()) {
            joined = joined.withFaultKey(faultKey);
        }
        notifier.save(joined);
        notifier.edit(joined, subject.fault(), found);
    }

    /// Only a fault that has lasted counts: neither what a plan excuses, nor a moment without a leader.
    private void remindIfDue(IncidentTopic topic, ActiveFault fault, TopicState state, Round round) {
        var lasting = state.timer.lastingFaults(fault);
        var grave = fault.marks().keySet().stream()
                .filter(FaultKeys::isOutageOrLoss)
                .toList();
        if (!round.muted().test(topic)
                && !lasting.stream().allMatch(FaultKeys::callsNobody)
                && lasting.containsAll(grave)) {
            notifier.remindIfDue(topic, fault.urgency(), explainer);
        }
        notifier.showResponses(topic, explainer);
    }

    /// Edits the notice, unless the hosts show a loss of data that is news.
    private void updateNotice(
            Optional<PostedNotice> open, FaultToExplain subject, FaultExplanation found, Round round) {
        var showsLoss =
                found.marks().contains(FaultKeys.DATA_AHEAD) && !round.muted().test(subject.topic());
        if (showsLoss
                && open.stream().flatMap(posted -> posted.marks().stream()).noneMatch(FaultKeys::isLostData)) {
            notifier.postNew(subject.topic(), subject.fault(), round.at(), found);
            return;
        }
        open.map(posted -> showsLoss ? posted.withFaultKey(FaultKeys.DATA_AHEAD) : posted)
                .ifPresent(posted -> {
                    notifier.save(posted);
                    notifier.edit(posted, subject.fault(), found);
                });
    }

    /// Explaining logs in on hosts, so a cluster that flickers is not explained at every poll.
    private boolean hasChanged(ActiveFault fault, TopicState state, Round round) {
        var dueSoon = state.timer.timeUntilDue(fault).filter(left -> left.compareTo(pollInterval) <= 0);
        return state.explainedSignature.isEmpty()
                || (state.hasFailedReads
                        && round.elapsed().minus(state.explainedAt).compareTo(REREAD_DELAY) >= 0)
                || (!state.explainedSignature.get().equals(changeSignature(fault, round))
                        && round.elapsed().minus(state.explainedAt).compareTo(pollInterval) >= 0
                        && dueSoon.isEmpty());
    }

    /// What the hosts showed during a quiet is observed again when that ends.
    private static String changeSignature(ActiveFault fault, Round round) {
        return fault.signs() + round.muted().test(IncidentTopic.MEMBERS);
    }

    private void explain(FaultToExplain subject, TopicState state, Round round, Consumer<FaultExplanation> tell)
            throws InterruptedException {
        explainer.explain(subject).ifPresent(found -> {
            state.explainedSignature = Optional.empty();
            tell.accept(found);
            state.explainedSignature = Optional.of(changeSignature(subject.fault(), round))
                    .filter(_ -> found.completeness() != Completeness.PENDING);
            state.hasFailedReads = found.completeness() == Completeness.READS_FAILED;
            state.explainedAt = round.elapsed();
        });
    }

    private void handleNoFault(IncidentTopic topic, TopicState state, Round round) {
        var first = state.firstHealthyRound.orElse(round);
        state.firstHealthyRound = Optional.of(first);
        var calm = (topic.equals(IncidentTopic.LOAD) || topic.equals(IncidentTopic.BOT_LATE))
                ? FaultFinder.LONG_GRACE
                : pollInterval;
        var posted = notifier.findNotice(topic);
        if (posted.filter(PostedNotice::isOpen).isEmpty()) {
            notifier.endWithoutNotice(topic, first.at(), () -> explainer.describeState(topic));
        }
        if (posted.isEmpty()) {
            if (state.timer.isEmpty()) {
                states.remove(topic);
            }
        } else if (posted.get().isOpen()) {
            // After a start, the bot's network can be judged only once many clusters were polled.
            var wait = topic.equals(IncidentTopic.NETWORK) ? calm.multipliedBy(2) : calm;
            if (round.elapsed().minus(first.elapsed()).compareTo(wait) >= 0) {
                notifier.postEnd(posted.get().endedAt(first.at()), explainer, round::mayHave);
            } else if (topic.equals(IncidentTopic.MEMBERS)) {
                notifier.save(posted.get().withEndedFaults(_ -> true, _ -> false));
            }
        } else {
            notifier.showHeldEnd(posted.get(), explainer, round::mayHave);
            if (round.at().isAfter(posted.get().ended().orElseThrow().plus(RECURRENCE_WINDOW))) {
                notifier.forget(topic);
            }
        }
    }
}
