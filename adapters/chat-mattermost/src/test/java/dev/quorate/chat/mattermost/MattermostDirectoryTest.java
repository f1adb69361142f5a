package dev.quorate.chat.mattermost;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.SettableClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MattermostDirectoryTest {
    /// The first `faults` calls of `path` get `status` and `body`.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        users/bob                | 2 | 502 | <html>            |
        users/bob                | 3 | 502 | <html>            | CHAT_UNAVAILABLE
        users/bob                | 3 | 403 | <html>            | CHAT_UNAVAILABLE
        users/bob                | 3 | 404 | {"id":"surprise"} | CHAT_UNAVAILABLE
        users/bob                | 4 | 429 | limit exceeded    |
        channels/ops             | 3 | 200 | {}                | CHAT_UNAVAILABLE
        channels/ops/members/bob | 3 | 200 | {}                | CHAT_UNAVAILABLE
        users/bob                | 1 | 404 | {"id":"app.user.missing_account.const"}           | ACCOUNT_NOT_TRUSTED
        channels/ops             | 1 | 403 | {"id":"api.context.permissions.app_error"}        | WRONG_ROOM
        channels/ops/members/bob | 1 | 404 | {"id":"app.channel.get_member.missing.app_error"} | ACCOUNT_NOT_TRUSTED
        """)
    void an_unusable_answer_is_retried_and_a_no_is_not(
            String path, int faults, int status, String body, @Nullable RefusalCode expected) throws IOException {
        var left = new AtomicInteger(faults);
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", call -> {
            try (call) {
                var asked = call.getRequestURI().getPath();
                var fails = asked.endsWith(path) && left.getAndDecrement() > 0;
                var answer = fails
                        ? body
                        : "{\"id\":\"%s\",\"user_id\":\"bob\",\"delete_at\":0}"
                                .formatted(asked.substring(asked.lastIndexOf('/') + 1));
                call.sendResponseHeaders(fails ? status : 200, 0);
                call.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        var url = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
        try (var rest =
                new MattermostRest(new MattermostSettings(url, Optional.empty(), "token", DirectNetwork.INSTANCE))) {
            var refusal = new MattermostDirectory(rest, new SettableClock(Instant.EPOCH)).refusalFor("bob", "ops");

            assertThat(refusal.map(Refusal::code)).isEqualTo(Optional.ofNullable(expected));
        } finally {
            server.stop(0);
        }
    }
}
