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
import dev.quorate.core.gate.ClusterPorts;
import dev.quorate.core.gate.keys.KeyRestorer;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.ContainerShell;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.KeyValueWriter;
import dev.quorate.core.port.VolumeScripts;
import dev.quorate.host.script.HostScript;
import dev.quorate.kubernetes.RepairAccess;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesReader;
import dev.quorate.kubernetes.api.KubernetesWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Follows the way from a vote to a host, and checks that there is no second one. Whoever adds a name to a list here
/// adds to what a reviewer must read, in docs/operating/security.md.
@Tag("house")
final class PermitRulesTest {
    private static final Set<String> ACTING_METHODS = Set.of("call", "execute", "executeAndObserve", "openKeyWriter");
    private static final Set<String> CHANGING_CODE =
            Set.of("HostActionRunner", "MutatingCalls", "GrpcKeyValueWriter", "PodActionRunner");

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

        // ManagedCluster only passes them on. The next test shows that it keeps none.
        assertThat(namesOf(holders)).containsExactly("ClusterPorts", "ManagedCluster");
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
    void only_the_restorer_sends_a_transaction_and_only_cluster_ports_starts_it() {
        assertThat(namesOf(originsOf(all, PermitRulesTest::changesKeys)))
                .containsExactly("KeyRestorer", "LeaderOnlyKeyWriter");
        assertThat(namesOf(originsOf(all, access -> calls(access, KeyRestorer.class, "execute"))))
                .containsExactly("ClusterPorts");
    }

    private static boolean changesKeys(JavaAccess<?> access) {
        return calls(access, KeyValueWriter.class, "commit");
    }

    @Test
    void only_votes_orders_and_owed_stops_take_a_permit_from_a_decision() {
        assertThat(namesOf(originsOf(all, PermitRulesTest::takesPermit)))
                .containsExactly("Permitted", "ReturnedHostStopper", "RunControlHandler", "RunResumer", "VoteHandler");
    }

    @Test
    void in_the_adapters_only_the_methods_that_act_reach_the_code_that_changes() {
        var callers = accesses(all)
                .filter(PermitRulesTest::reachesChangingCode)
                .map(access -> access.getOriginOwner().getSimpleName() + "."
                        + access.getOrigin().getName());

        assertThat(callers.distinct())
                .containsExactlyInAnyOrder(
                        "ContainerVolumeScripts.change",
                        "SshHosts.execute",
                        "SshHosts.executeAndObserve",
                        "PodHosts.execute",
                        "PodHosts.executeAndObserve",
                        "GrpcEtcd.<init>",
                        "GrpcEtcd.call",
                        "GrpcEtcd.openKeyWriter",
                        "GrpcEtcd.save");
    }

    @Test
    void only_the_runner_of_pod_actions_changes_a_pod_or_its_volume() {
        assertThat(namesOf(originsOf(all, PermitRulesTest::changesObject))).containsExactly("PodChanger");
        assertThat(namesOf(originsOf(all, PermitRulesTest::changesVolume))).containsExactly("PodActionRunner");
        assertThat(namesOf(originsOf(
                        all,
                        access -> access.getTargetOwner().getSimpleName().equals("PodChanger")
                                && access.getName().equals("change"))))
                .containsExactly("PodActionRunner");
    }

    @Test
    void a_shell_in_a_pod_is_opened_in_two_places_and_runs_only_the_known_scripts() {
        assertThat(namesOf(originsOf(all, PermitRulesTest::opensShell)))
                .containsExactly("PodActionRunner", "PodInspector");
        assertThat(namesOf(originsOf(all, PermitRulesTest::runsCommand))).containsExactly("ContainerScriptRunner");
    }

    @Test
    void code_that_reads_pods_has_no_writer_no_shell_and_no_script_that_changes() {
        // ContainerReader is part of PodInspector, and KubernetesConnection makes the RepairAccess.
        assertThat(namesOf(usersOfPodTools(all)))
                .containsExactly(
                        "ContainerReader",
                        "ContainerScriptRunner",
                        "ContainerVolumeScripts",
                        "KubernetesConnection",
                        "PodActionRunner",
                        "PodChanger",
                        "PodInspector",
                        "RepairAccess");
        var members = all.stream()
                .filter(type -> type.getName().startsWith("dev.quorate.kubernetes.PodInspector"))
                .flatMap(type -> type.getMembers().stream())
                .filter(member -> !member.getModifiers().contains(JavaModifier.PRIVATE));
        assertThat(members)
                .isNotEmpty()
                .noneMatch(member -> member.getAllInvolvedRawTypes().stream().anyMatch(PermitRulesTest::isPodTool));
    }

    @Test
    void a_command_in_a_pod_is_found_behind_a_cast_or_a_method_reference_and_so_is_a_shell_that_is_only_kept() {
        var planted = new ClassFileImporter()
                .importClasses(CastingToWriter.class, Running.class, SettingAside.class, Keeping.class);

        assertThat(namesOf(originsOf(planted, PermitRulesTest::opensShell))).containsExactly("CastingToWriter");
        assertThat(namesOf(originsOf(planted, PermitRulesTest::changesObject))).containsExactly("CastingToWriter");
        assertThat(namesOf(originsOf(planted, PermitRulesTest::runsCommand))).containsExactly("Running");
        assertThat(namesOf(originsOf(planted, PermitRulesTest::changesVolume))).containsExactly("SettingAside");
        assertThat(namesOf(usersOfPodTools(planted)))
                .containsExactly("CastingToWriter", "Keeping", "Running", "SettingAside");
    }

    private static boolean changesObject(JavaAccess<?> access) {
        return calls(access, KubernetesWriter.class, "patch") || calls(access, KubernetesWriter.class, "delete");
    }

    private static boolean changesVolume(JavaAccess<?> access) {
        return calls(access, VolumeScripts.class, "change");
    }

    private static boolean opensShell(JavaAccess<?> access) {
        return calls(access, KubernetesWriter.class, "shell");
    }

    private static boolean runsCommand(JavaAccess<?> access) {
        return calls(access, ContainerShell.class, "run");
    }

    private static boolean calls(JavaAccess<?> access, Class<?> port, String method) {
        return access.getName().equals(method)
                && access.getTargetOwner().isAssignableTo(port)
                && !isTransport(access.getOriginOwner());
    }

    /// Who keeps, takes or uses one of the interfaces with which a pod can be changed.
    private static Stream<JavaClass> usersOfPodTools(JavaClasses classes) {
        return classes.stream()
                .filter(type -> !isTransport(type) && !type.getPackageName().equals(HostPort.class.getPackageName()))
                .filter(type -> Stream.concat(
                                type.getMembers().stream().flatMap(member -> member.getAllInvolvedRawTypes().stream()),
                                type.getCodeUnitAccessesFromSelf().stream()
                                        .flatMap(access -> Stream.concat(
                                                Stream.of(
                                                        access.getTargetOwner(),
                                                        access.getTarget().getRawReturnType()),
                                                access.getTarget().getRawParameterTypes().stream())))
                        .anyMatch(PermitRulesTest::isPodTool));
    }

    private static boolean isPodTool(JavaClass type) {
        return Stream.of(KubernetesWriter.class, ContainerShell.class, VolumeScripts.class)
                .anyMatch(type::isEquivalentTo);
    }

    private static boolean isTransport(JavaClass type) {
        return type.getPackageName().startsWith(KubernetesWriter.class.getPackageName());
    }

    @Test
    void only_the_runner_of_actions_and_its_two_builders_name_a_script_that_changes_a_host() {
        // ScriptCommand joins the two fragments to an action.
        assertThat(namesOf(originsOf(all, PermitRulesTest::namesChangingScript)))
                .containsExactly(
                        "CertificateScript", "HostActionRunner", "HostScript", "ScriptCommand", "WalCommitBuilder");
    }

    @Test
    void the_list_for_reviewers_has_every_class_that_these_rules_trust() {
        var names = readListForReviewers().stream()
                .flatMap(row -> namesIn(row).stream())
                .toList();
        var callers = Stream.<Predicate<JavaAccess<?>>>of(
                        PermitRulesTest::acts,
                        PermitRulesTest::takesPermit,
                        PermitRulesTest::reachesChangingCode,
                        PermitRulesTest::namesChangingScript)
                .flatMap(rule -> originsOf(all, rule));
        var others = all.stream().filter(type -> isTransport(type) || CHANGING_CODE.contains(type.getSimpleName()));

        var files = Stream.of(callers, usersOfPodTools(all), others)
                .flatMap(types -> types)
                .map(type -> Path.of(type.getName().replaceFirst("\\$.*", "").replace('.', '/') + ".java"));
        assertThat(files.distinct().filter(file -> !isListed(file, names))).isEmpty();
    }

    @Test
    void the_list_for_reviewers_has_the_right_sizes() throws IOException {
        var rows = readListForReviewers();
        var files = new ArrayList<Path>();
        for (var module : Tree.modulesWithMainCode()) {
            try (var found = Files.walk(module.resolve("src/main"))) {
                found.filter(Files::isRegularFile).forEach(files::add);
            }
        }

        assertThat(rows).isNotEmpty().allSatisfy(row -> {
            var lines = files.stream()
                    .filter(file -> isListed(file, namesIn(row)))
                    .mapToLong(file -> Tree.text(file).lines().count())
                    .sum();
            assertThat(lines)
                    .as(row.group(1))
                    .isCloseTo(Long.parseLong(row.group(2).replace(",", "")), withPercentage(15));
        });
    }

    private static List<MatchResult> readListForReviewers() {
        return Pattern.compile("(?m)^\\| [^|]+\\? \\| (`.+`) \\| ([0-9,]+) \\|$")
                .matcher(Tree.text(Tree.root().resolve("docs/operating/security.md")))
                .results()
                .toList();
    }

    private static List<String> namesIn(MatchResult row) {
        return List.of(row.group(1).replace("`", "").split(", ", -1));
    }

    private static boolean isListed(Path file, List<String> names) {
        return names.stream()
                .anyMatch(name -> file.endsWith(name) || file.resolveSibling("").endsWith(name));
    }

    private static Set<String> callersOfActingMethods(JavaClasses classes) {
        return namesOf(originsOf(classes, PermitRulesTest::acts));
    }

    /// A port that wraps another one may pass an action on, but only from a method that acts.
    private static boolean acts(JavaAccess<?> access) {
        return isActingPort(access.getTargetOwner()) && ACTING_METHODS.contains(access.getName()) && !passesOn(access);
    }

    private static boolean takesPermit(JavaAccess<?> access) {
        return access.getTargetOwner().isEquivalentTo(ApprovalDecision.Permitted.class)
                && access.getName().equals("permit");
    }

    private static boolean reachesChangingCode(JavaAccess<?> access) {
        var target = access.getTargetOwner();
        return CHANGING_CODE.contains(target.getSimpleName())
                && !access.getOriginOwner().getName().startsWith(target.getName());
    }

    private static boolean namesChangingScript(JavaAccess<?> access) {
        return access.getTargetOwner().isEquivalentTo(HostScript.class)
                && Stream.of(HostScript.values())
                        .anyMatch(
                                script -> script.changesHost() && script.name().equals(access.getName()));
    }

    /// A simulated etcd and etcd 2 treat a snapshot as a call.
    private static boolean passesOn(JavaAccess<?> access) {
        var method = access.getOrigin().getName();
        return isActingPort(access.getOriginOwner()) && (ACTING_METHODS.contains(method) || method.equals("save"));
    }

    private static boolean isActingPort(JavaClass type) {
        return type.isAssignableTo(EtcdPort.class) || type.isAssignableTo(HostPort.class);
    }

    private static Stream<JavaClass> originsOf(JavaClasses classes, Predicate<JavaAccess<?>> isWanted) {
        return accesses(classes).filter(isWanted).map(JavaAccess::getOriginOwner);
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

    record CastingToWriter(KubernetesReader api) {
        Object open() {
            return ((KubernetesWriter) api).shell("store", "etcd-0", "etcd");
        }

        void delete() throws KubernetesException {
            ((KubernetesWriter) api).delete("/", "", false, false, Duration.ZERO);
        }
    }

    record Running(ContainerShell shell) {
        @SuppressWarnings("UnnecessaryMethodReference")
        ContainerShell observe() {
            return shell::run;
        }
    }

    record SettingAside(RepairAccess access) {
        Object observe(ContainerShell shell, Action.SetAside action) {
            return access.scripts().change(shell, action, Duration.ZERO);
        }
    }

    record Keeping(Optional<ContainerShell> shell) {}

    interface Reading extends HostPort {
        default Object read(Action.OnHost action) {
            return execute(action, Duration.ZERO);
        }
    }
}
