package dev.quorate.runbooks.keys;

import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.keys.KubernetesKeys;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What people are told of the keys that a request covers. It counts them, and names none.
record KeyRemarks(Ask ask, Phrase phrase, DeletedKeys keys, Instant now) {

    /// Equal titles mean equal requests.
    String title() {

        if (isUndoOfRun()) {
            return spell(Map.of());
        }
        var words = new HashMap<>(Map.of("PREFIX", keys.pattern().word(), "WHEN", "revision " + keys.revision()));
        keys.reverted()
                .ifPresent(reverted -> words.put(
                        "END",
                        reverted.last() > keys.revision() ? Long.toString(reverted.last()) : "the end of my copy"));
        return spell(words);
    }

    boolean replacesKeys() {
        return keys.reverted()
                .filter(reverted -> reverted.returning() < keys.copy().keys())
                .isPresent();
    }

    Remarks forCard() {
        var remarks = new Remarks.Builder();
        remarks.add(Remark.Kind.KEYS, describeChanges() + describeContainer() + describeLeftOut());
        keys.caveats()
                .forEach(one -> remarks.add(one.isWarning() ? Remark.Kind.WARNING : Remark.Kind.NOTE, one.words()));
        if (countChangedAgain() > 0 && includesChanged()) {
            remarks.add(
                    Remark.Kind.DATA_RISK,
                    Amounts.count(countChangedAgain(), "key has", "keys have")
                            + " changed again since. This plan undoes those later changes too.");
        } else if (countChangedAgain() > 0) {
            remarks.add("To put the changed keys back too, ask `" + spell(Map.of("changed", "changed")) + "` instead.");
        }
        keys.kubernetes().ifPresent(objects -> warnOfKubernetes(objects, remarks));

        describeUndo(remarks);
        remarks.add(
                Remark.Kind.DETAIL,
                "The approval covers the keys and values with the SHA-256 "
                        + keys.copy().sha256().substring(0, 12) + ".");
        remarks.add("To see the keys' names in private, say `preview " + spell(Map.of()) + "`.");
        return remarks.build();
    }

    /// No undo deletes a Kubernetes object, because its pods and volumes would go with it.
    private void describeUndo(Remarks.Builder remarks) {
        if (keys.kubernetes().isEmpty()) {
            remarks.add(
                    Remark.Kind.REVERTIBLE,
                    replacesKeys()
                            ? "I keep the replaced values for a day, so that this run can be undone."
                            : "This run can be undone for a day.");
        } else if (replacesKeys()) {
            remarks.add(
                    Remark.Kind.REVERTIBLE,
                    "For a day, an undo can put back the replaced values, where that is safe. It deletes no Kubernetes"
                            + " object, and does not take back what controllers have done.");
        } else {
            remarks.add("No undo deletes a Kubernetes object that has come back, and neither does `abort`.");
        }
    }

    private String describeChanges() {
        var count = keys.copy().keys();
        if (keys.reverted().isEmpty()) {
            return Amounts.count(count, "key")
                    + Amounts.plural(count, " comes back as it was ", " come back as they were ") + describeSource()
                    + ".";
        }
        var reverted = keys.reverted().get();
        return (describe(reverted.returning(), "was deleted, and comes back", "were deleted, and come back")
                                + describe(reverted.overwritten(), "gets its earlier value", "get their earlier values")
                                + describe(
                                        reverted.deleted(),
                                        "was created, and is deleted",
                                        "were created, and are deleted"))
                        .strip()
                + Amounts.plural(count, " It will be as it was ", " They will be as they were ") + describeSource()
                + "." + describeEnd();
    }

    private String describeSource() {
        if (isUndoOfRun()) {
            return "before that run";
        }
        return "at revision " + keys.revision()
                + keys.at().map(at -> " (" + describeTime(at) + ")").orElse("") + ", from " + keys.origin();
    }

    private String describeEnd() {
        if (!ask.slots().containsKey("END")) {
            return isUndoOfRun() ? "" : " That covers all clients, and all the time since.";
        }
        var start = keys.at().orElse(Instant.MIN);
        return Stream.of("WHEN", "END")
                .flatMap(slot -> RestorePoint.parse(ask.word(slot), now).stream())
                .flatMap(point -> point instanceof RestorePoint.AtTime(var time) ? Stream.of(time) : Stream.empty())
                .max(Comparator.naturalOrder())
                .filter(start::isBefore)
                .map(end -> " That covers all clients, up to " + Utc.day(end) + ".")
                .orElse("");
    }

    private String describeTime(Instant at) {
        return Utc.day(at) + ", " + Amounts.roughly(Duration.between(at, now)) + " ago";
    }

    String explainEmpty() {
        var leftOut = describeLeftOut();
        if (keys.reverted().isPresent()) {
            return (leftOut.isEmpty() ? "I found no such change of " : "There is nothing to revert for ")
                    + keys.pattern() + "." + leftOut;
        }
        return (leftOut.isEmpty() ? "No key matched " : "No key would come back for ") + keys.pattern()
                + " at revision " + keys.revision() + ", in " + keys.origin() + "." + leftOut;
    }

    Remedy adviseIfEmpty() {
        return countChangedAgain() > 0
                ? Remedy.ofCommand(
                        "This command also undoes the later changes.",
                        BotCommand.parse(spell(Map.of("changed", "changed"))))
                : Remedy.ofCommand(
                        "See what has happened to these keys, and how to undo it.", BotCommand.changes(keys.pattern()));
    }

    private boolean isUndoOfRun() {
        return keys.reverted().isPresent() && keys.revision() == 0;
    }

    private boolean includesChanged() {
        return ask.slots().containsKey("changed");
    }

    private long countChangedAgain() {
        return keys.reverted().map(DeletedKeys.Reverted::changedAgain).orElse(0L);
    }

    /// Returns the request with some other words. A time such as `30 minutes ago` is fixed, so that it keeps its
    /// meaning.
    private String spell(Map<String, String> otherWords) {
        var slots = new HashMap<>(ask.slots());
        slots.replaceAll(
                (name, value) -> !name.equals("PREFIX") && ask.word(name).endsWith("-ago")
                        ? new Ask.ForName(RestorePoint.parse(ask.word(name), now)
                                .map(RestorePoint::word)
                                .orElse(ask.word(name)))
                        : value);
        otherWords.forEach((name, word) -> slots.put(name, new Ask.ForName(word)));
        return new Ask(ask.runbook(), ask.cluster(), slots, Optional.empty(), ask.asker()).words(phrase);
    }

    private String describeContainer() {
        return keys.kubernetes()
                        .filter(DeletedKeys.Kubernetes::isWholeNamespace)
                        .isPresent()
                ? " That covers the "
                        + (keys.pattern().key().contains("/customresourcedefinitions/") ? "CRD" : "namespace")
                        + " and its objects."
                : "";
    }

    private String describeLeftOut() {
        var left = keys.leftOut();
        return keys.reverted()
                        .map(this::describeUnreverted)
                        .orElseGet(() -> describe(
                                left.existing(),
                                "exists now, and keeps its value, even a wrong one",
                                "exist now, and keep their values, even wrong ones"))
                + describe(
                        left.leased(), "is left out, because it had a lease", "are left out, because they had a lease")
                + describe(
                        left.terminating(),
                        "is left out, because Kubernetes had begun to delete it",
                        "are left out, because Kubernetes had begun to delete them")
                + describe(
                        left.tooLarge(),
                        "is left out, because it is too large for etcd's `max-request-bytes`",
                        "are left out, because they are too large for etcd's `max-request-bytes`")
                + left.unsafeObjects().stream().map(" "::concat).collect(Collectors.joining())
                + (keys.isOnlyInHistory() && !left.unsafeObjects().isEmpty()
                        ? " To keep their earlier values beyond the next compaction, ask " + BotCommand.SAVE_SNAPSHOT
                                + "."
                        : "");
    }

    private String describeUnreverted(DeletedKeys.Reverted reverted) {
        return describe(
                        includesChanged() ? 0 : reverted.changedAgain(),
                        "is different by now, because it has changed again, and is left alone",
                        "are different by now, because they have changed again, and are left alone")
                + describe(keys.leftOut().existing(), "is already as it was", "are already as they were")
                + describe(
                        reverted.createdObjects(),
                        "is a created Kubernetes object, and stays. Delete it with kubectl only if it is unwanted",
                        "are created Kubernetes objects, and stay. Delete only unwanted ones, with kubectl");
    }

    private static String describe(long count, String one, String many) {
        return count == 0 ? "" : " " + Amounts.count(count, "key " + one, "keys " + many) + ".";
    }

    /// The card is public, so it names a namespace only if the typed keys lie in just that one.
    private String findTypedNamespace() {
        var pattern = keys.pattern();
        var placeholder = "/registry/namespaces/NAME";
        if (pattern.isPrefix() && pattern.key().contains("/namespaces/")) {
            return placeholder;
        }
        var anyKey = pattern.isPrefix() ? pattern.key() + "x" : pattern.key();
        return KubernetesKeys.findNamespaceKey(anyKey).orElse(placeholder);
    }

    private void warnOfKubernetes(DeletedKeys.Kubernetes objects, Remarks.Builder remarks) {
        if (objects.withoutNamespace() > 0) {
            remarks.add(
                    Remark.Kind.WARNING,
                    "The namespace of " + Amounts.count(objects.withoutNamespace(), "object")
                            + " is gone or terminating. To bring it back with all its objects, ask `"
                            + spell(Map.of("PREFIX", new KeyPattern(findTypedNamespace(), false).word()))
                            + "` instead.");
        }

        if (objects.owned() > 0) {
            remarks.add(
                    Remark.Kind.WARNING,
                    Amounts.count(objects.owned(), "object has", "objects have")
                            + " an owner. Kubernetes deletes an object again if its owner is gone."
                            + " kube-controller-manager also remembers deleted owners, and may delete their"
                            + " objects even when they are back. To keep such objects, restart it before you"
                            + " approve.");
        }
    }
}
