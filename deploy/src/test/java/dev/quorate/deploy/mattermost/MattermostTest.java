package dev.quorate.deploy.mattermost;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.mattermost.MattermostChat;
import dev.quorate.chat.mattermost.MattermostSetupCheck;
import dev.quorate.core.approval.Person;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.forgery.ForgeryStage;
import dev.quorate.deploy.page.LinkCounter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class MattermostTest {
    private final FakeMattermost server = new FakeMattermost();
    private final ForgeryStage forgeryStage = new ForgeryStage(
            new MemoryPeople(Stream.of("alice", "bob", "carol")
                    .collect(Collectors.toMap(
                            name -> People.Account.ofId("mattermost", FakeMattermost.id(name)),
                            name -> new Person(name, Set.of("etcd-oncall"))))),
            Map.of("prod", List.of("mattermost:" + FakeMattermost.id("ops"))));
    private final MattermostChat chat = new MattermostChat(
            server.settings(FakeMattermost.TOKEN),
            new RemoteChat.Dependencies(
                    forgeryStage.store(),
                    _ -> List.of(FakeMattermost.id("gone"), FakeMattermost.id("bob")),
                    forgeryStage.engine()::chooseEndpoint,
                    new WallClock(),
                    LinkCounter.PAGE,
                    ChatDecorator.NONE));

    MattermostTest() throws IOException, InterruptedException {
        forgeryStage.catchUp();
        forgeryStage.connect(chat);
        chat.start(forgeryStage.engine());
        Await.until("a socket", server::isConnected);
    }

    @AfterEach
    void close() {
        chat.close();
        forgeryStage.close();
        server.close();
        assertThat(server.violations()).isEmpty();
    }

    @Test
    void a_member_is_replaced_and_all_is_told_once_through_lost_answers_limits_and_a_cut_socket() {
        server.answersToLose.set(2);
        ask();
        server.postsToLimit.set(2);
        server.answersToLose.set(2);
        server.cutSockets();
        server.says("bob", "ops", card(), approval());
        awaitTold("**Done: replace member");
        Await.until(
                "everything told",
                () -> forgeryStage.store().outbox().pending("mattermost", 0, 1).isEmpty());
        assertThat(server.files).doesNotHaveDuplicates();
        assertThat(server.told())
                .as("a post with a file has no text")
                .filteredOn(text -> !text.isEmpty())
                .doesNotHaveDuplicates()
                .noneMatch(text -> text.contains("Reply with"))
                .anyMatch(text -> text.endsWith("@alice\n@bob"));
        assertThat(server.files).anyMatch(file -> file.contains("SHA-256 of the lines above"));

        var before = server.files.size();
        server.says("carol", "ops", "", "@quorate postmortem");
        Await.until("the post-mortem and its picture", () -> server.files.size() == before + 2);
        assertThat(server.files.get(before)).contains("# Post-mortem: Replace member", "## Timeline");
        assertThat(server.files.getLast()).contains("PNG");
    }

    @ParameterizedTest
    @ValueSource(strings = {"from_webhook", "from_oauth_app", "from_plugin", "from_bot"})
    void a_program_that_posts_in_a_persons_name_does_not_vote(String prop) {
        ask();
        server.says("bob", "ops", card(), "@quorate " + approval(), prop);
        server.says("alice", "ops", card(), approval());
        isRefused("The vote does not count");
        assertThat(server.threadsWith("The vote does not count")).containsExactly(card());
    }

    @ParameterizedTest
    @CsvSource({
        "roles,system_guest,a guest",
        "delete_at,17,deactivated",
        "is_bot,true,a program",
        "remote_id,r,another server"
    })
    void only_a_full_account_votes(String field, String value, String why) {
        ask();
        Objects.requireNonNull(server.users.get(FakeMattermost.id("bob"))).put(field, value);
        server.says("bob", "ops", card(), approval());
        isRefused(why);
    }

    @Test
    void the_link_to_the_page_comes_as_a_direct_message_and_a_card_leads_to_its_run() {
        forgeryStage.engine().connect(new LinkCounter());
        server.says("bob", "ops", "", "@quorate page");
        awaitTold("in a direct message");
        ask();

        assertThat(server.channelsWith(LinkCounter.SECRET)).containsExactly(FakeMattermost.id("tobob"));
        assertThat(forgeryStage.told().toString()).doesNotContain(LinkCounter.SECRET);
        assertThat(server.clickableLinks())
                .anyMatch(link -> link.contains(LinkCounter.SECRET))
                .contains(runPage());
    }

    @Test
    void logs_come_as_a_direct_message_and_the_channel_gets_a_note() {
        server.says("bob", "ops", "", "@quorate logs 10.0.1.2");
        awaitTold("I sent you a private answer");

        assertThat(server.channelsWith("discovery failed")).containsExactly(FakeMattermost.id("tobob"));
        assertThat(server.channelsWith("I sent you a private answer")).containsExactly(FakeMattermost.id("ops"));
        assertThat(server.files).isEmpty();
    }

    @Test
    void only_the_bots_own_link_can_be_clicked_on_a_card_also_after_an_edit() {
        server.says(
                "alice",
                "ops",
                "",
                "@quorate replace member 10.0.1.2 because [see](https://evil.example/a) http://evil.example"
                        + " www1.evil.example evil.com/a tel:110");
        awaitTold("@bob");
        assertThat(server.told().getFirst()).contains("evil");
        assertThat(server.clickableLinks()).containsExactly(runPage());

        server.says("bob", "ops", card(), approval());
        Await.until("an edit", () -> !server.told().getFirst().contains("Reply with"));
        assertThat(server.clickableLinks()).containsExactly(runPage());
    }

    private String runPage() {
        return "https://quorate.example.com/runs/" + forgeryStage.runs().getFirst();
    }

    @Test
    void asking_twice_leads_to_the_card() {
        ask();
        var card = card();
        ask();
        Await.until(
                "a link to the card",
                () -> server.clickableLinks().stream().anyMatch(link -> link.endsWith("/_redirect/pl/" + card)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_card_that_somebody_has_rewritten_is_no_proof_even_if_they_put_the_text_back(boolean putsItBack) {
        ask();
        var approval = approval();
        var original = server.told().getFirst();
        server.edit(card(), "This only takes a snapshot. Reply with " + approval);
        if (putsItBack) {
            server.edit(card(), original);
        }
        server.says("alice", "ops", card(), approval);
        isRefused("nobody can approve their own plan");
        server.says("bob", "ops", card(), approval);
        isRefused("deleted or changed");
        Await.until(
                "the true card", () -> chat.showsWholePlan(forgeryStage.runs().getFirst()));
        assertThat(server.told().getFirst()).isEqualTo(original);
        server.says("bob", "ops", card(), approval);
        Await.until("the end", () -> forgeryStage.run("prod").orElseThrow().state() == RunState.DONE);
    }

    @Test
    void a_deleted_card_is_posted_again_before_a_vote_counts() {
        ask();
        var approval = approval();
        server.delete(card());
        server.says("bob", "ops", "", "@quorate " + approval);
        isRefused("posting it again");
        awaitTold("Reply with");
    }

    @Test
    void a_link_in_a_reason_reaches_the_card_and_the_record_whole() {
        var link = "https://tickets.example/browse/OPS_1?a=1&b=2#c";
        server.says("alice", "ops", "", "@quorate replace member 10.0.1.2 because " + link);
        awaitTold("Reply with");
        assertThat(server.told().getFirst()).contains("`" + link + "`");
        assertThat(server.clickableLinks()).noneMatch(target -> target.contains("tickets"));
        assertThat(forgeryStage.run("prod").orElseThrow().plan().ask().reason()).contains(link);
    }

    @Test
    void check_finds_a_wrong_token_and_a_shared_or_archived_channel() {
        assertThat(check("wrong")).contains("BAD", "token file");
        assertThat(check(FakeMattermost.TOKEN)).contains("1 of 1 account").doesNotContain("BAD", "POOR");
        server.channel.put("shared", true);
        assertThat(check(FakeMattermost.TOKEN)).contains("BAD", "shared");
        server.channel.put("delete_at", 17);
        assertThat(check(FakeMattermost.TOKEN)).contains("BAD", "archived");
    }

    private String check(String token) {
        return MattermostSetupCheck.run(
                        server.settings(token),
                        List.of(FakeMattermost.id("ops")),
                        Map.of(FakeMattermost.id("bob"), "bob"),
                        new WallClock())
                .toString();
    }

    @Test
    void a_reaction_to_a_persons_post_says_nothing_in_the_name_of_whoever_reacts() {
        server.says("alice", "ops", "", "look here", "quorate_ack");
        server.reacts("bob", "eyes");
        server.says("bob", "ops", "", "@quorate whoami");
        awaitTold("is bob");
        forgeryStage.settle();
        Await.until(
                "everything told",
                () -> forgeryStage.store().outbox().pending("mattermost", 0, 1).isEmpty());
        assertThat(server.told()).hasSize(1);
    }

    private void ask() {
        server.says("alice", "ops", "", "@Quorate: replace member 10.0.1.2 because its disk died");
        awaitTold("@bob");
    }

    private String card() {
        return forgeryStage
                .metadata("mattermost", "card/" + forgeryStage.runs().getFirst())
                .orElseThrow();
    }

    /// Returns the approve command as a user copies it from the card.
    private String approval() {
        return server.told().getFirst().replaceFirst("(?s).*(`approve [^`]*`).*", "$1");
    }

    private void isRefused(String why) {
        awaitTold(why);
        forgeryStage.settle();
        assertThat(forgeryStage.run("prod").orElseThrow().state()).isEqualTo(RunState.WAITING);
    }

    private void awaitTold(String words) {
        Await.until(words, () -> server.told().stream().anyMatch(text -> text.contains(words)));
    }
}
