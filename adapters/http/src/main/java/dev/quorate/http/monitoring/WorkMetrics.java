package dev.quorate.http.monitoring;

import dev.quorate.core.recording.RunActivity;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the active bot itself is doing: its watch, its runs and its deliveries.
record WorkMetrics(MetricsBuilder out, Instant now) {

    void addAll(LeaderResources leader) {
        out.addGauge(
                "quorate_watch_lag_seconds",
                "How long the observation that is most overdue has been due.",
                to -> to.add(toSeconds(leader.watch().lag())));
        addRunMetrics(leader.activity().get());
        addChatMetrics(leader.chats().get());
    }

    private void addRunMetrics(RunActivity activity) {
        var open = activity.open().stream()
                .map(run -> List.of(clusterName(run), run.state().label()));
        out.addGauge(
                "quorate_open_runs",
                "Plans that wait for votes, and runs that are not over.",
                to -> to.addCounts(open, "cluster", "state"));
        out.addGauge(
                "quorate_vote_wait_seconds",
                "How long the oldest plan has waited for votes.",
                to -> activity.open().stream()
                        .filter(run -> run.state() == RunState.WAITING)
                        .collect(Collectors.toMap(
                                WorkMetrics::clusterName,
                                run -> ageInSeconds(run.request().posted()),
                                Math::max))
                        .forEach((cluster, age) -> to.add(age, "cluster", cluster)));
        out.addCounter(
                "quorate_closed_runs",
                "Plans and runs that have ended since this bot began to lead.",
                to -> Stream.of(RunState.values())
                        .filter(RunState::isOver)
                        .forEach(state -> to.add(
                                activity.closed().getOrDefault(state, 0L).doubleValue(), "state", state.label())));
    }

    private void addChatMetrics(List<LeaderResources.ChatStatus> chats) {
        out.addGauge(
                "quorate_chat_connected",
                "Whether the bot can receive messages from the chat.",
                to -> chats.forEach(chat -> to.addFlag(chat.connected(), "chat", chat.name())));
        out.addGauge(
                "quorate_outbox_messages",
                "Messages that wait to be delivered to the chat.",
                to -> chats.forEach(chat -> to.add((double) chat.waiting(), "chat", chat.name())));
        out.addGauge(
                "quorate_outbox_wait_seconds",
                "How long the oldest of those messages has waited; 0 without any.",
                to -> chats.forEach(
                        chat -> to.add(chat.oldest().map(this::ageInSeconds).orElse(0.0), "chat", chat.name())));
    }

    private static String clusterName(RunProgress run) {
        return run.request().plan().ask().cluster().value();
    }

    private double ageInSeconds(Instant since) {
        return Math.max(0, toSeconds(Duration.between(since, now)));
    }

    private static double toSeconds(Duration time) {
        return time.toMillis() / 1000.0;
    }
}
