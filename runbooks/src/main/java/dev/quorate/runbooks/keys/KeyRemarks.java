package dev.quorate.runbooks.keys;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.DeletedKeys;
import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.cluster.KubernetesKeys;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;

/// What people are told of the keys that a request covers. It counts them, and names none.
record KeyRemarks(Ask ask, DeletedKeys keys) {

    Remarks forCard() {
        var remarks = new Remarks.Builder();
        var count = keys.copy().keys();
        remarks.add(
                Remark.Kind.KEYS,
                Amounts.count(count, "key") + Amounts.plural(count, " comes back as it was", " come back as they were")
                        + " at revision " + keys.revision() + ", from " + keys.origin() + "." + describeNamespace()
                        + describeLeftOut());

        remarks.addAll(keys.warnings());
        keys.kubernetes().ifPresent(objects -> warnOfKubernetes(objects, remarks));
        remarks.add("The approval covers the keys and values with the SHA-256 "
                + keys.copy().sha256().substring(0, 12) + ". To see names in private, say `preview "
                + BotCommand.restoreKeys(keys.pattern(), ask.word("WHEN")).typed() + "`.");
        return remarks.build();
    }

    String explainEmpty() {
        var leftOut = describeLeftOut();
        return (leftOut.isEmpty() ? "No key matched " : "No key would come back for ") + keys.pattern()
                + " at revision " + keys.revision() + ", in " + keys.origin() + "." + leftOut;
    }

    private String describeNamespace() {
        return keys.kubernetes()
                        .filter(DeletedKeys.Kubernetes::isWholeNamespace)
                        .isPresent()
                ? " That covers the namespace and all its objects."
                : "";
    }

    private String describeLeftOut() {
        var left = keys.leftOut();
        return describe(left.existing(), "exists now, and stays as it is", "exist now, and stay as they are")
                + describe(
                        left.leased(), "is left out, because it had a lease", "are left out, because they had a lease")
                + describe(
                        left.terminating(),
                        "is left out, because Kubernetes had begun to delete it",
                        "are left out, because Kubernetes had begun to delete them")
                + describe(
                        left.tooLarge(),
                        "is left out, because it is too large for etcd's `max-request-bytes`",
                        "are left out, because they are too large for etcd's `max-request-bytes`");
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
                            + " is gone or terminating. To bring it back with all its objects, ask "
                            + BotCommand.restoreKeys(new KeyPattern(findTypedNamespace(), false), ask.word("WHEN"))
                            + " instead.");
        }
        remarks.add(
                Remark.Kind.WARNING,
                "Kubernetes deletes an object again if its owner is gone. The contents of a deleted volume do not come"
                        + " back.");
        if (objects.owned() > 0) {
            remarks.add(
                    Remark.Kind.WARNING,
                    Amounts.count(objects.owned(), "object has", "objects have")
                            + " an owner. kube-controller-manager remembers deleted owners, and may delete their"
                            + " objects even when they are back. To keep such objects, restart it before you"
                            + " approve.");
        }
    }
}
