package dev.quorate.deploy.chatfaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import dev.quorate.deploy.chatfaults.ApprovalStory.Ending;
import dev.quorate.deploy.chatfaults.FailingFront.Fault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Fails each call of each chat in turn, in each of three ways. Two people finish, or are told a way that works. One
/// person never finishes. `-Dcalls=REGEX` chooses cases by their names.
@Tag("long")
@Tag("chats")
final class FailingCallsTest {
    /// The chat, the calls that fail, the options, and how it ends. Without options, the calls always fail, and people
    /// type their votes on a short plan.
    ///
    /// - `once`: only the first call fails; `late`: they fail only once the plan is posted
    /// - `click`: people use the button; `long`: the plan needs a file; `mute`: no post gets through
    private static final String TABLE = """
        slack      ; POST apps.connections.open                         ; once, click  ; ON_CARD
        slack      ; POST auth.test                                     ; once, click  ; ON_CARD
        slack      ; POST users.info                                    ; once, click  ; ON_CARD
        slack      ; POST users.info                                    ;              ; IN_TERMINAL
        slack      ; POST users.info                                    ; late, click  ; IN_TERMINAL
        slack      ; POST conversations.info                            ;              ; IN_TERMINAL
        slack      ; POST chat.postMessage card                         ;              ; ON_PLAIN_MESSAGES
        slack      ; POST chat.postMessage.*                            ; mute         ; IN_TERMINAL
        slack      ; POST chat.update.*                                 ; click        ; ON_CARD
        slack      ; POST chat.update.*                                 ;              ; ON_PLAIN_MESSAGES
        slack      ; POST actions                                       ; click        ; ON_CARD
        slack      ; POST (actions|chat.postEphemeral)                  ; click        ; ON_CARD
        slack      ; POST views.open                                    ; long, click  ; ON_CARD
        slack      ; POST files.getUploadURLExternal                    ; long         ; ON_PLAIN_MESSAGES
        slack      ; POST upload                                        ; long         ; ON_PLAIN_MESSAGES
        slack      ; POST files.completeUploadExternal                  ; long         ; ON_PLAIN_MESSAGES
        slack      ; POST conversations.replies                         ; long         ; ON_PLAIN_MESSAGES
        slack      ; POST (conversations.history|chat.postMessage card) ;              ; ON_PLAIN_MESSAGES
        slack      ; POST chat.getPermalink                             ; long, click  ; ON_PLAIN_MESSAGES
        discord    ; GET gateway/bot                                    ; once, click  ; ON_CARD
        discord    ; GET users/@me                                      ; once, click  ; ON_CARD
        discord    ; .* applications/.*                                 ;              ; ON_CARD
        discord    ; GET guilds/ID/members/ID                           ; once, click  ; ON_CARD
        discord    ; GET guilds/ID/members/ID                           ;              ; IN_TERMINAL
        discord    ; GET guilds/ID/members/ID                           ; late, click  ; IN_TERMINAL
        discord    ; GET channels/ID                                    ;              ; IN_TERMINAL
        discord    ; POST channels/ID/messages card                     ;              ; ON_PLAIN_MESSAGES
        discord    ; POST channels/ID/messages.*                        ; mute         ; IN_TERMINAL
        discord    ; POST channels/ID/messages/ID/threads               ;              ; ON_CARD
        discord    ; PATCH channels/ID/messages/ID.*                    ;              ; ON_CARD
        discord    ; GET channels/ID/messages/ID                        ; click        ; ON_CARD
        discord    ; GET channels/ID/messages/ID                        ;              ; ON_PLAIN_MESSAGES
        discord    ; POST interactions                                  ; click        ; ON_CARD
        discord    ; POST webhooks                                      ; click        ; ON_CARD
        discord    ; POST channels/ID/messages file                     ; long         ; ON_PLAIN_MESSAGES
        discord    ; GET channels/ID/messages                           ; long         ; ON_PLAIN_MESSAGES
        mattermost ; GET users/me                                       ; once         ; ON_CARD
        mattermost ; GET users/ID                                       ; once         ; ON_CARD
        mattermost ; GET users/ID                                       ;              ; IN_TERMINAL
        mattermost ; GET users/ID                                       ; late         ; IN_TERMINAL
        mattermost ; GET channels/ID                                    ; late         ; IN_TERMINAL
        mattermost ; GET channels/ID/members/.*                         ; late         ; IN_TERMINAL
        mattermost ; POST posts card                                    ;              ; ON_PLAIN_MESSAGES
        mattermost ; POST posts.*                                       ; mute         ; IN_TERMINAL
        mattermost ; PUT posts/ID/patch.*                               ;              ; ON_CARD
        mattermost ; GET posts/ID                                       ; once         ; ON_CARD
        mattermost ; GET posts/ID                                       ;              ; IN_TERMINAL
        mattermost ; POST files                                         ; long         ; ON_PLAIN_MESSAGES
        mattermost ; GET channels/ID/posts                              ; long         ; ON_PLAIN_MESSAGES
        """;

    /// A case mostly waits for the chats' rate limits.
    private static final int CASES_AT_ONCE = 16;

    private record Row(String chat, String calls, String options, Ending ending) {}

    private final List<Row> rows = TABLE.lines()
            .map(line -> line.split(" *; *", -1))
            .map(cells -> new Row(cells[0], cells[1], cells[2], Ending.valueOf(cells[3])))
            .toList();

    @AutoClose("shutdownNow")
    private final ExecutorService players = Executors.newFixedThreadPool(CASES_AT_ONCE);

    @TestFactory
    List<DynamicTest> two_people_finish_and_one_never_does() {
        var chosen = Pattern.compile(System.getProperty("calls", ""));
        var tests = new ArrayList<DynamicTest>();
        for (var fault : Fault.values()) {
            for (var row : rows) {
                var name = row.chat() + ": " + row.calls() + " [" + row.options() + "] " + fault;
                if (chosen.matcher(name).find()) {
                    var played = players.submit(() -> play(row, fault));
                    tests.add(DynamicTest.dynamicTest(
                            name, () -> assertThat(played.get()).as(name).isEqualTo(row.ending())));
                }
            }
        }
        return tests;
    }

    private Ending play(Row row, Fault fault) throws IOException, InterruptedException {
        var options = row.options();
        try (var service = open(row.chat())) {
            var front = service.front();
            var times = options.contains("once") ? 1 : Integer.MAX_VALUE;
            front.fail(row.calls(), fault, options.contains("late") ? 0 : times);
            try (var story = new ApprovalStory(service, options.contains("long"))) {
                story.ask(options.contains("mute"));
                front.fail(row.calls(), fault, times);
                var ending = story.approve(options.contains("click"));
                Await.until("a call that fails", () -> front.failures.get() > 0);
                assertThat(front.seen)
                        .as("every call has a row")
                        .allMatch(call -> rows.stream()
                                .anyMatch(any -> any.chat().equals(row.chat()) && call.matches(any.calls())));
                return ending;
            } catch (AssertionError e) {
                throw new AssertionError(row + " " + fault + ": " + e.getMessage() + "\n" + service.transcript(), e);
            }
        }
    }

    private static FailingService open(String chat) throws IOException, InterruptedException {
        return switch (chat) {
            case "slack" -> new FailingSlack();
            case "discord" -> new FailingDiscord();
            case "mattermost" -> new FailingMattermost();
            default -> throw new IllegalArgumentException(chat);
        };
    }
}
