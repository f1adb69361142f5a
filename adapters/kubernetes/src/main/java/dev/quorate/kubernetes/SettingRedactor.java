package dev.quorate.kubernetes;

import dev.quorate.core.mask.SecretMask;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.text.TextEscaper;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Keeps secrets out of a container's variables and commands. Unlike in a log, the end of each value is known here,
/// so a password is hidden as a whole, whatever characters it has.
record SettingRedactor(Redactor redaction) {
    /// These hold no secret, even if a member is called `token-store-0`.
    private static final Pattern URLS =
            Pattern.compile("(?:--?[\\w-]++=)?(?:(?:[\\w.-]++=)?https?://[\\w.:\\[\\]$()-]++,?)++");

    private static final Pattern CLUSTER_TOKEN = Pattern.compile("(?i)(?:--?|ETCD_)initial.cluster.token=\\S*");

    boolean isSecret(String name, String value) {
        var setting = name + "=" + value;
        return isSecretName(name)
                || (!URLS.matcher(value).matches() && !redact(setting).equals(setting));
    }

    /// A script keeps its line breaks.
    List<String> redactWords(List<String> words) {
        return IntStream.range(0, words.size())
                .mapToObj(at -> redactWord(at == 0 ? "" : words.get(at - 1), words.get(at)))
                .toList();
    }

    private String redactWord(String before, String word) {
        if (before.matches("--[\\w-]+|-u") && !word.startsWith("--") && isSecret(before, word)) {
            return SecretMask.MARKER;
        }
        var flag = word.split("=", 2);
        if (flag.length == 2 && flag[0].matches("--?[\\w-]+") && isSecret(flag[0], flag[1])) {
            return flag[0] + "=" + SecretMask.MARKER;
        }
        return URLS.matcher(word).matches() ? word : TextEscaper.escapeText(redact(word));
    }

    /// A name that hides even a path hides every value.
    private boolean isSecretName(String name) {
        var sample = name + "=/x";
        return !redaction.redact(sample).equals(sample);
    }

    private String redact(String text) {
        return CLUSTER_TOKEN.matcher(text).matches() ? text : redaction.redact(text);
    }
}
