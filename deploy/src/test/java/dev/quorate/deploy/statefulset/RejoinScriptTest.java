package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the printed commands with the real bash and jq, and a function in place of kubectl. Whatever form etcd's
/// settings have, the temporary container must join the cluster, and must not get a setting in two forms.
@Tag("programs")
@Tag("kubernetes")
@Tag("long")
final class RejoinScriptTest {
    private static final String DATA = "--data-dir=/var/lib/etcd/data";
    private static final String STATE = "ETCD_INITIAL_CLUSTER_STATE";

    /// Each added container ends at once, and the member list has the new member.
    private static final String STAND_INS = """
        sleep() { :; }
        seq() { echo 1; }
        kubectl() {
          case "$*" in
            *jsonpath*) jq -j .metadata.uid pod.json ;;
            *'get pod'*) cat pod.json ;;
            *'replace --raw'*)
              jq '.status.ephemeralContainerStatuses =
                [.spec.ephemeralContainers[] | {name, state: {terminated: {exitCode: 0}}}]' >next.json
              mv next.json pod.json ;;
            *'member list'*) echo 'abc, started, etcd-1, peer, client, true' ;;
            *) echo "$*" >>calls ;;
          esac
        }
        """;

    @TempDir
    Path folder;

    @Test
    void overridesAFlagWithAFlag() throws IOException {
        var join = runRepair(new RecordedCluster("damaged"));

        assertThat(join.path("args")).extracting(JsonNode::asText).containsExactly("--initial-cluster-state=existing");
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

    /// Returns the container in which etcd joins.
    private JsonNode runRepair(RecordedCluster cluster) throws IOException {
        var pod = Files.writeString(folder.resolve("pod.json"), cluster.api.read("pod-etcd-1"));

        Bash.run(new ProcessBuilder("bash", "-c", STAND_INS + cluster.diagnose().script()).directory(folder.toFile()));

        assertThat(folder.resolve("calls"))
                .content()
                .containsSubsequence("patch pod etcd-1", "member add", "member promote abc");
        var added = new ObjectMapper().readTree(pod.toFile()).at("/spec/ephemeralContainers");
        return added.path(added.size() - 1);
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
