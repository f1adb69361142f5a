package dev.quorate.core.delivery.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.delivery.DeliveryLoopTest;
import dev.quorate.core.delivery.Samples;
import dev.quorate.core.delivery.ScriptedClient.Crash;
import dev.quorate.core.delivery.ScriptedClient.Fate;
import dev.quorate.core.delivery.ScriptedClient.Standing;
import dev.quorate.core.delivery.Story;
import dev.quorate.core.delivery.VirtualDispatcher;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A plan counts as shown only when all of it can be read.
final class WholePlanSenderTest {
    private static final String FILE = "file plan-" + Samples.PLAN + ".txt";
    private static final List<Fate> FAULTS = List.of(
            Fate.TOO_FAST, Fate.UNREACHED, Fate.BROKEN_BEFORE, Fate.BROKEN_AFTER, Fate.CRASH_BEFORE, Fate.CRASH_AFTER);

    private final VirtualDispatcher post = new VirtualDispatcher();
    private final Story story = Story.of(post, 1);

    @Test
    void a_card_that_shows_all_is_enough() {
        assertThat(isShown()).isFalse();
        story.card(0, RunState.WAITING, "c0");
        post.run(Duration.ofMinutes(1));
        assertThat(isShown()).isTrue();
        assertThat(texts()).containsExactly("card run-1 waiting c0");
    }

    @Test
    void what_a_card_can_not_show_is_in_a_file_below_it_before_anybody_is_called() {
        post.approvers(_ -> List.of("U000000BOB"));
        post.rendering.hideSteps();
        story.card(0, RunState.WAITING, "c0");
        post.run(Duration.ofMinutes(1));
        assertThat(texts()).containsExactly("card run-1 waiting c0", FILE, "call U000000BOB");
        var card = post.chat.standing().getFirst();
        var file = post.chat.standing().get(1);
        assertThat(file.thread).hasValue(card.ts);
        assertThat(file.file.orElseThrow())
                .contains("Remove member", "$ ", Samples.request().digest().hex());
        assertThat(isShown()).isTrue();
    }

    @Test
    void a_plan_whose_file_host_is_unreachable_is_shown_only_once_it_is_in_plain_messages() {
        post.approvers(_ -> List.of("U000000BOB"));
        post.rendering.hideSteps();
        post.chat.script(method -> method.equals("upload") ? Fate.UNREACHED : Fate.WELL);
        story.card(0, RunState.WAITING, "c0");
        post.run(Duration.ofSeconds(5));
        assertThat(texts()).containsExactly("card run-1 waiting c0");
        assertThat(isShown()).isFalse();
        post.run(Duration.ofMinutes(1));
        assertPlainPlanAndCall();
    }

    @Test
    void a_file_that_the_chat_took_counts_once_it_can_be_read_in_the_thread() {
        post.approvers(_ -> List.of("U000000BOB"));
        post.rendering.hideSteps();
        post.chat.filesAppearAfter(Duration.ofSeconds(20));
        story.card(0, RunState.WAITING, "c0");
        post.run(Duration.ofSeconds(18));
        assertThat(isShown()).isFalse();
        assertThat(texts()).containsExactly("card run-1 waiting c0", FILE);
        post.run(Duration.ofSeconds(40));
        assertThat(isShown()).isTrue();
        assertThat(texts()).containsExactly("card run-1 waiting c0", FILE, "call U000000BOB");
    }

    @Test
    void a_file_that_never_appears_is_posted_as_messages_after_a_minute() {
        post.rendering.hideSteps();
        post.chat.filesAppearAfter(Duration.ofDays(1));
        story.card(0, RunState.WAITING, "c0");
        post.run(Duration.ofSeconds(55));
        assertThat(texts()).hasSize(2);
        assertThat(isShown()).isFalse();
        post.run(Duration.ofMinutes(3));
        var parts = texts().subList(2, texts().size() - 1);
        assertThat(parts).hasSizeGreaterThan(2).allMatch(part -> part.length() <= 600);
        assertThat(parts.getFirst()).startsWith("All of plan " + Samples.PLAN + ", part 1 of " + parts.size() + ":");
        var said = parts.stream()
                .map(part -> part.substring(part.indexOf('\n') + 1))
                .collect(Collectors.joining("\n"));
        var file = post.chat.standing().get(1).file.orElseThrow();
        assertThat(said.replace("\n", "")).contains("Risk").endsWith(file.replace("\n", ""));
        assertThat(isShown()).isTrue();
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    @Test
    void a_card_that_comes_to_hide_steps_gets_its_file_then() {
        story.card(0, RunState.WAITING, "c0");
        post.run(Duration.ofSeconds(30));
        post.rendering.hideSteps();
        story.card(60_000, RunState.WAITING, "c1");
        post.run(Duration.ofMinutes(2));
        assertThat(texts()).containsExactly("card run-1 waiting c1", FILE);
    }

    @ParameterizedTest
    @CsvSource({
        "card run-1,MESSAGE",
        "card run-1,UNCLEAR",
        "card run-1,THREAD",
        "card run-1,CHANNEL",
        "card run-1,ACCOUNT",
        "file plan,MESSAGE",
        "file plan,UNCLEAR",
        "file plan,CHANNEL",
        "file plan,ACCOUNT"
    })
    void a_plan_whose_card_or_file_is_refused_is_posted_as_plain_messages(String what, Result.Scope scope) {
        post.approvers(_ -> List.of("U000000BOB"));
        post.rendering.hideSteps();
        post.chat.refuse(what, new Result.Refused<>("no", "", scope));
        story.card(0, RunState.WAITING, "c0");
        post.run(Duration.ofMinutes(2));
        assertPlainPlanAndCall();
    }

    @Test
    void a_restart_amid_the_plain_messages_neither_repeats_nor_skips_one() {
        post.approvers(_ -> List.of("U000000BOB"));
        post.chat.refuse("card run-1", new Result.Refused<>("invalid_blocks", "", Result.Scope.MESSAGE));
        post.chat.script(_ -> texts().size() == 3 && post.crashes() == 0 ? Fate.CRASH_AFTER : Fate.WELL);
        story.card(0, RunState.WAITING, "c0");
        post.run(Duration.ofMinutes(3));
        assertThat(post.crashes()).isOne();
        assertPlainPlanAndCall();
    }

    private void assertPlainPlanAndCall() {
        var parts = texts().subList(1, texts().size() - 1);
        assertThat(parts).doesNotHaveDuplicates().allMatch(part -> part.contains(" of " + parts.size() + ":"));
        assertThat(Samples.request().plan().steps())
                .allMatch(step -> parts.toString().contains(step.title()));
        assertThat(texts().getLast()).endsWith("approve " + Samples.PLAN + " @U000000BOB");
        assertThat(isShown()).isTrue();
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    @Test
    void nobody_needs_to_read_what_is_decided() {
        post.rendering.hideSteps();
        post.chat.script(_ ->
                post.clock.now().isBefore(DeliveryLoopTest.after(Duration.ofMinutes(1))) ? Fate.UNREACHED : Fate.WELL);
        story.card(0, RunState.WAITING, "c0");
        story.card(1_000, RunState.EXPIRED, "c1");
        post.run(Duration.ofMinutes(5));
        assertThat(texts()).first().isEqualTo("card run-1 expired c1");
        assertThat(texts()).doesNotContain(FILE);
    }

    @Test
    void whatever_fails_the_plan_is_shown_and_nothing_is_there_twice() {
        for (var seed = 1; seed <= 300; seed++) {
            var random = new Random(seed);
            var faulty = new VirtualDispatcher();
            faulty.rendering.hideSteps();
            faulty.chat.script(_ -> faulty.chat.calledInAll() < 40 && random.nextInt(100) < 40
                    ? FAULTS.get(random.nextInt(FAULTS.size()))
                    : Fate.WELL);
            var writes = random.nextInt(1, 12);
            var write = new int[1];
            faulty.outbox.mishap(() -> {
                if (++write[0] == writes) {
                    throw new Crash();
                }
            });
            Story.of(faulty, 1).card(0, RunState.WAITING, "c0");
            faulty.run(Duration.ofMinutes(14));
            assertThat(faulty.chat.standing().stream().map(Standing::text))
                    .as("seed %s", seed)
                    .startsWith("card run-1 waiting c0")
                    .doesNotHaveDuplicates()
                    .last()
                    .matches(last -> last.equals(FILE) || last.startsWith("That was all of plan"));
        }
    }

    private boolean isShown() {
        return MessageIndex.of(post.outbox, "chat").isShownWhole(story.run());
    }

    private List<String> texts() {
        return post.chat.standing().stream().map(Standing::text).toList();
    }
}
