package dev.quorate.house;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.constructors;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.remedy.Cure;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that dependencies point inward only.
@Tag("house")
final class DoorsTest {
    /// The packages of the core, from the innermost out. A package sees the packages before it and no other.
    private static final List<String> PACKAGES = List.of(
            "mask",
            "settings",
            "cluster",
            "database",
            "history",
            "fingerprint",
            "plan",
            "json",
            "finding",
            "detect",
            "advice",
            "question",
            "upgrade",
            "clienterror",
            "command",
            "approval",
            "run",
            "incident",
            "notice",
            "layout",
            "redaction",
            "picture",
            "postmortem",
            "port",
            "network",
            "delivery",
            "rehearsal",
            "observe",
            "watch",
            "keys",
            "changelog",
            "snapshot",
            "recording",
            "runner",
            "planning",
            "intake",
            "engine");

    private static final String CORE = "dev.quorate.core.";

    private static final String PERMIT = CORE + "approval.Permit";

    @Test
    void every_class_of_the_core_is_in_a_package_and_every_package_has_classes() {
        Set<String> names = new TreeSet<>();
        for (JavaClass type : CompiledClasses.core()) {
            if (!type.getSimpleName().equals("package-info")) {
                names.add(packageOf(type));
            }
        }
        assertThat(names).containsExactlyInAnyOrderElementsOf(PACKAGES);
    }

    @Test
    void a_package_of_the_core_sees_only_the_packages_further_in() {
        JavaClasses core = CompiledClasses.core();
        for (int inner = 0; inner < PACKAGES.size() - 1; inner++) {
            noClasses()
                    .that()
                    .resideInAPackage(CORE + PACKAGES.get(inner) + "..")
                    .should()

                    // Refusals carry cures, so `Cure` belongs to the innermost package. Its name is released.
                    .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage(
                                    packages(PACKAGES.subList(inner + 1, PACKAGES.size())))
                            .and(DescribedPredicate.not(JavaClass.Predicates.belongToAnyOf(Cure.class))))
                    .because("doors go inwards: " + String.join(" <- ", PACKAGES))
                    .check(core);
        }
    }

    @Test
    void the_core_knows_plain_java_json_logging_and_null_annotations_only() {
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        CORE + ".",
                        "java..",
                        "javax.crypto..",
                        "javax.net.ssl..",
                        "javax.security.auth.x500..",
                        "com.fasterxml.jackson..",
                        "io.soabase.recordbuilder.core..",
                        "org.slf4j..",
                        "org.jspecify..")
                .check(CompiledClasses.core());
    }

    @Test
    void a_runbook_sees_plans_clusters_and_findings_only() {
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "dev.quorate.runbooks..",
                        CORE + "settings..",
                        CORE + "plan..",
                        CORE + "cluster..",
                        CORE + "finding..",
                        CORE + "detect..",
                        "java..",
                        "org.jspecify..")
                .check(CompiledClasses.runbooks());
    }

    @Test
    void an_adapter_sees_the_core_and_neither_runbooks_nor_deploy_nor_another_adapter() {
        assertThat(Tree.adapters()).isNotEmpty();
        for (Path adapter : Tree.adapters().stream()
                .filter(Tree.modulesWithMainCode()::contains)
                .toList()) {
            JavaClasses own = CompiledClasses.classesOf(adapter);
            classes()
                    .should()
                    .onlyDependOnClassesThat(compiledIn(own).or(residesInCore()).or(isNotOurs()))
                    .because("each adapter knows the core and its own outside thing")
                    .check(own);
        }
    }

    /// The compiler inlines another module's constants without a trace in the classes, so this checks the POM. Tests
    /// may also use the contract and the core's scenes.
    @Test
    void a_module_other_than_deploy_names_no_module_of_ours_but_the_core_and_for_its_tests_two_more() {
        for (Path module : Tree.modules()) {
            if (!module.endsWith("deploy")) {
                assertThat(Pom.of(module).dependencies())
                        .filteredOn(dependency -> dependency.group().equals("dev.quorate"))
                        .as("modules named in the POM of %s", Tree.root().relativize(module))
                        .isSubsetOf(
                                new Pom.Dependency("dev.quorate", "bot-core", "compile"),
                                new Pom.Dependency("dev.quorate", "bot-core", "test"),
                                new Pom.Dependency("dev.quorate", "contract", "test"));
            }
        }
    }

    @Test
    void packages_form_no_cycle() {
        slices().matching("dev.quorate.(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(
                        JavaClass.Predicates.resideInAnyPackage(CORE + "cluster", CORE + "plan"),
                        JavaClass.Predicates.belongToAnyOf(Cure.class))
                .check(CompiledClasses.everyone());
    }

    /// `PermitRulesTest` checks that nothing acts without one.
    @Test
    void a_permit_is_made_in_the_approval_package_only() {
        assertThat(CompiledClasses.core().contain(PERMIT))
                .as("%s exists", PERMIT)
                .isTrue();
        constructors()
                .that()
                .areDeclaredIn(PERMIT)
                .should()
                .notBePublic()
                .andShould()
                .notBeProtected()
                .check(CompiledClasses.core());
    }

    /// The channel is the incident's log. These two take their new text from an `Edit`, which loses no fact.
    @Test
    void a_posted_message_is_edited_in_two_places_only() {
        assertThat(CompiledClasses.everyone().stream()
                        .filter(type -> !type.isAssignableTo(ChatClient.class))
                        .filter(type -> type.getMethodCallsFromSelf().stream()
                                .anyMatch(call -> call.getName().equals("update")
                                        && call.getTargetOwner().isAssignableTo(ChatClient.class)))
                        .map(JavaClass::getSimpleName))
                .containsExactlyInAnyOrder("ChatCaller", "PostedPlanChecker");
    }

    /// A simulated host would inherit it, and no random test would reach the code that needs that reading.
    @Test
    void the_ports_of_hosts_have_no_default_method() {
        assertThat(HostPort.class.getMethods()).isNotEmpty().noneMatch(Method::isDefault);
    }

    @Test
    void a_rule_about_nothing_fails() {
        assertThatThrownBy(() -> CompiledClasses.classesOf(Tree.root().resolve("docs")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no compiled classes in docs");
    }

    private static String packageOf(JavaClass type) {
        String name = type.getPackageName();
        return name.startsWith(CORE) ? name.substring(CORE.length()).replaceFirst("\\..*", "") : name;
    }

    private static String[] packages(List<String> names) {
        return names.stream().map(inner -> CORE + inner + "..").toArray(String[]::new);
    }

    private static DescribedPredicate<JavaClass> compiledIn(JavaClasses module) {
        Set<String> names = module.stream().map(JavaClass::getName).collect(Collectors.toSet());
        return DescribedPredicate.describe(
                "are compiled in the same module",
                seen -> names.contains(seen.getBaseComponentType().getName()));
    }

    private static DescribedPredicate<JavaClass> residesInCore() {
        return JavaClass.Predicates.resideInAPackage(CORE + ".");
    }

    private static DescribedPredicate<JavaClass> isNotOurs() {
        return JavaClass.Predicates.resideOutsideOfPackage("dev.quorate..");
    }
}
