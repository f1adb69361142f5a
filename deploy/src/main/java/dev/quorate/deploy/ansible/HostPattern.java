package dev.quorate.deploy.ansible;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/// The hosts that one entry names, as in `db[01:03]:2222`, `db-[a:e:2]` or `[fd00::1]:22`. The port is that of SSH.
record HostPattern(List<String> names, OptionalInt port) {
    private static final int MAX_HOSTS = 100_000;
    private static final int MAX_NAME_LENGTH = 300;
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final Pattern IPV6_WITH_PORT = Pattern.compile("\\[(.*:.*:.*)]:(\\d{1,5})");
    private static final Pattern WITH_PORT = Pattern.compile("((?:[^:\\[\\]]|\\[[^]]*])+):(\\d{1,5})");
    private static final Pattern RANGE =
            Pattern.compile("\\[(?:(\\d{0,9}):(\\d{1,9})|([a-zA-Z]):([a-zA-Z]))(?::([1-9]\\d{0,5}))?]");

    /// `where` begins an error message.
    static HostPattern of(String text, String where) throws InventoryException {
        if (text.length() > MAX_NAME_LENGTH) {
            throw new InventoryException(
                    where + ": a host's name is longer than " + MAX_NAME_LENGTH + " characters. Correct it.");
        }
        var names = new ArrayList<String>();
        for (var form : List.of(IPV6_WITH_PORT, WITH_PORT)) {
            var match = form.matcher(text);
            if (match.matches()) {
                expandRanges(match.group(1), names, where);
                return new HostPattern(names, OptionalInt.of(Integer.parseInt(match.group(2))));
            }
        }
        expandRanges(text, names, where);
        return new HostPattern(names, OptionalInt.empty());
    }

    private static void expandRanges(String text, List<String> names, String where) throws InventoryException {
        if (names.size() >= MAX_HOSTS) {
            throw new InventoryException(where + ": a range has more than " + MAX_HOSTS + " hosts. Correct it.");
        }
        if (!text.contains("[")) {
            names.add(text);
            return;
        }
        var range = RANGE.matcher(text).region(text.indexOf('['), text.length());
        if (!range.lookingAt()) {
            throw invalidRange(text, where);
        }
        var letters = range.group(3) != null;
        var from = letters ? range.group(3) : range.group(1);
        var to = letters ? range.group(4) : range.group(2);
        var first = letters ? LETTERS.indexOf(from) : Integer.parseInt("0" + from);
        var last = letters ? LETTERS.indexOf(to) : Integer.parseInt(to);
        var width = from.length() > 1 && from.startsWith("0") ? from.length() : 0;
        if (first > last || (width > 0 && width != to.length())) {
            throw invalidRange(text, where);
        }
        for (var at = first; at <= last; at += range.group(5) == null ? 1 : Integer.parseInt(range.group(5))) {
            var item = letters ? LETTERS.substring(at, at + 1) : Integer.toString(at);
            var padded = "0".repeat(Math.max(0, width - item.length())) + item;
            expandRanges(text.substring(0, range.start()) + padded + text.substring(range.end()), names, where);
        }
    }

    private static InventoryException invalidRange(String text, String where) {
        return new InventoryException(
                where + ": " + text + " has no valid range. Write it like db[01:03] or db-[a:c].");
    }
}
