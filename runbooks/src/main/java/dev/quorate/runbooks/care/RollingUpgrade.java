package dev.quorate.runbooks.care;

import dev.quorate.core.assessment.hosts.EtcdCommand;
import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.assessment.hosts.VersionStep.Kind;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.versions.DroppedFlags;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.facts.SettingEdit;
import dev.quorate.core.detect.start.StartGate;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.settings.RenamedFlag;
import dev.quorate.runbooks.guards.VersionHazards;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What these restarts, in this order, do to the cluster's version, and what the approver must know about that.
record RollingUpgrade(PlanContext now, List<MemberRestart> restarts) {
    /// From these releases on, a cluster with authentication demands a login for the member list and for leases.
    private static final List<Version> STRICT_AUTH_SINCE =
            List.of(new Version(3, 4, 42), new Version(3, 5, 28), new Version(3, 6, 9));

    private Stream<VersionStep> versionSteps() {
        return restarts.stream().flatMap(restart -> restart.versionChange().stream());
    }

    private List<VersionStep> versionChanges() {
        return versionSteps()
                .filter(step -> step.kind() != Kind.NONE)
                .distinct()
                .toList();
    }

    private Optional<VersionStep> findMinorUpgrade() {
        return versionSteps()
                .filter(step -> step.kind() == Kind.NEXT_MINOR)
                .min(Comparator.comparing(VersionStep::from));
    }

    /// The end of the plan's title.
    String titleSuffix() {
        var targets = versionChanges().stream()
                .map(VersionStep::to)
                .distinct()
                .sorted()
                .map(Version::toString)
                .toList();
        var isUp = versionChanges().stream().allMatch(step -> step.to().compareTo(step.from()) > 0);
        return targets.isEmpty()
                ? ""
                : (isUp ? " and upgrade to etcd " : " with etcd ") + String.join(" and ", targets);
    }

    boolean changesMinor() {
        return findMinorUpgrade().isPresent();
    }

    /// Whether no member runs the old minor version after this restart.
    boolean isFinalRestart(MemberRestart restart) {
        return findFinalRestart().equals(Optional.of(restart));
    }

    private Optional<MemberRestart> findFinalRestart() {
        var restarted = new HashSet<Address>();
        for (var restart : restarts) {
            var host = restart.place().address();
            var start = StartRequest.toRejoin(host, now.seen()).withRestarted(restarted);
            if (restart.versionChange().isPresent()
                    && StartGate.judgeForPlanning(start, now.seen()) instanceof StartVerdict.Final) {
                return Optional.of(restart);
            }
            restarted.add(host);
        }
        return Optional.empty();
    }

    /// A restart of all members must not end with two minor versions.
    Optional<Refusal> refuseMixedVersions(RefusalFactory refusals) {
        var lines = versionSteps()
                .map(step -> VersionStep.line(step.to()))
                .distinct()
                .count();
        if (lines < 2 && (findMinorUpgrade().isEmpty() || versionSteps().count() == restarts.size())) {
            return Optional.empty();
        }
        var installed = restarts.stream()
                .map(one -> one.place().address() + " has "
                        + one.versionChange().map(step -> step.to().toString()).orElse("a version that I cannot read"))
                .sorted()
                .collect(Collectors.joining(", "));
        return Optional.of(refusals.refuse(
                RefusalCode.UNSUPPORTED_VERSION,
                "The hosts have different minor versions of etcd installed: " + installed + ".",
                Remedy.beforeAskingAgain("Install the same minor version on all hosts, but do not restart etcd.")));
    }

    /// Refuses restarts that meet a known bug or lose a setting, where another release or an edit avoids that.
    Optional<Refusal> refuseHazard(RefusalFactory refusals) {
        return versionSteps()
                .flatMap(step -> refuseBuggyRelease(step, refusals).stream())
                .findFirst()
                .or(() -> restarts.stream()
                        .flatMap(restart -> refuseRenamedSettings(restart, refusals).stream())
                        .findFirst());
    }

    /// A rollback is never refused. Nor is a restart without an upgrade during an alarm, which it may be the cure for.
    private Optional<Refusal> refuseBuggyRelease(VersionStep step, RefusalFactory refusals) {
        return switch (step.kind()) {
            case NEXT_MINOR ->
                refuseBugs(step.from(), VersionEffect.ofLeaving(step.from()), refusals)
                        .or(() -> refuseBugs(step.to(), VersionEffect.ofInstalling(step.from(), step.to()), refusals));
            case NEWER_PATCH -> refuseBugs(step.to(), VersionEffect.ofInstalling(step.from(), step.to()), refusals);
            case NONE ->
                VersionEffect.RESTART_PANICS.in(step.to())
                                && now.health().alarms().isEmpty()
                        ? refuseBugs(step.to(), List.of(VersionEffect.RESTART_PANICS), refusals)
                        : Optional.empty();
            case OLDER_PATCH, BACK, TOO_OLD, TOO_NEW -> Optional.empty();
        };
    }

    /// Names the bug that was fixed last, so that one installation is enough.
    private static Optional<Refusal> refuseBugs(Version version, List<VersionEffect> bugs, RefusalFactory refusals) {
        return bugs.stream()
                .max(Comparator.comparing(bug -> bug.next(version).orElseThrow()))
                .map(bug -> refusals.refuse(
                        RefusalCode.UNSUPPORTED_VERSION,
                        bug.describeIn(version),
                        Remedy.beforeAskingAgain(
                                "First install etcd " + bug.next(version).orElseThrow()
                                        + " or a later " + VersionStep.line(version)
                                        + " on every host that runs or would start "
                                        + version + ", one host at a time.")));
    }

    private Optional<Refusal> refuseRenamedSettings(MemberRestart restart, RefusalFactory refusals) {
        var host = restart.place().address();
        var settings = HostSettings.of(host, now.seen());
        return restart.place()
                .host()
                .unit()
                .flatMap(unit -> listIgnoredSettings(restart).stream()
                        .flatMap(name -> RenamedFlag.of(name).stream())
                        .map(flag -> settings.locate(flag.name()).edit(flag.adviseReplacement(unit)))
                        .reduce(SettingEdit::and)
                        .map(edit -> refusals.refuse(
                                RefusalCode.HOST_NOT_READY,
                                "The etcd that is installed on " + host
                                        + " knows a setting only by its new name, and would silently ignore the old"
                                        + " one.",
                                Remedy.of(edit.toCure(host)).thenAskAgain())));
    }

    Remarks remarks() {
        var remarks = new LinkedHashSet<Remark>();
        versionChanges().forEach(step -> remarks.add(describeChange(step)));
        findMinorUpgrade().ifPresent(step -> {
            remarks.add(describeRollback(step));
            remarks.addAll(describePitfalls(step));
            restarts.forEach(restart -> warnOfIgnoredSettings(restart).ifPresent(remarks::add));
        });
        versionChanges().stream()
                .filter(step -> hasStrictAuth(step.to()) && !hasStrictAuth(step.from()))
                .findFirst()
                .ifPresent(step -> remarks.add(Remark.of(
                        now.seen().lineage().clients().hasPatroni() ? Remark.Kind.PATRONI : Remark.Kind.NOTE,
                        "If authentication is on, etcd " + step.to()
                                + " requires a login to list the members and to renew leases."
                                + " Patroni supports that from version 4.1.1.")));
        versionSteps()
                .flatMap(step -> VersionEffect.ofInstalling(step.from(), step.to()).stream()
                        .map(row -> VersionHazards.warn(row, step.to())))
                .forEach(remarks::add);
        return new Remarks(List.copyOf(remarks));
    }

    private Remark describeChange(VersionStep step) {
        var hosts = restarts.stream()
                .filter(one -> one.versionChange().equals(Optional.of(step)))
                .map(one -> one.place().address().value())
                .sorted()
                .collect(Collectors.joining(", "));
        var isOlder = step.to().compareTo(step.from()) < 0;
        var words = (isOlder ? "The older etcd " : "etcd ") + step.to() + " is installed on " + hosts + ". The restart "
                + (isOlder ? "downgrades" : "upgrades") + " from " + step.from() + "."
                + (step.kind() == Kind.NEWER_PATCH
                        ? " To roll back, install " + step.from() + " again and restart."
                        : "");
        return Remark.of(isOlder ? Remark.Kind.WARNING : Remark.Kind.NOTE, words);
    }

    private Remark describeRollback(VersionStep step) {
        var line = VersionStep.line(step.to());
        var before = "install " + step.from() + " again and restart";
        return findFinalRestart()
                .map(last -> Remark.warning("The upgrade becomes final with the restart of "
                        + last.place().address()
                        + ", the last member to be upgraded. Until I stop that member, you can roll back:"
                        + " say `abort`, " + before
                        + ". `abort` alone does not change the version. After that restart, a rollback needs "
                        + (step.to().isAtLeast(3, 6, 0) ? "`etcdctl downgrade` or " : "")
                        + "a restore of this plan's snapshot."))
                .orElseGet(() -> Remark.note("The upgrade becomes final when the last member starts with " + line
                        + ". To roll back before then, " + before + "."));
    }

    private static List<Remark> describePitfalls(VersionStep step) {
        var line = VersionStep.line(step.to());
        var traps = new ArrayList<Remark>();
        switch (line) {
            case "3.5" ->
                traps.add(Remark.note("etcd 3.5 logs in JSON. Alerts that match its old log lines stop working."));
            case "3.6" ->
                traps.add(Remark.warning(
                        "etcd 3.6 has no v2 API. Clients that use it fail, such as Patroni with `etcd:` in place"
                                + " of `etcd3:`."));
            default -> {}
        }
        if (DroppedFlags.by(step.to().major(), step.to().minor()).isEmpty()) {
            traps.add(
                    Remark.warning("I do not know what changes with etcd " + line + ". Read its upgrade guide first."));
        }
        return traps;
    }

    /// These have no successor, or the plan would have been refused.
    private static Optional<Remark> warnOfIgnoredSettings(MemberRestart restart) {
        var names = listIgnoredSettings(restart);
        return restart.versionChange()
                .filter(_ -> !names.isEmpty())
                .map(step -> Remark.warning("etcd " + step.to() + " ignores these settings on "
                        + restart.place().address() + ": " + String.join(", ", names) + "."));
    }

    /// The next minor version starts with such a setting, and no longer does what it says.
    private static List<String> listIgnoredSettings(MemberRestart restart) {
        var step = restart.versionChange().orElse(null);
        var unit = restart.place().host().unit().orElse(null);
        if (step == null || unit == null || step.kind() != Kind.NEXT_MINOR) {
            return List.of();
        }
        return Stream.concat(
                        EtcdCommand.of(unit).stream().flatMap(command -> command.variables().keySet().stream()),
                        unit.configFile().stream().flatMap(file -> file.settings().keySet().stream()))
                .filter(name -> name.matches("[a-z0-9-]+")
                        && DroppedFlags.of(name, step.to()).isPresent())
                .toList();
    }

    private static boolean hasStrictAuth(Version version) {
        return version.isAtLeast(3, 7, 0)
                || STRICT_AUTH_SINCE.stream()
                        .anyMatch(first -> first.sameMinor(version) && version.compareTo(first) >= 0);
    }
}
