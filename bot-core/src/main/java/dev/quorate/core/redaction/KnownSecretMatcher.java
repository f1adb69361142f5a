package dev.quorate.core.redaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/// Finds our own secrets by their exact values. One pass (Aho and Corasick, 1975) searches for the first characters of
/// all of them, and each candidate is then compared in full.
final class KnownSecretMatcher {
    static final KnownSecretMatcher NONE = new KnownSecretMatcher(Map.of());

    private static final int HEAD = 12;
    private static final int ASCII = 128;
    private static final BinaryOperator<String> LONGER = BinaryOperator.maxBy(Comparator.comparingInt(String::length));

    /// Maps each form to search for to its secret.
    private final Map<String, String> forms;

    private final int[] symbols = new int[ASCII];
    private final List<int[]> next = new ArrayList<>();
    private final List<List<String>> ends = new ArrayList<>();
    private int width = 1;

    private KnownSecretMatcher(Map<String, String> forms) {
        this.forms = forms;
        forms.keySet().stream()
                .map(KnownSecretMatcher::prefixOf)
                .forEach(head -> head.chars().forEach(this::assignSymbol));
        addNode();
        forms.keySet().forEach(this::addToTrie);
        addFailureLinks();
    }

    KnownSecretMatcher withSecrets(Collection<String> secrets) {
        var all = new LinkedHashMap<>(forms);
        secrets.forEach(secret -> SecretEncodings.of(secret).forEach(all::putIfAbsent));
        return all.size() == forms.size() ? this : new KnownSecretMatcher(all);
    }

    boolean occursIn(String text) {
        if (forms.isEmpty()) {
            return false;
        }
        var at = 0;
        for (var state = 0; at < text.length(); at++) {
            state = next.get(state)[symbolOf(text.charAt(at))];
            if (!ends.get(state).isEmpty() && !findFormsAt(text, at + 1, state).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /// Replaces each stretch of text covered by one or more secrets with one marker, that of the first secret.
    String redact(String text, Redactor redaction) {
        var out = new StringBuilder(text.length());
        var done = 0;
        for (var match : findLongestMatches(text).entrySet()) {
            int start = match.getKey();
            var form = match.getValue();
            if (start >= done) {
                out.append(text, done, start).append(redaction.markerFor("own", forms.getOrDefault(form, form)));
            }
            done = Math.max(done, start + form.length());
        }
        return out.append(text, done, text.length()).toString();
    }

    /// The automaton finds a short secret before a longer one that contains it, so the matches are sorted.
    private SortedMap<Integer, String> findLongestMatches(String text) {
        var matches = new TreeMap<Integer, String>();
        var state = 0;
        for (var at = 0; at < text.length(); at++) {
            state = next.get(state)[symbolOf(text.charAt(at))];
            for (var form : ends.get(state).isEmpty() ? List.<String>of() : findFormsAt(text, at + 1, state)) {
                matches.merge(at + 1 - prefixOf(form).length(), form, LONGER);
            }
        }
        return matches;
    }

    private List<String> findFormsAt(String text, int end, int state) {
        return ends.get(state).stream()
                .filter(form -> text.startsWith(form, end - prefixOf(form).length()))
                .toList();
    }

    private static String prefixOf(String form) {
        return form.substring(0, Math.min(HEAD, form.length()));
    }

    /// Outside ASCII, two characters may share a symbol; the full comparison tells them apart.
    private int symbolOf(int c) {
        return symbols[c & (ASCII - 1)];
    }

    private void assignSymbol(int c) {
        if (symbolOf(c) == 0) {
            symbols[c & (ASCII - 1)] = width++;
        }
    }

    private int addNode() {
        next.add(new int[width]);
        ends.add(new ArrayList<>());
        return next.size() - 1;
    }

    private void addToTrie(String form) {
        var state = 0;
        for (var c : prefixOf(form).toCharArray()) {
            var along = next.get(state);
            if (along[symbolOf(c)] == 0) {
                along[symbolOf(c)] = addNode();
            }
            state = along[symbolOf(c)];
        }
        ends.get(state).add(form);
    }

    /// Adds the failure links: a missing transition continues from the longest suffix that begins another form.
    private void addFailureLinks() {
        var shorter = new int[next.size()];
        var waiting = new ArrayDeque<Integer>();
        for (var child : next.get(0)) {
            if (child != 0) {
                waiting.add(child);
            }
        }
        while (!waiting.isEmpty()) {
            int state = waiting.remove();
            var fallback = next.get(shorter[state]);
            ends.get(state).addAll(ends.get(shorter[state]));
            for (var symbol = 0; symbol < width; symbol++) {
                var child = next.get(state)[symbol];
                if (child == 0) {
                    next.get(state)[symbol] = fallback[symbol];
                } else {
                    shorter[child] = fallback[symbol];
                    waiting.add(child);
                }
            }
        }
    }
}
