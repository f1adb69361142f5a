package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.delivery.chat.Result;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// In the middle of a run the bot's token is revoked, or somebody removes the bot from the channel.
final class LostRightsTest {
    private static final Duration BEFORE = Duration.ofSeconds(1);
    private static final Result.Refused<String> REVOKED =
            new Result.Refused<>("token_revoked", "Install the app again.", Result.Scope.ACCOUNT);
    private static final Result.Refused<String> REMOVED =
            new Result.Refused<>("not_in_channel", "Invite the bot.", Result.Scope.CHANNEL);

    private final VirtualDispatcher post = new VirtualDispatcher();
    private final Story here = Story.of(post, 1);

    @Test
    void what_a_revoked_token_kept_back_for_hours_is_told_once_and_in_order_with_the_new_one() {
        here.whole(0, 2);
        post.run(BEFORE);
        post.chat.refuse("", REVOKED);
        post.run(Duration.ofHours(3));
        assertThat(post.outbox.isEmpty()).isFalse();
        assertThat(post.chat.calledInAll()).as("it asks once or twice a minute").isLessThan(500);
        post.chat.relent();
        post.run(Duration.ofHours(3).plusMinutes(5));
        DeliveryAudit.of(post, "a new token");
        assertThat(texts()).anyMatch(text -> text.matches("I could not post to Chat from 02:11:.. UTC to 05:1.*"));
    }

    @Test
    void a_note_of_late_messages_from_before_a_restart_is_still_reported() {
        var note = "2026-11-22T01:00:00Z 2026-11-22T01:30:00Z 7 -";
        post.outbox.markDelivered("chat", List.of(), Map.of("late/" + here.channel(), note));
        post.restart();
        here.whole(0, 2);
        post.run(Duration.ofMinutes(10));
        assertThat(texts())
                .filteredOn(text -> text.startsWith("I could not post to Chat from 01:00:00 UTC to 01:30:00 UTC"))
                .hasSize(1);
    }

    @Test
    void a_channel_that_lets_the_bot_in_again_within_the_hour_misses_nothing() {
        here.whole(0, 2);
        post.run(BEFORE);
        post.chat.refuse("run-1", REMOVED);
        post.run(Duration.ofMinutes(50));
        post.chat.relent();
        post.run(Duration.ofMinutes(55));
        DeliveryAudit.of(post, "invited again");
    }

    @Test
    void a_channel_that_does_not_holds_up_no_other() {
        here.whole(0, 1);
        var there = Story.of(post, 2);
        there.whole(9_000, 1);
        post.chat.refuse("run-1", REMOVED);
        post.run(Duration.ofMinutes(2));
        assertThat(texts())
                .contains("line run-2 done", "card run-2 done end")
                .noneMatch(text -> text.contains("run-1"));
        post.run(Duration.ofHours(3));
        assertThat(post.outbox.isEmpty()).as("set aside after an hour").isTrue();
    }

    private List<String> texts() {
        return post.chat.standing().stream().map(ScriptedClient.Standing::text).toList();
    }
}
