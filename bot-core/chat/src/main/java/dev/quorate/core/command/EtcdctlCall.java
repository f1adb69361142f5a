package dev.quorate.core.command;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.mask.SecretMask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A pasted call of etcdctl or etcdutl, without what stands around it: prompt, variables, `sudo`, `kubectl exec`.
///
/// - `words`: its subcommand and arguments
/// - `flags`: by their names without dashes
public record EtcdctlCall(List<String> words, Map<String, String> flags) {
    private static final Pattern PROGRAM_NAME =
            Pattern.compile("(?i)(?<![\\w-])etcd[cu]tl(?:\\.sh|3)?(?=[\\s\\u00a0])");
    private static final Pattern COMMAND_END = Pattern.compile("[\\n;|&>#)]");
    private static final Pattern QUOTES = Pattern.compile("[\"'`\u201c\u201d\u201e\u2018\u2019]");

    /// The flags without a value. Any other takes the next word, so that no value is mistaken for an argument.
    private static final Set<String> VALUELESS_FLAGS = Set.of(
            "cluster",
            "debug",
            "hex",
            "learner",
            "insecure-discovery",
            "insecure-skip-tls-verify",
            "insecure-transport",
            "no-sync",
            "physical",
            "prefix",
            "prev-kv",
            "from-key",
            "keys-only",
            "skip-hash-check",
            "mark-compacted",
            "help",
            "h",
            "version",
            "v");

    /// Masks a message with a pasted command before it is stored. Any other message stays as it was typed, because
    /// the name of a key, or a reason for the audit record, may only look like a secret.
    public static String maskPasswords(String message) {
        return message.toLowerCase(Locale.ROOT).contains("etcdctl") ? SecretMask.apply(message) : message;
    }

    /// Returns the calls in a text whose passwords are hidden.
    static List<EtcdctlCall> findAll(String text) {
        var joined = text.replaceAll("\\\\[ \\t]*\\r?\\n", " ")
                .replaceAll("\\$\\((?![^()]{0,200}etcdctl)[^()]{0,200}\\)", "x");
        return PROGRAM_NAME
                .splitAsStream(joined)
                .skip(1)
                .map(rest -> parse(COMMAND_END.split(rest, 2)[0]))
                .toList();
    }

    private static EtcdctlCall parse(String arguments) {
        var left = new ArrayList<>(
                Stream.of(QUOTES.matcher(arguments).replaceAll("").split("[\\s\\u00a0\\\\]+", 0))
                        .filter(word -> !word.isEmpty())
                        .toList());
        var words = new ArrayList<String>();
        var flags = new HashMap<String, String>();
        while (!left.isEmpty()) {
            var word = left.removeFirst();
            var flag = word.replaceFirst("^[-\u2013\u2014]+", "").split("=", 2);
            if ("-\u2013\u2014".indexOf(word.charAt(0)) < 0) {
                words.add(word);
            } else if (flag.length == 2) {
                flags.put(flag[0], flag[1]);
            } else {
                flags.put(
                        flag[0],
                        VALUELESS_FLAGS.contains(flag[0]) || flag[0].isEmpty() || left.isEmpty()
                                ? ""
                                : left.removeFirst());
            }
        }
        return new EtcdctlCall(words, flags);
    }

    /// Returns the word at this position in lower case, or an empty string.
    String wordAt(int at) {
        return at < words.size() ? words.get(at).toLowerCase(Locale.ROOT).replaceFirst("[?!.,]+$", "") : "";
    }

    boolean isDeletion() {
        return Set.of("del", "rm", "rmdir").contains(wordAt(0));
    }

    /// Returns the keys that its first argument names. With `--from-key` they may have any prefix.
    Optional<KeyPattern> findKeys() {
        return words.size() < 2 || flags.containsKey("from-key")
                ? Optional.empty()
                : KeysParser.readWord(words.get(1)).map(keys -> flags.containsKey("prefix") ? keys.asPrefix() : keys);
    }

    /// Returns the host of the first peer URL. etcd 2 takes that as an argument.
    Optional<String> peerHost() {
        var first = flags.getOrDefault("peer-urls", wordAt(3)).replaceFirst(",.*", "");
        var withoutPort = first.replaceFirst(":\\d+/?$", "");
        return CommandWords.of(withoutPort).words().stream().findFirst();
    }
}
