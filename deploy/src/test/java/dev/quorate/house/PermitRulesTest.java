package dev.quorate.house;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.Permit;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.VolumeScripts;
import dev.quorate.core.runner.ClusterPorts;
import dev.quorate.host.script.HostScript;
import dev.quorate.kubernetes.api.KubernetesWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Follows the way from a vote to a host, and checks that there is no second one. Whoever adds a name to a list here
/// adds to what a reviewer must read, in docs/operating/security.md.
@Tag("house")
final class PermitRulesTest {
    private static final Set<String> ACTING_METHODS = Set.of("call", "execute", "executeAndObserve");

    private final JavaClasses all = CompiledClasses.everyone();

    @Test
    void only_cluster_ports_calls_a_method_that_acts() {
        assertThat(callersOfActingMethods(all)).containsExactly("ClusterPorts");
    }

    @Test
    void an_action_in_a_question_is_found_behind_a_cast_or_a_method_reference_and_in_a_port_s_own_reading() {
        var planted =
                new ClassFileImporter().importClasses(Casting.class, Referring.class, Reading.class, HostPort.class);

        assertThat(callersOfActingMethods(planted)).containsExactly("Casting", "Reading", "Referring");
    }

    @Test
    void cluster_ports_acts_only_with_a_permit_and_hands_out_no_port() {
        var visible = all.get(ClusterPorts.class).getMethods().stream()
                .filter(method -> !method.getModifiers().contains(JavaModifier.PRIVATE))
                .toList();

        assertThat(visible).noneMatch(method -> isActingPort(method.getRawReturnType()));
        assertThat(visible)
                .filteredOn(method -> !method.getName().equals("reader"))
                .isNotEmpty()
                .allMatch(method -> method.getRawParameterTypes().getFirst().isEquivalentTo(Permit.class));
        assertThat(all.get(ClusterPorts.class).getFields())
                .allMatch(field -> field.getModifiers().contains(JavaModifier.PRIVATE));
    }

    @Test
    void in_the_core_only_cluster_ports_knows_a_port_that_acts() {
        var holders = CompiledClasses.core().stream()
                .filter(type -> !isActingPort(type))
                .filter(type -> type.getDirectDependenciesFromSelf().stream()
                        .anyMatch(use -> isActingPort(use.getTargetClass())))
                .filter(type -> !type.getEnclosingClass()
                        .filter(PermitRulesTest::isActingPort)
                        .isPresent());

        assertThat(namesOf(holders)).containsExactly("ClusterPorts");
    }

    @Test
    void outside_the_core_only_the_wiring_keeps_such_a_port() {
        var holders = all.stream()
                .filter(type -> !isActingPort(type))
                .filter(type -> type.getFields().stream()
                        .anyMatch(field ->
                                field.getAllInvolvedRawTypes().stream().anyMatch(PermitRulesTest::isActingPort)));

        // KubernetesConnection keeps the pods, to ask them about port-forwards, and RehearsalBot its simulated cluster.
        assertThat(namesOf(holders))
                .containsExactly("ClusterPorts", "KubernetesConnection", "OpenPorts", "RehearsalBot");
    }

    @Test
    void only_votes_and_orders_take_a_permit_from_a_decision() {
        assertThat(originsOf(
                        all,
                        access -> access.getTargetOwner().isEquivalentTo(ApprovalDecision.Permitted.class)
                                && access.getName().equals("permit")))
                .containsExactly("Permitted", "RunControlHandler", "RunResumer", "VoteHandler");
    }

    @Test
    void in_the_adapters_only_the_methods_that_act_reach_the_code_that_changes() {
        var changing = Set.of("HostActionRunner", "MutatingCalls", "PodActionRunner");
        var callers = accesses(all)
                .filter(access -> changing.contains(access.getTargetOwner().getSimpleName()))
                .filter(access -> !access.getOriginOwner()
                        .getName()
                        .startsWith(access.getTargetOwner().getName()))
                .map(access -> access.getOriginOwner().getSimpleName() + "."
                        + access.getOrigin().getName());

        assertThat(callers.distinct())
                .containsExactlyInAnyOrder(
                        "ContainerVolumeScripts.setAside",
                        "SshHosts.execute",
                        "SshHosts.executeAndObserve",
                        "PodHosts.execute",
                        "PodHosts.executeAndObserve",
                        "GrpcEtcd.<init>",
                        "GrpcEtcd.call",
                        "GrpcEtcd.save");
    }

    @Test
    void only_the_runner_of_pod_actions_changes_a_pod_or_its_volume() {
        assertThat(callersOf(KubernetesWriter.class, "patch", "delete")).containsExactly("PodChanger");
        assertThat(callersOf(VolumeScripts.class, "setAside")).containsExactly("PodActionRunner");
        assertThat(originsOf(
                        all,
                        access -> access.getTargetOwner().getSimpleName().equals("PodChanger")
                                && access.getName().equals("change")))
                .containsExactly("PodActionRunner");
    }

    private Set<String> callersOf(Class<?> port, String... methods) {
        return originsOf(
                all,
                access -> access.getTargetOwner().isAssignableTo(port)
                        && List.of(methods).contains(access.getName()));
    }

    @Test
    void only_the_runner_of_actions_and_its_two_builders_name_a_script_that_changes_a_host() {
        var changing = Stream.of(HostScript.values())
                .filter(HostScript::changesHost)
                .map(HostScript::name)
                .toList();

        // ScriptCommand joins the two fragments to an action.
        assertThat(originsOf(
                        all,
                        access -> access.getTargetOwner().isEquivalentTo(HostScript.class)
                                && changing.contains(access.getName())))
                .containsExactly(
                        "CertificateScript", "HostActionRunner", "HostScript", "ScriptCommand", "WalCommitBuilder");
    }

    @Test
    void the_list_for_reviewers_has_the_right_sizes() throws IOException {
        var rows = Pattern.compile("(?m)^\\| [^|]+\\? \\| (`.+`) \\| ([0-9,]+) \\|$")
                .matcher(Tree.text(Tree.root().resolve("docs/operating/security.md")))
                .results()
                .toList();
        var files = new ArrayList<Path>();
        for (var module : Tree.modulesWithMainCode()) {
            try (var found = Files.walk(module.resolve("src/main"))) {
                found.filter(Files::isRegularFile).forEach(files::add);
            }
        }

        assertThat(rows).isNotEmpty().allSatisfy(row -> {
            var names = List.of(row.group(1).replace("`", "").split(", ", -1));
            var lines = files.stream()
                    .filter(file -> names.stream()
                            .anyMatch(name -> file.endsWith(name)
                                    || file.resolveSibling("").endsWith(name)))
                    .mapToLong(file -> Tree.text(file).lines().count())
                    .sum();
            assertThat(lines)
                    .as(row.group(1))
                    .isCloseTo(Long.parseLong(row.group(2).replace(",", "")), withPercentage(15));
        });
    }

    /// A port that wraps another one may pass an action on, but only from a method that acts.
    private static Set<String> callersOfActingMethods(JavaClasses classes) {
        return originsOf(
                classes,
                access -> isActingPort(access.getTargetOwner())
                        && ACTING_METHODS.contains(access.getName())
                        && !passesOn(access));
    }

    /// A simulated etcd and etcd 2 treat a snapshot as a call.
    private static boolean passesOn(JavaAccess<?> access) {
        var method = access.getOrigin().getName();
        return isActingPort(access.getOriginOwner()) && (ACTING_METHODS.contains(method) || method.equals("save"));
    }

    private static boolean isActingPort(JavaClass type) {
        return type.isAssignableTo(EtcdPort.class) || type.isAssignableTo(HostPort.class);
    }

    private static Set<String> originsOf(JavaClasses classes, Predicate<JavaAccess<?>> isWanted) {
        return namesOf(accesses(classes).filter(isWanted).map(JavaAccess::getOriginOwner));
    }

    private static Stream<JavaAccess<?>> accesses(JavaClasses classes) {
        return classes.stream().flatMap(type -> type.getAccessesFromSelf().stream());
    }

    private static Set<String> namesOf(Stream<JavaClass> types) {
        return types.map(JavaClass::getSimpleName).collect(Collectors.toCollection(TreeSet::new));
    }

    record Casting(ClusterReader cluster) {
        Object answer(Action.OnHost action) {
            return ((HostPort) cluster.hosts()).execute(action, Duration.ZERO);
        }
    }

    record Referring(HostPort hosts) {
        BiFunction<Action.OnHost, Duration, Object> answer() {
            return hosts::execute;
        }
    }

    interface Reading extends HostPort {
        default Object read(Action.OnHost action) {
            return execute(action, Duration.ZERO);
        }
    }
}
