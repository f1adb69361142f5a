package dev.quorate.chat.slack.api;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.quorate.chat.slack.cards.BlockKit;
import dev.quorate.chat.slack.cards.SlackMessage;
import dev.quorate.core.port.Clock;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;

/// The response URL of each person's latest click or command in a channel. An ordinary ephemeral message in a thread
/// is invisible to a user who has not opened that thread.
final class ResponseUrls {
    /// Slack takes five answers within half an hour.
    private static final int MAX_USES = 5;

    private static final Duration VALIDITY = Duration.ofMinutes(29);

    /// Slack answers with nothing, with the word, or in JSON. A proxy's page comes with the status 200 too.
    private static final Pattern ACCEPTED = Pattern.compile("(?s)|ok|\\{\\s*\"ok\"\\s*:\\s*true.*");

    private static final int MAX_ANSWER_BYTES = 1_000;

    private record ResponseUrl(String url, AtomicInteger used) {}

    private final OkHttpClient http;
    private final String origin;
    private final Cache<String, ResponseUrl> urls;

    ResponseUrls(OkHttpClient http, String apiUrl, Clock clock) {
        this.http = http;
        origin = URI.create(apiUrl).resolve("/").toString();
        urls = SlackDirectory.newCache(clock, VALIDITY);
    }

    /// Keeps only a URL on the API's host or its `hooks.` subdomain, so that no payload makes us call another host.
    void remember(String channel, String user, String url) {
        if (url.startsWith(origin) || url.startsWith(origin.replace("://", "://hooks."))) {
            urls.put(channel + " " + user, new ResponseUrl(url, new AtomicInteger()));
        }
    }

    void forget(String channel, String user) {
        urls.invalidate(channel + " " + user);
    }

    /// Replies through the response URL. Returns false if the message must be sent the ordinary way.
    boolean tryReply(String channel, String user, SlackMessage message) {
        var replyUrl = urls.getIfPresent(channel + " " + user);
        if (replyUrl == null || replyUrl.used().incrementAndGet() > MAX_USES) {
            return false;
        }
        var body = new JsonObject();
        body.addProperty("response_type", "ephemeral");
        body.addProperty("replace_original", false);
        body.addProperty("text", message.text());
        if (!message.blocks().isEmpty()) {
            body.add("blocks", JsonParser.parseString(BlockKit.toJson(message.blocks())));
        }
        var json = RequestBody.create(body.toString(), MediaType.get("application/json"));
        var request = new Request.Builder().url(replyUrl.url()).post(json).build();
        try (var answer = http.newCall(request).execute()) {
            return answer.isSuccessful()
                    && ACCEPTED.matcher(
                                    answer.peekBody(MAX_ANSWER_BYTES).string().strip())
                            .matches();
        } catch (IOException _) {
            return false;
        }
    }
}
