package dev.quorate.core.detect.start;

import dev.quorate.core.assessment.hosts.EtcdCommand;
import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.StartTrial;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Members that run, and would not come back from a restart. The process goes by what it read at its start; this goes
/// by what lies on the disk now.
public final class RestartRiskDetector implements Detector {
    private static final Code LACKS_FILE = new Code("restart-lacks-file", Layer.PROCESS, Severity.WARNING);
    private static final Code BAD_SETTING = new Code("restart-bad-setting", Layer.PROCESS, Severity.WARNING);
    private static final Code UNFIT_VERSION = new Code("restart-unfit-version", Layer.PROCESS, Severity.WARNING);
    private static final Code LACKS_DATA = new Code("restart-without-data", Layer.PROCESS, Severity.WARNING);
    private static final Code SMALL_QUOTA = new Code("restart-small-quota", Layer.PROCESS, Severity.WARNING);
    private static final Code UNUSABLE_CERTIFICATE = new Code("certificate-unusable", Layer.HOST, Severity.WARNING);
    public static final Code UNIT_NOT_RELOADED = new Code("unit-not-reloaded", Layer.PROCESS, Severity.NOTE);
    private static final Code OTHER_VERSION_INSTALLED =
            new Code("other-version-installed", Layer.PROCESS, Severity.NOTE);

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedHost.all(seen)
                .filter(ObservedHost::isMember)
                .flatMap(host -> detectBadKey(host)
                        .map(Stream::of)
                        .orElseGet(() -> host.unit().filter(_ -> host.isUp()).stream()
                                .flatMap(unit -> detectOnHost(host, unit))))
                .toList();
    }

    /// Of a member that cannot be reached, only the keys were tried.
    private static Optional<Finding> detectBadKey(ObservedHost host) {
        var at = host.address();
        return host.inspection()
                .flatMap(HostExam::nextStart)
                .filter(_ -> host.endpoints()
                        .allMatch(view -> view instanceof EndpointView.Silent || failsHandshakes(view, host)))
                .flatMap(preflight -> preflight.lacks().stream().findFirst())
                .map(lack -> UNUSABLE_CERTIFICATE
                        .on(at, "etcd on " + at + " accepts no new connections: " + lack.why() + ".")
                        .meaning("No data is harmed. Do not restart etcd: it would not come back.")
                        .curedBy(new Cure.ByHand(lack.cure())));
    }

    /// The bot may still get in, by resuming an earlier TLS session.
    private static boolean failsHandshakes(EndpointView view, ObservedHost host) {
        return host.seen()
                .exam()
                .of(view.endpoint())
                .filter(vitals -> vitals.clientPort().equals(new Contact.Failed(Contact.Failed.Cause.NO_CERTIFICATE)))
                .isPresent();
    }

    /// The first cause often brings on the later ones: a missing file of settings also hides the data directory.
    private static Stream<Finding> detectOnHost(ObservedHost host, UnitFacts unit) {
        var step = host.member().flatMap(member -> VersionStep.of(host.seen(), member, host.address()));
        var failing = step.filter(known -> !known.isAllowedDowngrade(unit))
                .flatMap(known -> checkVersion(host, known))
                .or(() -> new StartSettingsCheck(host, unit).findProblem().map(lack -> toFinding(host, lack)))
                .or(() -> host.inspection().flatMap(HostExam::nextStart).stream()
                        .flatMap(preflight -> preflight.lacks().stream())
                        .findFirst()
                        .map(lack -> toFinding(host, new StartSettingsCheck(host, unit).addSettingsFiles(lack))))
                .or(() -> checkDataDirectory(host, unit))
                .or(() -> checkQuota(host, unit));
        return Stream.concat(
                failing.or(() -> step.flatMap(known -> detectPendingUpgrade(host, known))).stream(),
                detectPendingReload(host, unit).stream());
    }

    private static Optional<Finding> checkQuota(ObservedHost host, UnitFacts unit) {
        var summary = "A restart of etcd on " + host.address() + " would stop all writes: ";
        return new StartQuotaCheck(host)
                .check(StartRequest.toRejoin(host.address(), host.seen()))
                .filter(_ -> !unit.masked())
                .map(lack -> SMALL_QUOTA
                        .on(host.address(), summary + lack.why() + ".")
                        .meaning("The member is still working. Do not restart it or reboot its host until this is"
                                + " fixed.")
                        .curedBy(new Cure.ByHand(lack.cure())));
    }

    private static Finding toFinding(ObservedHost host, StartTrial.Lack lack) {
        var code = switch (lack.kind()) {
            case FILE -> LACKS_FILE;
            case SETTING -> BAD_SETTING;
            case VERSION -> UNFIT_VERSION;
        };
        return restartRiskFinding(code, host, lack.why()).curedBy(new Cure.ByHand(lack.cure()));
    }

    private static Finding restartRiskFinding(Code code, ObservedHost host, String why) {
        var summary = "etcd on " + host.address() + " would not come back from a restart: " + why + ".";
        return code.on(host.address(), summary)
                .meaning("The member is still working. Do not restart it or reboot its host until this is fixed.");
    }

    private static Optional<Finding> checkVersion(ObservedHost host, VersionStep step) {
        var installed = "etcd " + step.to() + " is installed, and the cluster runs " + VersionStep.line(step.oldest());
        var again = "Install etcd " + step.from() + " on " + host.address() + " again.";
        return switch (step.kind()) {
            case NONE, NEWER_PATCH, OLDER_PATCH, NEXT_MINOR, BACK -> Optional.empty();
            case TOO_OLD ->
                Optional.of(restartRiskFinding(UNFIT_VERSION, host, installed)
                        .curedBy(new Cure.ByHand(again
                                + " A downgrade needs `etcdctl downgrade` first, and I do not perform downgrades.")));
            case TOO_NEW ->
                Optional.of(restartRiskFinding(UNFIT_VERSION, host, installed)
                        .curedBy(new Cure.ByHand(
                                again + " etcd is upgraded by one minor version at a time, on all members.")));
        };
    }

    private static Optional<Finding> detectPendingUpgrade(ObservedHost host, VersionStep step) {
        if (step.kind() == VersionStep.Kind.NONE) {
            return Optional.empty();
        }
        var summary = host.address() + " runs etcd " + step.from() + ", but " + step.to()
                + " is installed there and will run after the next restart.";
        return Optional.of(OTHER_VERSION_INSTALLED
                .on(host.address(), summary)
                .meaning("A crash or a reboot would also switch it to that version.")
                .curedBy(new Cure.Command(
                        "Once that version is installed on all hosts, restart one member at a time.",
                        BotCommand.RESTART_MEMBERS)));
    }

    private static Optional<Finding> detectPendingReload(ObservedHost host, UnitFacts unit) {
        if (!unit.needsReload() || unit.masked()) {
            return Optional.empty();
        }
        var at = host.address();
        var summary =
                "The files of " + unit.name() + " on " + at + " were changed, and systemd has not been reloaded since.";
        var cure = "On " + at + ", read the change. If it is right, reload systemd, which restarts nothing.";
        return Optional.of(UNIT_NOT_RELOADED
                .on(at, summary)
                .meaning("The next reload or boot applies the change. I cannot tell yet whether etcd starts with it.")
                .curedBy(new Cure.ByHand(cure, "systemctl cat " + unit.name(), "systemctl daemon-reload")));
    }

    /// A disk that is not mounted has a finding of its own.
    private static Optional<Finding> checkDataDirectory(ObservedHost host, UnitFacts unit) {
        var data = host.data()
                .filter(_ -> host.symptoms().absentMounts().isEmpty()
                        && !unit.masked()
                        && EtcdCommand.of(unit).isPresent())
                .orElse(null);
        var member = host.member().orElse(null);
        if (data == null || member == null || host.endpoints().count() > 1) {
            return Optional.empty();
        }
        if (data.wal().filter(log -> log.member().equals(member.id())).isEmpty()) {
            return Optional.of(
                    restartRiskFinding(LACKS_DATA, host, data.path() + " does not hold this member's write-ahead log")
                            .curedBy(new Cure.ByHand(
                                    "On " + host.address()
                                            + ", see which files etcd has open. Correct the mount above the data"
                                            + " directory, or "
                                            + host.settings()
                                                    .locate("data-dir")
                                                    .change("correct")
                                                    .toClause() + ". If the files were"
                                            + " deleted, save a snapshot and replace the member.",
                                    "ls -l /proc/$(pgrep -ox etcd)/fd")));
        }
        var strangers = host.view().facts().ownersBesides(host.etcdUser());
        if (host.etcdUser().matches("root|\\d+") || unit.container().isPresent() || strangers.isEmpty()) {
            return Optional.empty();
        }
        var why = "files in " + data.path() + " belong to " + Amounts.list(List.copyOf(strangers));
        return Optional.of(restartRiskFinding(LACKS_DATA, host, why)
                .curedBy(new Cure.ByHand(
                        "On " + host.address() + ", change their owner back to " + host.etcdUser() + ".",
                        "chown -hR " + ShellWords.quote(host.etcdUser()) + ": " + ShellWords.quote(data.path()))));
    }
}
