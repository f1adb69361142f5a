package dev.quorate.core.command;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.plan.RefusalCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Reads what follows `quiet`: `prod 2h`, `for 90 minutes on prod`, `1h30m`, `prod off`.
final class QuietParser {

    private QuietParser() {}

    static ParsedCommand parse(CommandWords rest) {
        var words = rest.words();
        for (var named = 0; named <= Math.min(rest.cluster().isPresent() ? 0 : 1, words.size()); named++) {
            var time = String.join(" ", words.subList(named, words.size())).replaceFirst("(?i)^for ", "");
            var ambiguity = DurationParser.findAmbiguity(time);
            if (ambiguity.isPresent()) {
                return ParsedCommand.NotUnderstood.of(
                                RefusalCode.INVALID_ARGUMENT,
                                ambiguity.get() + ".",
                                "Say `quiet 30m` or `quiet 2h`.",
                                List.of())
                        .withCommandFlag(true);
            }
            var length = time.matches("(?i)off|0") ? Optional.of(Duration.ZERO) : DurationParser.parse(time);
            if (length.isPresent()) {
                var cluster = named == 0 ? rest.cluster() : Optional.of(words.getFirst());
                return new ParsedCommand.Quiet(cluster.map(ClusterName::new), length.get(), rest.reason());
            }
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
