package dev.quorate.house;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that each `[Class.method]` in the tour leads to the line that declares it, and each `[script.sh]` to its
/// file. `-Dgolden.write=true` rewrites the targets at the end of the page.
@Tag("house")
final class TourTest {
    private static final Pattern REFERENCE = Pattern.compile("\\[([A-Z]\\w+(?:\\.\\w+)?|[a-z-]+\\.sh)](?![(:])");
    private static final Pattern TARGET = Pattern.compile("(?m)^\\[[\\w.-]+]: .*\n");

    private final Path page = Tree.root().resolve("docs/development/tour.md");
    private final Path scripts = Tree.root().resolve("adapters/host-ssh/src/main/resources/dev/quorate/host");
    private final List<Path> sources = Tree.mainSources();

    @Test
    void each_link_leads_to_the_declaration_that_it_names() throws IOException {
        var prose = TARGET.matcher(Tree.text(page)).replaceAll("");
        var targets = REFERENCE
                .matcher(prose)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .map(name -> "[" + name + "]: " + findTarget(name) + "\n")
                .collect(Collectors.joining());
        if (Boolean.getBoolean("golden.write")) {
            Files.writeString(page, prose + targets);
        }

        assertThat(targets).contains("[ClusterPorts.execute]: ");
        assertThat(Tree.text(page))
                .as("to move the links, run deploy/test TourTest -Dgolden.write=true")
                .isEqualTo(prose + targets);
    }

    @Test
    void a_method_that_is_only_called_or_a_file_that_is_gone_has_no_target() {
        assertThatThrownBy(() -> findTarget("PlanRunner.begin")).hasMessageContaining("PlanRunner.begin");
        assertThatThrownBy(() -> findTarget("Gone.plan")).hasMessageContaining("Gone.plan");
        assertThatThrownBy(() -> findTarget("gone.sh")).hasMessageContaining("gone.sh");
    }

    /// Takes the first of several methods with one name.
    private String findTarget(String name) {
        var parts = name.split("\\.", 2);
        var isScript = name.endsWith(".sh");
        var files = isScript
                ? Stream.of("read", "change")
                        .map(folder -> scripts.resolve(folder, name))
                        .filter(Files::exists)
                        .toList()
                : sources.stream()
                        .filter(file -> file.endsWith(parts[0] + ".java"))
                        .toList();
        assertThat(files).as("files for %s", name).hasSize(1);
        var path = page.resolveSibling("").relativize(files.getFirst()).toString();
        if (isScript || parts.length == 1) {
            return path;
        }
        return path + "#L"
                + SourceMethod.listIn(Tree.text(files.getFirst())).stream()
                        .filter(method -> method.name().equals(parts[1]))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(name + " is not declared"))
                        .line();
    }
}
