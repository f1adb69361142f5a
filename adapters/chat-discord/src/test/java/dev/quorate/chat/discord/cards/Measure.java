package dev.quorate.chat.discord.cards;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.chat.discord.fake.Limits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import net.dv8tion.jda.api.modals.Modal;
import net.dv8tion.jda.api.utils.messages.MessageCreateData;

/// Our budgets, and Discord's documented limits where we have none, in UTF-16 characters. Shares no code with what
/// it measures.
final class Measure {
    private final List<String> found = new ArrayList<>();

    static void isWithinLimits(MessageCreateData message) {
        assertThat(message(RenderedJson.of(message))).as(message.getContent()).isEmpty();
        assertThat(Limits.violations(RenderedJson.of(message)))
                .as(message.getContent())
                .isEmpty();
    }

    static void isWithinLimits(Modal modal) {
        assertThat(modal(RenderedJson.of(modal))).as(modal.getTitle()).isEmpty();
    }

    static List<String> message(JsonNode json) {
        var measure = new Measure();
        var texts = json.path("components").findValues("content");
        measure.length(json, "content", texts.isEmpty() ? 1 : 0, texts.isEmpty() ? 1_800 : 0);
        measure.count("embeds", RenderedJson.all(json.path("embeds")).size(), 0);
        measure.count(
                "characters of the components",
                texts.stream().mapToInt(text -> text.asText().length()).sum(),
                3_900);
        measure.rows(json);
        return measure.found;
    }

    static List<String> modal(JsonNode json) {
        var measure = new Measure();
        measure.length(json, "title", 1, 45);
        measure.length(json, "custom_id", 1, 100);
        var parts = RenderedJson.all(json.path("components"));
        measure.count("parts of a modal", parts.size(), 5);
        if (parts.stream().noneMatch(part -> part.has("component"))) {
            measure.found.add("nothing to fill in");
        }
        parts.forEach(measure::part);
        return measure.found;
    }

    private void rows(JsonNode json) {
        var rows = RenderedJson.all(json.path("components")).stream()
                .filter(part -> part.path("type").asInt() == 1)
                .toList();
        count("rows", rows.size(), 2);
        var ids = new HashSet<String>();
        for (var row : rows) {
            var buttons = RenderedJson.all(row.path("components"));
            count("buttons of a row", buttons.size(), 5);
            for (var button : buttons) {
                length(button, "label", 1, 80);
                length(button, "custom_id", 1, 100);
                if (!ids.add(button.path("custom_id").asText())) {
                    found.add("a custom id stands twice: " + button);
                }
            }
        }
    }

    private void part(JsonNode part) {
        if (!part.has("component")) {
            length(part, "content", 1, 4_000);
            return;
        }
        length(part, "label", 1, 45);
        length(part, "description", 0, 100);
        var input = part.path("component");
        length(input, "custom_id", 1, 100);
        length(input, "placeholder", 0, 100);
        count("characters to type", input.path("max_length").asInt(1), 4_000);
    }

    private int length(JsonNode in, String name, int least, int most) {
        var length = in.path(name).asText().length();
        if (length < least || length > most) {
            found.add(name + " has " + length + " characters, not " + least + " to " + most);
        }
        return length;
    }

    private void count(String what, int count, int most) {
        if (count > most) {
            found.add(count + " " + what + ", at most " + most);
        }
    }
}
