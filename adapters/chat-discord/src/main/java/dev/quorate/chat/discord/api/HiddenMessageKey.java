package dev.quorate.chat.discord.api;

import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.delivery.chat.MessageKey;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Hides a key at the end of a message's text, in Unicode's invisible tag characters, which mirror ASCII. Discord has
/// no metadata and shows a nonce only to the poster. Further entries are written as offsets: `812 +1 +3 tail`. The
/// line of small print that version 0.1.0 wrote is also read.
final class HiddenMessageKey {
    private static final String BEGIN = "-# no. ";
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
    private static final Pattern DISTANCE = Pattern.compile("[+-][0-9]{1,18}");
    private static final int TAGS = 0xe0000;
    private static final int NONCE_BYTES = 15;

    private HiddenMessageKey() {}

    static String appendKey(String content, MessageKey key) {
        return content + hide(format(key));
    }

    /// Takes printable ASCII.
    static String hide(String text) {
        return text.chars().mapToObj(c -> Character.toString(TAGS + c)).collect(Collectors.joining());
    }

    /// Returns what is hidden in the text, and nothing else of it.
    static String reveal(String text) {
        return text.codePoints()
                .filter(c -> c > TAGS && c < TAGS + 0x7f)
                .mapToObj(c -> Character.toString(c - TAGS))
                .collect(Collectors.joining());
    }

    private static String format(MessageKey key) {
        var print = new StringBuilder().append(key.entry());
        for (var more : key.with()) {
            var distance = more - key.entry();
            print.append(distance < 0 ? " " : " +").append(distance);
        }
        return key.part().isEmpty()
                ? print.toString()
                : print.append(' ').append(key.part()).toString();
    }

    /// Returns the key in a message's text, or empty if it has none.
    static Optional<MessageKey> findKey(String content) {
        var hidden = reveal(content);
        var line = hidden.isEmpty() ? content.substring(content.lastIndexOf('\n') + 1) : BEGIN + hidden;
        if (!line.startsWith(BEGIN)) {
            return Optional.empty();
        }
        var words = List.of(line.substring(BEGIN.length()).split(" ", -1));
        if (!NUMBER.matcher(words.getFirst()).matches()) {
            return Optional.empty();
        }
        var outboxEntry = Long.parseLong(words.getFirst());
        var with = new ArrayList<Long>();
        var at = 1;
        while (at < words.size() && DISTANCE.matcher(words.get(at)).matches()) {
            with.add(outboxEntry + Long.parseLong(words.get(at)));
            at++;
        }
        return Optional.of(new MessageKey(outboxEntry, with, String.join(" ", words.subList(at, words.size()))));
    }

    /// Returns a nonce of at most 25 characters, the same for the same message and place. It keeps a retry within the
    /// next minutes from posting twice.
    static String nonceFor(String... about) {
        var hash = Fingerprint.sha256(String.join("\n", about));
        return new BigInteger(hash.substring(0, 2 * NONCE_BYTES), 16).toString(32);
    }
}
