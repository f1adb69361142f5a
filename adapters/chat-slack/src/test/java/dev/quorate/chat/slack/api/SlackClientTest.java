package dev.quorate.chat.slack.api;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.http.Fault;
import dev.quorate.chat.slack.cards.SlackMessage;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.SettableClock;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SlackClientTest {
    private static final ChatClient.Post<SlackMessage> POST = new ChatClient.Post<>(
            "C024BE91L",
            Optional.of("1712345678.000100"),
            true,
            new SlackMessage("step 1 of 3", List.of()),
            new MessageKey(12, List.of(15L, 18L), "call"));

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final WireMockServer server =
            new WireMockServer(wireMockConfig().bindAddress("127.0.0.1").dynamicPort());
    private SlackClient api =
            new SlackClient("http://127.0.0.1:1/api/", new SlackToken("unset"), DirectNetwork.INSTANCE, clock);

    @BeforeEach
    void start() {
        server.start();
        api = new SlackClient(
                "http://127.0.0.1:" + server.port() + "/api/",
                new SlackToken("the-token"),
                DirectNetwork.INSTANCE,
                clock);
    }

    @AfterEach
    void stop() {
        api.close();
        server.stop();
    }

    @Test
    void a_post_names_its_place_carries_our_key_and_lets_slack_read_nothing_into_it() {
        answers("chat.postMessage", okJson("{\"ok\":true,\"ts\":\"1712345679.000200\"}"));
        assertThat(api.post(POST)).isEqualTo(new Result.Done<>("1712345679.000200"));
        server.verify(postRequestedFor(urlEqualTo("/api/chat.postMessage"))
                .withHeader("Authorization", equalTo("Bearer the-token")));
        assertThat(sent())
                .contains("channel=C024BE91L", "thread_ts=1712345678.000100", "reply_broadcast=1")
                .contains("unfurl_links=0", "unfurl_media=0", "link_names=0")
                .doesNotContain("parse=", "blocks=")
                .contains("quorate_notice", "\"letter\":12", "\"with\":\"15 18\"", "\"part\":\"call\"");
    }

    @Test
    void too_fast_is_later_by_as_much_as_slack_says() {
        answers("chat.postMessage", aResponse().withStatus(429).withHeader("Retry-After", "7"));
        assertThat(api.post(POST)).isEqualTo(new Result.Later<>(Duration.ofSeconds(7)));
    }

    /// Thirty channels, each at its own pace, and Slack counts them together.
    @Test
    void what_was_too_fast_in_one_channel_is_not_called_from_any_before_its_time() {
        answers("chat.postMessage", aResponse().withStatus(429).withHeader("Retry-After", "7"));
        api.post(POST);
        var elsewhere = new ChatClient.Post<>("C024BE91M", Optional.empty(), false, POST.message(), MessageKey.of(13));
        clock.advance(Duration.ofSeconds(3));
        assertThat(api.post(elsewhere)).isEqualTo(new Result.Later<>(Duration.ofSeconds(4)));
        server.verify(1, postRequestedFor(urlEqualTo("/api/chat.postMessage")));

        clock.advance(Duration.ofSeconds(4));
        answers("chat.postMessage", okJson("{\"ok\":true,\"ts\":\"1712345679.000200\"}"));
        assertThat(api.post(elsewhere)).isEqualTo(new Result.Done<>("1712345679.000200"));
    }

    /// Guards against counting 25 pages as one call.
    @Test
    void pages_are_read_no_faster_than_slack_allows() {
        answers("auth.test", okJson("{\"ok\":true,\"bot_id\":\"B1\",\"user_id\":\"U1\"}"));
        answers(
                "conversations.history",
                okJson("{\"ok\":true,\"messages\":[],\"response_metadata\":{\"next_cursor\":\"more\"}}"));
        var begun = clock.elapsed();
        for (var reading = 0; reading < 4; reading++) {
            api.listOwnMessages("C024BE91L", Optional.empty(), Instant.ofEpochSecond(1_712_345_678));
        }
        server.verify(100, postRequestedFor(urlEqualTo("/api/conversations.history")));
        assertThat(clock.elapsed().minus(begun)).isGreaterThan(Duration.ofMinutes(1));
    }

    @Test
    void a_read_from_the_beginning_sends_no_oldest() {
        answers("auth.test", okJson("{\"ok\":true,\"bot_id\":\"B1\",\"user_id\":\"U1\"}"));
        answers("conversations.replies", okJson("{\"ok\":true,\"messages\":[]}"));
        api.listOwnMessages("C024BE91L", Optional.of("1.0"), Instant.EPOCH);
        assertThat(sent()).contains("ts=1.0").doesNotContain("oldest");
    }

    @Test
    void a_message_whose_metadata_is_refused_is_posted_without_it() {
        answers("chat.postMessage", okJson("{\"ok\":true,\"ts\":\"1.2\"}"));
        server.stubFor(WireMock.post("/api/chat.postMessage")
                .withRequestBody(WireMock.containing("metadata="))
                .willReturn(okJson("{\"ok\":false,\"error\":\"invalid_arguments\"}")));
        assertThat(api.post(POST)).isEqualTo(new Result.Done<>("1.2"));
    }

    @Test
    void an_edit_of_a_tombstone_is_refused_even_if_slack_says_ok() {
        answers("chat.update", okJson("{\"ok\":true,\"message\":{\"subtype\":\"tombstone\"}}"));
        assertThat(api.update("C024BE91L", "1.2", POST.message())).isInstanceOf(Result.Refused.class);
    }

    @Test
    void too_fast_in_a_body_is_later_too() {
        answers("chat.postMessage", okJson("{\"ok\":false,\"error\":\"ratelimited\"}"));
        assertThat(api.post(POST)).isEqualTo(new Result.Later<>(Duration.ofSeconds(30)));
    }

    @ParameterizedTest
    @CsvSource({
        "not_in_channel, CHANNEL",
        "channel_not_found, CHANNEL",
        "is_archived, CHANNEL",
        "invalid_auth, ACCOUNT",
        "token_revoked, ACCOUNT",
        "missing_scope, ACCOUNT",
        "msg_too_long, MESSAGE",
        "msg_blocks_too_long, MESSAGE",
        "ekm_access_denied, ACCOUNT",
        "org_login_required, ACCOUNT",
        "accesslimited, ACCOUNT",
        "access_denied, UNCLEAR",
        "something_new, UNCLEAR"
    })
    void a_no_says_what_it_is_about_and_what_to_do(String error, Result.Scope scope) {
        answers("auth.test", okJson("{\"ok\":true}"));
        answers("chat.postMessage", okJson("{\"ok\":false,\"error\":\"" + error + "\"}"));
        assertThat(api.post(POST)).isInstanceOfSatisfying(Result.Refused.class, no -> {
            assertThat(no.error()).isEqualTo(error);
            assertThat(no.reach()).isEqualTo(scope);
            assertThat(no.whatToDo()).isNotBlank();
        });
    }

    /// Otherwise messages would be lost when a proxy answers in place of Slack for five minutes.
    @ParameterizedTest
    @ValueSource(ints = {302, 400, 403})
    void what_a_proxy_turns_away_waits(int status) {
        server.stubFor(post(anyUrl()).willReturn(aResponse().withStatus(status)));
        assertThat(api.post(POST))
                .isInstanceOfSatisfying(
                        Result.Refused.class, no -> assertThat(no.reach()).isEqualTo(Result.Scope.ACCOUNT));
    }

    @Test
    void where_nothing_else_is_taken_either_a_no_is_about_everything() {
        server.stubFor(post(anyUrl()).willReturn(okJson("{\"ok\":false,\"error\":\"something_new\"}")));
        assertThat(api.post(POST))
                .isInstanceOfSatisfying(
                        Result.Refused.class, no -> assertThat(no.reach()).isEqualTo(Result.Scope.ACCOUNT));
    }

    /// Otherwise the channel's other messages would wait an hour for this one.
    @Test
    void one_message_that_a_proxy_does_not_let_pass_is_not_about_everything() {
        answers("auth.test", okJson("{\"ok\":true}"));
        answers("chat.postMessage", aResponse().withStatus(403));
        assertThat(api.post(POST))
                .isInstanceOfSatisfying(
                        Result.Refused.class, no -> assertThat(no.reach()).isEqualTo(Result.Scope.UNCLEAR));
    }

    @Test
    void a_server_that_breaks_leaves_it_unknown() {
        answers("chat.postMessage", aResponse().withStatus(503));
        assertThat(api.post(POST)).isInstanceOf(Result.Unknown.class);
        answers("chat.postMessage", aResponse().withFault(Fault.CONNECTION_RESET_BY_PEER));
        assertThat(api.post(POST)).isInstanceOf(Result.Unknown.class);
        answers("chat.postMessage", okJson("{\"ok\":"));
        assertThat(api.post(POST)).isInstanceOf(Result.Unknown.class);
    }

    @Test
    void a_call_that_breaks_off_is_made_once() {
        answers("chat.postMessage", aResponse().withFault(Fault.EMPTY_RESPONSE));
        assertThat(api.post(POST)).isInstanceOf(Result.Unknown.class);
        server.verify(1, postRequestedFor(urlEqualTo("/api/chat.postMessage")));
    }

    @Test
    void a_server_that_is_not_there_was_not_reached() {
        server.stop();
        assertThat(api.post(POST)).isInstanceOf(Result.Unreached.class);
    }

    @Test
    void a_file_goes_to_the_address_that_slack_gives_without_our_token_and_then_gets_its_message() {
        answers(
                "files.getUploadURLExternal",
                okJson("{\"ok\":true,\"upload_url\":\"http://127.0.0.1:" + server.port()
                        + "/elsewhere/1\",\"file_id\":\"F1\"}"));
        server.stubFor(post(urlEqualTo("/elsewhere/1")).willReturn(aResponse().withStatus(200)));
        answers("files.completeUploadExternal", okJson("{\"ok\":true}"));
        var file = new ChatClient.Upload("C024BE91L", Optional.of("1.2"), "a.log", "A log (from 7)", "", "");
        assertThat(api.upload(file, FileBody.of("lines\n"))).isEqualTo(new Result.Done<>("F1"));
        server.verify(postRequestedFor(urlEqualTo("/elsewhere/1"))
                .withoutHeader("Authorization")
                .withRequestBody(equalTo("lines\n")));
        assertThat(sent()).contains("channel_id=C024BE91L", "thread_ts=1.2", "A log (from 7)", "F1");
    }

    @Test
    void a_file_whose_bytes_did_not_arrive_is_started_again() {
        answers(
                "files.getUploadURLExternal",
                okJson("{\"ok\":true,\"upload_url\":\"http://127.0.0.1:" + server.port()
                        + "/elsewhere/1\",\"file_id\":\"F1\"}"));
        server.stubFor(post(urlEqualTo("/elsewhere/1")).willReturn(aResponse().withStatus(502)));
        var file = new ChatClient.Upload("C024BE91L", Optional.empty(), "a.log", "A log", "", "");
        assertThat(api.upload(file, FileBody.of(new byte[] {1}))).isInstanceOf(Result.Unreached.class);
    }

    @Test
    void only_our_own_messages_are_read_back_page_by_page() {
        answers("auth.test", okJson("{\"ok\":true,\"bot_id\":\"B1\",\"user_id\":\"U1\"}"));
        var ours = "{\"ts\":\"1.1\",\"bot_id\":\"B1\",\"metadata\":{\"event_type\":\"quorate_notice\","
                + "\"event_payload\":{\"letter\":12,\"with\":\"15\",\"part\":\"\"}}}";
        var forged = ours.replace("B1", "B2").replace("1.1", "6.6");
        var file = "{\"ts\":\"1.2\",\"user\":\"U1\",\"files\":[{\"id\":\"F1\",\"title\":\"A log (from 7)\"}]}";
        answers(
                "conversations.replies",
                okJson("{\"ok\":true,\"messages\":[" + ours + "," + forged + "," + file + "]}"));
        var read = api.listOwnMessages("C024BE91L", Optional.of("1.0"), Instant.ofEpochSecond(1_712_345_678));
        assertThat(read)
                .isEqualTo(new Result.Done<>(List.of(
                        new ChatClient.OwnMessage("1.1", Optional.of(new MessageKey(12, List.of(15L), "")), List.of()),
                        new ChatClient.OwnMessage("1.2", Optional.empty(), List.of("A log (from 7)")))));
        assertThat(sent()).contains("oldest=1712345678&", "include_all_metadata=1");
    }

    @Test
    void a_token_shows_itself_to_no_log() {
        assertThat(new SlackToken("xoxb-secret").toString()).doesNotContain("secret");
    }

    private void answers(String method, ResponseDefinitionBuilder answer) {
        server.stubFor(post(urlEqualTo("/api/" + method)).willReturn(answer));
    }

    /// The form of the last request.
    private String sent() {
        var body = server.findAll(postRequestedFor(anyUrl())).getLast().getBodyAsString();
        return URLDecoder.decode(body, StandardCharsets.UTF_8);
    }
}
