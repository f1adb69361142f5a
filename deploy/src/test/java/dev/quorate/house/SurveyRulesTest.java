package dev.quorate.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.KeptCopies;
import dev.quorate.core.cluster.RestoreChoice;
import dev.quorate.core.cluster.SnapshotCatalog;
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
            "DataExtent",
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
            "NewerCopyWarnings");

    @Test
    void only_these_classes_compare_copies() {
        assertThat(callersOf(Copy.class, "isAheadOf", "mayBeAheadOf", "furthestFirst"))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Set.of("Survey", "CandidateLister"), VETO, INPUTS, READERS)
                                .flatMap(Set::stream)
                                .toList());
    }

    /// The others are released shortcuts, or fetch and verify files ahead of need.
    @Test
    void only_the_survey_asks_which_restore_is_best() {
        assertThat(callersOf(RestoreChoice.class, "of")).containsExactly("LatestRestoreGuard", "Survey");
        assertThat(callersOf(KeptCopies.class, "restoresAheadOf", "snapshotsAheadOf", "snapshotsBeyond"))
                .containsExactly("KeptCopies");
        assertThat(callersOf(SnapshotCatalog.class, "bestToRestore"))
                .containsExactly(
                        "ClusterState", "DeletionLocator", "OffSiteVerifier", "RestoreChoice", "SnapshotFetcher");
    }

    /// `Copies` does in a deprecated method, and a growing lone member is its own way back.
    @Test
    void one_class_writes_the_command_of_a_recovery() {
        assertThat(callersOf(BotCommand.class, "recover"))
                .containsExactly("Copies", "GrowthPlanner", "RebuildCommands");
        assertThat(callersOf(Copies.class, "rescueCommand", "rescueRemedy")).containsExactly("Copies");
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
