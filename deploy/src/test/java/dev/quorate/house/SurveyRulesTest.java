package dev.quorate.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import dev.quorate.core.assessment.backups.RestoreChoice;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.remedy.BotCommand;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Only the survey decides which copy of the data to go on with. A new name in a list here is a second decision.
@Tag("house")
final class SurveyRulesTest {
    private static final Set<String> SURVEY = Set.of("Survey", "CandidateLister", "RebuildCommands");

    /// The start gate and the checks of a run compare copies by themselves, so that a fault in the survey loses
    /// nothing.
    private static final Set<String> VETO =
            Set.of("ElectionSafety", "CopiedData", "UnstartedMember", "DataCheck", "VolumeCheck");

    /// The rankings that the survey takes as given, and what they are built from.
    private static final Set<String> INPUTS = Set.of(
            "Copy",
            "Copies",
            "ClusterIdComparison",
            "KeptCopies",
            "SplitBrain",
            "SnapshotCatalog",
            "SnapshotOrder",
            "SnapshotIndex");

    /// They read a fact from the furthest copy, such as the member list, or word a card, and choose no source.
    private static final Set<String> READERS = Set.of(
            "TrustedMemberList",
            "HistoryMark",
            "SourceReader",
            "StartQuotaCheck",
            "UnexplainedFaults",
            "SurvivingMember",
            "SnapshotRestorePlanner",
            "SplitBrainRecovery",
            "NewerCopyWarnings",
            "RebootstrappedCluster",
            "DatabaseRestorePlanner",
            "MajorityRestartPlanner",
            "ClusterWithoutQuorum",
            "ForceNewClusterPlanner",
            "ForceNewClusterRemarks",
            "RecoverCluster");

    private static final Set<String> ASK_THE_SURVEY = Set.of(
            "RebuildAdvice", "RecoverCluster", "MissingSourceQuestion", "UnstartedMemberDetector", "NewerCopyWarnings");

    /// They name the host that people have named, a side of a split, or a host whose data a plan would give up.
    private static final Set<String> NAME_A_GIVEN_HOST = Set.of(
            "OwnBackup",
            "BackupRecovery",
            "SplitClusterDetector",
            "SplitBrainRecovery",
            "SnapshotRestorePlanner",
            "DatabaseRestorePlanner");

    /// Finds the comparisons by their signatures, so that a new one, or a wrapper around one, is watched too.
    @Test
    void only_these_classes_compare_copies() {
        var copies = Set.of("Copy", "DataExtent", "SurvivingMember", "Candidate");
        var comparing = CompiledClasses.everyone().stream()
                .filter(type -> type.getCodeUnitAccessesFromSelf().stream()
                        .anyMatch(access ->
                                copies.contains(access.getTargetOwner().getSimpleName())
                                        && isComparison(access.getTarget())))
                .map(SurveyRulesTest::nameOf)
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(comparing)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Set.of("Survey", "CandidateLister", "ClusterIdRanking"), VETO, INPUTS, READERS)
                                .flatMap(Set::stream)
                                .toList());
    }

    private static boolean isComparison(CodeUnitAccessTarget method) {
        return method.getName().equals("furthestFirst")
                || (method.getRawReturnType().isEquivalentTo(boolean.class)
                        && method.getRawParameterTypes().contains(method.getOwner()));
    }

    /// A class that names a host to recover from has chosen it, even if it went by a bare revision or a list's order.
    @Test
    void only_these_classes_name_a_source() {
        assertThat(callersOf(RebuildCommands.class, "recover", "restore"))
                .containsExactlyInAnyOrderElementsOf(Stream.concat(ASK_THE_SURVEY.stream(), NAME_A_GIVEN_HOST.stream())
                        .toList());
        for (var name : ASK_THE_SURVEY) {
            var used = CompiledClasses.everyone().stream()
                    .filter(type -> nameOf(type).equals(name))
                    .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                    .map(use -> nameOf(use.getTargetClass()));
            assertThat(used).as(name).contains("Survey");
        }
    }

    /// The others are released shortcuts, or fetch and verify files ahead of need.
    @Test
    void only_the_survey_asks_which_restore_is_best() {
        assertThat(callersOf(RestoreChoice.class, "of")).containsExactly("Survey");
        assertThat(callersOf(SnapshotCatalog.class, "bestToRestore"))
                .containsExactly(
                        "DeletionLocator", "OffSiteVerifier", "RestoreChoice", "SnapshotCatalog", "SnapshotFetcher");
    }

    /// A growing lone member is its own way back.
    @Test
    void one_class_writes_the_command_of_a_recovery() {
        assertThat(callersOf(BotCommand.class, "recover")).containsExactly("GrowthPlanner", "RebuildCommands");
    }

    @Test
    void the_veto_does_not_use_the_survey() {
        var used = CompiledClasses.core().stream()
                .filter(type -> VETO.contains(nameOf(type))
                        || Set.of("StartSafety", "StartGate").contains(nameOf(type)))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .map(use -> nameOf(use.getTargetClass()));

        assertThat(used).contains("Copy").doesNotContainAnyElementsOf(SURVEY);
    }

    private static Set<String> callersOf(Class<?> owner, String... methods) {
        return CompiledClasses.everyone().stream()
                .filter(type -> type.getCodeUnitAccessesFromSelf().stream()
                        .anyMatch(access -> access.getTargetOwner().isEquivalentTo(owner)
                                && List.of(methods).contains(access.getName())))
                .map(SurveyRulesTest::nameOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String nameOf(JavaClass type) {
        return type.getEnclosingClass().map(SurveyRulesTest::nameOf).orElse(type.getSimpleName());
    }
}
