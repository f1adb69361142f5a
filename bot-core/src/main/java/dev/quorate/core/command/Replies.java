package dev.quorate.core.command;

import dev.quorate.core.cluster.ClusterName;
import java.util.Optional;
import java.util.stream.Stream;

/// The ways to respond to informal words. A question is answered at once. A plan is only offered, because the words
/// may have meant something else.
///
/// - `cluster`: the one that the words are about
record Replies(Grammar grammar, Known known, Optional<ClusterName> cluster) {
    private static final int MOST_BUTTONS = 5;

    Replies in(ClusterName other) {
        return new Replies(grammar, known, Optional.of(other));
    }

    ParsedCommand answer(String question) {
        return grammar.parse(here(question));
    }

    ParsedCommand diagnosis(Optional<String> member) {
        return answer(diagnose(member));
    }

    /// Offers the whole command, and says what it does.
    ParsedCommand offer(String command) {
        return grammar.parse(here(command)) instanceof ParsedCommand.Wanted
                ? advice(
                        "My command for that will "
                                + grammar.begun(command).orElseThrow().summary() + ".",
                        "Say `" + here(command) + "`.",
                        command)
                : noPlan(Optional.empty());
    }

    /// Asks for the missing member, with a button for each.
    ParsedCommand pickMember(String head) {
        var commands =
                members().map(member -> head + " " + member).limit(MOST_BUTTONS).toList();
        return commands.isEmpty()
                ? nameMember(head)
                : advice(
                        "Which member? Name one of "
                                + String.join(", ", members().toList()) + ".",
                        "For example, say `" + here(commands.getFirst()) + "`.",
                        commands.toArray(String[]::new));
    }

    /// Asks for the missing member of a plan that no slip of a finger should pick.
    ParsedCommand nameMember(String head) {
        return advice(
                "Which member? `" + head + "` needs its address or name.",
                "Say `" + here("diagnose") + "` to see which one needs it.",
                "diagnose");
    }

    ParsedCommand newMember() {
        return advice(
                "A new member needs a name and the address of its host.",
                "Say `add member NAME at ADDRESS` with both filled in.",
                "members");
    }

    ParsedCommand noPlan(Optional<String> member) {
        return cannot("None of my plans fits these words exactly. `help` lists them.", member);
    }

    /// Says what the bot does not do, and offers the diagnosis.
    ParsedCommand cannot(String why, Optional<String> member) {
        return advice(
                why, "Say `" + here(diagnose(member)) + "` to see what is wrong and what helps.", diagnose(member));
    }

    ParsedCommand recovery() {
        return advice(
                "A recovery is for a cluster that has lost its quorum, and it can lose writes. It starts from the host"
                        + " with the newest data.",
                "Say `" + here("diagnose") + "`. If a recovery is needed, it gives the whole command.",
                "diagnose");
    }

    ParsedCommand restore() {
        return advice(
                "A restore loses every write since its snapshot. `" + here("diagnose")
                        + "` tells you if a milder cure fits.",
                "Say `" + here("snapshots") + "` to choose one for `restore cluster from`.",
                "diagnose",
                "snapshots");
    }

    ParsedCommand compaction() {
        return advice(
                "`free space` compacts, defragments and disarms the alarm NOSPACE. I disarm no other alarm on request.",
                "Say `" + here("free space") + "`, or `" + here("diagnose") + "` to see what is wrong.",
                "free space",
                "diagnose");
    }

    ParsedCommand advice(String why, String instead, String... commands) {
        return ParsedCommand.NotUnderstood.of(
                why, instead, Stream.of(commands).map(this::here).toList());
    }

    private Stream<String> members() {
        return cluster.map(known::within).orElse(known).hosts().stream()
                .map(Known.Host::word)
                .distinct();
    }

    private static String diagnose(Optional<String> member) {
        return "diagnose" + member.map(" "::concat).orElse("");
    }

    /// Names the cluster where the room has several.
    private String here(String command) {
        return command
                + cluster.filter(_ -> known.clusters().size() > 1)
                        .map(name -> " on " + name)
                        .orElse("");
    }
}
