package dev.quorate.chat.discord.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.command.CommandForm;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Runbook;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.dv8tion.jda.api.interactions.commands.build.SubcommandData;
import org.junit.jupiter.api.Test;

/// The grammar within the limits that Discord has for commands; JDA throws on what is beyond them.
final class SlashCommandTreeTest {
    private record Named(String name, Phrase phrase, String summary) implements Runbook {
        @Override
        public Planned plan(Ask ask, ClusterState seen) {
            throw new AssertionError("nothing is planned here");
        }
    }

    @Test
    void each_command_is_a_subcommand_of_one_word_with_its_options() {
        var tree = new SlashCommandTree(Listener.grammar().listCommandForms());
        var data = tree.guildCommands().getFirst();
        assertThat(data.getName()).isEqualTo("quorate");
        assertThat(data.getSubcommands())
                .extracting(SubcommandData::getName)
                .contains("replace-member", "recover-cluster-from", "approve", "deny", "health", "help");
        var replace = data.getSubcommands().getFirst();
        assertThat(replace.getOptions())
                .extracting(option ->
                        option.getName() + (option.isRequired() ? "!" : "") + (option.isAutoComplete() ? "?" : ""))
                .containsExactly("member!?", "cluster?", "reason");
        assertThat(tree.find("quorate replace-member"))
                .map(CommandForm::leadingWords)
                .contains("replace member");
        assertThat(tree.find("quorate replace")).isEmpty();
    }

    @Test
    void new_commands_stand_alone_and_move_no_other() {
        var tree = new SlashCommandTree(grammar(60, "replace", "add", "move").listCommandForms());

        assertThat(tree.guildCommands().getFirst().toData().toString())
                .isEqualTo(new SlashCommandTree(grammar(0).listCommandForms())
                        .guildCommands()
                        .getFirst()
                        .toData()
                        .toString());
        assertThat(tree.guildCommands())
                .filteredOn(command -> command.getName().contains("-thing-"))
                .hasSize(60);
        assertThat(tree.find("quorate-add-thing-13"))
                .map(CommandForm::leadingWords)
                .contains("add thing 13");
        assertThat(tree.findField("quorate-add-thing-13", "member")).isPresent();
    }

    @Test
    void too_many_commands_are_refused() {
        assertThatThrownBy(() -> new SlashCommandTree(grammar(100, "replace").listCommandForms()).guildCommands())
                .hasMessageContaining("100 slash commands");
    }

    @Test
    void a_long_name_is_refused_and_not_cut() {
        assertThatThrownBy(() -> new SlashCommandTree(grammar(1, "x".repeat(17)).listCommandForms()).guildCommands())
                .hasMessageContaining("32");
    }

    @Test
    void a_wordysummary_is_cut_to_what_discord_shows() {
        var wordy = new Named("x", Phrase.of("replace member X:MEMBER"), "very ".repeat(40) + "long");
        var data = new SlashCommandTree(new Grammar(List.of(wordy)).listCommandForms())
                .guildCommands()
                .getFirst();
        assertThat(data.getSubcommands().getFirst().getDescription())
                .hasSizeLessThanOrEqualTo(100)
                .endsWith("[cut]");
    }

    private static Grammar grammar(int count, String... verbs) {
        Stream<Runbook> runbooks = IntStream.range(0, count)
                .mapToObj(number -> new Named(
                        "r" + number,
                        Phrase.of(verbs[number % verbs.length] + " thing " + number + " X:MEMBER"),
                        "number " + number));
        return new Grammar(runbooks.toList());
    }
}
