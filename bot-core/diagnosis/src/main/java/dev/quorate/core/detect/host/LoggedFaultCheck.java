package dev.quorate.core.detect.host;

import dev.quorate.core.assessment.health.ClusterVersion;
import dev.quorate.core.assessment.hosts.EtcdCommand;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostLookups;
import dev.quorate.core.cluster.hosts.HostTimes;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.StartFailures;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.TextEscaper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.stream.Stream;

/// The one answer to "does this line of a failed start still hold?". A log says what was wrong then, and only the host
/// can say what is wrong now.
public record LoggedFaultCheck(ObservedHost host) {
    /// A crash loop that has logged a line so lately has just tested the fault itself.
    private static final Duration FRESH_LINE_AGE = Duration.ofSeconds(15);

    private static final LogPattern READ_ONLY_LINE = LogPattern.of("(?i)read-only file system");

    public enum State {
        HOLDS,
        MENDED,
        UNKNOWN
    }

    private record Rule(LogPattern logged, Function<MatchResult, State> now) {}

    public State checkLine(LogLine line) {
        var isRetried = !host.hasUnit(HostView.UnitFacts::stopped) && !hasChangedSince(line);

        if (isRetried && line.at().plus(FRESH_LINE_AGE).isAfter(host.hostTime())) {
            return State.HOLDS;
        }
        return rulesFor(line)
                .flatMap(rule -> rule.logged().findAll(line).map(rule.now()))
                .filter(state -> state != State.UNKNOWN)
                .findFirst()
                .orElse(isRetried && host.unit().isPresent() ? State.HOLDS : State.UNKNOWN);
    }

    /// Whether the last start failed over something that is seen to be gone.
    public boolean isFixed() {
        return host.lastStart().lines().stream().anyMatch(line -> checkLine(line) == State.MENDED);
    }

    /// Returns a finding that rests on this line, as far as the present bears it out. `pastSummary` is its summary in
    /// the past tense. Whoever has stopped the unit since has probably dealt with the fault.
    Optional<Finding> confirmFinding(LogLine line, Finding finding, String pastSummary) {
        return switch (checkLine(line)) {
            case HOLDS -> Optional.of(finding);
            case MENDED -> Optional.empty();
            case UNKNOWN ->
                host.isStopped() ? Optional.empty() : Optional.of(markUnconfirmed(line, finding, pastSummary));
        };
    }

    private Finding markUnconfirmed(LogLine line, Finding finding, String pastSummary) {
        var cures = new ArrayList<>(finding.cures());
        var first = finding.firstRepair();
        if (!first.isEmpty() && first.getLast() instanceof Cure.ByHand work) {
            cures.set(
                    first.size() - 1,
                    new Cure.ByHand(work.words() + " Skip this if you have already done so.", work.lines()));
        }
        return finding.code()
                .at(finding.subject(), pastSummary)
                .shownBy(finding.evidence())
                .shownBy(filesChangedSince(line)
                        .limit(1)
                        .map(path -> host.evidence(TextEscaper.sanitizeName(path) + " has changed since then."))
                        .toList())
                .meaning("I cannot tell whether the problem still exists until etcd is started again. "
                        + finding.meaning())
                .curedBy(cures);
    }

    /// What shows each kind of fault now. A fault without a rule shows only in a start.
    private Stream<Rule> rulesFor(LogLine line) {
        var data = host.data();
        var isStopped = host.hasUnit(HostView.UnitFacts::stopped);
        return Stream.of(
                new Rule(MissingFileCause.DATA_DENIED_LINE, _ -> checkDataAccess(line)),
                new Rule(
                        MissingFileCause.OPEN_DENIED_LINE,
                        found -> isDataPath(found.group(1)) ? checkDataAccess(line) : checkFile(found.group(1), line)),
                new Rule(
                        MissingFileCause.NO_FILE_LINE,
                        found -> isDataPath(found.group(1)) ? State.UNKNOWN : checkFile(found.group(1), line)),
                new Rule(
                        MissingFileCause.NO_ENV_FILE_LINE,
                        _ -> fixedIf(hasEnvironmentFiles() && hasChangedSince(line))),
                new Rule(MissingFileCause.NO_USER_LINE, _ -> checkUser()),
                new Rule(
                        MissingFileCause.CHDIR_ERROR_LINE,
                        _ -> fixedIf(canEnterAllDirectories() && hasChangedSince(line))),
                new Rule(
                        MissingFileCause.SPAWN_ERROR_LINE, found -> checkProgram(found.group(1), found.group(2), line)),
                new Rule(PortOrLockCause.PORT_TAKEN_LINE, found -> checkPort(found.group(2))),
                new Rule(PortOrLockCause.BAD_ADDRESS_LINE, found -> checkAddress(found.group(1))),
                new Rule(StartFailures.NO_SPACE_LINE, _ -> checkDisks(disk -> FullDiskCause.isFull(disk, true))),
                new Rule(READ_ONLY_LINE, _ -> isStopped ? checkDisks(HostExam.FileSystem::readOnly) : State.UNKNOWN),
                new Rule(
                        StartFailures.UNKNOWN_FLAG_LINE,
                        found -> checkCommand(command -> lacksFlag(command, found.group(1)))),
                new Rule(StartFailures.CONFLICT_LINE, _ -> checkCommand(this::setsNothingTwice)),
                new Rule(
                        RefusedDataDirCause.BAD_MODE_LINE,
                        _ -> toFaultState(data.map(dir -> !dir.mode().endsWith("700")))),
                new Rule(
                        RefusedDataDirCause.PROXY_DIR_LINE,
                        _ -> toFaultState(data.map(dir -> dir.hasMember() && dir.hasProxy()))),
                new Rule(
                        WrongVersionCause.DOWNGRADE_LINE, _ -> fixedIf(meetsClusterVersion() && hasChangedSince(line))),
                new Rule(
                        StartTimeoutCause.TIMEOUT_LINE,
                        _ -> fixedIf(host.symptoms().startSeconds() == 0 && hasChangedSince(line))));
    }

    /// etcd logs only the first file that it cannot open, so all count. If all look right and nothing has changed,
    /// something else is in the way, such as SELinux.
    private State checkFile(String path, LogLine line) {
        var lookups = host.lookups();
        if (!lookups.deniedPaths().isEmpty() || !lookups.missingPaths().isEmpty()) {
            return State.HOLDS;
        }
        return fixedIf(hasChangedSince(line)
                && !lookups.paths().isEmpty()
                && (lookups.allowsPath(path) || !isInSettings(path)));
    }

    private boolean isInSettings(String path) {
        return host.unit().stream()
                .flatMap(unit -> Stream.of(
                        unit.arguments().stream(),
                        unit.environment().values().stream(),
                        unit.configFile().map(HostView.ConfigFile::text).stream()))
                .flatMap(texts -> texts)
                .anyMatch(text -> text.contains(path));
    }

    private boolean isDataPath(String path) {
        return Stream.concat(
                        host.data().map(HostView.DataDirectory::path).stream(),
                        host.unit().flatMap(HostView.UnitFacts::walDirectory).stream())
                .anyMatch(directory -> (path + "/").startsWith(directory + "/"));
    }

    private State checkDataAccess(LogLine line) {
        var lookups = host.lookups();
        for (var use : List.of(HostLookups.Use.WRITE, HostLookups.Use.ENTER)) {
            if (!lookups.findPaths(use, HostLookups.Access.DENIED).isEmpty()) {
                return State.HOLDS;
            }
        }
        var allowed = host.data().filter(data -> lookups.allowsPath(data.path()));
        return fixedIf(hasChangedSince(line) && allowed.isPresent());
    }

    private State checkProgram(String step, String path, LogLine line) {
        return step.equals("USER")
                ? checkUser()
                : fixedIf(step.equals("EXEC")
                        && host.lookups().allowsPath(path)
                        && filesChangedSince(line).anyMatch(path::equals));
    }

    private boolean canEnterAllDirectories() {
        var paths = host.lookups().paths();
        return !paths.isEmpty()
                && paths.stream()
                        .allMatch(path ->
                                path.use() != HostLookups.Use.ENTER || path.access() == HostLookups.Access.ALLOWED);
    }

    private boolean hasEnvironmentFiles() {
        return host.hasUnit(unit -> setupFiles().keySet().containsAll(unit.environmentFiles()));
    }

    private State checkAddress(String wanted) {
        var listening = host.unit().stream()
                .flatMap(unit -> Stream.of("PEER", "CLIENT", "METRICS")
                        .flatMap(port -> UnitUrls.of(unit, "ETCD_LISTEN_" + port + "_URLS").stream()))
                .map(Url::host)
                .toList();
        if (!listening.isEmpty()
                && listening.stream().allMatch(own -> own.matches("[0-9.]+|localhost") && !own.equals(wanted))) {
            return State.MENDED;
        }
        if (host.addresses().isEmpty() || host.hasUnit(unit -> unit.container().isPresent())) {
            return State.UNKNOWN;
        }
        return host.addresses().contains(wanted) ? State.MENDED : State.HOLDS;
    }

    private State checkDisks(Predicate<HostExam.FileSystem> isFaulty) {
        if (host.disks().isEmpty()) {
            return State.UNKNOWN;
        }
        return host.disks().stream().anyMatch(isFaulty) ? State.HOLDS : State.MENDED;
    }

    private State checkCommand(Predicate<EtcdCommand> isCorrected) {
        return fixedIf(host.unit().flatMap(EtcdCommand::of).filter(isCorrected).isPresent());
    }

    private static boolean lacksFlag(EtcdCommand command, String flag) {
        return !EtcdCommand.flags(command.words()).contains(flag);
    }

    private boolean setsNothingTwice(EtcdCommand command) {
        return host.unit().flatMap(HostView.UnitFacts::configFile).isEmpty()
                && EtcdCommand.flags(command.words()).stream().noneMatch(command.variables()::containsKey);
    }

    private State checkUser() {
        return toFaultState(host.lookups().hasUser().map(exists -> !exists));
    }

    private State checkPort(String port) {
        var holder = PortOrLockCause.findPortHolder(host, port);
        return toFaultState(host.inspection().map(_ -> holder.isPresent()));
    }

    private boolean meetsClusterVersion() {
        return ClusterVersion.of(host.seen())
                .flatMap(needed -> host.etcdVersion().filter(installed -> installed.compareTo(needed) >= 0))
                .isPresent();
    }

    private boolean hasChangedSince(LogLine line) {
        return filesChangedSince(line).findAny().isPresent()
                || host.lookups().paths().stream()
                        .anyMatch(path -> path.changed().isAfter(line.at()));
    }

    private Stream<String> filesChangedSince(LogLine line) {
        return setupFiles().entrySet().stream()
                .filter(file -> file.getValue().changed().isAfter(line.at()))
                .map(Map.Entry::getKey)
                .sorted();
    }

    private Map<String, HostTimes.File> setupFiles() {
        return host.inspection()
                .map(inspection -> inspection.timeline().files())
                .orElse(Map.of());
    }

    private static State toFaultState(Optional<Boolean> isFaulty) {
        return isFaulty.map(faulty -> faulty ? State.HOLDS : State.MENDED).orElse(State.UNKNOWN);
    }

    private static State fixedIf(boolean isShown) {
        return isShown ? State.MENDED : State.UNKNOWN;
    }
}
