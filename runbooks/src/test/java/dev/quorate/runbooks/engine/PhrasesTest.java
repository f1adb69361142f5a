package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.clienterror.ClientError;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.command.FreeTextParser;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.InformalDecision;
import dev.quorate.core.command.KnownNames;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.command.Topic;
import dev.quorate.core.question.ChangesQuestion;
import dev.quorate.core.question.PrefacedQuestion;
import dev.quorate.core.question.SettingQuestion;
import dev.quorate.runbooks.Runbooks;
import dev.quorate.runbooks.stage.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What people type, and what the bot makes of it. In a golden file each phrase is followed by indented lines with its
/// meaning. To add one, write its line and rewrite the file. `\n` stands for a line break.
final class PhrasesTest {
    private static final ClusterName PROD = new ClusterName("prod-eu");
    private static final Grammar GRAMMAR = new Grammar(Runbooks.all());
    private static final List<KnownNames.Host> HOSTS = IntStream.rangeClosed(1, 3)
            .mapToObj(n -> KnownNames.Host.of(PROD, "10.0.1." + n, "10.0.1." + n, "node" + n, "8e9e05c52164694" + n))
            .toList();
    private static final String WITH_OPEN_PLAN = "phrases-with-an-open-plan";
    private static final ClusterState SEEN = Scene.of(3).state();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "phrases-of-first-use",
                "phrases-at-night",
                "phrases-pasted",
                "phrases-that-mislead",
                "phrases-of-a-shift",
                "phrases-of-deleted-keys",
                WITH_OPEN_PLAN
            })
    void each_phrase_keeps_its_meaning(String name) throws IOException {
        var phrases = Files.readAllLines(Path.of("src/test/resources/golden/" + name + ".txt")).stream()
                .filter(line -> !line.startsWith("    "))
                .toList();
        assertThat(phrases).hasSizeGreaterThan(20);
        var known = new KnownNames(List.of(PROD), HOSTS, () -> name.equals(WITH_OPEN_PLAN));
        Golden.matches(
                name,
                phrases.stream()
                        .map(phrase -> phrase + "\n    " + meaning(phrase.replace("\\n", "\n"), known))
                        .collect(Collectors.joining("\n")));
    }

    private static String meaning(String typed, KnownNames known) {
        return switch (new FreeTextParser(GRAMMAR, known)
                .interpret(FreeTextParser.parseCommand(GRAMMAR, typed.replace('\n', ' ')), typed)) {
            case ParsedCommand.ClusterQuestion clusterQuestion ->
                "answers " + clusterQuestion.question().phrase().head()
                        + (clusterQuestion.question() instanceof ChangesQuestion changes
                                ? " " + changes.arguments()
                                : "")
                        + (clusterQuestion.question() instanceof SettingQuestion setting
                                ? " " + setting.arguments()
                                : "")
                        + clusterQuestion.member().map(member -> " " + member).orElse("")
                        + (clusterQuestion.question() instanceof PrefacedQuestion prefaced
                                ? ", after: " + prefaced.firstLine().apply(SEEN)
                                : "");
            case ParsedCommand.Inquiry inquiry ->
                (inquiry.topic() == Topic.STATE
                                ? "answers diagnose"
                                : "answers " + inquiry.topic().command())
                        + inquiry.members().stream().map(member -> " " + member).collect(Collectors.joining())
                        + (inquiry.steps().isEmpty() ? "" : " " + inquiry.steps())
                        + inquiry.paste()
                                .map(paste -> !paste.isKnown()
                                        ? ", and does not know the error"
                                        : ", and explains "
                                                + paste.errors().stream()
                                                        .map(ClientError::name)
                                                        .toList())
                                .orElse("");
            case ParsedCommand.Unsure unsure -> "is not sure, and offers " + unsure.candidates();
            case ParsedCommand.MemberNeeded needed -> "asks which member, for " + needed.verb();
            case ParsedCommand.Objection objection ->
                "objects"
                        + objection.hosts().stream()
                                .filter(name -> name.startsWith("node"))
                                .sorted()
                                .map(" to "::concat)
                                .collect(Collectors.joining());
            case ParsedCommand.BotQuestion question ->
                ("answers " + question.kind().name().toLowerCase(Locale.ROOT) + " " + question.word()).strip();
            case ParsedCommand.PlanRequest planRequest -> "ASKS FOR " + planRequest.runbook();
            case ParsedCommand.NotUnderstood no ->
                InformalDecision.of(typed)
                        .map(wish -> "advises on the open plans: " + wish)
                        .orElse(no.refusal().why() + " " + no.refusal().instead()
                                + (no.buttons().isEmpty() ? "" : " " + no.buttons()));
            case ParsedCommand other -> "DECIDES " + other;
        };
    }
}
