package dev.quorate.core.watch;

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
final class Incidents {

    /// A fault that returns within this time belongs to its old notice.
    static final Duration SAME_AGAIN = Duration.ofMinutes(15);
    /// People may have read "over" and gone to bed. So if it then stays for this long, they are called again.
    static final Duration BACK_FOR_GOOD = Duration.ofMinutes(5);

    /// Finds the words for a fault.
    interface Explainer {
        /// Observes the hosts. Empty if that does not confirm the fault, or has to wait.
        Optional<Explanation> explain(Question question) throws InterruptedException;

        /// One sentence on how things stand.
        String state(Topic topic);
    }

    /// - `news`: the fault keys for which people are about to be called; none for an edit
    /// - `due`: since when, by the monotonic clock
    record Question(Topic topic, Trouble fault, List<String> news, Duration due) {}

    /// One round of the watch. `elapsed` and `at` are its beginning.
    ///
    /// - `judged`: the topics of which it can tell
    /// - `muted`: the topics that may not begin a notice
    record Look(
            Map<Topic, Trouble> faults,
            Predicate<Topic> judged,
            Predicate<Topic> muted,
            Duration elapsed,
            Instant at) {}

    /// The state of a topic that is kept only in memory.
    private static final class Course {
        private final Suspicion suspicion;
        private Optional<String> explained = Optional.empty();
        private Duration explainedAt = Duration.ZERO;
        private Optional<Look> firstWell = Optional.empty();

        Course(Duration begun) {
            suspicion = new Suspicion(begun);
        }
    }

    private final Messages messages;
    private final Explainer explainer;
    private final Duration every;
    private final Map<Topic, Course> courses = new HashMap<>();

    Incidents(Messages messages, Explainer explainer, Duration every) {
        this.messages = messages;
        this.explainer = explainer;
        this.every = every;
    }

    /// Returns how soon after this round's beginning a fault will have lasted long enough, if that is by the next
    /// regular round.
    Optional<Duration> see(Look look) throws InterruptedException {
        messages.storeAgain();
        var topics = new HashSet<>(look.faults().keySet());
        topics.addAll(courses.keySet());
        topics.addAll(messages.topics());
        var ripe = new ArrayList<Duration>();
        for (var topic : topics) {
            if (!look.judged().test(topic)) {
                continue;
            }
            var course = courses.computeIfAbsent(topic, _ -> new Course(look.elapsed()));
            var fault = look.faults().get(topic);
            course.suspicion.see(fault == null ? Set.of() : fault.marks().keySet(), look.elapsed(), look.at());
            if (fault == null) {
                well(topic, course, look);
            } else {
                unwell(topic, fault, course, look);
                remind(topic, fault, course, look);
                course.suspicion.ripeIn(fault).ifPresent(ripe::add);
            }
        }
        return ripe.stream().min(Duration::compareTo).filter(time -> time.compareTo(every) <= 0);
    }

    /// A fault that has lasted is news, unless people were called for it and it has not ended since. A lesser one
    /// that ended lately must first stay, or a member that flaps would call each time.
    private static boolean isNews(String mark, Optional<IncidentMessage> told, Suspicion suspicion) {
        if (told.filter(old -> old.knows(mark)).isPresent()) {
            return false;
        }
        return Marks.isGrave(mark)
                || told.filter(old -> old.knew(mark)).isEmpty()
                || suspicion.age(mark).compareTo(BACK_FOR_GOOD) >= 0;
    }

    private void unwell(Topic topic, Trouble fault, Course course, Look look) throws InterruptedException {
        course.firstWell = Optional.empty();
        var suspicion = course.suspicion;
        messages.of(topic).ifPresent(old -> messages.keep(old.ending(fault::isOver, suspicion::isLongGone)));
        var told = messages.of(topic);
        var lasting = suspicion.lasting(fault);
        var news =
                lasting.stream().filter(mark -> isNews(mark, told, suspicion)).toList();
        var isMuted = look.muted().test(topic);
        var question = new Question(topic, fault, isMuted ? List.of() : news, suspicion.ripeSince(fault, news));
        if (!question.news().isEmpty()) {
            explain(
                    question,
                    course,
                    look,
                    found -> messages.begin(topic, fault, suspicion.since(news).orElse(look.at()), found));
        } else if (told.filter(old -> !old.isOpen()).isPresent() && !news.containsAll(lasting)) {
            var back = told.orElseThrow().back(suspicion.since(lasting).orElse(look.at()));
            explain(question, course, look, found -> update(Optional.of(back), question, found, look));
        } else if ((!news.isEmpty()
                        || fault.needsHosts()
                        || told.filter(IncidentMessage::isOpen).isPresent())
                && hasChanged(fault, course, look)) {
            // A muted fault is explained too, for the page.
            explain(
                    question,
                    course,
                    look,
                    found -> update(told.filter(IncidentMessage::isOpen), question, found, look));
        }
    }

    /// Only a fault that has lasted counts: neither what a plan excuses, nor a moment without a leader.
    private void remind(Topic topic, Trouble fault, Course course, Look look) {
        var lasting = course.suspicion.lasting(fault);
        var grave = fault.marks().keySet().stream().filter(Marks::isGrave).toList();
        if (!look.muted().test(topic) && !lasting.isEmpty() && lasting.containsAll(grave)) {
            messages.remindIfDue(topic, fault.urgency());
        }
        messages.showOwner(topic);
    }

    /// Edits the notice, unless the hosts show a loss of data that is news.
    private void update(Optional<IncidentMessage> open, Question question, Explanation found, Look look) {
        var showsLoss =
                found.marks().contains(Marks.DATA_AHEAD) && !look.muted().test(question.topic());
        if (showsLoss && open.stream().flatMap(told -> told.marks().stream()).noneMatch(Marks::isLostData)) {
            messages.begin(question.topic(), question.fault(), look.at(), found);
            return;
        }
        open.map(told -> showsLoss ? told.withMark(Marks.DATA_AHEAD) : told).ifPresent(told -> {
            messages.keep(told);
            messages.change(told, question.fault(), found);
        });
    }

    /// Explaining logs in on hosts, so a cluster that flickers is not explained at every poll.
    private boolean hasChanged(Trouble fault, Course course, Look look) {
        return course.explained.isEmpty()
                || (!course.explained.get().equals(signs(fault, look))
                        && look.elapsed().minus(course.explainedAt).compareTo(every) >= 0
                        && course.suspicion
                                .ripeIn(fault)
                                .filter(left -> left.compareTo(every) <= 0)
                                .isEmpty());
    }

    /// What the hosts showed during a quiet is observed again when that ends.
    private static String signs(Trouble fault, Look look) {
        return fault.signs() + look.muted().test(Topic.MEMBERS);
    }

    private void explain(Question question, Course course, Look look, Consumer<Explanation> tell)
            throws InterruptedException {
        explainer.explain(question).ifPresent(found -> {
            course.explained = Optional.empty();
            tell.accept(found);
            course.explained = Optional.of(signs(question.fault(), look)).filter(_ -> found.isComplete());
            course.explainedAt = look.elapsed();
        });
    }

    private void well(Topic topic, Course course, Look look) {
        var first = course.firstWell.orElse(look);
        course.firstWell = Optional.of(first);
        var calm = (topic.equals(Topic.LOAD) || topic.equals(Topic.LATE)) ? Troubles.LASTING : every;
        var told = messages.of(topic);
        if (told.filter(IncidentMessage::isOpen).isEmpty()) {
            messages.endWithoutMessage(topic, first.at(), () -> explainer.state(topic));
        }
        if (told.isEmpty()) {
            if (course.suspicion.isEmpty()) {
                courses.remove(topic);
            }
        } else if (told.get().isOpen()) {
            // After a start, the bot's network can be judged only once many clusters were polled.
            var wait = topic.equals(Topic.NETWORK) ? calm.multipliedBy(2) : calm;
            if (look.elapsed().minus(first.elapsed()).compareTo(wait) >= 0) {
                messages.end(told.get().over(first.at()), explainer.state(topic));
            } else if (topic.equals(Topic.MEMBERS)) {
                messages.keep(told.get().ending(_ -> true, _ -> false));
            }
        } else if (look.at().isAfter(told.get().ended().orElseThrow().plus(SAME_AGAIN))) {
            messages.forget(topic);
        }
    }
}
