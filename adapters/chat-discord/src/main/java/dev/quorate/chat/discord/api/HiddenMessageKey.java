package dev.quorate.chat.discord.api;

import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.text.Sha256;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Hides a key at the end of a message's text, in Unicode's invisible tag characters, which mirror ASCII. Discord has
/// no metadata and shows a nonce only to the poster. Further entries are written as offsets: `812 +1 +3 tail`.
final class HiddenMessageKey {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
    private static final Pattern SIGNED_OFFSET = Pattern.compile("[+-][0-9]{1,18}");
    private static final int UNICODE_TAG_BASE = 0xe0000;
    private static final int NONCE_BYTES = 15;

    private HiddenMessageKey() {}

    static String appendKey(String content, MessageKey key) {
        return content + encodeInvisibly(format(key));
    }

    /// Takes printable ASCII.
    static String encodeInvisibly(String text) {
        return text.chars()
                .mapToObj(c -> Character.toString(UNICODE_TAG_BASE + c))
                .collect(Collectors.joining());
    }

    /// Returns what is hidden in the text, and nothing else of it.
    static String decodeInvisible(String text) {
        return text.codePoints()
                .filter(c -> c > UNICODE_TAG_BASE && c < UNICODE_TAG_BASE + 0x7f)
                .mapToObj(c -> Character.toString(c - UNICODE_TAG_BASE))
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
        var words = List.of(decodeInvisible(content).split(" ", -1));
        if (!NUMBER.matcher(words.getFirst()).matches()) {
            return Optional.empty();
        }
        var outboxEntry = Long.parseLong(words.getFirst());
        var with = new ArrayList<Long>();
        var at = 1;
        while (at < words.size() && SIGNED_OFFSET.matcher(words.get(at)).matches()) {
            with.add(outboxEntry + Long.parseLong(words.get(at)));
            at++;
        }
        return Optional.of(new MessageKey(outboxEntry, with, String.join(" ", words.subList(at, words.size()))));
    }

    /// Returns a nonce of at most 25 characters, the same for the same message and place. It keeps a retry within the
    /// next minutes from posting twice.
    static String nonceFor(String... about) {
        var hash = Sha256.of(String.join("\n", about));
        return new BigInteger(hash.substring(0, 2 * NONCE_BYTES), 16).toString(32);
    }
}
