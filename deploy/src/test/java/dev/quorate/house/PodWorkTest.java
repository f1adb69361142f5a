package dev.quorate.house;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.remedy.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Holds [PodWork] complete: all work by hand for pods is listed there, and a story on the lab follows each piece.
@Tag("house")
final class PodWorkTest {
    private static final Pattern FOLLOWS =
            Pattern.compile("(?m)^# Follows ([A-Z_, ]+)\\..*\\n(?:#.*\\n)*story_\\w+\\(\\)");
    private static final Pattern CHART_ADVICE = Pattern.compile("\"[^\"\\n]*\\b(your|its) chart\\b[^\"\\n]*\"");

    @Test
    void the_classes_for_pods_advise_no_unlisted_work() {
        noClasses()
                .that()
                .haveNameMatching(".*\\.(detect\\.pod\\..*|Pod[A-Z]\\w*)")
                .should()
                .callConstructor(Cure.ByHand.class, String.class, String[].class)
                .orShould()
                .callConstructor(Cure.ByHand.class, String.class, List.class)
                .orShould()
                .callMethod(Remedy.class, "byHand", String.class)
                .orShould()
                .callMethod(Remedy.class, "beforeAskingAgain", String.class)
                .orShould()
                .callMethod(Remedy.class, "thenByHand", String.class)
                .check(CompiledClasses.everyone());
    }

    /// `setting` answers the question of how to change one, and advises no change.
    @Test
    void whoever_sends_people_to_their_chart_names_the_work() {
        var unlisted = Tree.modulesWithMainCode().stream()
                .flatMap(module -> Tree.javaFiles(module.resolve("src/main")).stream())
                .filter(file -> CHART_ADVICE.matcher(Tree.text(file)).find())
                .filter(file -> !file.toString().contains("/detect/pod/")
                        && !Tree.text(file).contains("PodWork."));

        assertThat(unlisted.map(Path::getFileName).map(Path::toString)).containsExactly("SettingRollout.java");
    }

    @Test
    void a_story_follows_each_piece() throws IOException {
        var testbed = Tree.root().resolve("deploy/testbed");
        try (var parts = Files.list(testbed.resolve("statefulset.d"))) {
            var followed = Stream.concat(Stream.of(testbed.resolve("statefulset")), parts)
                    .flatMap(file -> FOLLOWS.matcher(Tree.text(file)).results())
                    .flatMap(found -> Stream.of(found.group(1).split(", ", -1)))
                    .map(PodWork::valueOf)
                    .distinct();

            assertThat(followed).containsExactlyInAnyOrder(PodWork.values());
        }
    }
}
