package dev.quorate.core.gate.keys;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.KubernetesValue;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;

/// Decides which Kubernetes objects of a [KeyFile] are written, and in which order. No write may make Kubernetes delete
/// or orphan something that is alive, or do work again:
///
/// 1. No object is deleted.
/// 2. An object that was created again is another object. Only a [replaceable][KubernetesObject#isReplaceable] one
///    gives way to the earlier one, and only if it owns nothing.
/// 3. An earlier value must keep the object's owners, and the bond between a claim and its volume.
/// 4. An absent object comes back only after its owner.
/// 5. A volume that Kubernetes may reclaim is written only after its claim.
/// 6. No StatefulSet is written that would delete the claims of a live pod.
/// 7. No live object is replaced if its owners, or those of the earlier value, are encrypted.
/// 8. An object that may repeat its work comes back only if people restore its very key.
/// 9. No Service gets the cluster IP or a node port of another one.
///
/// It is asked in a dry run for the card, and again for the writes and for their undo, because the cluster goes on, and
/// because the file of a stored plan may hold keys that these rules forbid.
public final class KubernetesGuard {

    /// An owner that has stayed alive has replaced these, and would delete the surplus: maybe the live ones.
    private static final Set<String> MADE_BY_OWNER =
            Set.of("pods", "replicasets", "jobs", "endpointslices", "controllerrevisions");

    /// These go first, because a StatefulSet that finds no claim creates an empty one.
    private static final Set<String> FIRST =
            Set.of("namespaces", "customresourcedefinitions", KubernetesObject.CLAIMS, KubernetesObject.VOLUMES);

    private enum Hazard {
        DELETION("The following stay, because Kubernetes would delete their pods and volumes with them"),
        RECREATED("The following were created again, and stay as they are, because Kubernetes would delete what belongs"
                + " to them"),
        HIDDEN_OWNER(
                "The following keep their values, because they are encrypted, and Kubernetes would delete one whose"
                        + " earlier owner is gone",
                "To get one back, save the live one with `kubectl get -o yaml`, remove it with `kubectl delete"
                        + " --cascade=orphan`, and ask `restore keys` for its key. If it vanishes again, apply your"
                        + " copy."),
        HIDDEN_VALUE(
                "The following keep their values, because they are encrypted, so I cannot check their owners or their"
                        + " status",
                "Apply their earlier manifests with kubectl."),
        ADDRESS_TAKEN(
                "The following are left out, because another Service now has their cluster IP or a node port",
                "Apply their manifests with kubectl, or delete that other Service and ask again."),
        ONLY_STATUS("The following keep their values, because only their status has changed"),
        REPEATS_WORK(
                "The following are left out, because they could do their work a second time",
                "If one is to run again, ask `restore keys` for its own key."),
        EARLIER_RUN("The following keep their values, because they could repeat their last run", "Ask again."),
        DELETES_CLAIMS("The following are left out, because they could scale down, and delete the claims of live pods"),
        HARMFUL_VALUE(
                "The following keep their values, because earlier ones could cost them their owners, pods or volumes"),
        OWNER_GONE("The following are left out, because their owner is gone, and Kubernetes would delete them again"),
        OWNER_ALIVE("The following are left out, because their owner is alive, and makes its own"),
        CLAIM_GONE(
                "The following are left out until their claims are back, because Kubernetes would erase their disks"),
        CLAIM_REPLACED(
                "The following are left out, because Kubernetes would erase their disks. Their claims were created"
                        + " again, and deleting those would erase the new disks"),
        HIDDEN_CLAIM("The following are left out, because they are encrypted, and Kubernetes may erase their disks");

        private final String words;
        private final String wayOut;

        Hazard(String words) {
            this(words, "");
        }

        Hazard(String words, String wayOut) {
            this.words = words;
            this.wayOut = wayOut;
        }
    }

    private record LeftOut(Hazard hazard, String kind) {}

    public interface Changes {
        KeyFile.Change read(int number) throws IOException;
    }

    public interface Writer {
        /// Returns whether the key was written.
        boolean write(int number, KeyFile.Change change) throws IOException;
    }

    private final KeyValueReader etcd;
    private final Changes changes;
    private final boolean isDryRun;
    private final boolean mayRepeatWork;
    private final LiveObjects alive = new LiveObjects();
    private final LiveObjects returned = new LiveObjects();
    private final Map<Integer, LeftOut> leftOut = new HashMap<>();

    /// The objects that are left out so far, by the path of each owner or claim whose return may change that.
    private final Map<String, List<Integer>> waiting = new HashMap<>();

    /// The claims that a dry run would have written, by their keys.
    private final Map<String, KeyValueFields> plannedClaims = new HashMap<>();

    /// By folder, the keys of the live Services by their addresses. A folder is read when it is first needed.
    private final Map<String, Map<String, String>> services = new HashMap<>();

    public KubernetesGuard(KeyValueReader etcd, Changes changes, boolean isDryRun, boolean mayRepeatWork) {
        this.etcd = etcd;
        this.changes = changes;
        this.isDryRun = isDryRun;
        this.mayRepeatWork = mayRepeatWork;
    }

    /// Passes the safe ones of these objects to the writer. Returns a sentence for each reason to leave out others.
    public List<String> writeSafe(List<Integer> numbers, Writer writer) throws IOException {
        var queue = prepare(numbers);

        while (!queue.isEmpty()) {
            var number = queue.removeFirst();
            var change = changes.read(number);
            var object =
                    change.findWrittenObject().or(change::findReplacedObject).orElseThrow();
            var hazard = findHazard(change);
            if (hazard.isPresent()) {
                if (leftOut.put(number, new LeftOut(hazard.get(), object.kind())) == null) {
                    listAwaited(object)
                            .forEach(path -> waiting.computeIfAbsent(path, _ -> new ArrayList<>())
                                    .add(number));
                }
                continue;
            }
            leftOut.remove(number);
            if (writer.write(number, change)) {
                noteWritten(change, object);
                waiting.getOrDefault(LiveObjects.pathOf(object), List.of()).reversed().stream()
                        .filter(leftOut::containsKey)
                        .forEach(queue::addFirst);
            }
        }

        var byHazard = new EnumMap<Hazard, KindCounts>(Hazard.class);
        leftOut.values()
                .forEach(one -> byHazard.computeIfAbsent(one.hazard(), _ -> new KindCounts())
                        .add(one.kind()));
        return byHazard.entrySet().stream()
                .flatMap(one -> one
                        .getValue()
                        .describe(one.getKey().words)
                        .map(kinds -> (kinds + " " + one.getKey().wayOut).strip())
                        .stream())
                .toList();
    }

    /// Reads the live objects that the decisions need, and returns the order in which the objects are tried.
    private SequencedSet<Integer> prepare(List<Integer> numbers) throws IOException {
        var queue = new LinkedHashSet<Integer>();
        var prefixes = new HashSet<String>();
        var ownerNames = new HashSet<String>();
        var namespaces = new HashSet<String>();

        for (var number : numbers) {
            var change = changes.read(number);
            var object = change.findWrittenObject().orElse(null);
            if (object == null) {
                continue;
            }
            if (FIRST.contains(object.resource())) {
                queue.add(number);
            }
            var owners = object.value().listOwners();
            if (change.findReplacedObject().isEmpty() && !owners.isEmpty()) {
                owners.forEach(owner -> ownerNames.add(owner.name()));
            } else if (change.replacesOtherObject() && object.isReplaceable()) {
                namespaces.add(object.namespace());
            } else {
                continue;
            }
            prefixes.add(object.key().substring(0, object.key().indexOf('/', 1) + 1));
        }
        for (var prefix : prefixes) {
            alive.read(etcd, prefix, ownerNames, namespaces);
        }
        queue.addAll(numbers);
        return queue;
    }

    private static Stream<String> listAwaited(KubernetesObject object) {
        var claim = object.value().findClaim().filter(_ -> object.is(KubernetesObject.VOLUMES));
        return Stream.concat(
                claim.stream().map(one -> one.namespace() + "/" + one.name()),
                object.value().listOwners().stream().flatMap(owner -> LiveObjects.listPaths(owner, object)));
    }

    private void noteWritten(KeyFile.Change change, KubernetesObject object) {
        if (change.findReplacedObject().isEmpty() || change.replacesOtherObject()) {
            returned.add(object);
        }
        if (isDryRun && object.is(KubernetesObject.CLAIMS)) {
            plannedClaims.put(object.key(), object.stored());
        }
    }

    private Optional<Hazard> findHazard(KeyFile.Change change) throws IOException {
        var written = change.findWrittenObject().orElse(null);
        if (written == null) {
            return Optional.of(Hazard.DELETION);
        }
        var present = change.findReplacedObject().orElse(null);
        Optional<Hazard> hazard;
        if (present == null) {
            hazard = checkReturn(written);
        } else if (written.value().isEncrypted() || present.value().isEncrypted()) {
            hazard = Optional.of(written.isReplaceable() ? Hazard.HIDDEN_OWNER : Hazard.HIDDEN_VALUE);
        } else if (written.isSameAs(present)) {
            hazard = checkEdit(written, present);
        } else {
            hazard = checkReplacement(written, present);
        }
        if (hazard.isEmpty() && written.is("statefulsets") && deletesLiveClaims(written)) {
            return Optional.of(Hazard.DELETES_CLAIMS);
        }
        if (hazard.isEmpty() && written.is(KubernetesObject.SERVICES) && isAddressTaken(written)) {
            return Optional.of(Hazard.ADDRESS_TAKEN);
        }
        return hazard.isEmpty() && written.is(KubernetesObject.VOLUMES) ? checkVolume(written) : hazard;
    }

    private Optional<Hazard> checkReturn(KubernetesObject object) {
        return checkOwner(object)
                .or(() ->
                        object.mayRepeatWork() && !mayRepeatWork ? Optional.of(Hazard.REPEATS_WORK) : Optional.empty());
    }

    private Optional<Hazard> checkOwner(KubernetesObject object) {
        if (object.value().listOwners().isEmpty() || returned.hasOwnerOf(object)) {
            return Optional.empty();
        }
        if (!alive.hasOwnerOf(object)) {
            return Optional.of(Hazard.OWNER_GONE);
        }
        return object.isAnyOf(MADE_BY_OWNER) ? Optional.of(Hazard.OWNER_ALIVE) : Optional.empty();
    }

    private Optional<Hazard> checkReplacement(KubernetesObject written, KubernetesObject present) {
        var givesWay = written.isReplaceable() && haveSameOwners(written, present) && !alive.hasObjectOwnedBy(present);
        return givesWay ? Optional.empty() : Optional.of(Hazard.RECREATED);
    }

    private static Optional<Hazard> checkEdit(KubernetesObject written, KubernetesObject present) {
        var earlier = written.value();
        if (written.hasProgressInStatus() && earlier.differsOnlyInStatus(present.value())) {
            return Optional.of(Hazard.ONLY_STATUS);
        }
        if (written.is(KubernetesObject.CRON_JOBS)
                && earlier.lastScheduleTime().isBefore(present.value().lastScheduleTime())) {
            return Optional.of(Hazard.EARLIER_RUN);
        }
        return isHarmfulValue(written, present) ? Optional.of(Hazard.HARMFUL_VALUE) : Optional.empty();
    }

    private static boolean isHarmfulValue(KubernetesObject written, KubernetesObject present) {
        if (written.isNeverOverwritten() || !haveSameOwners(written, present)) {
            return true;
        }
        var earlier = written.value();
        var now = present.value();
        if (written.is(KubernetesObject.CLAIMS)) {
            return !earlier.findClaimedVolume().equals(now.findClaimedVolume());
        }
        return written.is(KubernetesObject.VOLUMES)
                && (!earlier.findClaim().equals(now.findClaim()) || (now.isRetained() && !earlier.isRetained()));
    }

    /// A StatefulSet adopts the pods that have its name and a number, also if it has just come back.
    private boolean deletesLiveClaims(KubernetesObject set) throws IOException {
        var prefix = set.keyOf("pods", set.namespace() + "/" + set.name() + "-");
        var endings = new ArrayList<String>();
        etcd.scan(
                KeyRange.of(new KeyPattern(prefix, true)),
                KeyValueReader.NOW,
                false,
                pod -> endings.add(pod.name().substring(prefix.length())));
        var value = set.value();
        return endings.stream()
                .filter(ending -> ending.matches("\\d{1,9}"))
                .anyMatch(ordinal -> value.isEncrypted() || value.deletesClaimsOfPod(Long.parseLong(ordinal)));
    }

    private boolean isAddressTaken(KubernetesObject service) throws IOException {
        var isUnread = !services.containsKey(service.folder());
        var holders = services.computeIfAbsent(service.folder(), _ -> new HashMap<>());
        if (isUnread) {
            etcd.scan(
                    KeyRange.of(new KeyPattern(service.folder() + "/", true)),
                    KeyValueReader.NOW,
                    true,
                    live -> new KubernetesValue(live.value())
                            .listServiceAddresses()
                            .forEach(one -> holders.put(one, live.name())));
        }
        return service.value().listServiceAddresses().stream()
                .anyMatch(
                        address -> !holders.getOrDefault(address, service.key()).equals(service.key()));
    }

    private static boolean haveSameOwners(KubernetesObject one, KubernetesObject other) {
        return Set.copyOf(one.value().listOwners())
                .equals(Set.copyOf(other.value().listOwners()));
    }

    /// The claim is read just before the write, because a client may have replaced it since the run began.
    private Optional<Hazard> checkVolume(KubernetesObject volume) throws IOException {
        if (volume.value().isEncrypted()) {
            return Optional.of(Hazard.HIDDEN_CLAIM);
        }
        var wanted = volume.value().findClaim().orElse(null);
        if (wanted == null || volume.value().isRetained()) {
            return Optional.empty();
        }
        var claim = read(volume.keyOf(KubernetesObject.CLAIMS, wanted.namespace() + "/" + wanted.name()));
        if (claim.isPresent() && !claim.get().uid().equals(wanted.uid())) {
            return Optional.of(Hazard.CLAIM_REPLACED);
        }
        var namespace = read(volume.keyOf("namespaces", wanted.namespace()));
        var isHeld = claim.isPresent()
                && claim.get().findClaimedVolume().orElse(volume.name()).equals(volume.name())
                && Stream.concat(claim.stream(), namespace.stream()).noneMatch(KubernetesValue::isTerminating);
        return isHeld ? Optional.empty() : Optional.of(Hazard.CLAIM_GONE);
    }

    private Optional<KubernetesValue> read(String key) throws IOException {
        var planned = plannedClaims.get(key);
        var stored = planned == null ? etcd.read(key, KeyValueReader.NOW) : Optional.of(planned);
        return stored.map(found -> new KubernetesValue(found.value()));
    }
}
