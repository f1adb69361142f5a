package dev.quorate.core.command;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.keyvalue.CrdKeys;
import dev.quorate.core.question.ChangesQuestion;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Recognizes that somebody misses keys or their earlier values, and answers with their changes.
/// A diagnosis would call the cluster healthy.
///
/// - `text`: the whole message, because a [Sentence] takes keys apart
record DeletionMatcher(String text, KnownNames known) {
    private static final String RESOURCES = "config ?map|secret|deployment|statefulset|daemonset|cronjob";
    private static final String KEYS =
            "(?:(?:key|namespace|crd|" + RESOURCES + ")s?|ns|prefix(?:es)?|objects|ingress(?:es)?)";
    private static final String DELETED = "deleted|removed|wiped|dropped|erased|purged|nuked";
    /// A few words that do not turn to another subject.
    private static final String GAP = " (?:(?!(?:@|members?|nodes?|and)\\s)\\S+ ){0,5}";

    private static final Pattern LOSS = Sentence.wholeWords(String.join(
            "|",
            "undelete",
            "(?:" + DELETED + "|missing|kubectl" + GAP + "delete)" + GAP + KEYS,
            KEYS + GAP + "(?:" + DELETED + "|gone|missing|vanished|disappeared)",
            "(?:get|bring|put)" + GAP + "(?:" + KEYS + GAP + "back|back" + GAP + KEYS + ")",
            "(?:" + Sentence.IMPERATIVE_START + "|(?:to|i|we) )(?:restore|recover)" + GAP + KEYS));
    /// It counts only beside the name of a key.
    private static final Pattern WRONG_WRITE = Sentence.wholeWords(
            "overwr(?:ote|ites?|itten)|undo|revert|roll ?back|changed|modified|(?:old|wrong|previous|earlier|bad)"
                    + " values?");

    private static final Pattern CRD = Pattern.compile("\\bcrd [\"'`]?([a-z0-9-]++(?:\\.[a-z0-9-]++){2,9})");

    /// A fault of a member or of its files, or the question whether a fault has cost data.
    private static final Pattern OTHER_MATTER =
            Sentence.wholeWords("(?:tls|ssh|private|ca|cert\\w*(?: and)?) keys?|key (?:files?|pair)|etcd"
                    + " (?:pod|secret|statefulset)s?|(?:missing|gone) (?:\\S+ )?(?:on|from) @|@ is"
                    + " missing|(?:did|were|are) any keys (?:go )?(?:missing|gone)");
    private static final Pattern ABOUT_PLAN = Sentence.wholeWords("will|wont|would|if|plan");

    private static final Pattern PATH =
            Pattern.compile("(?i)(?:(?<![^\\s\"'`(\u201c\u2018])(?=/[^/\\s]|\\S+[/*](?![^\\s.,?!\"'`]))"
                    + "|(?<=\\b(?:under|prefix|key) )[\"'`]?(?=\\S*[/:]))([^\\s\"'`()\u201c\u201d\u2018\u2019]+)");
    private static final Pattern FILE =
            Pattern.compile("/(?:var|etc|usr|opt|mnt|home|tmp|data|srv|run|root|dev)(?:/.*)?");

    /// With no word of a loss beside it, a path may also be emphasis, a file elsewhere, or the path of a URL.
    private static final Pattern NO_KEY = Pattern.compile("[^/\\p{L}].*|[^/:]*|.*:/.*|.*\\.(?:db|pem|crt|key|log|sh)"
            + "|/(?:proc|sys|boot|s?bin|lib|media|quorate|health|metrics|livez|readyz|version)(?:/.*)?");

    private static final Pattern SLASH_COMMAND = Pattern.compile("(?i)\\b(?:type|use|run|try|say) `?/[\\w-]++(?![/*])");

    private static final String NAME =
            "(?!(?:a|an|the|our|my|whole|entire|wrong|one|that|this|is|was|got|has|by|and|in|on|from|back|with|deleted|gone)(?![\\w-]))([a-z0-9][a-z0-9-]*+)";
    private static final List<Pattern> NAMESPACES = List.of(
            Pattern.compile("(?:\\bnamespace|\\bns| -n) [\"'`]?" + NAME),
            Pattern.compile("\\b(?:the|our|my) [\"'`]?" + NAME + "[\"'`]? namespace\\b"));
    private static final Pattern RESOURCE = Pattern.compile("\\b(" + RESOURCES + ")s?\\b");

    Optional<ParsedCommand> match() {
        var path = findPaths(text).findFirst();
        var sentence = Sentence.of(path.map(word -> text.replace(word, "keys ")).orElse(text), known);
        var call = EtcdctlCall.findAll(text).stream()
                .filter(EtcdctlCall::isDeletion)
                .findFirst();
        var missesKeys = sentence.matchesTyped(LOSS)
                && !sentence.matchesTyped(OTHER_MATTER)
                && !(sentence.matchesTyped(ABOUT_PLAN) && known.hasOpenRun().getAsBoolean());
        var missesValues = path.isPresent() && sentence.matchesTyped(WRONG_WRITE);
        if (call.isEmpty() && !missesKeys && !missesValues) {
            return Optional.empty();
        }
        var keys = call.isPresent()
                ? call.get().findKeys()
                : path.flatMap(KeysParser::readWord).or(this::findKubernetesKeys);
        var kinds = missesValues ? ChangeKind.ALL : Set.of(ChangeKind.DELETED);
        return Optional.of(new ParsedCommand.ClusterQuestion(
                ChangesQuestion.ofLastDay(keys).limitedTo(kinds), sentence.cluster(), Optional.empty()));
    }

    /// Returns the first key or prefix in the text as it was typed, whatever is said about it.
    Optional<String> findNamedKey() {
        return findPaths(SLASH_COMMAND.matcher(text).replaceAll(" "))
                .filter(word -> !NO_KEY.matcher(word).matches())
                .findFirst();
    }

    /// What looks like a file counts only after `keys under` or `prefix`.
    private static Stream<String> findPaths(String text) {
        return PATH.matcher(text)
                .results()
                .map(found -> found.group(1).replaceFirst("(?<=.)[.,?!]{1,3}$", ""))
                .filter(word -> !word.contains("://"))
                .filter(word -> !FILE.matcher(word).matches()
                        || text.contains("keys under " + word)
                        || text.contains("prefix " + word));
    }

    private Optional<KeyPattern> findKubernetesKeys() {
        var lower = text.toLowerCase(Locale.ROOT);
        var namespace = NAMESPACES.stream()
                .flatMap(pattern -> findGroup(pattern, lower).stream())
                .findFirst();
        return findGroup(RESOURCE, lower)
                .map(resource -> resource.replace(" ", "") + "s/"
                        + namespace.map(name -> name + "/").orElse(""))
                .or(() -> findGroup(CRD, lower).map(CrdKeys.FOLDER::concat))
                .or(() -> namespace.map("namespaces/"::concat))
                .flatMap(rest -> KeyPattern.parse("/registry/" + rest));
    }

    private static Optional<String> findGroup(Pattern pattern, String words) {
        return pattern.matcher(words).results().map(found -> found.group(1)).findFirst();
    }
}
