package dev.quorate.chat.slack.fake;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.quorate.core.testing.ViolationLog;
import java.util.ArrayList;
import java.util.List;

/// The upload in three parts: get an address, send the bytes there, complete.
final class FileMethods {
    private final Workspace workspace;
    private final ViolationLog violationLog;
    private final ChatMethods.Echo echo;

    FileMethods(Workspace workspace, ViolationLog violationLog, ChatMethods.Echo echo) {
        this.workspace = workspace;
        this.violationLog = violationLog;
        this.echo = echo;
    }

    Answer address(Call call, String base) {
        if (!call.has("filename") || !call.has("length")) {
            violationLog.add("files.getUploadURLExternal: filename or length is missing");
            return Answer.error("invalid_arguments");
        }
        var length = Integer.parseInt(call.get("length"));
        if (length <= 0) {
            violationLog.add("files.getUploadURLExternal: length is " + length);
            return Answer.error("invalid_arguments");
        }
        if (call.get("filename").endsWith(".png") && !call.has("alt_txt")) {
            violationLog.add("files.getUploadURLExternal: a picture without alt_txt");
        }
        var isSmallText = length <= 1_000_000 && call.get("filename").matches(".*\\.(txt|log)");
        if (call.has("snippet_type") && length > 1_000_000) {
            violationLog.add("files.getUploadURLExternal: a snippet of " + length + " bytes");
            return Answer.error("snippet_too_large");
        }
        if (isSmallText != call.has("snippet_type")) {
            violationLog.add("files.getUploadURLExternal: wrong snippet_type for " + call.get("filename"));
        }
        var id = workspace.nextId("F");
        workspace.uploads().put(id, new Workspace.Upload(call.get("filename"), length));
        return Answer.ok("file_id", id, "upload_url", base + "/upload/v1/" + id);
    }

    int arrive(String id, byte[] bytes) {
        var upload = workspace.uploads().get(id);
        if (upload == null) {
            violationLog.add("upload: nobody asked for the address of " + id);
            return 404;
        }
        if (bytes.length != upload.length()) {
            violationLog.add("upload: " + bytes.length + " bytes where " + upload.length() + " were announced");
            return 400;
        }
        upload.arrive(bytes);
        return 200;
    }

    Answer complete(Call call) {
        var room = workspace.findVisibleRoom(call.get("channel_id"));
        if (room.isEmpty()) {
            return Answer.error("channel_not_found");
        }
        List<JsonElement> shown = new ArrayList<>();
        for (var file : JsonParser.parseString(call.get("files")).getAsJsonArray()) {
            var id = Json.text(file.getAsJsonObject(), "id");
            var upload = workspace.uploads().get(id);
            if (upload == null || upload.bytes().length == 0 || upload.isComplete()) {
                violationLog.add("files.completeUploadExternal: " + id + " has no bytes or is complete");
                return Answer.error("file_not_found");
            }
            upload.complete();
            var title = Json.text(file.getAsJsonObject(), "title");
            shown.add(Json.of("id", id, "name", upload.name(), "title", title.isEmpty() ? upload.name() : title));
        }
        var message = Json.of(
                "type",
                "message",
                "subtype",
                "file_share",
                "ts",
                workspace.nextTs(),
                "user",
                Workspace.BOT_USER,
                "bot_id",
                Workspace.BOT,
                "text",
                call.get("initial_comment"),
                "files",
                Json.array(shown));
        if (call.has("thread_ts")) {
            message.addProperty("thread_ts", call.get("thread_ts"));
        }
        if (workspace.hidesFiles()) {
            workspace.hidden().add(() -> share(room.get(), message));
        } else {
            share(room.get(), message);
        }
        return Answer.ok("files", Json.array(shown));
    }

    private void share(Room room, JsonObject message) {
        room.messages().put(Json.text(message, "ts"), message);
        room.sent().add(message.toString());
        echo.posted(message, room.id());
    }
}
