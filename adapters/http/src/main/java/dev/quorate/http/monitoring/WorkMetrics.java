package dev.quorate.http.monitoring;

import dev.quorate.core.recording.RunActivity;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the leading bot itself is doing: its watch, its runs and its deliveries.
record WorkMetrics(Families out, Instant now) {

    void addAll(Leader leader) {
        out.gauge(
                "quorate_watch_lag_seconds",
                "How long the observation that is most overdue has been due.",
                to -> to.add(seconds(leader.board().lag())));
        runs(leader.activity().get());
        chats(leader.chats().get());
    }

    private void runs(RunActivity activity) {
        out.gauge(
                "quorate_open_runs",
                "Plans that wait for votes, and runs that are not over.",
                to -> activity.open().stream()
                        .collect(Collectors.groupingBy(
                                run -> List.of(cluster(run), run.state().label()), Collectors.counting()))
                        .forEach((kind, count) ->
                                to.add(count.doubleValue(), "cluster", kind.getFirst(), "state", kind.getLast())));
        out.gauge(
                "quorate_vote_wait_seconds",
                "How long the oldest plan has waited for votes.",
                to -> activity.open().stream()
                        .filter(run -> run.state() == RunState.WAITING)
                        .collect(Collectors.toMap(
                                WorkMetrics::cluster, run -> age(run.request().posted()), Math::max))
                        .forEach((cluster, age) -> to.add(age, "cluster", cluster)));
        out.counter(
                "quorate_closed_runs",
                "Plans and runs that have ended since this bot began to lead.",
                to -> Stream.of(RunState.values())
                        .filter(RunState::isOver)
                        .forEach(state -> to.add(
                                activity.closed().getOrDefault(state, 0L).doubleValue(), "state", state.label())));
    }

    private void chats(List<Leader.Chat> chats) {
        out.gauge(
                "quorate_chat_connected",
                "Whether the bot can receive messages from the chat.",
                to -> chats.forEach(chat -> to.flag(chat.connected(), "chat", chat.name())));
        out.gauge(
                "quorate_outbox_messages",
                "Messages that wait to be delivered to the chat.",
                to -> chats.forEach(chat -> to.add((double) chat.waiting(), "chat", chat.name())));
        out.gauge(
                "quorate_outbox_wait_seconds",
                "How long the oldest of those messages has waited; 0 without any.",
                to -> chats.forEach(chat -> to.add(chat.oldest().map(this::age).orElse(0.0), "chat", chat.name())));
    }

    private static String cluster(RunProgress run) {
        return run.request().plan().ask().cluster().value();
    }

    private double age(Instant since) {
        return Math.max(0, seconds(Duration.between(since, now)));
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1000.0;
    }
}
