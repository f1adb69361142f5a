package dev.quorate.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.deploy.yaml.YamlEditor;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class YamlEditorTest {

    /// `~` stands for a line break.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        people:~  a: 1~chats: 2~                 | people:~  a: 1~  b: 2~chats: 2~
        People:~    a: 1 # one~~# chats~c: 2~    | People:~    a: 1 # one~    b: 2~~# chats~c: 2~
        people:~  a:~  - x~# old~  c: 3~d: 4~    | people:~  a:~  - x~# old~  c: 3~  b: 2~d: 4~
        people:~  a: 1                           | people:~  a: 1~  b: 2
        people: {a: "😀}" } # {}~                | people: {a: "😀}", b: 2 } # {}~
        people: {}~                              | people: {b: 2}~
        people: {~  a: 1,~}~                     | people: {~  a: 1, b: 2~}~
        x: {people: {a: 1}}~people:~  a: 1~...~  | x: {people: {a: 1}}~people:~  a: 1~  b: 2~...~
        """)
    void a_key_is_added_and_all_else_stays(String before, String after) {
        assertThat(add(before.replace("~", "\n"))).contains(after.replace("~", "\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        rooms: [a] # one~b: 1~         | rooms: [a, "x-1"] # one~b: 1~
        rooms: [~  a,~]~               | rooms: [~  a, "x-1"~]~
        rooms:~  # one~  - a-b #~c: 1~ | rooms:~  # one~  - a-b #~  - "x-1"~c: 1~
        rooms:~- a~- b~c: 1~           | rooms:~- a~- b~- "x-1"~c: 1~
        rooms:~  - a                   | rooms:~  - a~  - "x-1"
        """)
    void an_item_is_added_to_a_list_of_any_style(String before, String after) {
        assertThat(YamlEditor.add(before.replace("~", "\n"), List.of("rooms"), List.of("- \"x-1\"")))
                .contains(after.replace("~", "\n"));
    }

    @Test
    void windows_line_ends_stay() {
        assertThat(add("people:\r\n  a: 1\r\nc: 2\r\n")).contains("people:\r\n  a: 1\r\n  b: 2\r\nc: 2\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "people: {a: 1 # the brace is below\n}\n",
                "people:\n  b: 1\n",
                "people: [a]\n",
                "people:\n  a: |+\n    text\n\nc: 1\n",
                "others: {}\n"
            })
    void a_text_that_would_mean_something_else_is_not_edited(String text) {
        assertThat(add(text)).isEmpty();
    }

    private static Optional<String> add(String text) {
        return YamlEditor.add(text, List.of("people"), List.of("b: 2"));
    }
}
