package dev.quorate.core.watch;

import dev.quorate.core.finding.Report;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Turns the troubles of one cluster, or of the bot's network, into messages: one when a trouble has lasted, edits
/// while it changes, and a last edit when it is over. Only a new message calls people, so trouble that gets worse
/// has a new one. Used by one thread.
final class Incidents {

    /// Trouble that returns within this time belongs to its old message.
    static final Duration SAME_AGAIN = Duration.ofMinutes(15);
    /// People may have read "over" and gone to bed. So if it then stays for this long, they are called again.
    static final Duration BACK_FOR_GOOD = Duration.ofMinutes(5);

    /// Finds the words for a trouble.
    interface Explainer {
        /// Looks closely. Empty if that does not bear the trouble out, or has to wait.
        Optional<Report> explain(Topic topic) throws InterruptedException;

        /// One sentence on how things stand.
        String state();
    }

    /// One look. `elapsed` and `at` are its beginning.
    ///
    /// - `judged`: the topics of which it can tell
    /// - `muted`: the topics that may not begin a message
    record Look(
            Map<Topic, Trouble> troubles,
            Predicate<Topic> judged,
            Predicate<Topic> muted,
            Duration elapsed,
            Instant at) {}

    /// What is only known to this process.
    private static final class Course {
        private final Suspicion suspicion = new Suspicion();
        private final Relapse relapse = new Relapse();
        private Optional<String> explained = Optional.empty();
        private Duration explainedAt = Duration.ZERO;
        private Optional<Look> firstWell = Optional.empty();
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

    /// Returns how soon after this look's beginning the next one should come.
    Duration see(Look look) throws InterruptedException {
        var topics = new HashSet<>(look.troubles().keySet());
        topics.addAll(courses.keySet());
        topics.addAll(messages.topics());
        var next = every;
        for (var topic : topics) {
            if (!look.judged().test(topic)) {
                continue;
            }
            var course = courses.computeIfAbsent(topic, _ -> new Course());
            var trouble = look.troubles().get(topic);
            course.suspicion.see(trouble == null ? Set.of() : trouble.marks().keySet(), look.elapsed(), look.at());
            if (trouble == null) {
                well(topic, course, look);
            } else {
                unwell(topic, trouble, course, look);
                var ripe = course.suspicion.ripeIn(trouble, look.elapsed()).orElse(every);
                next = ripe.compareTo(next) < 0 ? ripe : next;
            }
        }
        return next;
    }

    private void unwell(Topic topic, Trouble trouble, Course course, Look look) throws InterruptedException {
        course.firstWell = Optional.empty();
        var told = messages.of(topic);
        var lasting = course.suspicion.lasting(trouble, look.elapsed());
        var relapses = course.relapse.see(trouble, lasting, look.elapsed());
        var news = lasting.stream()
                .filter(mark -> relapses.contains(mark)
                        || told.filter(old -> old.knows(mark) && !isBackForGood(old, look))
                                .isEmpty())
                .toList();
        if (!news.isEmpty() && !look.muted().test(topic)) {
            var since = course.suspicion.since(news).orElse(look.at());
            explain(topic, trouble, course, look, report -> {
                messages.begin(topic, trouble, since, report);
                course.relapse.called();
            });
        } else if (told.filter(old -> !old.isOpen()).isPresent() && !news.containsAll(lasting)) {
            var back = told.orElseThrow().back(course.suspicion.since(lasting).orElse(look.at()));
            explain(topic, trouble, course, look, report -> messages.change(back, trouble, report));
        } else if ((!news.isEmpty() || told.filter(Incident::isOpen).isPresent())
                && hasChanged(trouble, course, look)) {
            // Muted trouble is explained too, for the page.
            explain(
                    topic,
                    trouble,
                    course,
                    look,
                    report -> told.filter(Incident::isOpen).ifPresent(open -> messages.change(open, trouble, report)));
        }
    }

    private static boolean isBackForGood(Incident told, Look look) {
        return told.isOpen()
                && told.times() > 1
                && look.at().isAfter(told.returned().plus(BACK_FOR_GOOD));
    }

    /// Explaining logs in on hosts, so a cluster that flickers is not explained at every look.
    private boolean hasChanged(Trouble trouble, Course course, Look look) {
        return course.explained.isEmpty()
                || (!course.explained.get().equals(trouble.signs())
                        && look.elapsed().minus(course.explainedAt).compareTo(every) >= 0
                        && course.suspicion
                                .ripeIn(trouble, look.elapsed())
                                .filter(left -> left.compareTo(every) <= 0)
                                .isEmpty());
    }

    /// If the store fails in `tell`, the trouble does not count as explained, so the next look tries again.
    private void explain(Topic topic, Trouble trouble, Course course, Look look, Consumer<Report> tell)
            throws InterruptedException {
        var report = explainer.explain(topic);
        if (report.isPresent()) {
            course.explained = Optional.empty();
            tell.accept(report.get());
            course.explained = Optional.of(trouble.signs());
            course.explainedAt = look.elapsed();
        }
    }

    private void well(Topic topic, Course course, Look look) {
        var first = course.firstWell.orElse(look);
        course.firstWell = Optional.of(first);
        var calm = topic.equals(Topic.LOAD) ? Troubles.LASTING : every;
        var told = messages.of(topic);
        if (told.isEmpty()) {
            if (course.suspicion.isEmpty()) {
                courses.remove(topic);
            }
        } else if (told.get().isOpen()) {
            // The bot's network has many looks to wait for after a start.
            var wait = topic.equals(Topic.NETWORK) ? calm.multipliedBy(2) : calm;
            if (look.elapsed().minus(first.elapsed()).compareTo(wait) >= 0) {
                messages.end(told.get().over(first.at()), explainer.state());
            }
        } else if (look.at().isAfter(told.get().ended().orElseThrow().plus(SAME_AGAIN))) {
            messages.forget(topic);
        }
    }
}
