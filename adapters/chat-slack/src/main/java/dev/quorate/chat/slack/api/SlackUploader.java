package dev.quorate.chat.slack.api;

import com.slack.api.methods.request.files.FilesCompleteUploadExternalRequest.FileDetails;
import com.slack.api.methods.response.files.FilesGetUploadURLExternalResponse;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.delivery.chat.UploadBody;
import dev.quorate.core.network.HttpClients;
import dev.quorate.core.port.NetworkDeadline;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;

/// Uploads a file in three calls: get a URL, send the bytes there, post the message. Nothing is visible before the
/// last call, so an upload that fails earlier can be restarted.
record SlackUploader(OkHttpClient http, SlackClient api) {
    private static final MediaType OCTET_STREAM = MediaType.get("application/octet-stream");

    /// The slowest upload rate that we wait for, in bytes a second.
    private static final long MIN_BYTES_PER_SECOND = 1L << 20;

    /// Slack refuses a larger snippet with `snippet_too_large`.
    private static final long MAX_SNIPPET_BYTES = 1_000_000;

    Result<String> upload(ChatClient.Upload file, FileBody body) {
        var address = api.call(
                "files.getUploadURLExternal",
                slack -> slack.filesGetUploadURLExternal(request -> request.filename(file.fileName())
                        .length(Math.toIntExact(body.length()))
                        .snippetType(isSnippet(file, body) ? "text" : null)
                        .altTxt(file.altText().isEmpty() ? null : file.altText())),
                answer -> answer);
        return unknownToUnreached(address).flatMap(to -> sendBytes(file, to, body));
    }

    /// Without a snippet type, Slack guesses, and may show a text as a binary file without a preview.
    private static boolean isSnippet(ChatClient.Upload file, FileBody body) {
        return body.length() <= MAX_SNIPPET_BYTES && Stream.of(".txt", ".log").anyMatch(file.fileName()::endsWith);
    }

    /// Sends the bytes to the URL exactly as given. The URL is itself a secret, and no token is sent to it.
    private Result<String> sendBytes(ChatClient.Upload file, FilesGetUploadURLExternalResponse to, FileBody body) {
        var url = HttpUrl.parse(String.valueOf(to.getUploadUrl()));
        if (url == null) {
            return new Result.Unreached<>("files.getUploadURLExternal: the answer has no URL");
        }
        var request = new Request.Builder()
                .url(url)
                .post(new UploadBody(OCTET_STREAM, body, 0, body.length()))
                .build();
        var timeout = HttpClients.CHAT_CALL_TIMEOUT.plusSeconds(body.length() / MIN_BYTES_PER_SECOND);
        var client = http.newBuilder().callTimeout(NetworkDeadline.of(timeout)).build();
        try (var answer = client.newCall(request).execute()) {
            return answer.isSuccessful()
                    ? completeUpload(file, to.getFileId())
                    : unknownToUnreached(api.statusToResult("upload", answer.code(), answer.header("Retry-After")));
        } catch (IOException e) {
            return new Result.Unreached<>("upload: " + e.getClass().getSimpleName());
        }
    }

    /// Nothing is visible before the last call, so an earlier one that broke off has had no effect.
    private static <T> Result<T> unknownToUnreached(Result<T> outcome) {
        return outcome instanceof Result.Unknown<T>(var why) ? new Result.Unreached<>(why) : outcome;
    }

    private Result<String> completeUpload(ChatClient.Upload file, String id) {
        return api.call(
                "files.completeUploadExternal",
                slack -> slack.filesCompleteUploadExternal(request -> request.files(List.of(
                                FileDetails.builder().id(id).title(file.title()).build()))
                        .channelId(file.channel())
                        .threadTs(file.thread().orElse(null))
                        .initialComment(file.comment().isEmpty() ? null : file.comment())),
                _ -> id);
    }
}
