package dev.quorate.core.keys;

import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.keys.DeletedKeys.Caveat;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.keys.KubernetesKeys;
import dev.quorate.core.gate.keys.KeyFile;
import dev.quorate.core.gate.keys.KeySelection;
import dev.quorate.core.gate.keys.KindCounts;
import dev.quorate.core.gate.keys.KubernetesObject;
import dev.quorate.core.keyvalue.KubernetesValue;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds out what Kubernetes will make of the objects that a plan writes past its API server.
final class KubernetesInspector {

    /// Each object takes a transaction. This rate lies between those of an idle and a busy cluster.
    private static final int OBJECTS_PER_SECOND = 100;

    /// So many live objects are searched for one encryption key.
    private static final int MAX_OBJECTS_READ = 5000;

    private static final Set<String> WORKLOADS =
            Set.of("deployments", "statefulsets", "daemonsets", "replicasets", "controllers");

    /// The objects of one kind that one key has encrypted.
    private record Encryption(String folder, String header) {}

    /// Ends a scan of etcd early.
    private static final class SearchEnded extends IOException {
        private static final long serialVersionUID = 1;
    }

    private final KeySelection selection;
    private final KeyValueReader etcd;

    /// How many objects go into each namespace or belong to the selected definition.
    private final Map<String, Long> objectsByContainer = new HashMap<>();

    /// The namespaces, definitions and volumes that are written.
    private final Set<String> written = new HashSet<>();

    private final Map<Encryption, Long> encrypted = new HashMap<>();
    private final Set<String> claimedVolumes = new HashSet<>();
    private final KindCounts replaced = new KindCounts();
    private final KindCounts repeatingWork = new KindCounts();
    private final KindCounts schedules = new KindCounts();
    private final KindCounts startingPods = new KindCounts();
    private final KindCounts changingPods = new KindCounts();
    private final KindCounts losingParts = new KindCounts();
    private final KindCounts customResources = new KindCounts();
    private long objects;
    private long owned;
    private long volumes;

    KubernetesInspector(KeySelection selection, KeyValueReader etcd) {
        this.selection = selection;
        this.etcd = etcd;
    }

    void note(KeyFile.Change change) {
        var object = change.findWrittenObject().orElse(null);
        if (object == null) {
            return;
        }
        var key = object.key();
        var value = object.value();
        var isAbsent = change.replaced().isEmpty();
        objects++;
        owned += isAbsent && !value.listOwners().isEmpty() ? 1 : 0;
        value.findEncryptionHeader()
                .ifPresent(header -> encrypted.merge(new Encryption(object.folder() + "/", header), 1L, Long::sum));
        noteReaction(change, object);

        var container = selection.containerKey().or(() -> KubernetesKeys.findNamespaceKey(key));
        if (container.equals(Optional.of(key))) {
            written.add(key);
        } else {
            container.ifPresent(name -> objectsByContainer.merge(name, 1L, Long::sum));
        }

        if (object.is(KubernetesObject.VOLUMES)) {
            written.add(key);
            volumes += isAbsent ? 1 : 0;
        } else if (object.is(KubernetesObject.CLAIMS)) {
            value.findClaimedVolume()
                    .ifPresent(name -> claimedVolumes.add(object.keyOf(KubernetesObject.VOLUMES, name)));
        }
    }

    private void noteReaction(KeyFile.Change change, KubernetesObject object) {
        var present = change.findReplacedObject();
        var hasOtherSpec =
                present.isPresent() && !object.value().hasSpecOf(present.get().value());
        if (change.replacesOtherObject()) {
            replaced.add(object.kind());
        } else if (present.isEmpty() && object.mayRepeatWork()) {
            repeatingWork.add(object.kind());
        } else if (object.is(KubernetesObject.CRON_JOBS)) {
            schedules.add(object.kind());
        } else if (object.isCustom()) {
            customResources.add(object.kind());
        } else if (object.isAnyOf(WORKLOADS) && present.isEmpty()) {
            startingPods.add(object.kind());
        } else if (object.is("horizontalpodautoscalers") || (object.isAnyOf(WORKLOADS) && hasOtherSpec)) {
            changingPods.add(object.kind());
        } else if (object.isAnyOf(Set.of(KubernetesObject.SERVICES, "customresourcedefinitions")) && hasOtherSpec) {
            losingParts.add(object.kind());
        }
    }

    /// Returns what controllers and applications do with the written objects.
    private List<Caveat> describeReactions() {
        return Stream.of(
                        replaced.describe("The following were created again, and are replaced by the earlier ones")
                                .map(kinds -> kinds + " Applications then read the earlier contents, such as an old"
                                        + " password."),
                        repeatingWork.describe("The following can run at once, even if their work is already done"),
                        changingPods.describe(
                                "The following get an earlier spec, so Kubernetes replaces or removes pods"),
                        losingParts.describe(
                                "The following get an earlier spec, which may drop a load balancer, or fields and"
                                        + " versions of live objects"),
                        startingPods
                                .describe("The following start pods again")
                                .map(kinds -> kinds + " If the pods keep vanishing, restart kube-controller-manager,"
                                        + " which remembers deleted owners."),
                        customResources.describe(
                                "An operator acts on the following, and may change or delete what it manages for them"))
                .flatMap(Optional::stream)
                .map(Caveat::warning)
                .toList();
    }

    Optional<DeletedKeys.Kubernetes> readFacts() throws IOException {
        var homeless = 0L;
        for (var container : objectsByContainer.entrySet()) {
            homeless += willExist(container.getKey()) ? 0 : container.getValue();
        }
        return objects == 0
                ? Optional.empty()
                : Optional.of(
                        new DeletedKeys.Kubernetes(selection.containerKey().isPresent(), homeless, owned));
    }

    private boolean willExist(String key) throws IOException {
        return written.contains(key)
                || etcd.read(key, KeyValueReader.NOW)
                        .filter(found -> !new KubernetesValue(found.value()).isTerminating())
                        .isPresent();
    }

    List<Caveat> readCaveats() throws IOException {
        var caveats = new ArrayList<>(describeReactions());
        schedules
                .describe("The following run next at their scheduled time, and make up for no missed run")
                .map(Caveat::note)
                .ifPresent(caveats::add);
        var unreadable = 0L;
        for (var one : encrypted.entrySet()) {
            unreadable += isInUse(one.getKey()) ? 0 : one.getValue();
        }
        if (unreadable > 0) {
            caveats.add(Caveat.warning(Amounts.count(unreadable, "object is", "objects are")
                    + " encrypted with a key that I found on no live object of that kind. Check that the API server"
                    + " still has the old key. Without it, every list of that kind fails, in all namespaces, until you"
                    + " delete the restored keys with etcdctl."));
        }

        var lost = 0L;
        for (var volume : claimedVolumes) {
            lost += willExist(volume) ? 0 : 1;
        }
        if (lost > 0) {
            caveats.add(
                    Caveat.warning("The volume of " + Amounts.count(lost, "claim") + " is gone. Such a claim becomes"
                            + " `Lost`, and its pods stay pending. If the disk still exists, restore the keys under"
                            + " `persistentvolumes/` next. Otherwise delete the claim, and create a new one."));
        }
        if (volumes > 0) {
            caveats.add(Caveat.warning("The contents of a deleted volume do not come back."));
        }

        var time = Duration.ofSeconds(objects / OBJECTS_PER_SECOND);
        if (time.toSeconds() >= 10) {
            caveats.add(Caveat.note("The run takes about " + Amounts.roughly(time)
                    + ", and three times as long on a busy cluster. Each object needs its own revision."));
        }
        return caveats;
    }

    private boolean isInUse(Encryption encryption) throws IOException {
        var headers = new ArrayList<Optional<String>>();
        var wanted = Optional.of(encryption.header());
        try {
            etcd.scan(KeyRange.of(new KeyPattern(encryption.folder(), true)), KeyValueReader.NOW, true, stored -> {
                headers.add(new KubernetesValue(stored.value()).findEncryptionHeader());
                if (headers.getLast().equals(wanted) || headers.size() == MAX_OBJECTS_READ) {
                    throw new SearchEnded();
                }
            });
        } catch (SearchEnded _) {
            return headers.getLast().equals(wanted);
        }
        return false;
    }
}
