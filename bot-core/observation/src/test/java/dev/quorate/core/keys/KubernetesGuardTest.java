package dev.quorate.core.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.keys.DeletedKeys.Caveat;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.command.RevertRequest;
import dev.quorate.core.gate.keys.HistoryKeySource;
import dev.quorate.core.gate.keys.KeptKeys;
import dev.quorate.core.gate.keys.KeyFolder;
import dev.quorate.core.gate.keys.KeyRestorer;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.rehearsal.InMemoryEtcd;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which objects a plan, its abort and its undo write, and in which order.
final class KubernetesGuardTest {

    private static final String CLAIM = "persistentvolumeclaims/shop/data";
    private static final String VOLUME = "persistentvolumes/disk";
    private static final String SECRET = "secrets/shop/login";
    private static final String WIDGET = "example.com/widgets/shop/cart";
    private static final String ENCRYPTED = "k8s:enc:aescbc:v1:key1:";
    private static final String CRON_JOB = "cronjobs/shop/bill";
    private static final Instant NOW = Instant.parse("2027-01-08T12:30:00.5Z");

    @TempDir
    Path folder;

    private final InMemoryEtcd etcd = new InMemoryEtcd();
    private long before;
    private String answer = "";

    private void put(String key, String kind, String uid, String metadata, String rest) {
        var json = "{'apiVersion':'v1','kind':'%s','metadata':{'uid':'%s'%s}%s}".formatted(kind, uid, metadata, rest);
        etcd.put("/registry/" + key, json.replace('\'', '"'));
    }

    private void put(String key, String kind, String uid) {
        put(key, kind, uid, "", "");
    }

    private static String ownedBy(String kind, String name, String uid) {
        return ",'ownerReferences':[{'kind':'%s','name':'%s','uid':'%s'}]".formatted(kind, name, uid);
    }

    private void putClaim(String uid, String metadata) {
        put(CLAIM, "PersistentVolumeClaim", uid, metadata, ",'spec':{'volumeName':'disk'}");
    }

    private void putVolume(String claim, String policy) {
        var spec = ",'spec':{'claimRef':{'namespace':'shop','name':'data','uid':'" + claim
                + "'},'persistentVolumeReclaimPolicy':'" + policy + "'}";
        put(VOLUME, "PersistentVolume", "v", "", spec);
    }

    private void deleteAll() {
        before = etcd.readRevision();
        etcd.delete("/registry/");
    }

    private KeyStager stager() {
        var history = new PastKeys.Finder() {
            @Override
            public <T> T read(String when, PastKeys.Reading<T> reading) throws IOException {
                var revision = Long.parseLong(when);
                return reading.read(
                        new PastKeys(revision, Optional.empty(), "", List.of(), new HistoryKeySource(etcd, revision)));
            }
        };
        return new KeyStager(
                history, etcd, new KeptKeys(new KeyFolder(folder), "" + etcd.readRevision()), Cancellation.NEVER, NOW);
    }

    private RevertRequest request(String keys, Optional<String> to, boolean includesChanged) {
        return new RevertRequest(
                KeyPattern.parse("/registry/" + keys).orElseThrow(), "" + before, to, ChangeKind.ALL, includesChanged);
    }

    private DeletedKeys planRevert(String keys) throws IOException {
        return stager().stage(request(keys, Optional.empty(), true)).keys();
    }

    private DeletedKeys planRestore(String keys) throws IOException {
        return stager().stage(KeyPattern.parse("/registry/" + keys).orElseThrow(), "" + before)
                .keys();
    }

    private static Action.OnKeys toAction(DeletedKeys.Copy copy) {
        return new Action.RevertKeys(copy.path(), copy.sha256(), copy.keys());
    }

    private List<String> run(DeletedKeys plan) throws IOException {
        var written = run(toAction(plan.copy()));
        assertThat(written)
                .as("the keys that the card counts")
                .hasSize(plan.copy().keys());
        return written;
    }

    /// Returns the written keys in their order, and fails if one was deleted.
    private List<String> run(Action.OnKeys action) throws IOException {
        var start = etcd.readRevision();
        var existing = list(0);
        answer = String.join(" ", ((CallOutcome.Done) KeyRestorer.execute(action, etcd, () -> true)).notes());
        assertThat(list(0)).containsAll(existing);
        return list(start);
    }

    private List<String> list(long changedAfter) throws IOException {
        var keys = new ArrayList<KeyValueFields>();
        etcd.scan(KeyRange.of(new KeyPattern("/registry/", true)), KeyValueReader.NOW, true, keys::add);
        return keys.stream()
                .filter(key -> key.modRevision() > changedAfter)
                .sorted(Comparator.comparingLong(KeyValueFields::modRevision))
                .map(key -> key.name().substring("/registry/".length()))
                .toList();
    }

    private static String leftOut(DeletedKeys plan) {
        return String.join(" ", plan.leftOut().unsafeObjects());
    }

    private void install(String uid) {
        put("namespaces/shop", "Namespace", uid);
        putClaim(uid, "");
        put(SECRET, "Secret", uid);
        put("deployments/shop/web", "Deployment", uid);
        put("replicasets/shop/web-" + uid, "ReplicaSet", uid, ownedBy("Deployment", "web", uid), "");
        put("example.com/secrets/shop/vault", "Secret", uid);
        put("configmaps/shop/kube-root-ca.crt", "ConfigMap", uid);
        put("secrets/shop/token", "Secret", uid, "", ",'type':'kubernetes.io/service-account-token'");
    }

    @Test
    void of_a_namespace_that_was_installed_again_only_content_is_replaced() throws IOException {
        install("old");
        put("configmaps/shop/by-hand", "ConfigMap", "old");
        deleteAll();
        var deleted = Optional.of("" + etcd.readRevision());
        install("new");

        var careful = stager().stage(request("namespaces/shop", deleted, false)).keys();
        var plan = stager().stage(request("namespaces/shop", deleted, true)).keys();

        assertThat(careful.copy().keys()).isOne();
        assertThat(careful.reverted().orElseThrow().changedAgain()).isOne();
        assertThat(leftOut(plan))
                .isEqualTo(leftOut(careful))
                .contains(
                        "ConfigMap (1), Deployment (1), Namespace (1), PersistentVolumeClaim (1) and Secret (2).",
                        "delete them again: ReplicaSet (1).");
        assertThat(plan.caveats())
                .map(Caveat::words)
                .singleElement()
                .asString()
                .contains("replaced by the earlier ones: Secret (1).");
        assertThat(run(plan)).containsExactly(SECRET, "configmaps/shop/by-hand");
    }

    @Test
    void content_that_owns_something_or_had_another_owner_is_not_replaced() throws IOException {
        put("configmaps/shop/parent", "ConfigMap", "old");
        put(SECRET, "Secret", "old", ownedBy("Widget", "cart", "old"), "");
        deleteAll();
        put("configmaps/shop/parent", "ConfigMap", "new");
        put("pods/shop/child", "Pod", "p", ownedBy("ConfigMap", "parent", "new"), "");
        put(SECRET, "Secret", "new", ownedBy("Widget", "cart", "new"), "");

        assertThat(run(planRevert("configmaps/"))).isEmpty();
        assertThat(run(planRevert(SECRET))).isEmpty();
    }

    /// An orphaned Secret is the same object, and its earlier value names the owner that is gone.
    @ParameterizedTest
    @CsvSource({"true,true,false", "true,true,true", "true,false,false", "false,true,false"})
    void an_encrypted_secret_comes_back_only_after_people_have_removed_the_live_one(
            boolean wasEncrypted, boolean isEncrypted, boolean isRecreated) throws IOException {
        var plain = "{\"kind\":\"Secret\",\"metadata\":{\"uid\":\"s\"}}";
        etcd.put("/registry/" + SECRET, wasEncrypted ? ENCRYPTED + "old" : plain);
        before = etcd.readRevision();
        if (isRecreated) {
            etcd.delete("/registry/");
        }
        etcd.put("/registry/" + SECRET, isEncrypted ? ENCRYPTED + "new" : plain);

        var plan = planRevert(SECRET);
        assertThat(plan.copy().keys()).isZero();
        assertThat(leftOut(plan)).containsSubsequence("earlier owner is gone", "save the live one", "`restore keys`");

        etcd.delete("/registry/");
        assertThat(run(planRestore(SECRET))).containsExactly(SECRET);
    }

    @Test
    void nobody_is_told_to_delete_an_encrypted_deployment_and_an_encrypted_volume_is_never_written()
            throws IOException {
        List.of("deployments/shop/web", VOLUME).forEach(key -> etcd.put("/registry/" + key, ENCRYPTED + "old"));
        before = etcd.readRevision();
        etcd.delete("/registry/" + VOLUME);
        etcd.put("/registry/deployments/shop/web", ENCRYPTED);

        var plan = planRevert("");
        assertThat(plan.copy().keys()).isZero();
        assertThat(leftOut(plan)).contains("earlier manifests").doesNotContain("kubectl delete");
    }

    private void putCronJob(String schedule, String lastRun) {
        var status =
                "'status':{'active':[{'name':'at-%1$s'}],'lastScheduleTime':'2027-01-%1$s:00Z'}".formatted(lastRun);
        var written = ",'managedFields':[{'time':'" + lastRun + "'}]";
        put(CRON_JOB, "CronJob", "c", written, ",'spec':{'schedule':'" + schedule + "'}," + status);
    }

    private String read(String key) throws IOException {
        var stored = etcd.read("/registry/" + key, KeyValueReader.NOW).orElseThrow();
        return StandardCharsets.UTF_8
                .decode(stored.value().duplicate())
                .toString()
                .replace('"', '\'');
    }

    @Test
    void a_cronjob_that_has_only_run_is_left_alone() throws IOException {
        putCronJob("23 12 * * *", "07T12:23");
        before = etcd.readRevision();
        putCronJob("23 12 * * *", "08T12:23");

        var plan = planRevert("");
        assertThat(plan.copy().keys()).isZero();
        assertThat(leftOut(plan)).contains("only their status has changed: CronJob (1).");
    }

    @Test
    void an_edited_cronjob_gets_its_earlier_spec_and_repeats_no_run_and_neither_does_the_undo() throws IOException {
        putCronJob("23 12 * * *", "07T12:23");
        before = etcd.readRevision();
        putCronJob("0 12 * * *", "08T12:00");

        var plan = planRevert("");
        assertThat(plan.caveats()).map(Caveat::words).singleElement().asString().startsWith("The following run next");
        run(plan);
        assertThat(read(CRON_JOB))
                .contains("'23 12 * * *'", "at-08T12:00", "'lastScheduleTime':'2027-01-08T12:30:00Z'");

        assertThat(run(new Action.UndoRevertedKeys(
                        plan.copy().path(), plan.copy().sha256())))
                .isEmpty();
        run(stager().stageUndo(request("", Optional.empty(), false), toAction(plan.copy()))
                .keys());
        assertThat(read(CRON_JOB)).contains("'0 12 * * *'", "'lastScheduleTime':'2027-01-08T12:30:00Z'");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_deleted_cronjob_comes_back_and_repeats_no_run(boolean isRevert) throws IOException {
        putCronJob("23 12 * * *", "07T12:23");
        deleteAll();

        run(isRevert ? planRevert("") : planRestore(""));
        assertThat(read(CRON_JOB)).contains("'23 12 * * *'", "'lastScheduleTime':'2027-01-08T12:30:00Z'");
    }

    @Test
    void a_custom_resource_gets_its_earlier_spec_and_keeps_its_status() throws IOException {
        put(WIDGET, "Widget", "w", "", ",'spec':{'name':'old'},'status':{'phase':'New'}");
        before = etcd.readRevision();
        put(WIDGET, "Widget", "w", "", ",'spec':{'name':'new'},'status':{'phase':'Done'}");

        run(planRevert(""));
        assertThat(read(WIDGET)).endsWith("'old'},'status':{'phase':'Done'}}");
        assertThat(planRevert("").copy().keys()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "jobs | 'status':{'active':1} | 0",
                "jobs | 'status':{'conditions':[{'type':'Complete','status':'False'}]} | 0",
                "jobs | 'status':{'conditions':[{'type':'Suspended','status':'True'}]} | 0",
                "jobs | 'status':{'conditions':[{'type':'Complete','status':'True'}]} | 1",
                "pods | 'spec':{'restartPolicy':'Never'},'status':{'phase':'Running'} | 0",
                "pods | 'spec':{'restartPolicy':'OnFailure'},'status':{'phase':'Pending'} | 0",
                "pods | 'spec':{'restartPolicy':'Never'},'status':{'phase':'Succeeded'} | 1",
                "pods | 'spec':{'restartPolicy':'Always'},'status':{'phase':'Running'} | 1",
                "jobs | | 0",
                "pods | | 0",
                "cronjobs | | 0"
            })
    void unfinished_or_encrypted_work_comes_back_only_if_its_own_key_is_restored(
            String resource, @Nullable String fields, int written) throws IOException {
        var key = resource + "/shop/bill";
        if (fields == null) {
            etcd.put("/registry/" + key, ENCRYPTED);
        } else {
            put(key, "Any", "w", "", "," + fields);
        }
        deleteAll();

        assertThat(List.of(planRevert(key), planRestore(""), planRestore("namespaces/shop")))
                .allMatch(plan -> plan.copy().keys() == written);
        var chosen = planRestore(key);
        assertThat(chosen.caveats())
                .filteredOn(one -> one.words().contains("can run at once"))
                .hasSize(1 - written);
        assertThat(run(chosen)).containsExactly(key);
    }

    @Test
    void a_volume_follows_its_claim_and_both_precede_the_statefulset() throws IOException {
        put("namespaces/shop", "Namespace", "n");
        put("statefulsets/shop/db", "StatefulSet", "s");
        putVolume("c", "Delete");
        putClaim("c", "");
        deleteAll();

        assertThat(leftOut(planRestore("persistentvolumes/"))).contains("until their claims are back");
        assertThat(run(planRestore(""))).containsExactly("namespaces/shop", CLAIM, VOLUME, "statefulsets/shop/db");
    }

    @ParameterizedTest
    @CsvSource({"Delete,c,1", "Delete,other,0", "Recycle,other,0", "Retain,other,1"})
    void a_volume_needs_its_own_claim_unless_it_is_retained(String policy, String liveClaim, int written)
            throws IOException {
        putVolume("c", policy);
        deleteAll();
        putClaim(liveClaim, "");

        assertThat(run(planRestore(""))).hasSize(written);
    }

    @ParameterizedTest
    @ValueSource(strings = {CLAIM, "namespaces/shop"})
    void a_volume_stays_away_from_a_claim_that_is_about_to_go(String terminating) throws IOException {
        putVolume("c", "Delete");
        deleteAll();
        putClaim("c", "");
        put(terminating, "Any", "c", ",'deletionTimestamp':'2027'", "");

        assertThat(run(planRestore(""))).isEmpty();
    }

    @Test
    void what_a_client_creates_after_the_card_keeps_the_claim_and_the_volume_of_the_old_owner_away()
            throws IOException {
        putVolume("c", "Delete");
        putClaim("c", ownedBy("Widget", "cart", "old"));
        put(WIDGET, "Widget", "old");
        deleteAll();
        var plan = planRestore("");
        assertThat(run(plan)).containsExactly(WIDGET, CLAIM, VOLUME);

        etcd.delete("/registry/");
        plan = planRestore("");
        put(WIDGET, "Widget", "new");

        assertThat(run(toAction(plan.copy()))).isEmpty();
        assertThat(answer).contains("PersistentVolumeClaim (1)", "PersistentVolume (1)");
    }

    @Test
    void a_live_owner_gets_back_its_secret_but_no_surplus_pod() throws IOException {
        put(WIDGET, "Widget", "w");
        put(SECRET, "Secret", "s", ownedBy("Widget", "cart", "w"), "");
        put("pods/shop/cart-1", "Pod", "p", ownedBy("Widget", "cart", "w"), "");
        deleteAll();
        etcd.put("/registry/" + WIDGET, ENCRYPTED);

        assertThat(run(planRestore(""))).containsExactly(SECRET);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "deployments/shop/a | 'replicas':1 | 'replicas':3 | 1",
                "statefulsets/shop/a | 'replicas':1 | 'replicas':3 | 1",
                "statefulsets/shop/a | 'replicas':3,DELETES | 'replicas':1 | 1",
                "statefulsets/shop/a | 'replicas':1,DELETES | 'replicas':3 | 0",
                "statefulsets/shop/a | 'replicas':3,DELETES,'ordinals':{'start':2} | 'replicas':3 | 0",
                "persistentvolumes/a | 'claimRef':{} | 'claimRef':{},RETAINS | 0",
                "pods/shop/a | 'nodeName':'' | 'nodeName':'one' | 0",
                "persistentvolumeclaims/shop/a | 'volumeName':'' | 'volumeName':'disk' | 0",
                "persistentvolumes/a | 'claimRef':{} | 'claimRef':{'uid':'c'} | 0",
                "persistentvolumes/a | 'claimRef':{'uid':'gone'} | 'claimRef':{'uid':'gone'},RETAINS | 0",
                "persistentvolumes/a | 'claimRef':{'uid':'c'},RETAINS | 'claimRef':{'uid':'c'} | 1"
            })
    void the_same_object_gets_an_earlier_spec_unless_that_costs_a_volume_or_a_pods_state(
            String key, String earlier, String later, int written) throws IOException {
        List.of("1", "canary-7").forEach(ending -> put("pods/shop/a-" + ending, "Pod", ending));
        for (var spec : List.of(earlier, later)) {
            before = etcd.readRevision();
            var fields = spec.replace("DELETES", "'persistentVolumeClaimRetentionPolicy':{'whenScaled':'Delete'}")
                    .replace("RETAINS", "'persistentVolumeReclaimPolicy':'Retain'");
            put(key, "Any", "same", "", ",'spec':{" + fields + "}");
        }

        assertThat(run(planRevert(key))).hasSize(written);
    }

    @Test
    void a_statefulset_does_not_come_back_to_scale_down_the_pods_that_it_has_left() throws IOException {
        var spec = ",'spec':{'replicas':1,'persistentVolumeClaimRetentionPolicy':{'whenScaled':'Delete'}}";
        put("statefulsets/shop/db", "StatefulSet", "s", "", spec);
        deleteAll();
        put("pods/shop/db-0", "Pod", "0");
        assertThat(planRestore("").copy().keys()).isOne();

        put("pods/shop/db-1", "Pod", "1");
        assertThat(leftOut(planRestore(""))).contains("claims of live pods: StatefulSet (1)");
    }

    @Test
    void an_adopted_object_does_not_get_its_dead_owner_back() throws IOException {
        putClaim("c", ownedBy("Widget", "cart", "old"));
        before = etcd.readRevision();
        putClaim("c", "");

        assertThat(run(planRevert(CLAIM))).isEmpty();
    }

    @Test
    void only_another_spec_is_said_to_change_pods() throws IOException {
        put("deployments/shop/web", "Deployment", "d", "", ",'spec':{'replicas':1},'status':{'replicas':0}");
        before = etcd.readRevision();
        put("deployments/shop/web", "Deployment", "d", "", ",'spec':{'replicas':1},'status':{'replicas':1}");
        assertThat(planRevert("").caveats()).isEmpty();

        put("deployments/shop/web", "Deployment", "d", "", ",'spec':{'replicas':2}");
        assertThat(planRevert("").caveats())
                .map(Caveat::words)
                .singleElement()
                .asString()
                .contains("removes pods: Deployment (1)");
    }

    @Test
    void an_abort_and_an_undo_put_back_the_secret_and_delete_no_object() throws IOException {
        install("old");
        deleteAll();
        put(SECRET, "Secret", "new");
        var copy = planRevert("").copy();
        assertThat(run(toAction(copy))).hasSize(8);

        var undo = stager().stageUndo(request("", Optional.empty(), false), toAction(copy));
        assertThat(undo.someNames()).containsExactly("/registry/" + SECRET);
        assertThat(run(new Action.UndoRevertedKeys(copy.path(), copy.sha256()))).containsExactly(SECRET);
        assertThat(answer).contains("took 1 back", "The following stay", "PersistentVolumeClaim (1)");
    }

    @Test
    void an_undo_knows_a_restored_object_by_its_uid() throws IOException {
        put("deployments/shop/web", "Deployment", "d");
        deleteAll();
        run(planRestore(""));
        put("deployments/shop/web", "Deployment", "d", "", ",'spec':{'replicas':2}");
        var plan = planRevert("");
        assertThat(run(plan)).hasSize(1);

        var undo = stager().stageUndo(request("", Optional.empty(), false), toAction(plan.copy()));
        assertThat(run(undo.keys())).hasSize(1);
    }

    /// Release 0.7.0 put every key that differed into a plan's file.
    @Test
    void a_waiting_plan_of_an_earlier_release_writes_only_what_is_safe() throws IOException {
        putVolume("old", "Delete");
        install("old");
        deleteAll();
        install("new");

        try (var file = new KeyFileWriter(new KeyFolder(folder), Cancellation.NEVER)) {
            for (var key : List.of(CLAIM, SECRET)) {
                file.addReplaced(
                        etcd.read("/registry/" + key, KeyValueReader.NOW).orElseThrow());
            }
            for (var key : List.of(VOLUME, CLAIM, SECRET)) {
                file.addWritten(etcd.read("/registry/" + key, before).orElseThrow());
            }

            assertThat(run(toAction(file.commit(3)))).containsExactly(SECRET);
        }
        assertThat(answer).contains("I reverted 1 key.", "PersistentVolumeClaim (1)", "PersistentVolume (1)");
    }
}
