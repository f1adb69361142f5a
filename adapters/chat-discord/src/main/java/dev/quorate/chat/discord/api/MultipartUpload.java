package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.UploadBody;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import okhttp3.MediaType;
import okhttp3.MultipartBody;
import okhttp3.RequestBody;

/// Builds a message with a file's title and its attachments, each with a description. A long text is split into files
/// of whole lines: Discord takes ten of 10 MiB each, and 25 MiB in all. Source: discord-api-docs,
/// developers/reference.mdx and resources/message.mdx.
final class MultipartUpload {
    private static final int MAX_PART_BYTES = 8 * 1024 * 1024;
    private static final int MAX_PARTS = 3;
    private static final int MAX_LINE_BYTES = 64 * 1024;

    /// The largest size that fits into `MAX_PARTS` parts of whole lines.
    static final long MAX_FILE_BYTES = (long) MAX_PARTS * (MAX_PART_BYTES - MAX_LINE_BYTES);

    private static final int MAX_DESCRIPTION = 1_024;
    private static final MediaType JSON = MediaType.get("application/json");
    private static final MediaType PNG = MediaType.get("image/png");
    private static final MediaType TEXT = MediaType.get("text/plain; charset=utf-8");

    /// - `begin`, `length`: of the body, in bytes
    record Part(String name, long begin, long length) {}

    private MultipartUpload() {}

    static RequestBody buildForm(String channel, ChatClient.Upload file, FileBody from, List<Part> parts) {
        var body = DiscordPayloads.forFile(channel, file.title(), file.comment());
        var form = new MultipartBody.Builder().setType(MultipartBody.FORM);
        form.addFormDataPart(
                "payload_json",
                null,
                RequestBody.create(addAttachments(body, file, parts).toString(), JSON));
        for (var at = 0; at < parts.size(); at++) {
            var part = parts.get(at);
            form.addFormDataPart("files[" + at + "]", part.name(), streamingBody(part, from));
        }
        return form.build();
    }

    private static ObjectNode addAttachments(ObjectNode body, ChatClient.Upload file, List<Part> parts) {
        var words = file.altText().isEmpty() ? file.title() : file.altText();
        var attachments = body.putArray("attachments");
        for (var at = 0; at < parts.size(); at++) {
            attachments
                    .addObject()
                    .put("id", at)
                    .put("filename", parts.get(at).name())
                    .put("description", words.substring(0, Math.min(MAX_DESCRIPTION, words.length())));
        }
        return body;
    }

    private static RequestBody streamingBody(Part part, FileBody from) {
        var type = part.name().toLowerCase(Locale.ROOT).endsWith(".png") ? PNG : TEXT;
        return new UploadBody(type, from, part.begin(), part.length());
    }

    /// Splits the body. Each part but the last ends after a whole line, unless that line is longer than a part.
    static List<Part> splitIntoParts(String name, FileBody from) throws IOException {
        if (from.length() <= MAX_PART_BYTES) {
            return List.of(new Part(name, 0, from.length()));
        }
        var parts = new ArrayList<Part>();
        try (var stream = new BufferedInputStream(from.open(), MAX_LINE_BYTES)) {
            var begin = 0L;
            var lineEnd = 0L;
            var at = 0L;
            for (var next = stream.read(); next >= 0; next = stream.read()) {
                if (at - begin == MAX_PART_BYTES) {
                    var end = lineEnd > begin ? lineEnd : at;
                    parts.add(numberedPart(parts.size(), name, begin, end));
                    begin = end;
                }
                at++;
                lineEnd = next == '\n' ? at : lineEnd;
            }
            parts.add(numberedPart(parts.size(), name, begin, from.length()));
        }
        return List.copyOf(parts);
    }

    private static Part numberedPart(int before, String name, long begin, long end) {
        return new Part((before + 1) + "-" + name, begin, end - begin);
    }
}
