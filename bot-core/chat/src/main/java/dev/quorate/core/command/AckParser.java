package dev.quorate.core.command;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.RefusalCode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads what follows `ack`: nothing, a cluster, an incident's id, or words such as `on it`.
final class AckParser {
    private static final Pattern ON_IT_PHRASE =
            Pattern.compile("(?i) ?(?:im |i am )?(?:on (?:it|this)|looking(?: (?:into|at)"
                    + " (?:it|this))?|checking|investigating|thanks)");

    private AckParser() {}

    static ParsedCommand parse(CommandWords rest) {
        if (ON_IT_PHRASE.matcher(rest.toLine()).matches()) {
            return new ParsedCommand.Ack(Optional.empty(), Optional.empty(), rest.reason());
        }
        if (rest.words().size() > 1) {
            var instead = "To acknowledge the incident, say `ack`, or `ack because ...`.";
            return ParsedCommand.NotUnderstood.of(
                            RefusalCode.NOT_UNDERSTOOD, "A note goes after `because`.", instead, List.of("ack"))
                    .withCommandFlag(false);
        }
        var word = rest.words().stream().findFirst();
        return new ParsedCommand.Ack(rest.cluster().map(ClusterName::new), word, rest.reason());
    }
}
