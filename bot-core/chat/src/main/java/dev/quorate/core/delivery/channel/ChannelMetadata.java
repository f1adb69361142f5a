package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.ChatDialect.CommandOrigin;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tracks the threads and cards of one channel. The data is stored in the outbox, so it survives a restart.
public record ChannelMetadata(Outbox outbox, ChatDialect dialect, String channel) {
    public static String cardKey(RunId run) {
        return "card/" + run;
    }

    public static String rootKey(RunId run) {
        return "root/" + run;
    }

    static String threadKey(String channel, String root) {
        return "thread/" + channel + "/" + root;
    }

    private String alarmKey(String alarm) {
        return "alarm/" + channel + "/" + alarm;
    }

    static String planKey(String digest) {
        return "plan/" + digest;
    }

    /// The message that the metadata of this key names, in whichever channel it is.
    public static Optional<MessageIndex.CardLocation> findMessage(Outbox outbox, String chat, String key) {
        return outbox.metadata(chat, key)
                .map(stored -> stored.split(" ", 2))
                .filter(parts -> parts.length == 2)
                .map(parts -> new MessageIndex.CardLocation(parts[0], parts[1]));
    }

    public static Optional<RunId> runOf(Notice notice) {
        return switch (notice) {
            case Notice.CardShown(var card) -> Optional.of(card.run());
            case Notice.PlanAttached(var card) -> Optional.of(card.run());
            case Notice.VoteCast vote -> Optional.of(vote.run());
            case Notice.RunChanged run -> Optional.of(run.run());
            case Notice.StepChanged step -> Optional.of(step.run());
            case Notice.HostLines lines -> Optional.of(lines.run());
            case Notice.HostSpill spill -> Optional.of(spill.last().run());
            case Notice.HealthSeen health ->
                health.run().isEmpty() ? Optional.empty() : Optional.of(new RunId(health.run()));
            case Notice.Reported reported ->
                reported.run().isEmpty() ? Optional.empty() : Optional.of(new RunId(reported.run()));
            case Notice.PlanPreviewed _,
                    Notice.Refused _,
                    Notice.Answered _,
                    Notice.QuorumShown _,
                    Notice.Offered _,
                    Notice.Incident _,
                    Notice.AlreadyAsked _,
                    Notice.Timed _,
                    Notice.Abridged _,
                    Notice.Broken _ -> Optional.empty();
        };
    }

    /// Returns the thread for a notice: the run's, or else that of the command. Empty means the channel's top level.
    Optional<String> threadFor(Place place, Notice notice) {
        return runOf(notice).flatMap(this::threadRoot).or(() -> originOf(place).flatMap(CommandOrigin::answerIn));
    }

    Optional<CommandOrigin> originOf(Place place) {
        return dialect.originOf(place);
    }

    /// The root of the run's thread in this channel.
    Optional<String> threadRoot(RunId run) {
        return messageInChannel(rootKey(run));
    }

    /// The message that is the run's card in this channel.
    Optional<String> cardMessage(RunId run) {
        return messageInChannel(cardKey(run));
    }

    AlarmThread findAlarmThread(String alarm) {
        return get(alarmKey(alarm)).map(AlarmThread::parse).orElse(AlarmThread.EMPTY);
    }

    /// Notes the entries as delivered, together with the thread.
    void storeAlarmThread(String alarm, AlarmThread thread, List<Long> delivered) {
        var metadata = new HashMap<>(Map.of(alarmKey(alarm), thread.toMetadata()));
        // A reply to a call, such as `ack`, then needs no mention.
        thread.reports().forEach(report -> metadata.put(threadKey(channel, report.message()), alarm));
        markDelivered(delivered, metadata);
    }

    /// The account that asked for it.
    Optional<String> requesterOf(RunId run) {
        return get("asker/" + run);
    }

    Optional<String> liveLogMessage(String name) {
        return messageInChannel("tail/" + name).filter(at -> !at.isEmpty());
    }

    /// Returns the outbox entry that ended the run's latest step, or 0. Journals before it are complete.
    long lastStepEnd(RunId run) {
        return get("over/" + run).map(Long::valueOf).orElse(0L);
    }

    /// Returns the run's journal file that is being uploaded.
    Optional<LogFileRange> pendingLogFile(RunId run) {
        return get("file/" + run).flatMap(LogFileRange::parse);
    }

    boolean has(String key) {
        return get(key).isPresent();
    }

    Optional<String> get(String key) {
        return outbox.metadata(dialect.chat(), key);
    }

    private Optional<String> messageInChannel(String key) {
        return get(key).filter(stored -> stored.startsWith(channel + " "))
                .map(stored -> stored.substring(channel.length() + 1));
    }

    String prefixWithChannel(String at) {
        return channel + " " + at;
    }

    /// Registers a card before it is posted: a button press can arrive before the response with the message id.
    void registerPlan(Card card) {
        var plan = planKey(card.digest().hex());
        if (!has(plan)) {
            store(Map.of(plan, card.run().value()));
        }
    }

    /// Returns the metadata that the adapter needs for a card posted as `at`, in a thread that begins at `root`.
    Map<String, String> cardMetadata(Card card, Place asked, String at, String root) {
        var metadata = new HashMap<String, String>();
        originOf(asked).ifPresent(origin -> metadata.put("asker/" + card.run(), origin.user()));
        metadata.put(cardKey(card.run()), prefixWithChannel(at));
        metadata.put(rootKey(card.run()), prefixWithChannel(root));
        metadata.put(threadKey(channel, root), card.run().value());
        metadata.put(planKey(card.digest().hex()), card.run().value());
        return metadata;
    }

    void markDelivered(List<Long> entries, Map<String, String> metadata) {
        outbox.markDelivered(dialect.chat(), entries, metadata);
    }

    void store(Map<String, String> metadata) {
        markDelivered(List.of(), metadata);
    }

    PlanVisibility visibilityOf(RunId run) {
        return PlanVisibility.load(outbox, dialect.chat(), run);
    }

    /// Whether this is the thread of a card or an incident.
    boolean isOurThread(String root) {
        return has(threadKey(channel, root));
    }
}
