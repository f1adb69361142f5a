package dev.quorate.core.command;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/// Interprets informal phrases from people who do not know the commands. It never turns such a phrase into a vote or
/// an order: the phrase becomes an `Intent`, which is answered with the command to type.
public final class Colloquial {
    private static final int LONGEST = 200;
    private static final String ADDRESSING = "(?i)^(?:[@/]?quorate[:,]? +|/|please +)";
    private static final String PLAN = "(?: it| ([0-9a-f]{8,64}))?";

    /// A whole phrase in lower case, and the command for it.
    private static final List<Map.Entry<String, String>> COMMANDS = List.of(
            Map.entry("(health|members|status|help|clusters|whoami)( on \\S+)?", "$0"),
            Map.entry(
                    "(is|are) .*\\b(ok|okay|up|down|fine|healthy|alive|dead|broken)\\b.*|why .*|how('?s| is| are) .*",
                    "health"),
            Map.entry(
                    "what('?s| is) (wrong|broken|up|going on).*|diagnose.*|etcdctl .*(health|status|alarm list).*",
                    "health"),
            Map.entry("(etcdctl .*)?member list.*|(list|show) members|who('?s| is) (the )?leader", "members"),
            Map.entry(
                    "what('?s)? (now|next|happened)|now what|where are we|what (do|should) (i|we) do( now)?", "brief"),
            Map.entry(
                    "(?:re)?start (?:etcd |member )?(?:on )?(?!etcd\\b|member\\b|cluster\\b)(\\S+)( on \\S+)?",
                    "restart member $1$2"),
            Map.entry(
                    "(?:(?:take|make|save) (?:a )?|etcdctl )?(?:snapshot|backup)(?: save)?( on \\S+)?",
                    "save snapshot$1"),
            Map.entry("(?:etcdctl )?defrag(?:ment)?(?: etcd)?( on \\S+)?", "defragment cluster$1"));

    public enum Intent {
        FIX("(?:fix|repair|heal)(?: member| etcd on)?(?: (\\S+(?: on \\S+)?))?"),
        RESTART("restart(?: etcd)?()"),
        YES("(?:yes|y|ok|okay|go|go ahead|do it|lgtm|approved?|\\+1)" + PLAN),
        TAKE_BACK("(?:cancel|undo|roll ?back|revert|withdraw|reject|no)" + PLAN),
        HALT("(?:pause|halt|hold|hold on|wait|freeze)(?: now)?" + PLAN),
        GO_ON("(?:continue|go on|carry on|proceed|try again)" + PLAN),
        AGAIN("ask again ([0-9a-f]{8,64})");

        private final Pattern phrase;

        Intent(String phrase) {
            this.phrase = Pattern.compile(phrase);
        }

        /// Returns the subject of the wish, which may be an empty string. Returns empty if the text is not this wish.
        public Optional<String> in(String text) {
            var found = phrase.matcher(plain(text));
            return found.matches() ? Optional.of(Objects.requireNonNullElse(found.group(1), "")) : Optional.empty();
        }
    }

    private Colloquial() {}

    /// Translates the text into a command of the grammar, or passes it through if no phrase matches.
    public static String command(String text) {
        var parts = text.split("(?i)\\sbecause\\s", 2);
        var plain = plain(parts[0]);
        var reason = parts.length == 2 ? " because " + parts[1] : "";
        return COMMANDS.stream()
                .filter(one -> plain.matches(one.getKey()))
                .findFirst()
                .map(one -> plain.replaceFirst("^(?:" + one.getKey() + ")$", one.getValue()) + reason)
                .orElseGet(() -> text.strip().replaceFirst(ADDRESSING, ""));
    }

    private static String plain(String text) {
        return text.length() > LONGEST
                ? ""
                : text.strip()
                        .replaceFirst(ADDRESSING, "")
                        .toLowerCase(Locale.ROOT)
                        .replace('\u2019', '\'')
                        .replaceAll("\\s+", " ")
                        .replaceFirst("[?!. ]+$", "");
    }
    /// Checks whether a button may send this command as its user. Only a plan's card has buttons for votes and orders.
    public static boolean mayBeButton(String command) {
        return command.length() <= 75
                && command.matches("(diagnose|health|members|status|brief|recheck|ask again|save"
                        + " snapshot|(replace|restart|promote) member)( (?![A-Z]+\\b)[\\w.:-]+)*");
    }
}
