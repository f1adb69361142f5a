package dev.quorate.deploy.channellog;

import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Utc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/// The channel is the incident log. Each test plays a night, reads only what the channel shows at its end, and compares
/// that with the audit record.
///
/// `-Dtranscripts=true` writes each channel to `target/transcripts`.
abstract class ChannelLogContract {
    private static final Instant EVENING = Instant.parse("2025-03-01T20:36:00Z");
    private static final Instant BEFORE_MIDNIGHT = Instant.parse("2025-03-01T23:57:30Z");
    private static final String REPLACE = "replace member 10.0.1.2 because its disk was wiped";
    private static final Pattern FILE_NAME =
            Pattern.compile("\\b(?:plan|postmortem|quorum)-[-\\w.]+\\.(?:txt|log|md|png)");

    private interface Script {
        void play(ChannelNight night, SoftAssertions softly) throws InterruptedException;
    }

    private final String chatName;
    private final ChannelNight.Chat chat;

    ChannelLogContract(String chatName, ChannelNight.Chat chat) {
        this.chatName = chatName;
        this.chat = chat;
    }

    @Test
    void a_night_with_a_lost_quorum_and_a_replacement_can_be_read_across_midnight()
            throws IOException, InterruptedException {
        play("lost-quorum", BEFORE_MIDNIGHT, (night, softly) -> {
            night.cluster.wipeMemberData(2);
            night.seconds(40);
            night.cluster.kill(3);
            night.seconds(90);
            night.cluster.revive(3);
            night.seconds(60);
            night.acknowledges("alice");
            night.seconds(30);
            replaceMember(night);

            reviewAll(night, softly);
            var channel = night.channel();
            var began = night.incident().opened().since();
            var ended = night.incident().end().orElseThrow().since();
            softly.assertThat(Utc.date(began)).isNotEqualTo(Utc.date(ended));
            softly.assertThat(channel.fromBot().getLast().text())
                    .as("the dates in the all-clear")
                    .contains(Utc.date(began), Utc.date(ended));
            softly.assertThat(channel.fromBot())
                    .as("alarm, lost quorum and all-clear")
                    .filteredOn(post -> post.says(night.incident().id().shortId()))
                    .hasSize(3);
            softly.assertThat(channel.fromBot().get(1).text())
                    .as("the second call")
                    .contains("10.0.1.3");
        });
    }

    @Test
    void a_muted_cluster_keeps_its_log_in_the_thread_and_mentions_nobody() throws IOException, InterruptedException {
        play("muted", EVENING, (night, softly) -> {
            night.cluster.kill(2);
            night.seconds(40);
            night.asks("alice", "quiet prod 1h because we move the rack");
            night.cluster.kill(3);
            night.seconds(60);
            night.cluster.revive(2);
            night.cluster.revive(3);
            night.seconds(60);

            var channel = night.channel();
            var alarm = channel.alarmOf(night.incident());
            softly.assertThat(alarm.thread()).anyMatch(post -> post.says("without quorum"));
            softly.assertThat(channel.fromBot()).noneMatch(post -> post.says("without quorum"));
            softly.assertThat(channel.fromBot().getLast().text()).contains("Resolved", "no quorum");
            softly.assertThat(channel.allFromBot())
                    .filteredOn(post -> !post.mentions().isEmpty())
                    .containsExactly(alarm);
        });
    }

    @Test
    void an_ordinary_replacement_is_an_alarm_a_card_and_an_all_clear() throws IOException, InterruptedException {
        play("replacement", EVENING, (night, softly) -> {
            night.cluster.wipeMemberData(2);
            night.seconds(40);
            replaceMember(night);

            reviewAll(night, softly);
            var channel = night.channel();
            softly.assertThat(channel.fromBot())
                    .hasSize(3)
                    .startsWith(channel.alarmOf(night.incident()), channel.cardOf(night.run()));
        });
    }

    @Test
    void a_recovery_that_halts_and_is_aborted_shows_in_the_channel() throws IOException, InterruptedException {
        play("aborted-recovery", EVENING, (night, softly) -> {
            night.cluster.kill(1);
            night.cluster.wipeMemberData(2);
            night.cluster.wipeMemberData(3);
            night.seconds(40);
            night.asks("alice", "recover cluster from 10.0.1.1 because the rack lost power");
            night.cluster.breakEtcd(1);
            night.approves("bob");
            night.approves("carol");
            night.awaitRun(RunState.NEEDS_PERSON);
            night.catchUp();
            night.seconds(30);
            night.orders("bob", "abort", "");
            night.awaitRun(RunState.FAILED);
            night.catchUp();
            night.seconds(30);

            reviewAll(night, softly);
            softly.assertThat(night.incident().isOpen()).isTrue();
            softly.assertThat(night.channel().allFromBot()).noneMatch(post -> post.says("Resolved"));
        });
    }

    @Test
    void a_denied_plan_and_an_expired_one_keep_their_steps() throws IOException, InterruptedException {
        play("denial", EVENING, (night, softly) -> {
            night.cluster.wipeMemberData(2);
            night.seconds(40);
            night.acknowledges("alice");
            night.asks("alice", REPLACE);
            night.seconds(30);
            night.orders("bob", "deny", "because the disk is still being changed");
            night.awaitRun(RunState.DENIED);
            night.seconds(30);
            night.asks("alice", "replace member 10.0.1.2 because the new disk is in");
            night.passes(
                    Duration.between(night.clock.now(), night.run().request().expires())
                            .plusSeconds(20));
            night.awaitRun(RunState.EXPIRED);
            night.catchUp();

            reviewAll(night, softly);
            softly.assertThat(night.channel().fromBot())
                    .map(Post::firstLine)
                    .anyMatch(title -> title.startsWith("Denied by bob"))
                    .anyMatch(title -> title.startsWith("Expired"));
        });
    }

    @Test
    void a_member_that_flaps_twenty_times_does_not_flood_the_channel() throws IOException, InterruptedException {
        play("flapping", EVENING, (night, softly) -> {
            for (var flap = 0; flap < 20; flap++) {
                night.cluster.kill(2);
                night.seconds(40);
                night.cluster.revive(2);
                night.seconds(40);
            }
            night.passes(Duration.ofMinutes(7));

            var channel = night.channel();
            var review = new IncidentReview(softly, channel, night.incident());
            review.checkAlarm();
            review.checkAllClear(List.of());
            softly.assertThat(night.incident().eventsOf(IncidentEvent.Returned.class))
                    .hasSizeGreaterThan(1);
            softly.assertThat(channel.fromBot()).hasSizeLessThanOrEqualTo(6);
            softly.assertThat(channel.allFromBot()).hasSizeLessThanOrEqualTo(12);
            softly.assertThat(channel.fromBot())
                    .filteredOn(post -> post.says("keeps coming back"))
                    .hasSize(1);
        });
    }

    @Test
    void a_restarted_bot_continues_the_alarm_and_its_thread() throws IOException, InterruptedException {
        play("restart", EVENING, (night, softly) -> {
            night.cluster.wipeMemberData(2);
            night.seconds(40);
            night.restarts();
            night.cluster.kill(3);
            night.seconds(60);
            night.cluster.revive(3);
            night.seconds(60);
            night.asks("alice", REPLACE);
            night.restarts();
            night.seconds(30);
            finishRun(night);

            reviewAll(night, softly);
            softly.assertThat(night.incident().eventsOf(IncidentEvent.Continued.class))
                    .hasSize(2);
            softly.assertThat(night.channel().fromBot())
                    .as("alarm, lost quorum, card and all-clear")
                    .hasSize(4);
        });
    }

    @Test
    void a_chat_that_missed_a_whole_incident_gets_one_account_and_no_call() throws IOException, InterruptedException {
        play("missed-incident", EVENING, (night, softly) -> {
            var away = night.clock.now();
            night.chatGoesAway();
            night.cluster.kill(2);
            night.seconds(60);
            night.cluster.kill(3);
            night.seconds(60);
            night.cluster.revive(2);
            night.cluster.revive(3);
            night.seconds(120);
            night.chatReturns();

            var channel = night.channel();
            var review = new IncidentReview(softly, channel, night.incident());
            softly.assertThat(channel.fromBot()).containsExactly(review.checkAccountSince(away));
            review.checkPostmortem(false);
            softly.assertThat(channel.allFromBot())
                    .as("no call for what is over")
                    .allMatch(
                            post -> post.mentions().isEmpty() && post.buttons().isEmpty());
        });
    }

    @Test
    void a_chat_that_missed_turns_for_the_worse_gets_one_account_that_calls() throws IOException, InterruptedException {
        play("missed-turns", EVENING, (night, softly) -> {
            night.cluster.kill(2);
            night.seconds(40);
            var away = night.clock.now();
            night.chatGoesAway();
            night.cluster.kill(3);
            night.seconds(60);
            night.cluster.wipeMemberData(2);
            night.seconds(60);
            night.cluster.kill(1);
            night.seconds(60);
            night.chatReturns();

            var channel = night.channel();
            var review = new IncidentReview(softly, channel, night.incident());
            var account = review.checkAccountSince(away);
            review.checkAlarm();
            softly.assertThat(channel.fromBot()).containsExactly(channel.alarmOf(night.incident()), account);
            softly.assertThat(account.mentions()).containsAll(ChatRoom.PEOPLE);
            softly.assertThat(Post.flatten(account.text()))
                    .as("the present state")
                    .contains(Post.flatten(
                            night.incident().diagnosis().orElseThrow().headline()));
        });
    }

    @Test
    void no_message_names_a_file_that_the_chat_refused() throws IOException, InterruptedException {
        play("refused-uploads", EVENING, (night, softly) -> {
            night.chatRefusesUploads();
            night.cluster.wipeMemberData(2);
            night.seconds(40);
            replaceMember(night);

            reviewMessages(night, softly);
            softly.assertThat(night.channel().files()).isEmpty();
        });
    }

    @Test
    void the_result_does_not_wait_for_an_upload_that_hangs() throws IOException, InterruptedException {
        play("hanging-upload", EVENING, (night, softly) -> {
            night.cluster.wipeMemberData(2);
            night.seconds(40);
            night.asks("alice", REPLACE);
            night.traffic.holdUploads();
            night.approves("bob");
            night.awaitRun(RunState.DONE);
            var result = new RunReview(softly, night.channel(), night.runs().getLast()).resultHeading();
            night.await(
                    "the result, while an upload hangs",
                    () -> night.traffic.isUploadHanging()
                            && night.channel().allFromBot().stream().anyMatch(post -> post.says(result)));
            checkNamedFiles(night.channel(), softly);
            night.traffic.releaseUploads();
            night.catchUp();
            night.seconds(60);

            reviewAll(night, softly);
        });
    }

    private static void replaceMember(ChannelNight night) throws InterruptedException {
        night.asks("alice", REPLACE);
        night.seconds(30);
        finishRun(night);
    }

    private static void finishRun(ChannelNight night) throws InterruptedException {
        night.approves("bob");
        night.awaitRun(RunState.DONE);
        night.catchUp();
        night.seconds(60);
    }

    private static void reviewAll(ChannelNight night, SoftAssertions softly) {
        reviewMessages(night, softly);
        var channel = night.channel();
        var started = night.runs().stream()
                .map(entries -> new RunReview(softly, channel, entries))
                .filter(RunReview::hasRun)
                .toList();
        started.forEach(RunReview::checkFiles);
        if (!night.incident().isOpen()) {
            new IncidentReview(softly, channel, night.incident()).checkPostmortem(!started.isEmpty());
        }
    }

    private static void reviewMessages(ChannelNight night, SoftAssertions softly) {
        var channel = night.channel();
        var incident = night.incident();
        softly.assertThat(night.incidents()).hasSize(1);
        softly.assertThat(incident.requestedPlans()).hasSameSizeAs(night.runs());
        for (var entries : night.runs()) {
            var run = new RunReview(softly, channel, entries);
            run.checkCard();
            run.checkHalts();
            if (run.hasRun()) {
                run.checkThread(incident);
            }
        }
        var review = new IncidentReview(softly, channel, incident);
        review.checkAlarm();
        review.checkTurnsForTheWorse();
        review.checkOtherTurns();
        if (night.run().state() == RunState.DONE) {
            review.checkAllClear(List.of(night.run()));
        }
    }

    private static void checkNamedFiles(Channel channel, SoftAssertions softly) {
        softly.assertThat(channel.allFromBot().stream()
                        .flatMap(post -> FILE_NAME.matcher(post.text()).results())
                        .map(MatchResult::group))
                .as("the files that messages name")
                .isSubsetOf(channel.files().keySet());
    }

    private void play(String name, Instant start, Script script) throws IOException, InterruptedException {
        try (var night = new ChannelNight(chat, start)) {
            try {
                var softly = new SoftAssertions();
                script.play(night, softly);
                checkNamedFiles(night.channel(), softly);
                softly.assertThat(night.violations()).as("the chat's rules").isEmpty();
                softly.assertAll();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(e.getMessage() + "\n=== The channel\n" + night.transcript(), e);
            } finally {
                if (Boolean.getBoolean("transcripts")) {
                    var folder = Files.createDirectories(Path.of("target", "transcripts"));
                    Files.writeString(folder.resolve(chatName + "-" + name + ".txt"), night.transcript());
                }
            }
        }
    }
}
