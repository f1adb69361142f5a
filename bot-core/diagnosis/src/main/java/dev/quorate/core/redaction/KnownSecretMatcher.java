package dev.quorate.core.redaction;

import com.carrotsearch.hppc.LongObjectHashMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds our own secrets by their exact values. A bot with many clusters has thousands of forms, so each place in a
/// text is compared only with those that begin with the same characters.
final class KnownSecretMatcher {
    static final KnownSecretMatcher NONE = new KnownSecretMatcher(Map.of());

    /// Every form is at least this long.
    private static final int PREFIX_LENGTH = SecretEncodings.MIN_SECRET_LENGTH;

    /// Maps each form to search for to its secret.
    private final Map<String, String> secretsByForm;
    /// The longest form comes first, because it may contain a shorter one.
    private final LongObjectHashMap<List<String>> formsByPrefix = new LongObjectHashMap<>();

    private KnownSecretMatcher(Map<String, String> secretsByForm) {
        this.secretsByForm = secretsByForm;
        var forms = new ArrayList<>(secretsByForm.keySet());
        forms.sort(Comparator.comparingInt(String::length).reversed());
        forms.stream()
                .collect(Collectors.groupingBy(form -> packPrefix(form, 0)))
                .forEach(formsByPrefix::put);
    }

    KnownSecretMatcher withSecrets(Collection<String> secrets) {
        var all = new LinkedHashMap<>(secretsByForm);
        secrets.forEach(secret -> SecretEncodings.of(secret).forEach(all::putIfAbsent));
        return all.size() == secretsByForm.size() ? this : new KnownSecretMatcher(all);
    }

    boolean occursIn(String text) {
        for (var at = 0; at <= text.length() - PREFIX_LENGTH; at++) {
            if (findFormAt(text, at) != null) {
                return true;
            }
        }
        return false;
    }

    /// Replaces each stretch of text covered by one or more secrets with one marker, that of the first secret.
    String redact(String text, Redactor redactor) {
        var out = new StringBuilder(text.length());
        var done = 0;
        for (var at = 0; at <= text.length() - PREFIX_LENGTH; at++) {
            var form = findFormAt(text, at);
            if (form == null) {
                continue;
            }
            if (at >= done) {
                out.append(text, done, at).append(redactor.markerFor("own", secretsByForm.getOrDefault(form, form)));
            }
            done = Math.max(done, at + form.length());
        }
        return out.append(text, done, text.length()).toString();
    }

    private @Nullable String findFormAt(String text, int at) {
        var forms = formsByPrefix.get(packPrefix(text, at));
        return forms == null
                ? null
                : forms.stream()
                        .filter(form -> text.startsWith(form, at))
                        .findFirst()
                        .orElse(null);
    }

    /// A number, so that no string is made for each place. Prefixes outside Latin-1 may share one.
    private static long packPrefix(String text, int from) {
        var packed = 0L;
        for (var at = from; at < from + PREFIX_LENGTH; at++) {
            packed = (packed << Byte.SIZE) ^ text.charAt(at);
        }
        return packed;
    }
}
