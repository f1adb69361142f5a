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
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that dependencies point inward only.
@Tag("house")
final class DoorsTest {
    private static final String CORE = "dev.quorate.core.";

    private static final String PERMIT = CORE + "approval.Permit";

    /// Maven then builds it without the detectors and the wording, so a reviewer need not read those.
    @Test
    void the_gate_uses_only_the_model() {
        assertThat(modulesNamedBy("model")).isEmpty();
        assertThat(modulesNamedBy("gate")).containsOnly("core-model");
        assertThat(CompiledClasses.classesOf(Tree.root().resolve("bot-core/gate")))
                .extracting(JavaClass::getSimpleName)
                .contains("Permit", "ApprovalDecision", "ClusterPorts", "KeyRestorer");
    }

    @Test
    void what_describes_a_cluster_does_not_use_what_judges_it() {
        noClasses()
                .that()
                .resideInAPackage(CORE + "cluster..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(CORE + "assessment..", CORE + "fingerprint..", CORE + "plan..")
                .check(CompiledClasses.core());
    }

    /// Otherwise another module could reach what is package-private, such as the constructor of a permit.
    @Test
    void each_package_is_in_one_module() {
        assertThat(Tree.modulesWithMainCode().stream()
                        .flatMap(module -> CompiledClasses.classesOf(module).stream()
                                .map(JavaClass::getPackageName)
                                .distinct()))
                .doesNotHaveDuplicates();
    }

    @Test
    void a_runbook_sees_only_the_model_and_the_diagnosis_and_no_port() {
        assertThat(Pom.of(Tree.root().resolve("runbooks")).dependencies())
                .filteredOn(dependency -> dependency.group().equals("dev.quorate")
                        && dependency.scope().equals("compile"))
                .extracting(Pom.Dependency::artifact)
                .containsExactly("core-diagnosis");
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(CORE + "port..", "org.slf4j..")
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
    void a_module_other_than_deploy_names_no_module_of_ours_but_the_core_and_for_its_tests_the_contract() {
        for (Path module : Tree.modules()) {
            if (!module.endsWith("deploy")) {
                assertThat(Pom.of(module).dependencies())
                        .filteredOn(dependency -> dependency.group().equals("dev.quorate"))
                        .as("modules named in the POM of %s", Tree.root().relativize(module))
                        .allMatch(dependency -> dependency.artifact().startsWith("core-")
                                || dependency.equals(new Pom.Dependency("dev.quorate", "contract", "test")));
            }
        }
    }

    @Test
    void packages_form_no_cycle() {
        slices().matching("dev.quorate.(**)").should().beFreeOfCycles().check(CompiledClasses.everyone());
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

    private static List<String> modulesNamedBy(String coreModule) {
        return Pom.of(Tree.root().resolve("bot-core").resolve(coreModule)).dependencies().stream()
                .filter(dependency -> dependency.group().equals("dev.quorate"))
                .map(Pom.Dependency::artifact)
                .toList();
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
