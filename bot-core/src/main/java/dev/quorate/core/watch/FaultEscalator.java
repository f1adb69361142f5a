package dev.quorate.core.watch;

import dev.quorate.core.watch.polling.FaultKeys;
import dev.quorate.core.watch.polling.IncidentTopic;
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

/// Turns the faults of one cluster, or of the bot's network, into notices: one when a fault has lasted, edits while
/// it changes, and a last edit when it is over. Only a new notice calls people, and `isNews` is the rule for that. A
/// call that nobody takes is repeated. Used by one thread.
final class FaultEscalator {

    /// A fault that returns within this time belongs to its old notice.
    static final Duration SAME_AGAIN = Duration.ofMinutes(15);
    /// People may have read "over" and gone to bed. So if it then stays for this long, they are called again.
    static final Duration BACK_FOR_GOOD = Duration.ofMinutes(5);

    /// Finds the words for a fault.
    interface Explainer {
        /// Observes the hosts. Empty if that does not confirm the fault, or has to wait.
        Optional<FaultExplanation> explain(FaultToExplain faultToExplain) throws InterruptedException;

        /// One sentence on how things stand.
        String describeState(IncidentTopic topic);
    }

    /// - `news`: the fault keys for which people are about to be called; none for an edit
    /// - `due`: since when, by the monotonic clock
    record FaultToExplain(IncidentTopic topic, ActiveFault fault, List<String> news, Duration due) {}

    /// One round of the watch. `elapsed` and `at` are its beginning.
    ///
    /// - `judged`: the topics of which it can tell
    /// - `muted`: the topics that may not begin a notice
    record Round(
            Map<IncidentTopic, ActiveFault> faults,
            Predicate<IncidentTopic> judged,
            Predicate<IncidentTopic> muted,
            Duration elapsed,
            Instant at) {}

    /// The state of a topic that is kept only in memory.
    private static final class TopicState {
        private final FaultTimer faultTimer;
        private Optional<String> explained = Optional.empty();
        private Duration explainedAt = Duration.ZERO;
        private Optional<Round> firstWell = Optional.empty();

        TopicState(Duration begun) {
            faultTimer = new FaultTimer(begun);
        }
    }

    private final IncidentNotifier incidentNotifier;
    private final Explainer explainer;
    private final Duration every;
    private final Map<IncidentTopic, TopicState> courses = new HashMap<>();

    FaultEscalator(IncidentNotifier incidentNotifier, Explainer explainer, Duration every) {
        this.incidentNotifier = incidentNotifier;
        this.explainer = explainer;
        this.every = every;
    }

    /// Returns how soon after this round's beginning a fault will have lasted long enough, if that is by the next
    /// regular round.
    Optional<Duration> evaluate(Round round) throws InterruptedException {
        incidentNotifier.retrySave();
        var topics = new HashSet<>(round.faults().keySet());
        topics.addAll(courses.keySet());
        topics.addAll(incidentNotifier.topics());
        var ripe = new ArrayList<Duration>();
        for (var topic : topics) {
            if (!round.judged().test(topic)) {
                continue;
            }
            var topicState = courses.computeIfAbsent(topic, _ -> new TopicState(round.elapsed()));
            var fault = round.faults().get(topic);
            topicState.faultTimer.update(
                    fault == null ? Set.of() : fault.marks().keySet(), round.elapsed(), round.at());
            if (fault == null) {
                handleNoFault(topic, topicState, round);
            } else {
                handleFault(topic, fault, topicState, round);
                remindIfDue(topic, fault, topicState, round);
                topicState.faultTimer.timeUntilDue(fault).ifPresent(ripe::add);
            }
        }
        return ripe.stream().min(Duration::compareTo).filter(time -> time.compareTo(every) <= 0);
    }

    /// A fault that has lasted is news, unless people were called for it and it has not ended since. A lesser one
    /// that ended lately must first stay, or a member that flaps would call each time.
    private static boolean isNews(String mark, Optional<PostedNotice> posted, FaultTimer faultTimer) {
        if (posted.filter(old -> old.wasCalledFor(mark)).isPresent()) {
            return false;
        }
        return FaultKeys.isOutageOrLoss(mark)
                || posted.filter(old -> old.hasEndedFault(mark)).isEmpty()
                || faultTimer.age(mark).compareTo(BACK_FOR_GOOD) >= 0;
    }

    private void handleFault(IncidentTopic topic, ActiveFault fault, TopicState topicState, Round round)
            throws InterruptedException {
        topicState.firstWell = Optional.empty();
        var faultTimer = topicState.faultTimer;
        incidentNotifier
                .findNotice(topic)
                .ifPresent(old -> incidentNotifier.save(old.withEndedFaults(fault::isOver, faultTimer::isLongGone)));
        var posted = incidentNotifier.findNotice(topic);
        var lasting = faultTimer.lastingFaults(fault);
        var news = lasting.stream()
                .filter(mark -> isNews(mark, posted, faultTimer))
                .toList();
        var isMuted = round.muted().test(topic);
        var faultToExplain =
                new FaultToExplain(topic, fault, isMuted ? List.of() : news, faultTimer.dueSince(fault, news));
        if (!faultToExplain.news().isEmpty()) {
            explain(
                    faultToExplain,
                    topicState,
                    round,
                    found -> incidentNotifier.postNew(
                            topic, fault, faultTimer.earliestOnset(news).orElse(round.at()), found));
        } else if (posted.filter(old -> !old.isOpen()).isPresent() && !news.containsAll(lasting)) {
            var back = posted.orElseThrow()
                    .reopenedAt(faultTimer.earliestOnset(lasting).orElse(round.at()));
            explain(
                    faultToExplain,
                    topicState,
                    round,
                    found -> updateNotice(Optional.of(back), faultToExplain, found, round));
        } else if ((!news.isEmpty()
                        || fault.needsHosts()
                        || posted.filter(PostedNotice::isOpen).isPresent())
                && hasChanged(fault, topicState, round)) {
            // A muted fault is explained too, for the page.
            explain(
                    faultToExplain,
                    topicState,
                    round,
                    found -> updateNotice(posted.filter(PostedNotice::isOpen), faultToExplain, found, round));
        }
    }

    /// Only a fault that has lasted counts: neither what a plan excuses, nor a moment without a leader.
    private void remindIfDue(IncidentTopic topic, ActiveFault fault, TopicState topicState, Round round) {
        var lasting = topicState.faultTimer.lastingFaults(fault);
        var grave = fault.marks().keySet().stream()
                .filter(FaultKeys::isOutageOrLoss)
                .toList();
        if (!round.muted().test(topic) && !lasting.isEmpty() && lasting.containsAll(grave)) {
            incidentNotifier.remindIfDue(topic, fault.urgency());
        }
        incidentNotifier.showOwner(topic);
    }

    /// Edits the notice, unless the hosts show a loss of data that is news.
    private void updateNotice(
            Optional<PostedNotice> open, FaultToExplain faultToExplain, FaultExplanation found, Round round) {
        var showsLoss =
                found.marks().contains(FaultKeys.DATA_AHEAD) && !round.muted().test(faultToExplain.topic());
        if (showsLoss
                && open.stream().flatMap(posted -> posted.marks().stream()).noneMatch(FaultKeys::isLostData)) {
            incidentNotifier.postNew(faultToExplain.topic(), faultToExplain.fault(), round.at(), found);
            return;
        }
        open.map(posted -> showsLoss ? posted.withFaultKey(FaultKeys.DATA_AHEAD) : posted)
                .ifPresent(posted -> {
                    incidentNotifier.save(posted);
                    incidentNotifier.edit(posted, faultToExplain.fault(), found);
                });
    }

    /// Explaining logs in on hosts, so a cluster that flickers is not explained at every poll.
    private boolean hasChanged(ActiveFault fault, TopicState topicState, Round round) {
        return topicState.explained.isEmpty()
                || (!topicState.explained.get().equals(changeSignature(fault, round))
                        && round.elapsed().minus(topicState.explainedAt).compareTo(every) >= 0
                        && topicState
                                .faultTimer
                                .timeUntilDue(fault)
                                .filter(left -> left.compareTo(every) <= 0)
                                .isEmpty());
    }

    /// What the hosts showed during a quiet is observed again when that ends.
    private static String changeSignature(ActiveFault fault, Round round) {
        return fault.signs() + round.muted().test(IncidentTopic.MEMBERS);
    }

    private void explain(
            FaultToExplain faultToExplain, TopicState topicState, Round round, Consumer<FaultExplanation> tell)
            throws InterruptedException {
        explainer.explain(faultToExplain).ifPresent(found -> {
            topicState.explained = Optional.empty();
            tell.accept(found);
            topicState.explained =
                    Optional.of(changeSignature(faultToExplain.fault(), round)).filter(_ -> found.isComplete());
            topicState.explainedAt = round.elapsed();
        });
    }

    private void handleNoFault(IncidentTopic topic, TopicState topicState, Round round) {
        var first = topicState.firstWell.orElse(round);
        topicState.firstWell = Optional.of(first);
        var calm = (topic.equals(IncidentTopic.LOAD) || topic.equals(IncidentTopic.LATE)) ? FaultFinder.LASTING : every;
        var posted = incidentNotifier.findNotice(topic);
        if (posted.filter(PostedNotice::isOpen).isEmpty()) {
            incidentNotifier.endWithoutNotice(topic, first.at(), () -> explainer.describeState(topic));
        }
        if (posted.isEmpty()) {
            if (topicState.faultTimer.isEmpty()) {
                courses.remove(topic);
            }
        } else if (posted.get().isOpen()) {
            // After a start, the bot's network can be judged only once many clusters were polled.
            var wait = topic.equals(IncidentTopic.NETWORK) ? calm.multipliedBy(2) : calm;
            if (round.elapsed().minus(first.elapsed()).compareTo(wait) >= 0) {
                incidentNotifier.postEnd(posted.get().endedAt(first.at()), explainer.describeState(topic));
            } else if (topic.equals(IncidentTopic.MEMBERS)) {
                incidentNotifier.save(posted.get().withEndedFaults(_ -> true, _ -> false));
            }
        } else if (round.at().isAfter(posted.get().ended().orElseThrow().plus(SAME_AGAIN))) {
            incidentNotifier.forget(topic);
        }
    }
}
