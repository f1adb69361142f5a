package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.delivery.ScriptedClient.Fate;
import dev.quorate.core.delivery.ScriptedClient.Standing;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.Place;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A confidential answer reaches only the asker, whatever the chat does.
final class ConfidentialAnswersTest {
    private static final String SECRET = "/app/key-of-a-customer";
    private static final String REFUSAL = "I could not send you my private answer.";

    private final VirtualDispatcher post = new VirtualDispatcher();
    private final Story story = Story.of(post, 1);

    @ParameterizedTest
    @EnumSource(names = {"CONFIDENTIAL", "ASKER"})
    void a_private_report_is_sent_as_a_secret_and_joins_no_other_message(Notice.Audience audience) {
        for (var line = 0; line < 8; line++) {
            story.said(0, "line " + line);
        }
        post.at(Duration.ZERO, story.place(), new Notice.Timed(report(SECRET, audience), List.of()));
        post.run(Duration.ofMinutes(1));

        assertThat(post.chat.secrets).singleElement().asString().contains(SECRET);
        assertThat(othersMayRead()).contains("line 7", "in a direct message").doesNotContain(SECRET);
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void a_refused_secret_becomes_a_refusal_at_once_and_holds_up_nothing(Result.Scope scope) {
        post.chat.refuse(SECRET, new Result.Refused<>("closed", "", scope));
        ask(SECRET);
        story.said(100, "line two");
        post.run(Duration.ofSeconds(5));

        assertThat(othersMayRead())
                .contains(REFUSAL, "quorate chat", "line two")
                .doesNotContain(SECRET);
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    @Test
    void an_outage_of_private_messages_ends_in_a_refusal() {
        post.chat.script(method -> method.equals("secret") ? Fate.UNREACHED : Fate.WELL);
        ask(SECRET);
        post.run(Duration.ofMinutes(5));

        assertThat(othersMayRead()).contains(REFUSAL).doesNotContain(SECRET);
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    @Test
    void after_a_crash_it_is_still_sent_as_a_secret() {
        var isFirst = new AtomicBoolean(true);
        post.chat.script(_ -> isFirst.getAndSet(false) ? Fate.CRASH_BEFORE : Fate.WELL);
        ask(SECRET);
        post.run(Duration.ofMinutes(5));

        assertThat(post.crashes()).isOne();
        assertThat(post.chat.secrets).hasSize(1);
        assertThat(othersMayRead()).doesNotContain(SECRET);
    }

    @Test
    void a_restart_during_an_outage_of_the_whole_chat_shows_it_to_nobody_else() {
        post.chat.script(_ -> Fate.UNREACHED);
        ask(SECRET);
        post.run(Duration.ZERO);
        assertThat(post.outbox.isEmpty()).isFalse();
        post.restart();
        post.chat.script(_ -> Fate.WELL);
        post.run(Duration.ofMinutes(20));

        assertThat(post.chat.secrets).singleElement().asString().contains(SECRET);
        assertThat(othersMayRead()).doesNotContain(SECRET);
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    @Test
    void a_refusal_after_a_crash_shows_it_to_nobody_else() {
        var isFirst = new AtomicBoolean(true);
        post.chat.refuse(SECRET, new Result.Refused<>("closed", "", Result.Scope.THREAD));
        post.chat.script(_ -> isFirst.getAndSet(false) ? Fate.CRASH_AFTER : Fate.WELL);
        ask(SECRET);
        post.run(Duration.ofMinutes(5));

        assertThat(post.crashes()).isOne();
        assertThat(othersMayRead()).contains(REFUSAL).doesNotContain(SECRET);
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    @Test
    void its_file_is_not_uploaded() {
        ask(PlainRendering.NEEDS_A_FILE);
        post.run(Duration.ofMinutes(1));

        assertThat(post.chat.secrets).hasSize(1);
        assertThat(post.chat.standing()).isEmpty();
        assertThat(othersMayRead()).contains("To get the file").doesNotContain(PlainRendering.NEEDS_A_FILE);
    }

    @Test
    void without_an_asker_it_is_refused() {
        post.at(Duration.ZERO, new Place(story.place().room(), ""), report(SECRET, Notice.Audience.CONFIDENTIAL));
        post.run(Duration.ofMinutes(1));

        assertThat(othersMayRead()).contains(REFUSAL).doesNotContain(SECRET);
    }

    private void ask(String answer) {
        post.at(Duration.ZERO, story.place(), report(answer, Notice.Audience.CONFIDENTIAL));
    }

    private static Notice report(String text, Notice.Audience audience) {
        return new Notice.Reported("", Report.of(List.of(Report.Row.text(text))), audience);
    }

    /// Some chats post an ephemeral message in public.
    private String othersMayRead() {
        return Stream.concat(post.chat.standing().stream().map(Standing::text), post.chat.whispers().stream())
                .toList()
                .toString();
    }
}
