package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the printed commands with the real bash and jq, a function in place of kubectl, and a folder for each volume.
@Tag("programs")
@Tag("kubernetes")
@Tag("long")
final class PlanScriptTest {
    private static final String DATA = "--data-dir=/var/lib/etcd/data";
    private static final String STATE = "ETCD_INITIAL_CLUSTER_STATE";

    private static final String DONE = "All steps are done";
    private static final String RECOVER = "recover cluster from etcd-0";
    private static final String RESTORE = "restore cluster from latest";

    /// Each added container ends at once. A database is a file with its revision, or with the id of a new member.
    private static final String STAND_INS = """
        sleep() { :; }
        on_volume() { sed "s#/var/lib/etcd#$PWD/$1#g; s/; sync//" <<<"$2"; }
        run_container() {
          jq '.status.ephemeralContainerStatuses =
            [.spec.ephemeralContainers[] | {name, state: (if .name | startswith("join-")
              then {running: {}} else {terminated: {exitCode: 0}} end)}]' >next.json
          pod=$(jq -r .metadata.name next.json)
          mv next.json $pod.json
          added=$(on_volume $pod "$(jq -r '.spec.ephemeralContainers[-1] | [.. | strings] | join(" ")' $pod.json)")
          case $added in
            *FORCE_NEW_CLUSTER*) touch $pod/data/member/snap/1.snap ;;
            join-*) mkdir $pod/data/member $pod/data/member/snap; echo abc >$pod/data/member/snap/db ;;
            *'snapshot restore'*)
              to=${added#*--data-dir } from=${added#*snapshot restore }
              install -D "${from%% *}" "${to%% *}/member/snap/db" ;;
          esac
        }
        answer_as_etcd() {
          case $1 in
            *'member add'*) echo "abc, started, $(cut -d/ -f3 <<<"${1##*=}" | cut -d. -f1), ${1##*=}, client, true" >>members ;;
            *'member promote'*) sed -i 's/true$/false/' members ;;
            *'member list'*) cat members 2>/dev/null || true ;;
            *'timeout=2s endpoint health'*) return 1 ;;
            *'endpoint health'*) echo 'http://pod is healthy' ;;
            *'endpoint hashkv'*) echo 'http://pod, 7' ;;
            *'endpoint status'*) echo '"Leader" : 1' ;;
          esac
        }
        kubectl() {
          shift 2
          case "$*" in
            'get statefulset'*) echo uid ;;
            *jsonpath*) jq -j .metadata.uid $3.json ;;
            'get pod'*) jq '.status.containerStatuses[].state = {} | .metadata.resourceVersion = "7"' $3.json ;;
            replace*) run_container ;;
            logs*) sed -n 's/^[0-9]/"Revision" : &/p' $2/data/member/snap/db ;;
            *'sh -ec'*) sh -ec "$(on_volume $2 "${@: -1}")" ;;
            delete\\ pod*) echo "$*" >>calls; jq 'del(.status.ephemeralContainerStatuses)' $3.json >next.json; mv next.json $3.json ;;
            *etcdctl*) echo "$*" >>calls; answer_as_etcd "$*" ;;
            *) echo "$*" >>calls ;;
          esac
        }
        export -f sleep on_volume run_container answer_as_etcd kubectl
        """;

    @TempDir
    Path folder;

    @Test
    void overridesAFlagWithAFlag() throws IOException {
        var join = runRepair(new RecordedCluster("damaged"));

        assertThat(join.path("args")).extracting(JsonNode::asText).contains("--initial-cluster-state=existing");
        assertThat(join.path("env").toString()).doesNotContain(STATE);
    }

    @Test
    void overridesAVariableWithAVariable() throws IOException {
        var join =
                runRepair(new RecordedCluster("wiped").setCommand("etcd", DATA).setVariable(STATE, "new"));

        assertThat(findLastValue(join, STATE)).isEqualTo("existing");
        assertThat(findLastValue(join, "ETCD_INITIAL_CLUSTER").split(",")).hasSize(3);
        assertThat(join.path("args")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"=new", " new", " 'new'"})
    void editsTheStateInTheTextOfAShell(String state) throws IOException {
        var text = "exec etcd --name $POD " + DATA + " --initial-cluster-token=new --initial-cluster-state";
        var join = runRepair(new RecordedCluster("wiped").setCommand("sh", "-c", text + state));

        assertThat(join.at("/command/2").asText()).isEqualTo(text + state.replace("new", "existing"));
        assertThat(join.path("env").toString()).doesNotContain(STATE);
    }

    @Test
    void startsEtcdWithoutBitnamisScripts() throws IOException {
        var join = runRepair(new RecordedCluster("damaged").useBitnami());

        assertThat(join.path("command")).extracting(JsonNode::asText).containsExactly("etcd");
        assertThat(findLastValue(join, STATE)).isEqualTo("existing");
    }

    @Test
    void doesNotConflictWithKubeletsUpdatesOfACrashingPod() throws IOException {
        runRepair(new RecordedCluster("damaged"));

        assertThat(folder.resolve("etcd-1.json")).content().contains("join-").doesNotContain("resourceVersion");
    }

    @Test
    void needsNoRegistryForEtcdsImage() throws IOException {
        var join =
                runRepair(new RecordedCluster("damaged").editContainers(etcd -> etcd.put("imagePullPolicy", "Never")));

        assertThat(join.path("imagePullPolicy").asText()).isEqualTo("Never");
        assertThat(listAdded().path(0).hasNonNull("imagePullPolicy")).isFalse();
    }

    @Test
    void recoversWithoutAQuestionFromTheNewestVolumeAndKeepsAllData() throws IOException {
        store("etcd-0", "500");
        store("etcd-1", "400");

        assertThat(run(wipeTwo(), RECOVER, "")).contains(DONE).doesNotContain("Type lose");
        assertThat(listDatabases("etcd-0")).containsExactly("500", "500");
        assertThat(listDatabases("etcd-1")).containsExactlyInAnyOrder("400", "abc");
        assertThat(folder.resolve("calls"))
                .content()
                .containsSubsequence(
                        "exec etcd-0 -c join-",
                        "delete pod etcd-0",
                        "exec etcd-0 -c etcd",
                        "--peer-urls=https://etcd-1.",
                        "--peer-urls=https://etcd-2.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"501", "unknown"})
    void movesNoDataIfAnotherVolumeIsNewerOrUnreadable(String revision) throws IOException {
        store("etcd-0", "500");
        store("etcd-2", revision);

        assertThat(run(wipeTwo(), RECOVER, "yes")).contains("etcd-2 (revision " + revision, "No data was changed");
        assertThat(folder.resolve("etcd-2/data/member/snap/db")).hasContent(revision);
        assertThat(folder.resolve("calls")).content().doesNotContain("delete pod");
    }

    @Test
    void logsInWhereverItRunsEtcdctl() throws IOException {
        var cluster = wipeTwo();
        cluster.etcd.logInAs("root");
        store("etcd-0", "500");

        assertThat(run(cluster, RECOVER, "my $ecret"))
                .containsOnlyOnce("Password")
                .contains(DONE);
        assertThat(Files.readAllLines(folder.resolve("calls")))
                .filteredOn(call -> call.contains("etcdctl") && !call.endsWith("member list"))
                .isNotEmpty()
                .allMatch(call -> call.contains("--key=/tls/tls.key") && call.contains("--user=root:my $ecret "));
    }

    @Test
    void startsNothingIfTheSurvivorIsEmpty() throws IOException {
        assertThat(run(wipeTwo(), RECOVER, "lose")).contains("etcd-0 has no data");
        assertThat(folder.resolve("etcd-0.json")).content().doesNotContain("FORCE_NEW_CLUSTER");
        assertThat(folder.resolve("calls")).content().doesNotContain("delete pod");
    }

    @ParameterizedTest
    @ValueSource(strings = {"wiped", "two wiped"})
    void restoresOverANewerUnreadVolumeOnlyIfTheLossIsAccepted(String fault) throws IOException {
        var cluster = saveSnapshot(fault.equals("wiped") ? new RecordedCluster(fault) : wipeTwo(), "100");
        store("etcd-1", "900");

        assertThat(run(cluster, RESTORE, "")).contains("etcd-1 (revision 900)", "No data was changed");
        assertThat(folder.resolve("etcd-1/data/member/snap/db")).hasContent("900");

        assertThat(run(cluster, RESTORE, "lose")).contains(DONE);
        assertThat(listDatabases("etcd-0")).containsExactly("100");
        assertThat(listDatabases("etcd-1")).containsExactlyInAnyOrder("900", "abc");
    }

    @Test
    void stopsNoServingClusterForAnotherFileThanTheSnapshot() throws IOException {
        assertThat(run(saveSnapshot(new RecordedCluster("healthy"), "99"), RESTORE, ""))
                .contains("FAILED");
        assertThat(folder.resolve("calls")).content().doesNotContain("set image");
    }

    private static RecordedCluster wipeTwo() {
        return new RecordedCluster("wiped").spreadFault();
    }

    private RecordedCluster saveSnapshot(RecordedCluster cluster, String copied) throws IOException {
        Files.writeString(folder.resolve("one.db"), copied);
        cluster.etcd.keep(Snapshot.of(
                cluster.api.recordedAt().minusSeconds(60), "/my snapshots/one.db", 3, Sha256.of("100"), 100));
        return cluster;
    }

    private void store(String pod, String database) throws IOException {
        var member = folder.resolve(pod + "/data/member");
        Files.writeString(Files.createDirectories(member.resolve("snap")).resolve("db"), database);
        Files.createFile(Files.createDirectories(member.resolve("wal")).resolve("0.wal"));
    }

    private List<String> listDatabases(String pod) throws IOException {
        var databases = new ArrayList<String>();
        try (var members = Files.newDirectoryStream(folder.resolve(pod + "/data"), "member*")) {
            for (var member : members) {
                databases.add(Files.readString(member.resolve("snap/db")).strip());
            }
        }
        return databases;
    }

    /// Returns the output of the commands as a chat shows them, to whose question a person types `answer`.
    private String run(RecordedCluster cluster, String command, String answer) throws IOException {
        for (var pod : ScriptedEtcd.PODS) {
            Files.writeString(folder.resolve(pod + ".json"), cluster.api.read("pod-" + pod));
        }
        var script = cluster.refuse(command).script().replaceAll("(?m)^(step \\d+) \\d+", "$1 2");
        var bash = new ProcessBuilder("bash", "-c", STAND_INS + "exec <<<'" + answer + "'\n" + script + "\ntrue");
        bash.environment().put("HOME", folder.toString());
        return Bash.run(bash.directory(folder.toFile()));
    }

    /// Returns the container in which etcd joins.
    private JsonNode runRepair(RecordedCluster cluster) throws IOException {
        assertThat(run(cluster, "replace member etcd-1", "")).contains(DONE);
        assertThat(folder.resolve("calls"))
                .content()
                .containsSubsequence("set image pod/etcd-1", "member add", "member promote abc");
        return listAdded().path(1);
    }

    private JsonNode listAdded() throws IOException {
        return new ObjectMapper()
                .readTree(folder.resolve("etcd-1.json").toFile())
                .at("/spec/ephemeralContainers");
    }

    private static String findLastValue(JsonNode container, String variable) {
        var values = new HashMap<String, String>();
        container
                .path("env")
                .forEach(entry -> values.put(
                        entry.path("name").asText(), entry.path("value").asText()));
        return values.getOrDefault(variable, "unset");
    }
}
