package dev.quorate.core.gate.keys;

import dev.quorate.core.cluster.keys.KubernetesKeys;
import dev.quorate.core.keyvalue.CrdKeys;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.KubernetesValue;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A Kubernetes object with its key. The key decides what it is, because a value may be encrypted, and because a
/// custom resource may call its kind `Secret` too.
public record KubernetesObject(KeyValueFields stored) {

    public static final String CLAIMS = "persistentvolumeclaims";
    public static final String VOLUMES = "persistentvolumes";
    public static final String CRON_JOBS = "cronjobs";

    /// Kubernetes stores Services under `services/specs/`.
    public static final String SERVICES = "specs";

    /// These only hold content, which others find by name. No controller acts on their UID.
    private static final Set<String> REPLACEABLE =
            Set.of("secrets", "configmaps", "roles", "rolebindings", "networkpolicies");

    /// Their values are the state of running pods. An earlier state evicts, detaches or repeats them.
    private static final Set<String> NEVER_OVERWRITTEN = Set.of("pods", "minions", "jobs", "volumeattachments");

    public static Optional<KubernetesObject> of(KeyValueFields stored) {
        return new KubernetesValue(stored.value()).isObject()
                ? Optional.of(new KubernetesObject(stored))
                : Optional.empty();
    }

    public KubernetesValue value() {
        return new KubernetesValue(stored.value());
    }

    public String key() {
        return stored.name();
    }

    String name() {
        return lastSegment(key());
    }

    /// Empty for an object of the whole cluster.
    String namespace() {
        var parent = parentOf(key());
        var isNamespaced = KubernetesKeys.findAnyNamespaceKey(key())
                        .filter(namespace -> !namespace.equals(key()))
                        .isPresent()
                || !value().namespace().isEmpty()
                || Stream.of(CLAIMS, "secrets", "configmaps").anyMatch(lastSegment(parentOf(parent))::equals);
        return isNamespaced ? lastSegment(parent) : "";
    }

    /// Returns the prefix of all objects of its kind, without the last slash.
    public String folder() {
        return namespace().isEmpty() ? parentOf(key()) : parentOf(parentOf(key()));
    }

    /// Returns the last part of its folder, such as `secrets`.
    String resource() {
        return lastSegment(folder());
    }

    /// Returns the key of another built-in object of the same API server.
    public String keyOf(String resource, String name) {
        return parentOf(folder()) + "/" + resource + "/" + name;
    }

    /// The folder of a custom resource lies in that of its API group, which has a dot. So has OpenShift's prefix.
    public boolean isCustom() {
        var group = parentOf(folder());
        return lastSegment(group).contains(".") && group.lastIndexOf('/') > 0 && !key().contains(CrdKeys.FOLDER);
    }

    public boolean is(String resource) {
        return isAnyOf(Set.of(resource));
    }

    public boolean isAnyOf(Set<String> resources) {
        return resources.contains(resource()) && !isCustom();
    }

    /// Returns a word for a public card. Anybody who writes to etcd can choose it, so it must be a plain one.
    public String kind() {
        return Stream.of(value().kind(), resource())
                .filter(word -> word.matches("[A-Za-z0-9]{1,63}"))
                .findFirst()
                .orElse("other");
    }

    /// An object that was deleted and created again has another UID. Where that cannot be read, the key's revision
    /// of creation decides.
    boolean isSameAs(KubernetesObject other) {
        var isHidden = value().uid().isEmpty() || other.value().uid().isEmpty();
        return isHidden
                ? stored.createRevision() == other.stored.createRevision()
                : value().uid().equals(other.value().uid());
    }

    /// Whether its kind may take the place of another object of its name. Kubernetes itself keeps the ConfigMap of its
    /// CA up to date.
    public boolean isReplaceable() {
        return isAnyOf(REPLACEABLE) && !value().isAccountToken() && !name().equals("kube-root-ca.crt");
    }

    public boolean isNeverOverwritten() {
        return isAnyOf(NEVER_OVERWRITTEN);
    }

    /// Whether Kubernetes may do work a second time if this object comes back. It may have finished that work between
    /// the object's moment and its deletion.
    public boolean mayRepeatWork() {
        if (value().isEncrypted()) {
            return isAnyOf(Set.of("jobs", "pods", CRON_JOBS));
        }
        return is("jobs") ? !value().isFinishedJob() : is("pods") && value().isUnfinishedPod();
    }

    /// Whether its status may be all that says which work is done, as for a backup that an operator has made.
    boolean hasProgressInStatus() {
        return !value().isEncrypted() && (is(CRON_JOBS) || isCustom());
    }

    /// Returns this earlier object with the status of the live one, so that no work is done again. A CronJob also
    /// counts its runs from now. Otherwise Kubernetes would at once start the last run that seems to be missing.
    KeyValueFields keepProgress(Optional<KubernetesObject> present, Instant now) {
        if (!hasProgressInStatus()) {
            return stored;
        }
        var kept = present.map(live -> value().withStatusOf(live.value())).orElse(value());
        var written = is(CRON_JOBS) ? kept.withLastScheduleTime(now) : kept;
        return new KeyValueFields(stored.key(), stored.createRevision(), 0, 0, written.value(), 0);
    }

    static String lastSegment(String key) {
        return key.substring(key.lastIndexOf('/') + 1);
    }

    static String parentOf(String key) {
        return key.substring(0, Math.max(0, key.lastIndexOf('/')));
    }
}
