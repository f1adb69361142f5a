package dev.quorate.deploy.forgery;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Draws messages as a fake chat has received them into `target/pictures`, in columns. The words,
/// buttons and files are the bot's; the frame around them only resembles the chat.
public final class ThreadPicture {
    private static final int GAP = 20;

    private final ChatColumn.Theme theme;
    private final Map<String, String> names;
    private final List<ChatColumn> columns = new ArrayList<>();
    private final int columnWidth;
    private int lines;

    /// `names` are those of the accounts, by their ids.
    public ThreadPicture(String chat, Map<String, String> names) {
        this(chat, names, ChatColumn.PHONE_WIDTH);
    }

    public ThreadPicture(String chat, Map<String, String> names, int columnWidth) {
        this.columnWidth = columnWidth;
        theme = chat.equals("discord") ? ChatColumn.Theme.DARK : ChatColumn.Theme.LIGHT;
        this.names = names;
    }

    /// Begins a column.
    public ThreadPicture column(String title) {
        columns.add(new ChatColumn(theme, title, columnWidth));
        return this;
    }

    public ThreadPicture typed(String person, String text) {
        column().speaker(person, false);
        column().text(ChatColumn.MENTION + "@Quorate" + ChatColumn.MENTION + " " + text);
        return this;
    }

    /// Each of `messages` prints as its JSON. `files` has the bytes of a file by its id. Returns how many lines
    /// there are to read, a file being one.
    public int told(List<?> messages, Function<String, byte[]> files) throws IOException {
        lines = 0;
        var count = 0;
        for (var message : messages) {
            var json = new ObjectMapper().readTree(message.toString());
            var attached = json.path(json.has("files") ? "files" : "attachments");
            // A chat names the speaker once for a series of messages. The first one starts the thread.
            if (count++ < 2) {
                column().speaker("Quorate", true);
            } else {
                column().gap();
            }
            markdown(json.path("content").asText());
            json.path(json.has("blocks") ? "blocks" : "components").forEach(this::draw);
            for (var file : attached) {
                var name = file.path("name").asText(file.path("filename").asText());
                if (name.endsWith(".png")) {
                    column().picture(files.apply(file.path("id").asText()));
                } else {
                    column().text("File: " + ChatColumn.MENTION + name);
                }
                lines++;
            }
        }
        return lines;
    }

    /// Ends the column with the first lines of a message, and says that the rest is left out.
    public void toldInPart(Object message, int firstLines, Function<String, byte[]> files) throws IOException {
        column().cutAfter(firstLines);
        told(List.of(message), files);
        column().small("… (shortened for this picture)");
    }

    /// Slack names the types of its blocks, and Discord numbers those of its components.
    private void draw(JsonNode node) {
        switch (node.path("type").asText()) {
            case "header" -> column().heading(counted(node.at("/text/text").asText()));
            case "context" -> column().small(counted(node.at("/elements/0/text").asText()));
            case "divider", "14" -> column().rule();
            case "rich_text" -> node.path("elements").forEach(this::draw);
            case "rich_text_section" -> column().text(counted(spans(node)));
            case "rich_text_preformatted" -> column().monospaced(counted(spans(node)));
            case "actions", "1" -> buttons(node.path(node.has("elements") ? "elements" : "components"));
            case "10" -> markdown(node.path("content").asText());
            case "17" ->
                column().accented(
                                node.path("accent_color").asInt(),
                                () -> node.path("components").forEach(this::draw));
            default -> throw new AssertionError("cannot draw " + node);
        }
    }

    private String spans(JsonNode section) {
        return section.path("elements").valueStream().map(this::span).collect(Collectors.joining());
    }

    private String span(JsonNode span) {
        var style = span.at("/style/bold").asBoolean()
                ? ChatColumn.BOLD
                : span.at("/style/code").asBoolean() ? ChatColumn.CODE : "";
        return switch (span.path("type").asText()) {
            case "date" -> clock(span.path("timestamp").asLong());
            case "user" -> mention(span.path("user_id").asText());
            default -> style + span.path("text").asText() + style;
        };
    }

    private void markdown(String content) {
        var parts = content.replaceAll("\\p{Cf}", "").split("```\\w*", -1);
        for (var at = 0; at < parts.length; at++) {
            if (at % 2 == 1) {
                column().monospaced(counted(parts[at].strip()));
                continue;
            }
            for (var line : parts[at].lines().filter(one -> !one.isBlank()).toList()) {
                if (!line.startsWith("-# ")) {
                    column().text(counted(styled(line)));
                } else if (!line.substring(3).isBlank()) {
                    column().small(counted(styled(line.substring(3))));
                }
            }
        }
    }

    private String styled(String markdown) {
        return Pattern.compile("<t:(\\d+):.>|<@(\\d+)>")
                .matcher(markdown)
                .replaceAll(found ->
                        found.group(1) == null ? mention(found.group(2)) : clock(Long.parseLong(found.group(1))))
                .replace("**", ChatColumn.BOLD)
                .replace("`", ChatColumn.CODE)
                .replaceAll("\\\\(.)", "$1");
    }

    private void buttons(JsonNode row) {
        for (var at = 0; at < row.size(); at++) {
            var button = row.get(at);
            var style = switch (button.path("style").asText()) {
                case "primary", "1", "3" -> "primary";
                case "danger", "4" -> "danger";
                default -> "";
            };
            column().button(button.path("label").asText(button.at("/text/text").asText()), style, at == 0);
        }
    }

    private String mention(String account) {
        return ChatColumn.MENTION + "@" + names.getOrDefault(account, account) + ChatColumn.MENTION;
    }

    private static String clock(long second) {
        return Instant.ofEpochSecond(second).toString().substring(11, 19);
    }

    private String counted(String text) {
        lines += (int) text.lines().filter(line -> !line.isBlank()).count();
        return text;
    }

    private ChatColumn column() {
        return columns.getLast();
    }

    /// Writes the columns so far side by side into `NAME.svg`.
    public void save(String name) throws IOException {
        var height = columns.stream().mapToInt(ChatColumn::height).max().orElseThrow();
        var width = columns.size() * (columnWidth + GAP) - GAP + 2;
        var svg = new StringBuilder("<svg xmlns='http://www.w3.org/2000/svg' width='" + width + "' viewBox='0 0 "
                + width + " " + (height + 2) + "' font-family='Arial,Helvetica,sans-serif' font-size='15'>\n");
        for (var at = 0; at < columns.size(); at++) {
            svg.append(columns.get(at).svg(1 + at * (columnWidth + GAP), height));
        }
        Files.writeString(Files.createDirectories(Path.of("target/pictures")).resolve(name + ".svg"), svg + "</svg>\n");
    }

    /// Returns when no line of a run waits for the chat.
    public static void awaitLines(Store store, String chat) {
        Await.until(
                "the lines",
                () -> store.outbox().pending(chat, 0, 1_000).stream()
                        .map(entry -> entry.outgoing().notice())
                        .noneMatch(
                                notice -> notice instanceof Notice.RunChanged || notice instanceof Notice.StepChanged));
    }

    /// Version 0.1.0 took 27 messages and 115 lines. The bound is a third of that.
    public static void isShort(String chat, int messages, int lines) {
        System.out.printf("replace member in %s: %d messages, %d lines%n", chat, messages, lines);
        assertThat(messages).isLessThanOrEqualTo(10);
        assertThat(lines).isLessThanOrEqualTo(38);
    }
}
