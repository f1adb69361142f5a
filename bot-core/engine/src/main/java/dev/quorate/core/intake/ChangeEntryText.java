package dev.quorate.core.intake;

import dev.quorate.core.changelog.ChangeEntry;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.gate.keys.KeySelection;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.keyvalue.CrdKeys;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Set;
import java.util.TreeMap;

/// The words for one entry of `changes`.
record ChangeEntryText(ChangeEntry entry) {

    private static final int MAX_NAME_LENGTH = 70;

    /// Further names are left out once the names take this much room.
    private static final int NAMES_LENGTH = 60;

    /// Returns what has happened, and why its undo may do less than people expect. The times of etcd's history are
    /// made up, so its entries tell no age.
    String describe(boolean hasTimes) {
        return describeKeys() + "."
                + entry.plan().map(id -> " My own plan " + id + " did that.").orElse("")
                + (entry.isBusy() ? " That happens often; `changes KEY` lists more." : "")
                + switch (entry.undo()) {
                    case READY -> "";
                    case PARTLY_CHANGED ->
                        " Some have changed again since, and stay as they are unless you add `including changed`.";
                    case CHANGED -> describeLaterChange();
                    case TOO_LARGE -> " That is too much for one plan, so ask for a longer prefix.";
                    case TERMINATING ->
                        " It is still terminating. Ask again when it is gone; revision "
                                + entry.span().before() + " has it whole.";
                    case FOR_KUBECTL -> " If such an object is unwanted, delete it with kubectl.";
                    case NEVER_OVERWRITTEN -> " I leave that state to Kubernetes.";
                    case TOO_OLD -> " The deletion began before the changes that I have read.";
                    case BLOCKED -> " I leave keys alone that have a lease now, or are terminating.";
                    case EXISTS_AGAIN ->
                        Amounts.plural(entry.count(), " It was", " They were") + " created again since.";
                    case DONE -> " That is already undone.";
                }
                + (hasTimes && entry.undo().hasCommand() ? describeAge() : "");
    }

    private String describeLaterChange() {
        return entry.counts().keySet().equals(Set.of(ChangeKind.DELETED))
                ? Amounts.plural(entry.count(), " It was", " They were")
                        + " written again since. This command puts back what was there before the deletion."
                : Amounts.plural(entry.count(), " It has", " They have")
                        + " changed again since, and this command overrides that too.";
    }

    private String describeAge() {
        return entry.age()
                .map(age -> " The returning value had stood for " + (age.isExact() ? "" : "at least ")
                        + Amounts.roughly(age.length()) + ".")
                .orElse("");
    }

    private String describeKeys() {
        var container = KeySelection.ofUsualContainer(entry.keys());
        if (container.isPresent() && entry.count() > 1) {
            var key = entry.keys().key();
            var name = shorten(new KeyPattern(key.substring(key.lastIndexOf('/') + 1), false), MAX_NAME_LENGTH);
            return describeCounts()
                    + (CrdKeys.findObjectPrefix(key).isPresent() ? " with the CRD " : " with the namespace ")
                    + name;
        }

        var names = new ArrayList<String>();
        for (var name : entry.names()) {
            if (String.join("", names).length() < NAMES_LENGTH) {
                names.add(shorten(name, MAX_NAME_LENGTH).toString());
            }
        }
        return entry.count() == 1
                ? names.getFirst() + " was " + ChangeKind.toWord(entry.counts().keySet())
                : describeCounts() + (entry.count() > names.size() ? ", such as " : ": ") + String.join(", ", names);
    }

    /// Returns a text such as `3 keys deleted and 1 created`.
    String describeCounts() {
        var parts = new ArrayList<String>();
        new TreeMap<>(entry.counts())
                .forEach((kind, count) ->
                        parts.add((parts.isEmpty() ? Amounts.count(count, "key") : count) + " " + kind.word()));
        return Amounts.list(parts);
    }

    /// Returns the pattern, or the longest prefix of it whose word is short enough.
    static KeyPattern shorten(KeyPattern keys, int maxLength) {
        var shorter = keys;
        while (shorter.word().length() > maxLength) {
            var length = Math.min(shorter.key().length(), maxLength) - 1;
            shorter = new KeyPattern(shorter.key().substring(0, length), true);
        }
        return shorter;
    }
}
