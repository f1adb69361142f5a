package dev.quorate.chat.slack.inbound;

import com.slack.api.app_backend.SlackSignature.HeaderNames;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles Slack's requests: verifies the signature, then reads the content. 200 means that the
/// input is stored durably. Any other status makes Slack resend it, and the retry is handled like the first.
///
/// Anybody can send a request, and its signature is verified only after the last byte. Until then it must use very
/// little memory.
final class SignedRequestHandler extends Handler.Abstract {
    private static final Logger LOG = LoggerFactory.getLogger(SignedRequestHandler.class);
    private static final int MAX_BODY_BYTES = 1024 * 1024;

    /// Nearly all of Slack's requests are shorter. A longer one needs one of a few slots.
    private static final int SMALL_BODY_BYTES = 64 * 1024;

    private static final int MAX_LARGE_REQUESTS = 8;
    private static final Set<String> PATHS = Set.of("/slack/events", "/slack/interactions", "/slack/commands");

    private final SignatureVerifier signature;
    private final Semaphore largeSlots = new Semaphore(MAX_LARGE_REQUESTS);
    private volatile Optional<BoltBridge> activeBridge = Optional.empty();

    SignedRequestHandler(SignatureVerifier signature) {
        this.signature = signature;
    }

    /// Starts to accept requests.
    void startAccepting(BoltBridge into) {
        activeBridge = Optional.of(into);
    }

    /// Reads even a rejected request to its end. Closing a connection with unread bytes resets it, and the response is
    /// lost.
    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        try (var in = Content.Source.asInputStream(request)) {
            if (!PATHS.contains(Request.getPathInContext(request))) {
                reject(in, 404, response, callback);
            } else if (!request.getMethod().equals("POST")) {
                reject(in, 405, response, callback);
            } else if (!signature.hasValidHeaders(timestampHeader(request), signatureHeader(request))) {
                reject(in, logBadSignature(), response, callback);
            } else {
                handlePost(request, in, response, callback);
            }
        }
        return true;
    }

    private void handlePost(Request request, InputStream in, Response response, Callback callback) throws IOException {
        var begin = in.readNBytes(SMALL_BODY_BYTES);
        if (begin.length < SMALL_BODY_BYTES) {
            verifyAndHandle(request, begin, response, callback);
        } else if (largeSlots.tryAcquire()) {
            try {
                var body = new SequenceInputStream(new ByteArrayInputStream(begin), in).readNBytes(MAX_BODY_BYTES + 1);
                in.transferTo(OutputStream.nullOutputStream());
                verifyAndHandle(request, body, response, callback);
            } finally {
                largeSlots.release();
            }
        } else {
            LOG.warn("A long request was told to come again, for {} others are still arriving", MAX_LARGE_REQUESTS);
            reject(in, 503, response, callback);
        }
    }

    private void verifyAndHandle(Request request, byte[] body, Response response, Callback callback) {
        if (body.length > MAX_BODY_BYTES) {
            sendStatus(response, 413, callback);
        } else if (!signature.isValid(timestampHeader(request), signatureHeader(request), body)) {
            sendStatus(response, logBadSignature(), callback);
        } else if (activeBridge.isEmpty()) {
            sendStatus(response, 503, callback);
        } else {
            handleBody(activeBridge.get(), request, body, response, callback);
        }
    }

    private static @Nullable String timestampHeader(Request request) {
        return request.getHeaders().get(HeaderNames.X_SLACK_REQUEST_TIMESTAMP);
    }

    private static @Nullable String signatureHeader(Request request) {
        return request.getHeaders().get(HeaderNames.X_SLACK_SIGNATURE);
    }

    private static int logBadSignature() {
        LOG.warn("A request was not signed by Slack, or too old or too new; compare the clock of this machine");
        return 401;
    }

    private static void handleBody(
            BoltBridge bridge, Request request, byte[] body, Response response, Callback callback) {
        var headers = copyHeaders(request);
        try {
            var answer = bridge.handleBody(new String(body, StandardCharsets.UTF_8), headers);
            response.setStatus(answer.getStatusCode());
            var text = answer.getBody() == null ? "" : answer.getBody();
            if (!text.isEmpty()) {
                response.getHeaders().put(HttpHeader.CONTENT_TYPE, answer.getContentType());
            }
            Content.Sink.write(response, true, text, callback);
        } catch (Exception e) {
            LOG.error("An event from Slack could not be saved", e);
            sendStatus(response, 500, callback);
        }
    }

    private static Map<String, List<String>> copyHeaders(Request request) {
        var all = new HashMap<String, List<String>>();
        request.getHeaders()
                .forEach(field ->
                        all.put(field.getName(), List.of(field.getValueList().toArray(String[]::new))));
        return all;
    }

    private static void reject(InputStream in, int status, Response response, Callback callback) throws IOException {
        in.transferTo(OutputStream.nullOutputStream());
        sendStatus(response, status, callback);
    }

    private static void sendStatus(Response response, int status, Callback callback) {
        response.setStatus(status);
        Content.Sink.write(response, true, "", callback);
    }
}
