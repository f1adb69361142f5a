package dev.quorate.core.delivery.channel;

import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.RunId;
import java.util.List;
import java.util.Map;

/// Where the whole plan can be read in a chat. It is stored with the run.
public sealed interface PlanVisibility {
    /// No message shows all of it, or none is known to.
    record Nowhere() implements PlanVisibility {}

    record OnCard() implements PlanVisibility {}

    /// The chat accepted the file with the whole plan but has not shown it yet.
    ///
    /// - `entry`: the outbox entry named in the file's title
    record FileSent(long entry) implements PlanVisibility {}

    /// The rest of the plan is in these messages of the card's thread.
    record InThread(List<String> ids) implements PlanVisibility {}

    /// The card or the file has failed, so the plan must be posted as plain messages.
    ///
    /// - `wasShown`: the chat has shown the whole plan, and only fails to confirm that it still does
    record MessagesDue(boolean wasShown) implements PlanVisibility {}

    /// The whole plan is in these plain messages, which need no card.
    record InMessages(List<String> ids) implements PlanVisibility {}

    /// The card or the file is missing or not as it should be. The card must be shown again.
    record Missing() implements PlanVisibility {}

    private static String key(RunId run) {
        return "whole/" + run;
    }

    static PlanVisibility load(Outbox outbox, String chat, RunId run) {
        return outbox.metadata(chat, key(run)).map(PlanVisibility::parse).orElseGet(Nowhere::new);
    }

    private static PlanVisibility parse(String stored) {
        var space = stored.indexOf(' ');
        var rest = stored.substring(space + 1);
        return switch (space < 0 ? stored : stored.substring(0, space)) {
            case "card" -> new OnCard();
            case "sent" -> new FileSent(Long.parseLong(rest));
            case "at" -> new InThread(List.of(rest.split(" ")));
            case "due" -> new MessagesDue(Boolean.parseBoolean(rest));
            case "plain" -> new InMessages(List.of(rest.split(" ")));
            case "missing" -> new Missing();
            default -> new Nowhere();
        };
    }

    /// Returns what to remember with the run.
    default Map<String, String> toMetadata(RunId run) {
        return Map.of(
                key(run),
                switch (this) {
                    case Nowhere _ -> "nowhere";
                    case OnCard _ -> "card";
                    case FileSent(var entry) -> "sent " + entry;
                    case InThread(var ids) -> "at " + String.join(" ", ids);
                    case MessagesDue(var wasShown) -> "due " + wasShown;
                    case InMessages(var ids) -> "plain " + String.join(" ", ids);
                    case Missing _ -> "missing";
                });
    }

    default boolean showsWholePlan() {
        return switch (this) {
            case OnCard _, InThread _, InMessages _ -> true;
            case MessagesDue(var wasShown) -> wasShown;
            case Nowhere _, FileSent _, Missing _ -> false;
        };
    }
}
