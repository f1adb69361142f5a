package dev.quorate.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.runbooks.Runbooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks that docs/reference/commands.md has every command of the grammar. `-Dgolden.write=true` writes them there.
final class CommandsPageTest {
    private static final Path PAGE = Path.of("../docs/reference/commands.md");
    private static final String START = "<!-- commands -->\n";
    private static final String END = "<!-- end -->";
    private static final Set<String> DECISIONS =
            Set.of("approve", "deny", "withdraw", "stop", "resume", "retry", "abort", "quiet", "quiet member");

    private final Grammar grammar = new Grammar(Runbooks.all());

    @Test
    void the_page_has_every_command() throws IOException {
        var tables = grammar.help("all")
                .lines()
                .filter(line -> line.endsWith(":"))
                .map(line -> line.replace(":", ""))
                .map(this::table)
                .collect(Collectors.joining());
        var page = Files.readString(PAGE);
        if (Boolean.getBoolean("golden.write")) {
            Files.writeString(
                    PAGE, page.substring(0, page.indexOf(START)) + START + tables + page.substring(page.indexOf(END)));
        }
        assertThat(Files.readString(PAGE)).contains(START + tables + END);
        assertThat(grammar.listCommandForms())
                .allMatch(commandForm ->
                        tables.contains("`" + commandForm.command().phrase().usage() + "`"));
    }

    private String table(String kind) {
        return grammar.listCommandForms().stream()
                .filter(commandForm -> commandForm.command().helpHeading().equals(kind))
                .map(commandForm ->
                        "| `" + commandForm.command().phrase().usage() + "` | " + commandForm.summary() + " |\n")
                .collect(Collectors.joining("", "## " + kind + "\n\n| say | for |\n|---|---|\n", "\n"));
    }

    @Test
    void every_question_and_plan_can_be_a_button_and_no_vote_or_order() {
        for (var commandForm : grammar.listCommandForms()) {
            var command = filled(commandForm);
            assertThat(grammar.parse(command)).as(command).isNotInstanceOf(ParsedCommand.NotUnderstood.class);
            assertThat(CommandButton.of(command).isEmpty())
                    .as(command)
                    .isEqualTo(DECISIONS.contains(commandForm.leadingWords()));
        }
        assertThat(Stream.of("please approve 7f3a", "quorate stop", "stop.", "/abort", "Stop", "logs " + "a".repeat(92))
                        .flatMap(text -> CommandButton.of(text).stream()))
                .isEmpty();
        assertThat(CommandButton.of("logs " + "a".repeat(91)).orElseThrow().label())
                .hasSize(75);
    }

    private static String filled(CommandForm commandForm) {
        return commandForm.toCommandText(
                commandForm.fields().stream().collect(Collectors.toMap(FormField::name, CommandsPageTest::example)));
    }

    private static String example(FormField field) {
        return switch (field.name()) {
            case "only" -> "deleted";
            case "including" -> "changed";
            default ->
                switch (field.kind()) {
                    case COMMAND -> "save snapshot";
                    case TIME, PERIOD -> "2h";
                    case STEP -> "3";
                    default -> "7f3a";
                };
        };
    }
}
