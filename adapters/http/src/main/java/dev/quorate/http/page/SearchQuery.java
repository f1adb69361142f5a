package dev.quorate.http.page;

import dev.quorate.http.HttpCall;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// What somebody typed into a search field. Every word must occur, in any case.
record SearchQuery(String text) {

    private static final int MAX_LENGTH = 200;
    private static final Pattern BLANKS = Pattern.compile("\\s+");

    static SearchQuery of(HttpCall call) {
        var text = call.query("q").orElse("").strip();
        return new SearchQuery(text.substring(0, Math.min(MAX_LENGTH, text.length())));
    }

    static Optional<Integer> intParameter(HttpCall call, String name) {
        return call.query(name).filter(digits -> digits.matches("[0-9]{1,9}")).map(Integer::valueOf);
    }

    boolean isEmpty() {
        return text.isEmpty();
    }

    boolean matches(String searched) {
        return BLANKS.splitAsStream(text.toLowerCase(Locale.ROOT))
                .allMatch(searched.toLowerCase(Locale.ROOT)::contains);
    }
}
