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

    private static final int PREFIX_LENGTH = 12;
    private static final int ASCII_SIZE = 128;
    private static final BinaryOperator<String> PICK_LONGER =
            BinaryOperator.maxBy(Comparator.comparingInt(String::length));

    /// Maps each form to search for to its secret.
    private final Map<String, String> secretsByForm;

    private final int[] symbols = new int[ASCII_SIZE];
    private final List<int[]> transitions = new ArrayList<>();
    private final List<List<String>> formsByState = new ArrayList<>();
    private int alphabetSize = 1;

    private KnownSecretMatcher(Map<String, String> secretsByForm) {
        this.secretsByForm = secretsByForm;
        secretsByForm.keySet().stream()
                .map(KnownSecretMatcher::prefixOf)
                .forEach(head -> head.chars().forEach(this::assignSymbol));
        addNode();
        secretsByForm.keySet().forEach(this::addToTrie);
        addFailureLinks();
    }

    KnownSecretMatcher withSecrets(Collection<String> secrets) {
        var all = new LinkedHashMap<>(secretsByForm);
        secrets.forEach(secret -> SecretEncodings.of(secret).forEach(all::putIfAbsent));
        return all.size() == secretsByForm.size() ? this : new KnownSecretMatcher(all);
    }

    boolean occursIn(String text) {
        if (secretsByForm.isEmpty()) {
            return false;
        }
        var at = 0;
        for (var state = 0; at < text.length(); at++) {
            state = transitions.get(state)[symbolOf(text.charAt(at))];
            if (!formsByState.get(state).isEmpty()
                    && !findFormsAt(text, at + 1, state).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /// Replaces each stretch of text covered by one or more secrets with one marker, that of the first secret.
    String redact(String text, Redactor redactor) {
        var out = new StringBuilder(text.length());
        var done = 0;
        for (var match : findLongestMatches(text).entrySet()) {
            int start = match.getKey();
            var form = match.getValue();
            if (start >= done) {
                out.append(text, done, start).append(redactor.markerFor("own", secretsByForm.getOrDefault(form, form)));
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
            state = transitions.get(state)[symbolOf(text.charAt(at))];
            for (var form : formsByState.get(state).isEmpty() ? List.<String>of() : findFormsAt(text, at + 1, state)) {
                matches.merge(at + 1 - prefixOf(form).length(), form, PICK_LONGER);
            }
        }
        return matches;
    }

    private List<String> findFormsAt(String text, int end, int state) {
        return formsByState.get(state).stream()
                .filter(form -> text.startsWith(form, end - prefixOf(form).length()))
                .toList();
    }

    private static String prefixOf(String form) {
        return form.substring(0, Math.min(PREFIX_LENGTH, form.length()));
    }

    /// Outside ASCII_SIZE, two characters may share a symbol; the full comparison tells them apart.
    private int symbolOf(int c) {
        return symbols[c & (ASCII_SIZE - 1)];
    }

    private void assignSymbol(int c) {
        if (symbolOf(c) == 0) {
            symbols[c & (ASCII_SIZE - 1)] = alphabetSize++;
        }
    }

    private int addNode() {
        transitions.add(new int[alphabetSize]);
        formsByState.add(new ArrayList<>());
        return transitions.size() - 1;
    }

    private void addToTrie(String form) {
        var state = 0;
        for (var c : prefixOf(form).toCharArray()) {
            var along = transitions.get(state);
            if (along[symbolOf(c)] == 0) {
                along[symbolOf(c)] = addNode();
            }
            state = along[symbolOf(c)];
        }
        formsByState.get(state).add(form);
    }

    /// Adds the failure links: a missing transition continues from the longest suffix that begins another form.
    private void addFailureLinks() {
        var shorter = new int[transitions.size()];
        var waiting = new ArrayDeque<Integer>();
        for (var child : transitions.get(0)) {
            if (child != 0) {
                waiting.add(child);
            }
        }
        while (!waiting.isEmpty()) {
            int state = waiting.remove();
            var fallback = transitions.get(shorter[state]);
            formsByState.get(state).addAll(formsByState.get(shorter[state]));
            for (var symbol = 0; symbol < alphabetSize; symbol++) {
                var child = transitions.get(state)[symbol];
                if (child == 0) {
                    transitions.get(state)[symbol] = fallback[symbol];
                } else {
                    shorter[child] = fallback[symbol];
                    waiting.add(child);
                }
            }
        }
    }
}
