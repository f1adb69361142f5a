package dev.quorate.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// A public type of `core.cluster` stays for good once it is released. So there is no new one at the top level, and
/// a new nested one must be there for a runbook or a detector. This is a fast test, so that every build checks it.
final class ClusterTypesTest {

    private static final Path CORE = Path.of("../bot-core/target/classes/dev/quorate/core");
    private static final Path RUNBOOKS = Path.of("target/classes");
    private static final Path RELEASES = Path.of("../bot-core/src/test/resources/released-api");
    private static final Set<String> PARTS_OF_RELEASED_RECORDS = Set.of("cluster.PodWork", "cluster.WarningLog");
    private static final Pattern REFERENCE = Pattern.compile("dev/quorate/core/(cluster/[\\w$/]+)");

    @Test
    void there_is_no_new_public_type_at_the_top_level() throws IOException, ClassNotFoundException {
        var added = publicTypes();
        added.removeIf(name -> name.contains("$"));
        assertThat(added).contains("cluster.ClusterState");
        for (var release : filesIn(RELEASES)) {
            Files.readAllLines(release).forEach(added::remove);
        }

        assertThat(added)
                .as("put a new type into the package that needs it, or into the released record that it is a part of")
                .isSubsetOf(PARTS_OF_RELEASED_RECORDS);
    }

    @Test
    void a_new_public_type_is_used_by_a_runbook_or_a_detector() throws IOException, ClassNotFoundException {
        var unused = unusedPublicTypes();
        for (var release : filesIn(RELEASES)) {
            Files.readAllLines(release).forEach(unused::remove);
        }

        assertThat(unused)
                .as("new public types that no runbook or detector uses; put each into the package that needs it")
                .isEmpty();
    }

    @Test
    void a_type_that_only_other_code_uses_is_found() throws IOException, ClassNotFoundException {
        assertThat(unusedPublicTypes())
                .contains("cluster.Picture")
                .doesNotContain("cluster.ClusterState", "cluster.HostView.Facts", "cluster.package-info");
    }

    private static Set<String> unusedPublicTypes() throws IOException, ClassNotFoundException {
        var used = typesUsedIn(RUNBOOKS);
        used.addAll(typesUsedIn(CORE.resolve("detect")));
        var unused = new TreeSet<String>();
        publicTypes().stream().filter(name -> !used.contains(name)).forEach(name -> unused.add(name.replace('$', '.')));
        return unused;
    }

    private static Set<String> publicTypes() throws IOException, ClassNotFoundException {
        var found = new TreeSet<String>();
        for (var file : filesIn(CORE.resolve("cluster"))) {
            var name = CORE.relativize(file)
                    .toString()
                    .replaceFirst("\\.class$", "")
                    .replaceAll("[/\\\\]", ".");
            var type = Class.forName("dev.quorate.core." + name, false, ClusterTypesTest.class.getClassLoader());
            if (isPublic(type)) {
                found.add(name);
            }
        }
        return found;
    }

    private static boolean isPublic(Class<?> type) {
        var outer = type.getEnclosingClass();
        return Modifier.isPublic(type.getModifiers()) && (outer == null || isPublic(outer));
    }

    /// A class file names every type that it uses, also in the signatures of the methods that it calls.
    private static Set<String> typesUsedIn(Path folder) throws IOException {
        var used = new HashSet<String>();
        for (var file : filesIn(folder)) {
            if (!file.toString().endsWith(".class")) {
                continue;
            }
            for (var entry : ClassFile.of().parse(file).constantPool()) {
                if (entry instanceof Utf8Entry text) {
                    REFERENCE
                            .matcher(text.stringValue())
                            .results()
                            .forEach(found -> used.add(found.group(1).replace('/', '.')));
                }
            }
        }
        return used;
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
