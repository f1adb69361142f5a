package dev.quorate.core.settings;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A setting that a person names, and the value that they want, as they typed it. `flag` may be unknown to etcd.
public record SettingRequest(String flag, Optional<String> value) {
    /// Other words for a flag, as patterns. A blank stands for any separator.
    private static final Map<String, String> ALIASES = Map.of(
            "quota-backend-bytes",
                    "(?<!(cpu|resource|memory).)quota|(db|database|backend|storage) (size )?limit"
                            + "|max(imum)? (db|database) size",
            "heartbeat-interval", "heartbeat",
            "auto-compaction-retention", "auto(matic)? compact(ion)?|compaction retention",
            "log-level", "(debug|verbose) (logging|logs?|mode)|logging level|log verbosity",
            "max-request-bytes", "(request|value) size limit|max(imum)? (request|value) size",
            "data-dir", "data directory",
            "enable-pprof", "pprof");

    private static final Map<String, Pattern> MENTIONS = FlagKind.listAllFlags().stream()
            .collect(Collectors.toUnmodifiableMap(flag -> flag, SettingRequest::compileMention));

    private static final String AMOUNT = "-?\\d[\\w.,]*+(?: (?:" + SettingUnits.UNIT_WORDS + ")\\b)?+";
    private static final String VALUE = "(" + AMOUNT + "(?![^\\s?!;.,])|\\S+)";
    private static final Pattern ASSIGNED = Pattern.compile("(?i)^ ?= ?" + VALUE);
    private static final Pattern AFTER_TO = Pattern.compile("(?i)(?:\\bto |-> ?|\\bmake it |\\bshould be )" + VALUE);
    private static final Pattern NEXT_WORD = Pattern.compile("(?i)^:? " + VALUE);
    private static final Pattern OFF = Pattern.compile("(?i)\\b(off|disable|stop)\\b");
    private static final Pattern ON = Pattern.compile("(?i)\\b(enable |(turn|switch)\\b.* on\\b)");

    private record Mention(String flag, MatchResult words) {}

    /// `name` is a flag, a variable or an alias, and may have `=VALUE` at its end.
    public static SettingRequest of(String name, Optional<String> value) {
        var parts = name.split("=", 2);
        var plain = SettingNames.normalize(parts[0]).replaceFirst("^(--?|etcd-)?(experimental-)?", "");
        var flag = findMention(plain)
                .filter(mention -> mention.words().group().equals(plain))
                .map(Mention::flag);
        var typed = parts.length == 2 ? Optional.of(parts[1]) : value;
        return new SettingRequest(flag.orElse(plain), typed.map(SettingRequest::joinUnit));
    }

    /// Finds the first setting in a sentence. It gets a value only if the sentence plainly names the new one.
    public static Optional<SettingRequest> findIn(String sentence) {
        var text = sentence.replaceAll("[`\"']", "").replaceAll("\\s+", " ");
        return findMention(text).map(mention -> {
            var rest = text.substring(mention.words().end());
            var end = findMention(rest)
                    .filter(next -> !next.flag().equals(mention.flag()))
                    .map(next -> next.words().start());
            var value = findValue(mention.flag(), rest.substring(0, end.orElse(rest.length())));
            return new SettingRequest(mention.flag(), value.or(() -> findImpliedValue(mention, text)));
        });
    }

    /// Returns the flag that was probably meant by an unknown one.
    public Optional<String> suggestFlag() {
        return TypoSuggestions.suggestFlag(flag)
                .or(() -> TypoSuggestions.suggest(flag, List.of("quota", "heartbeat")))
                .or(() -> findMention(flag.replace('-', ' ')).map(Mention::flag))
                .or(() -> FlagKind.listAllFlags().stream()
                        .filter(known -> flag.length() > 3 && known.contains(flag))
                        .min(Comparator.comparingInt(String::length)));
    }

    /// A flag of one word is also an ordinary word, so it needs its dashes or its prefix.
    private static Pattern compileMention(String flag) {
        var prefix = flag.contains("-") ? "(--?|etcd_)?(experimental )?" : "(--|etcd_)";
        var words = prefix + flag.replace('-', ' ') + (ALIASES.containsKey(flag) ? "|" + ALIASES.get(flag) : "");
        return Pattern.compile("(?i)(?<![\\w/.-])(" + words.replace(" ", "[ _-]?") + ")(?![\\w/-])");
    }

    /// Of two names that begin at the same word, the longer one is meant.
    private static Optional<Mention> findMention(String text) {
        return MENTIONS.entrySet().stream()
                .flatMap(one -> one.getValue().matcher(text).results().map(words -> new Mention(one.getKey(), words)))
                .min(Comparator.comparingInt((Mention one) -> one.words().start())
                        .thenComparingInt(one -> -one.words().end())
                        .thenComparing(Mention::flag));
    }

    private static Optional<String> findValue(String flag, String rest) {
        var guesses = Stream.concat(listValues(AFTER_TO, rest), listValues(NEXT_WORD, rest))
                .filter(word -> word.matches("-?\\d.*|/.*|https?://.*|TLS.*|true|false")
                        || SettingValues.isChoice(flag, word.toLowerCase(Locale.ROOT)));
        return Stream.concat(listValues(ASSIGNED, rest), guesses).findFirst();
    }

    private static Stream<String> listValues(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(found -> joinUnit(found.group(1)).replaceFirst("[.,;?!]{1,3}$", ""));
    }

    private static Optional<String> findImpliedValue(Mention mention, String text) {
        var isOff = OFF.matcher(text).find();
        if (mention.words().group().matches("(?i)(debug|verbose).+")) {
            return Optional.of(isOff ? "info" : "debug");
        }
        if (SettingUnits.canBeSwitched(mention.flag())
                && (isOff || ON.matcher(text).find())) {
            return Optional.of(isOff ? "off" : "on");
        }
        return Optional.empty();
    }

    private static String joinUnit(String value) {
        return value.strip().replaceFirst("(?<=\\d) (?=[a-zA-Z]+$)", "");
    }
}
