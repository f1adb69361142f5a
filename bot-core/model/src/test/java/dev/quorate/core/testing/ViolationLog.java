package dev.quorate.core.testing;

import java.util.ArrayList;
import java.util.List;

/// What the bot did that a chat's documentation forbids, in words.
public final class ViolationLog {
    private final List<String> lines = new ArrayList<>();

    public synchronized void add(String line) {
        lines.add(line);
    }

    public synchronized void addAll(String where, List<String> more) {
        more.forEach(line -> lines.add(where + ": " + line));
    }

    public synchronized List<String> lines() {
        return List.copyOf(lines);
    }
}
