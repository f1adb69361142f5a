package dev.quorate.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.testing.ProcessorTime;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Whatever people write or paste, reading it ends soon, and makes no vote, order or plan of it.
@Tag("slow")
final class AnyTextTest {
    private static final ClusterName PROD = new ClusterName("prod");
    private static final ClusterName TEST = new ClusterName("test");
    private static final Grammar GRAMMAR = GrammarTest.grammar();
    private static final FreeTextParser COLLOQUIAL = new FreeTextParser(
            GRAMMAR,
            new KnownNames(
                    List.of(PROD, TEST),
                    List.of(
                            KnownNames.Host.of(PROD, "10.0.1.2", "10.0.1.2", "node2"),
                            KnownNames.Host.of(TEST, "10.0.2.7", "10.0.2.7", "node7")),
                    () -> true));
    private static final List<String> PIECES = List.of(
            ("replace repalce member move to on stop stpo approve aprove deny 7f3a91c2 because please not node2 node7"
                + " node 2 prod etcdctl add remove --user --peer-urls= a:b http:// [fd00::2]:2379 logs help 3.6"
                + " upgrade dont touch leave alone wrong simulate if replaced mute since explain step 3 reboot can we"
                + " , ? ! \n"
                + " ` \" \u201c \\ $( $1 @0 @9 - \u2014 \u0130 \ud83d")
                    .split(" ", -1));

    private static ParsedCommand meaning(String text) {
        return COLLOQUIAL.interpret(FreeTextParser.parseCommand(GRAMMAR, text), text);
    }

    @Test
    void words_that_are_no_command_become_only_a_question_or_advice() {
        var random = new Random(Long.getLong("quorate.seed", 1));
        for (var count = 0; count < 1_000; count++) {
            var text = random.ints(1 + random.nextInt(6), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining(" "));
            var parsed = FreeTextParser.parseCommand(GRAMMAR, text);
            var meant = COLLOQUIAL.interpret(parsed, text);
            if (!meant.equals(parsed)) {
                assertThat(meant)
                        .as(text)
                        .isInstanceOfAny(
                                ParsedCommand.BotQuestion.class,
                                ParsedCommand.ClusterQuestion.class,
                                ParsedCommand.Inquiry.class,
                                ParsedCommand.MemberNeeded.class,
                                ParsedCommand.Objection.class,
                                ParsedCommand.Unsure.class,
                                ParsedCommand.NotUnderstood.class);
            }
        }
    }

    @Test
    void the_longest_message_of_one_repeated_piece_is_read_within_two_seconds() {
        Stream.of(
                        "who ",
                        "a",
                        "a:",
                        "1.",
                        "\u201c",
                        "--user ",
                        "$(",
                        "@0 node2 ",
                        "what can ",
                        " ",
                        "dont ",
                        "leave ",
                        "bring ",
                        "is etcd ",
                        "can we ",
                        "step 1, ",
                        "if it ")
                .forEach(piece -> {
                    var text = "etcdctl --user " + piece.repeat(61_000 / piece.length());
                    var took = ProcessorTime.of(() ->
                            assertThat(meaning(EtcdctlCall.maskPasswords(text))).isNotNull());
                    assertThat(took).as(piece).isLessThan(Duration.ofSeconds(2));
                });
    }

    @Test
    void in_a_room_with_two_clusters_the_member_tells_which_one_is_meant() {
        assertThat(meaning("is node7 ok?"))
                .isInstanceOfSatisfying(
                        ParsedCommand.Inquiry.class,
                        asked -> assertThat(asked.cluster()).contains(TEST));
        assertThat(meaning("replace node2"))
                .isInstanceOfSatisfying(
                        ParsedCommand.NotUnderstood.class,
                        no -> assertThat(no.buttons()).hasToString("[replace member node2 on prod]"));
    }
}
