package dev.quorate.core.keyvalue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a value tells of the Kubernetes object in it. Built-in objects are stored as protobuf, behind the bytes
/// `k8s\0`. Custom resources are stored as JSON. An object that is encrypted at rest shows nothing but that.
///
/// The numbers of the fields are those of Kubernetes' `generated.proto` files. A text that cannot be read is empty.
public record KubernetesValue(ByteBuffer value) {

    private static final String PROTOBUF_START = "k8s\0";
    private static final String ENCRYPTED_START = "k8s:enc:";

    /// As in `k8s:enc:aescbc:v1:key1:`.
    private static final Pattern ENCRYPTION_HEADER = Pattern.compile("(?:[^:]*:){5}");

    private static final int MAX_HEADER_BYTES = 256;

    /// An entry of `ownerReferences`.
    public record Owner(String kind, String name, String uid) {}

    /// The `claimRef` of a volume.
    public record Claim(String namespace, String name, String uid) {}

    public boolean isObject() {
        return startsWith(PROTOBUF_START) || isEncrypted() || !metadata().isEmpty();
    }

    public boolean isEncrypted() {
        return startsWith(ENCRYPTED_START);
    }

    /// Whether its deletion has begun. Kubernetes would complete that as soon as the object is there.
    public boolean isTerminating() {
        return !metadata().get(9, "deletionTimestamp").text().isEmpty();
    }

    public String kind() {
        var type = startsWith(PROTOBUF_START) ? envelope().get(1, "typeMeta") : object();
        return type.get(2, "kind").text();
    }

    public String namespace() {
        return metadata().get(3, "namespace").text();
    }

    public String uid() {
        return metadata().get(5, "uid").text();
    }

    public List<Owner> listOwners() {
        return metadata().list(13, "ownerReferences").stream()
                .map(owner -> new Owner(
                        owner.get(1, "kind").text(),
                        owner.get(3, "name").text(),
                        owner.get(4, "uid").text()))
                .toList();
    }

    public boolean hasSpecOf(KubernetesValue other) {
        return spec().equals(other.spec());
    }

    /// Returns the start of an encrypted value, which names the provider and the key.
    public Optional<String> findEncryptionHeader() {
        var start = ENCRYPTION_HEADER.matcher(StandardCharsets.ISO_8859_1.decode(
                value.slice(value.position(), Math.min(value.remaining(), MAX_HEADER_BYTES))));
        return isEncrypted() && start.lookingAt() ? Optional.of(start.group()) : Optional.empty();
    }

    /// Returns the cluster IP and the node ports, if this is a Service.
    public List<String> listServiceAddresses() {
        var nodePorts = spec().list(1, "ports").stream().map(port -> Long.toString(port.number(5, "nodePort")));
        return Stream.concat(Stream.of(spec().get(3, "clusterIP").text()), nodePorts)
                .filter(address -> !List.of("", "None", "0").contains(address))
                .toList();
    }

    /// Returns the name of its volume, if this is a claim that is bound.
    public Optional<String> findClaimedVolume() {
        return Optional.of(spec().get(3, "volumeName").text()).filter(name -> !name.isEmpty());
    }

    /// Returns its claim, if this is a volume that is or was bound. A claim without a UID is only a reservation.
    public Optional<Claim> findClaim() {
        var claim = spec().get(4, "claimRef");
        var uid = claim.get(4, "uid").text();
        return uid.isEmpty()
                ? Optional.empty()
                : Optional.of(new Claim(
                        claim.get(2, "namespace").text(), claim.get(3, "name").text(), uid));
    }

    /// Whether this volume keeps its disk when its claim is gone.
    public boolean isRetained() {
        return spec().get(5, "persistentVolumeReclaimPolicy").text().equals("Retain");
    }

    /// Whether this Secret is the token of a ServiceAccount. Kubernetes deletes it unless that account has the same
    /// UID.
    public boolean isAccountToken() {
        return object().get(3, "type").text().equals("kubernetes.io/service-account-token");
    }

    /// Whether this StatefulSet would remove the pod with this number, and delete its claims.
    public boolean deletesClaimsOfPod(long ordinal) {
        var policy = spec().get(10, "persistentVolumeClaimRetentionPolicy").get(2, "whenScaled");
        var first = spec().get(11, "ordinals").number(1, "start");
        return policy.text().equals("Delete") && (ordinal < first || ordinal >= first + spec().number(1, "replicas"));
    }

    /// Whether this Job has ended. Kubernetes starts no pod for such a one.
    public boolean isFinishedJob() {
        return status().list(1, "conditions").stream()
                .filter(condition -> condition.get(2, "status").text().equals("True"))
                .map(condition -> condition.get(1, "type").text())
                .anyMatch(List.of("Complete", "Failed")::contains);
    }

    /// Whether this pod is meant to run once, and has not ended.
    public boolean isUnfinishedPod() {
        return List.of("Never", "OnFailure")
                        .contains(spec().get(3, "restartPolicy").text())
                && !List.of("Succeeded", "Failed")
                        .contains(status().get(1, "phase").text());
    }

    /// Returns the time after which this CronJob makes up for a missed run.
    public Instant lastScheduleTime() {
        return status().get(4, "lastScheduleTime").time();
    }

    public KubernetesValue withLastScheduleTime(Instant time) {
        return withStatus(status().withField(4, "lastScheduleTime", KubernetesField.ofTime(time, object().isJson())));
    }

    /// Keeps its own status if the other is stored in another format.
    public KubernetesValue withStatusOf(KubernetesValue other) {
        return object().isJson() == other.object().isJson() ? withStatus(other.status()) : this;
    }

    /// Whether the two are equal apart from their status, and from the note of who has written which field.
    public boolean differsOnlyInStatus(KubernetesValue other) {
        return withoutStatus().equals(other.withoutStatus());
    }

    private KubernetesField withoutStatus() {
        return object().withField(3, "status", KubernetesField.EMPTY)
                .withField(1, "metadata", metadata().withField(17, "managedFields", KubernetesField.EMPTY));
    }

    private KubernetesValue withStatus(KubernetesField status) {
        var object = object().withField(3, "status", status);
        if (object.isJson()) {
            return new KubernetesValue(object.bytes());
        }
        var envelope =
                KeyValueFields.toText(envelope().withField(2, "raw", object).bytes());
        return new KubernetesValue(StandardCharsets.ISO_8859_1.encode(PROTOBUF_START + envelope));
    }

    private KubernetesField status() {
        return object().get(3, "status");
    }

    private KubernetesField metadata() {
        return object().get(1, "metadata");
    }

    private KubernetesField spec() {
        return object().get(2, "spec");
    }

    /// The first key of JSON is `apiVersion` for a custom resource, and else `kind`.
    private KubernetesField object() {
        if (startsWith(PROTOBUF_START)) {
            return envelope().get(2, "raw");
        }
        return startsWith("{\"apiVersion\":\"") || startsWith("{\"kind\":\"")
                ? new KubernetesField(value, true)
                : KubernetesField.EMPTY;
    }

    /// Returns the `runtime.Unknown` around a built-in object.
    private KubernetesField envelope() {
        return new KubernetesField(value.duplicate().position(value.position() + PROTOBUF_START.length()), false);
    }

    private boolean startsWith(String start) {
        var matches = value.remaining() >= start.length();
        for (var at = 0; matches && at < start.length(); at++) {
            matches = value.get(value.position() + at) == start.charAt(at);
        }
        return matches;
    }
}
