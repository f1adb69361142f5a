package dev.quorate.core.delivery;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.layout.FullPlanLayout;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunProgress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Looks up the plans that a chat has shown, to handle presses of their buttons.
public record PostedCards(Store store, ChatDialect dialect, Function<RunProgress, Url> via, DeliveryLoop<?> delivery) {
    public Optional<Card> findCard(String digest) {
        return MessageIndex.of(store.outbox(), dialect.chat())
                .findRun(digest)
                .map(store.auditRecord()::entries)
                .filter(entries -> !entries.isEmpty())
                .map(RunProgress::of)
                .map(run -> Card.of(run, via.apply(run)));
    }

    /// Shows the plan with every command to the person who asked for it.
    public void showPlan(String digest, Place place) {
        findCard(digest)
                .ifPresent(card -> replyPrivately(
                        place,
                        FullPlanLayout.splitIntoMessages(card, dialect.limits().longestText())));
    }

    public void replyPrivately(Place place, List<String> texts) {
        delivery.send(
                place,
                texts.stream()
                        .map(text -> new Notice.Answered(text, Notice.Audience.ASKER))
                        .toList());
    }
}
