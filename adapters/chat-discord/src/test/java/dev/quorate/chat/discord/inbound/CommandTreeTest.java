package dev.quorate.chat.discord.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.Offer;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Runbook;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.dv8tion.jda.api.interactions.commands.build.SubcommandData;
import net.dv8tion.jda.api.interactions.commands.build.SubcommandGroupData;
import org.junit.jupiter.api.Test;

/// The grammar within the limits that Discord has for commands; JDA throws on what is beyond them.
final class CommandTreeTest {
    private record Named(String name, Phrase phrase, String summary) implements Runbook {
        @Override
        public Planned plan(Ask ask, ClusterState seen) {
            throw new AssertionError("nothing is planned here");
        }
    }

    @Test
    void each_command_is_a_subcommand_of_one_word_with_its_options() {
        var tree = new CommandTree(Listener.grammar().offers());
        var data = tree.data();
        assertThat(data.getName()).isEqualTo("quorate");
        assertThat(data.getSubcommands())
                .extracting(SubcommandData::getName)
                .contains("replace-member", "recover-cluster-from", "approve", "deny", "health", "help");
        var replace = data.getSubcommands().getFirst();
        assertThat(replace.getOptions())
                .extracting(option ->
                        option.getName() + (option.isRequired() ? "!" : "") + (option.isAutoComplete() ? "?" : ""))
                .containsExactly("member!?", "cluster?", "reason");
        assertThat(tree.find("quorate replace-member")).map(Offer::head).contains("replace member");
        assertThat(tree.find("quorate replace")).isEmpty();
    }

    @Test
    void new_commands_go_under_more_and_move_no_other() {
        var tree = new CommandTree(grammar(15, "replace", "add", "move").offers());
        assertThat(tree.data().getSubcommandGroups())
                .extracting(SubcommandGroupData::getName)
                .containsExactly("more");
        assertThat(tree.data().getSubcommands())
                .extracting(SubcommandData::getName)
                .containsExactlyElementsOf(new CommandTree(grammar(0).offers())
                        .data().getSubcommands().stream()
                                .map(SubcommandData::getName)
                                .toList());
        assertThat(tree.find("quorate more add-thing-13")).map(Offer::head).contains("add thing 13");
    }

    @Test
    void a_full_group_gives_up_only_what_the_global_command_has() {
        var free = 25 - more(grammar(0)).size();
        var crowded = grammar(free + 1, "replace");

        assertThat(more(grammar(free, "replace"))).hasSize(25).contains("page");
        assertThat(more(crowded)).hasSize(25).doesNotContain("page").contains("diagnose");
        assertThat(new CommandTree(crowded.offers()).global().getSubcommands())
                .extracting(SubcommandData::getName)
                .contains("page");
    }

    private static List<String> more(Grammar grammar) {
        return new CommandTree(grammar.offers())
                .data().getSubcommandGroups().getFirst().getSubcommands().stream()
                        .map(SubcommandData::getName)
                        .toList();
    }

    @Test
    void what_has_no_room_in_groups_either_is_refused_when_the_bot_starts() {
        assertThatThrownBy(() -> new CommandTree(grammar(40, "replace").offers()).data())
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_wordysummary_is_cut_to_what_discord_shows() {
        var wordy = new Named("x", Phrase.of("replace member X:MEMBER"), "very ".repeat(40) + "long");
        var data = new CommandTree(new Grammar(List.of(wordy)).offers()).data();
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
