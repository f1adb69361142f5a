package dev.quorate.house;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaPackage;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.fingerprint.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Project conventions that a compiler does not check.
@Tag("house")
final class HouseStyleTest {
    /// Names that say nothing, as words of a camel-case name: found in `DeskImpl`, not in `Implied`.
    private static final Pattern EMPTY_WORD =
            Pattern.compile("(Utils?|Utility|Utilities|Helpers?|Managers?|Impls?)(?![a-z])");

    private static final Pattern SPELLED_COMMAND = Pattern.compile(
            "`((replace|add|promote|remove|move|restart|start) member|(recover|restore) cluster from|mount disk on|fix"
                    + " owner on|fix peer url of) \"");

    /// A string that ends after an opening single quote, and a value that is added to it.
    private static final Pattern VALUE_IN_QUOTES =
            Pattern.compile("(?:[ =]|[ (]\")'(?!s )[^'\"\\n]*\"\\s*\\+\\s*[\\w(]");

    private static final int MAX_BRANCHES = 19;

    /// Only a file with enough of these is parsed, because parsing all takes a minute.
    private static final Pattern BRANCH_WORD = Pattern.compile("\\b(if|for|while|catch) \\(|&&|\\|\\||\\s\\?\\s");

    private static final Set<String> EMPTY_PACKAGES =
            Set.of("util", "utils", "common", "helper", "helpers", "manager", "impl", "base");

    @Test
    void no_two_classes_of_a_module_share_a_name() {
        for (var module : Tree.modules()) {
            assertThat(Tree.javaFiles(module.resolve("src")).stream()
                            .map(file -> file.getFileName().toString())
                            .filter(name -> !name.equals("package-info.java")))
                    .as("classes of %s", module.getFileName())
                    .isNotEmpty()
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void the_time_is_read_in_deploy_and_handed_in_elsewhere() {
        assertThat(CompiledClasses.everyoneButDeploy().stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(HouseStyleTest::readsTheTime)
                        .map(JavaAccess::getDescription))
                .isEmpty();
    }

    /// Such a command would print without the grammar's words, and no test would notice when those change.
    @Test
    void no_sentence_spells_a_command_for_a_host_by_hand() throws IOException {
        var spelled = new ArrayList<String>();
        for (var module : Tree.modules()) {
            for (var file : Tree.javaFiles(module.resolve("src/main"))) {
                SPELLED_COMMAND
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(found -> spelled.add(file.getFileName() + ": " + found.group()));
            }
        }

        assertThat(spelled).isEmpty();
    }

    /// A value between quotes that are written by hand could end them, in a command that somebody runs as root.
    @Test
    void only_shell_words_puts_a_value_into_single_quotes() throws IOException {
        var quoting = new ArrayList<String>();
        for (var module : Tree.modules()) {
            for (var file : Tree.javaFiles(module.resolve("src/main"))) {
                if (VALUE_IN_QUOTES.matcher(Files.readString(file)).find()) {
                    quoting.add(file.getFileName().toString());
                }
            }
        }

        // The last two write SQL and Markdown.
        assertThat(quoting).containsExactlyInAnyOrder("ShellWords.java", "RunTables.java", "MarkdownText.java");
    }

    /// Only a time zone makes an hour occur twice or not at all.
    @Test
    void nobody_asks_for_the_time_zone_of_the_machine() {
        assertThat(CompiledClasses.everyone().stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(HouseStyleTest::readsTheTimeZone)
                        .map(JavaAccess::getDescription))
                .isEmpty();
    }

    @Test
    void a_name_says_what_the_thing_is() {
        assertThat(CompiledClasses.everyone().stream()
                        .filter(type -> EMPTY_WORD.matcher(type.getSimpleName()).find()
                                || Arrays.stream(type.getPackageName().split("\\.", -1))
                                        .anyMatch(EMPTY_PACKAGES::contains))
                        .map(JavaClass::getName))
                .isEmpty();
    }

    @Test
    void the_core_waits_plainly_and_has_no_future_in_a_signature() {
        assertThat(CompiledClasses.core().stream()
                        .flatMap(type -> type.getCodeUnits().stream())
                        .filter(HouseStyleTest::promisesAFuture)
                        .map(JavaCodeUnit::getFullName))
                .isEmpty();
    }

    /// The compiler cannot name such a test when an action is added. The simulated hosts only play the actions.
    @Test
    void what_an_action_does_is_read_from_its_effects_and_not_from_its_type() {
        assertThat(Tree.sources().stream()
                        .filter(file -> file.toString().contains("/src/main/")
                                && !file.toString().contains("/rehearsal/"))
                        .filter(file -> Tree.text(file).contains("instanceof Action.")))
                .isEmpty();
    }

    @Test
    void no_method_has_more_than_19_branches() {
        assertThat(Tree.sources().stream()
                        .filter(file ->
                                BRANCH_WORD.matcher(Tree.text(file)).results().count() >= MAX_BRANCHES)
                        .flatMap(file -> SourceMethod.listIn(Tree.text(file)).stream()
                                .filter(method -> method.branches() > MAX_BRANCHES)
                                .map(method -> file.getFileName() + ": " + method)))
                .isEmpty();
    }

    @Test
    void each_kind_of_branch_counts_once_and_a_case_does_not() {
        var methods = SourceMethod.listIn("""
            class A {
                void flat() { switch (x) { case 1 -> {} default -> {} } }
                void all() {
                    if (a && b || c) { run(() -> d ? 1 : 2); } else { for (;;) {} }
                    for (var x : xs) { while (e) { do { try {} catch (E _) {} } while (f); } }
                }
            }
            """);

        assertThat(methods).containsExactly(new SourceMethod("flat", 2, 1), new SourceMethod("all", 3, 10));
    }

    /// A fingerprint's keys and values are stored text, so a typo in a comparison would pass as "unchanged". Only
    /// the digest and the wording of a difference may read them as they are.
    @Test
    void decisions_read_a_fingerprint_only_through_its_typed_reader() {
        assertThat(CompiledClasses.everyone().stream()
                        .filter(type -> !JavaClass.Predicates.belongToAnyOf(Fingerprint.class)
                                .test(type))
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(access -> access.getTargetOwner().isEquivalentTo(Fingerprint.Difference.class)
                                || (access.getTargetOwner().isEquivalentTo(Fingerprint.class)
                                        && access.getName().equals("facts")))
                        .map(access -> access.getOriginOwner().getSimpleName())
                        .distinct())
                .containsExactlyInAnyOrder("FingerprintReader", "FactChange", "DriftText");
    }

    /// The raw text differs by release and format.
    @Test
    void detectors_read_a_log_line_only_through_a_pattern() {
        assertThat(CompiledClasses.core().stream()
                        .filter(type -> type.getPackageName().startsWith("dev.quorate.core.detect"))
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(access -> access.getTargetOwner().isEquivalentTo(LogLine.class)
                                && Set.of("text", "says", "message", "parsed").contains(access.getName()))
                        .map(JavaAccess::getDescription))
                .isEmpty();
    }

    /// `LogCorpusTest` finds only the constants of the core.
    @Test
    void a_log_pattern_is_a_constant_of_the_core() {
        assertThat(CompiledClasses.everyone().stream()
                        .filter(type -> !type.getName().startsWith(LogPattern.class.getName()))
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(access -> access.getTargetOwner().isEquivalentTo(LogPattern.class)
                                && Set.of("of", "from", "orFrom", "<init>").contains(access.getName()))
                        .filter(access -> !access.getOrigin().getName().equals("<clinit>")
                                || !access.getOriginOwner().getPackageName().startsWith("dev.quorate.core."))
                        .map(JavaAccess::getDescription))
                .isEmpty();
    }

    @Test
    void nothing_static_changes() {
        fields().that()
                .areStatic()
                .should()
                .beFinal()
                .because("state belongs to an object that a test can make twice")
                .allowEmptyShould(true)
                .check(CompiledClasses.everyone());
    }

    @Test
    void every_package_says_what_it_is_for_and_is_null_marked() {
        assertThat(CompiledClasses.everyone().stream()
                        .map(JavaClass::getPackage)
                        .distinct()
                        .filter(HouseStyleTest::isNotNullMarked)
                        .map(JavaPackage::getName))
                .as("packages without a @NullMarked package-info")
                .isEmpty();
    }

    private static boolean readsTheTime(JavaAccess<?> access) {
        String owner = access.getTargetOwner().getName();
        String name = access.getTarget().getName();
        return switch (owner) {
            case "java.lang.System" -> name.equals("currentTimeMillis");
            case "java.time.Clock" -> name.startsWith("system") || name.startsWith("tick");
            case "java.util.Date" -> name.equals("<init>") && takesNothing(access);
            default -> owner.startsWith("java.time.") && name.equals("now") && !isGivenAClock(access);
        };
    }

    private static boolean readsTheTimeZone(JavaAccess<?> access) {
        String owner = access.getTargetOwner().getName();
        String name = access.getTarget().getName();
        return (owner.equals("java.time.ZoneId") && name.equals("systemDefault"))
                || (owner.equals("java.time.Clock") && name.endsWith("DefaultZone"))
                || (owner.equals("java.util.TimeZone") && name.equals("getDefault"));
    }

    private static boolean takesNothing(JavaAccess<?> access) {
        return access.getDescription().contains("<init>()>");
    }

    private static boolean isGivenAClock(JavaAccess<?> access) {
        return access.getDescription().contains("now(java.time.Clock)");
    }

    private static boolean promisesAFuture(JavaCodeUnit unit) {
        return Stream.concat(Stream.of(unit.getReturnType()), unit.getParameterTypes().stream())
                        .flatMap(type -> type.getAllInvolvedRawTypes().stream())
                        .anyMatch(type -> type.isEquivalentTo(CompletableFuture.class))
                && !unit.getModifiers().contains(JavaModifier.SYNTHETIC);
    }

    private static boolean isNotNullMarked(JavaPackage javaPackage) {
        return !javaPackage
                .tryGetPackageInfo()
                .map(info -> info.isAnnotatedWith(NullMarked.class))
                .orElse(false);
    }
}
