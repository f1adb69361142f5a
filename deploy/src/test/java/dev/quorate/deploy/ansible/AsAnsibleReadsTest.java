package dev.quorate.deploy.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.testing.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares with the real `ansible-inventory`, of the package ansible-core, on generated inventories.
/// `-Dinventory.seeds=300` tries more.
@Tag("programs")
@Tag("simulations")
@Tag("long")
final class AsAnsibleReadsTest {
    @TempDir
    private Path folder;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("inventory.seeds", 9));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void the_hosts_of_etcd_and_their_variables_are_those_that_ansible_finds(int seed) throws Exception {
        var source = new RandomInventory(seed, folder.resolve("inventory")).write(seed);
        var listed = list(source);
        var json = new ObjectMapper().readTree(listed.toFile());
        var expected = new TreeMap<String, Map<String, String>>();
        hostsOf("etcd", json)
                .forEach(host -> expected.put(
                        host, settings(json.path("_meta").path("hostvars").path(host)::get)));

        assertThat(ours(source)).isNotEmpty().isEqualTo(expected);
        assertThat(ours(listed)).as("what --list printed").isEqualTo(expected);
    }

    private static Map<String, Map<String, String>> ours(Path source) throws InventoryException {
        var files = new InventoryFiles(source);
        var hosts = new TreeMap<String, Map<String, String>>();
        for (var host : AnsibleInventory.read(source, 100).hosts()) {
            hosts.put(host.name(), settings(files.variablesOf(host.name())::get));
        }
        return hosts;
    }

    private static Map<String, String> settings(Function<String, @Nullable JsonNode> variables) {
        var settings = new TreeMap<String, String>();
        for (var name : RandomInventory.VARIABLES) {
            var value = variables.apply(name);
            settings.put(name, value == null ? "(unset)" : value.asText("(null)"));
        }
        return settings;
    }

    private static Stream<String> hostsOf(String group, JsonNode json) {
        return Stream.concat(
                json.path(group).path("hosts").valueStream().map(JsonNode::asText),
                json.path(group).path("children").valueStream().flatMap(child -> hostsOf(child.asText(), json)));
    }

    private Path list(Path source) throws IOException, InterruptedException {
        var listed = folder.resolve("listed.json");
        var errors = folder.resolve("errors");
        var command = new ProcessBuilder("ansible-inventory", "-i", source.toString(), "--list")
                .directory(folder.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectOutput(listed.toFile())
                .redirectError(errors.toFile());
        command.environment()
                .putAll(Map.of(
                        "HOME", folder.toString(),
                        "LC_ALL", "C.UTF-8",
                        "ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED", "true",
                        // As Ansible does by itself before 2.19.
                        "ANSIBLE_INVENTORY_IGNORE_REGEX", "\\.ini$"));
        var process = command.start();
        try {
            assertThat(process.waitFor(Await.DEADLINE)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(errors)).isZero();
            return listed;
        } finally {
            process.destroyForcibly();
        }
    }
}
