package dev.quorate.core.keyvalue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.KubernetesValues;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KubernetesValueTest {

    private static KubernetesValue of(String value) {
        return new KubernetesValue(StandardCharsets.ISO_8859_1.encode(value));
    }

    private static KubernetesValue customResource(String fields) {
        return of("{\"apiVersion\":\"example.com/v1\",\"kind\":\"Widget\"," + fields.replace('\'', '"') + "}");
    }

    @Test
    void a_built_in_object_is_terminating_once_it_has_a_time_of_deletion() {
        assertThat(of(KubernetesValues.protobuf("shop", true)).isTerminating()).isTrue();
        assertThat(of(KubernetesValues.protobuf("shop", false)).isTerminating()).isFalse();
    }

    /// The file has a StatefulSet, a volume and its claim in Base64, as kube-apiserver 1.34.3 has stored them.
    @Test
    void the_fields_are_those_of_a_real_api_server() throws IOException {
        var values = Files.readAllLines(Path.of("src/test/resources/kubernetes-1.34-values.txt")).stream()
                .map(line ->
                        new KubernetesValue(ByteBuffer.wrap(Base64.getDecoder().decode(line))))
                .toList();
        var set = values.get(0);
        var volume = values.get(1);
        var claim = values.get(2);

        assertThat(values)
                .extracting(KubernetesValue::kind)
                .containsExactly("StatefulSet", "PersistentVolume", "PersistentVolumeClaim");
        assertThat(set.listOwners())
                .containsExactly(
                        new KubernetesValue.Owner("Namespace", "shop", "9cf1084e-58e1-4b3a-8c14-5e23e58a09cb"));
        assertThat(LongStream.range(0, 4).filter(set::deletesClaimsOfPod)).containsExactly(0L, 3L);
        assertThat(volume.findClaim()).contains(new KubernetesValue.Claim(claim.namespace(), "data", claim.uid()));
        assertThat(volume.isRetained()).isFalse();
        assertThat(claim.findClaimedVolume()).contains("second");
    }

    private static String field(int number, String content) {
        return "" + (char) (number << 3 | 2) + (char) content.length() + content;
    }

    private static KubernetesValue protobuf(String spec, String status) {
        var object = field(1, field(5, "uid")) + field(2, spec) + field(3, status);
        return of("k8s\0" + field(1, field(2, "Kind")) + field(2, object));
    }

    @Test
    void a_cronjob_in_protobuf_gets_the_live_jobs_and_another_last_run() {
        var jobs = field(1, "first") + field(1, "second");
        var earlier = protobuf(field(1, "@daily"), field(4, "\b\1"));
        var live = protobuf(field(1, "@hourly"), jobs + field(4, "\b\2"));

        var written = earlier.withStatusOf(live).withLastScheduleTime(Instant.ofEpochSecond(3, 500));

        assertThat(written).isEqualTo(protobuf(field(1, "@daily"), jobs + field(4, "\b\3")));
        assertThat(written.lastScheduleTime()).isEqualTo(Instant.ofEpochSecond(3));
        assertThat(written.differsOnlyInStatus(earlier)).isTrue();
        assertThat(written.differsOnlyInStatus(live)).isFalse();
    }

    @Test
    void protobuf_tells_whether_a_job_or_a_pod_has_finished() {
        var failed = field(1, field(1, "Failed") + field(2, "True"));

        assertThat(protobuf("", failed).isFinishedJob()).isTrue();
        assertThat(protobuf("", "").isFinishedJob()).isFalse();
        assertThat(protobuf(field(3, "Never"), field(1, "Running")).isUnfinishedPod())
                .isTrue();
        assertThat(protobuf(field(3, "Never"), field(1, "Failed")).isUnfinishedPod())
                .isFalse();
    }

    @Test
    void a_custom_resource_is_terminating_whatever_its_annotations_hold() {
        var metadata = "'metadata':{'annotations':{'a':'}}\\'{'},'deletionTimestamp':'2027-01-02T03:02:00Z'}";

        assertThat(customResource(metadata).isTerminating()).isTrue();
    }

    @Test
    void a_new_status_leaves_the_bytes_of_the_other_json_fields_as_they_are() {
        var deep = "[".repeat(2000) + "]".repeat(2000);
        var others = "'spec':{'a':1.50,'b':'\\u003c \u00c3\u00bc','c':" + deep + "},'size':1e3,";

        var written = customResource(others + "'status':{'old':true}").withStatusOf(customResource("'status':{'n':1}"));

        assertThat(written).isEqualTo(customResource(others + "'status':{'n':1}"));
    }

    /// Its lower 32 bits say 1, and that byte is there.
    @Test
    void a_field_whose_length_exceeds_32_bits_is_not_read() {
        var kind = "\u0012\u0081\u0080\u0080\u0080\u0010K";

        assertThat(of("k8s\0" + field(1, kind)).kind()).isEmpty();
    }

    @Test
    void an_owner_is_seen_only_in_the_objects_own_metadata() {
        assertThat(customResource("'metadata':{'ownerReferences':[{'uid':'1'}]}")
                        .listOwners())
                .hasSize(1);
        assertThat(customResource("'metadata':{},'spec':{'ownerReferences':[{'uid':'1'}]}")
                        .listOwners())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'metadata':{'name':'a'},'spec':{'deletionTimestamp':'2027'}",
                "'metadata':{'name':'a'},'spec':{'metadata':{'deletionTimestamp':'2027'}}",
                "'metadata':{'annotations':{'deletionTimestamp':'2027'}}",
                "'metadata':{'name':'{\\'deletionTimestamp\\':\\'2027\\'}'}",
                "'metadata':{'deletionTimestamp':null}",
                "'metadata':{'name':'cut off"
            })
    void a_time_of_deletion_anywhere_else_does_not_count(String fields) {
        assertThat(customResource(fields).isObject()).isTrue();
        assertThat(customResource(fields).isTerminating()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "k8s", "{\"ttl\":30,\"metadata\":{\"deletionTimestamp\":\"2027\"}}"})
    void other_values_are_no_objects(String value) {
        assertThat(of(value).isObject()).isFalse();
        assertThat(of(value).isTerminating()).isFalse();
    }
}
