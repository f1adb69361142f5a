package dev.quorate.core.command;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Reads what follows `quiet`: `prod 2h`, `for 90 minutes on prod`, `1h30m`, `prod off`, `member 10.0.1.2 30m`.
final class QuietParser {
    /// The cluster, `member` and the member's name may stand before the time.
    private static final int MAX_WORDS_BEFORE_TIME = 3;

    private QuietParser() {}

    static ParsedCommand parse(CommandWords rest) {
        var words = rest.words();
        for (var named = 0; named <= Math.min(MAX_WORDS_BEFORE_TIME, words.size()); named++) {
            var namesMember = named >= 2 && words.get(named - 2).equalsIgnoreCase("member");
            var clusters = words.subList(0, namesMember ? named - 2 : named);
            if (clusters.size() > (rest.cluster().isPresent() ? 0 : 1)) {
                continue;
            }
            var time = String.join(" ", words.subList(named, words.size())).replaceFirst("(?i)^for ", "");
            var ambiguity = DurationParser.findAmbiguity(time);
            if (ambiguity.isPresent()) {
                var head = namesMember ? "quiet member " + words.get(named - 1) : "quiet";
                return ParsedCommand.NotUnderstood.of(
                                RefusalCode.INVALID_ARGUMENT,
                                ambiguity.get() + ".",
                                "Say `" + head + " 30m` or `" + head + " 2h`.",
                                List.of())
                        .withCommandFlag(true);
            }
            var length = time.matches("(?i)off|0") ? Optional.of(Duration.ZERO) : DurationParser.parse(time);
            if (length.isPresent()) {
                var cluster = clusters.stream().findFirst().or(rest::cluster).map(ClusterName::new);
                var member = namesMember ? Optional.of(new Target(words.get(named - 1))) : Optional.<Target>empty();
                return new ParsedCommand.Quiet(cluster, member, length.get(), rest.reason());
            }
        }
        // Advice for the whole cluster would mute a lost quorum too.
        if (!words.isEmpty() && words.getFirst().equalsIgnoreCase("member")) {
            var head = "quiet member " + (words.size() > 1 ? words.get(1) : "X");
            return ParsedCommand.NotUnderstood.of(
                            RefusalCode.NOT_UNDERSTOOD,
                            "`quiet member` needs one member and a time.",
                            "Say `" + head + " 30m`, or `" + head + " off`.",
                            List.of())
                    .withCommandFlag(true);
        }
        // A bare word may be talk among people.
        return ParsedCommand.NotUnderstood.of(
                        RefusalCode.NOT_UNDERSTOOD,
                        "`quiet` needs a time.",
                        "Say `quiet 2h`, `quiet CLUSTER 30m`, or `quiet off`.",
                        List.of())
                .withCommandFlag(false);
    }
}
