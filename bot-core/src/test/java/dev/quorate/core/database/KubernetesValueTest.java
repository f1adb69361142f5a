package dev.quorate.core.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.KubernetesValues;
import java.nio.charset.StandardCharsets;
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

    @Test
    void so_is_a_custom_resource_whatever_its_annotations_hold() {
        var metadata = "'metadata':{'annotations':{'a':'}}\\'{'},'deletionTimestamp':'2027-01-02T03:02:00Z'}";

        assertThat(customResource(metadata).isTerminating()).isTrue();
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
