package dev.quorate.core.command;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.plan.Phrase;

/// One argument of a command, for chats that offer forms.
///
/// - `name`: unique in its command, one word in lower case
/// - `about`: one clause for the person who fills it in
public record FormField(String name, Phrase.Kind kind, boolean required, String about) {
    static FormField of(String name, Phrase.Kind kind, boolean required) {
        var about = switch (name) {
            case "only" -> "deleted, overwritten or created; if left out, all three";
            case "including" -> "`changed`, to also put back the keys that have changed again since";
            default -> describe(kind);
        };
        return new FormField(name, kind, required, about);
    }

    private static String describe(Phrase.Kind kind) {
        return switch (kind) {
            case MEMBER -> "an IP address, a host name, a member's name or its hex id";
            case MEMBERS -> "members, separated by commas: addresses, names or hex ids";
            case NAME -> "a name, one word";
            case SNAPSHOT -> "`latest`, a snapshot's name, a revision, or a time such as 30 minutes ago or 15:25 CET";
            case ADDRESS -> "an IP address or a host name";
            case CLUSTER -> "which cluster, where the room has several";
            case PLAN -> "the id of the plan, as on its card";
            case RUN -> "a run or a plan";
            case COMMAND -> "a command, as you would type it";
            case REASON -> "the reason, which is kept in the audit record";
            case VERSION -> "a version of etcd, as in 3.6";
            case PERIOD -> "as in 30m, 03:00, or 15:00 to 15:10 CET; if left out, an hour, or a day with keys";
            case KEYS -> "a key, or a prefix that ends in / or *";
            case VALUE -> "the new value, as in 8GiB or 250ms";
            case STEP -> "the number of a step";
            case TIME -> "how long, as in 2h or 30m; or off";
        };
    }

    /// Converts a form value to command text. A one-word argument stays one word, so that no part of it can be parsed
    /// as a keyword of the command.
    String toCommandText(String value) {
        return switch (kind) {
            case COMMAND, REASON -> value.strip();
            case KEYS -> KeyPattern.parse(value.strip()).map(KeyPattern::word).orElse("");
            case TIME, VALUE -> value.replaceAll("\\s+", "");
            case MEMBERS -> value.strip().replaceAll("[\\s,]+", ",");
            case SNAPSHOT, PERIOD -> MomentWords.join(value).replaceAll("[\\s,]+", "_");
            case MEMBER, NAME, ADDRESS, CLUSTER, PLAN, RUN, VERSION, STEP ->
                value.strip().replaceAll("[\\s,]+", "_");
        };
    }
}
