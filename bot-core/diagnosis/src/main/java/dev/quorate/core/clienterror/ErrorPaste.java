package dev.quorate.core.clienterror;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What a message tells about a failure. Only its letters and digits are compared, so that no wrapper, quoting,
/// markup or line wrap hides an error.
///
/// - `errors`: those that the table knows, the most specific first
public record ErrorPaste(List<ClientError> errors, List<DialedAddress> dialed) {
    /// In the order in which they are explained.
    static final List<ClientError> TABLE = Stream.of(ApiErrors.ALL, WrapperErrors.ALL, ConnectionErrors.ALL)
            .flatMap(List::stream)
            .sorted(Comparator.comparing(ClientError::followsOutage))
            .toList();

    private static final int MAX_ERRORS = 3;
    private static final int TELLING_WORDS = 4;

    private static final Pattern SEPARATOR = Pattern.compile("&(?:[gl]t|amp|quot|#\\w{2,3});|\\\\[nrt]|[^a-z0-9]");
    private static final Pattern BLANKS = Pattern.compile(" +");

    /// The most exact first, because a sign uses up the text that it matches.
    private static final List<Sign> SIGNS = TABLE.stream()
            .flatMap(error -> error.signs().stream().map(sign -> Sign.of(error, sign)))
            .sorted(Comparator.comparingInt((Sign sign) -> sign.context().size())
                    .thenComparingInt(sign -> sign.text().pattern().length())
                    .reversed())
            .toList();

    private record Sign(ClientError error, Pattern text, List<Pattern> context) {
        static Sign of(ClientError error, String sign) {
            var parts = Stream.of(sign.split(" & ", -1)).map(Sign::compile).toList();
            return new Sign(error, parts.getFirst(), parts.subList(1, parts.size()));
        }

        /// It begins with a word, and may be broken anywhere.
        private static Pattern compile(String words) {
            return Pattern.compile(toWords(words)
                    .replace(" ", "")
                    .chars()
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining(" ?", " ", "")));
        }
    }

    public ErrorPaste {
        errors = List.copyOf(errors);
        dialed = List.copyOf(dialed);
    }

    public static ErrorPaste of(String message) {
        var words = toWords(message);
        var rest = words;
        var found = new HashSet<ClientError>();
        for (var sign : SIGNS) {
            var matcher = sign.text().matcher(rest);
            if (matcher.find()
                    && sign.context().stream()
                            .allMatch(part -> part.matcher(words).find())) {
                found.add(sign.error());
                rest = matcher.replaceAll(" |");
            }
        }
        var hasExact = found.stream().anyMatch(error -> error.kind() != ClientError.Kind.VAGUE);
        var errors = TABLE.stream()
                .filter(error -> found.contains(error) && !(hasExact && error.kind() == ClientError.Kind.VAGUE))
                .limit(hasExact ? MAX_ERRORS : 1);
        return new ErrorPaste(errors.toList(), DialedAddress.findAll(message));
    }

    public boolean isKnown() {
        return !errors.isEmpty();
    }

    /// Whether a slow member may be the cause, which only a second sample of the metrics shows.
    public boolean mayComeFromLoad() {
        return !isKnown() || errors.stream().anyMatch(ClientError::followsOutage);
    }

    /// Whether a message and a line of a log have several words in a row in common. Numbers differ between two
    /// occurrences of an error, so they are left out.
    public static boolean isSameError(String message, String line) {
        var pasted = toWords(message.replaceAll("\\d", " ") + " ");
        var words = List.of(toWords(line.replaceAll("\\d", " ")).strip().split(" ", -1));
        return IntStream.rangeClosed(TELLING_WORDS, words.size())
                .mapToObj(end -> String.join(" ", words.subList(end - TELLING_WORDS, end)))
                .anyMatch(run -> pasted.contains(" " + run + " "));
    }

    private static String toWords(String text) {
        var spaced = SEPARATOR.matcher(" " + text.toLowerCase(Locale.ROOT)).replaceAll(" ");
        return BLANKS.matcher(spaced).replaceAll(" ");
    }
}
