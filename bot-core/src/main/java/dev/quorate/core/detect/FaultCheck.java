package dev.quorate.core.detect;

import dev.quorate.core.cluster.EtcdCommand;
import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.cluster.HostLookups;
import dev.quorate.core.cluster.HostTimes;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.LogLine;
import dev.quorate.core.cluster.UnitUrls;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The one answer to "does this line of a failed start still hold?". A log says what was wrong then, and only the host
/// can say what is wrong now.
record FaultCheck(ExaminedHost host) {
    /// A crash loop that has logged a line so lately has just tested the fault itself.
    private static final Duration JUST_NOW = Duration.ofSeconds(15);

    private static final Pattern READ_ONLY = Pattern.compile("(?i)read-only file system");

    enum State {
        HOLDS,
        MENDED,
        UNKNOWN
    }

    private record Rule(Pattern logged, Function<MatchResult, State> now) {}

    State of(LogLine line) {
        var isRetried = !host.hasUnit(HostView.UnitFacts::stopped) && !hasChangedSince(line);

        if (isRetried && line.at().plus(JUST_NOW).isAfter(host.hostTime())) {
            return State.HOLDS;
        }
        return rules(line)
                .flatMap(rule -> rule.logged().matcher(line.text()).results().map(rule.now()))
                .filter(state -> state != State.UNKNOWN)
                .findFirst()
                .orElse(isRetried && host.unit().isPresent() ? State.HOLDS : State.UNKNOWN);
    }

    /// Whether the last start failed over something that is seen to be gone.
    boolean isMended() {
        return host.lastStart().lines().stream().anyMatch(line -> of(line) == State.MENDED);
    }

    /// Returns a finding that rests on this line, as far as the present bears it out. `past` is its summary in the
    /// past tense. Whoever has stopped the unit since has probably dealt with the fault.
    Optional<Finding> confirm(LogLine line, Finding finding, String past) {
        return switch (of(line)) {
            case HOLDS -> Optional.of(finding);
            case MENDED -> Optional.empty();
            case UNKNOWN -> host.isStopped() ? Optional.empty() : Optional.of(unconfirmed(line, finding, past));
        };
    }

    private Finding unconfirmed(LogLine line, Finding finding, String past) {
        var cures = new ArrayList<>(finding.cures());
        if (!cures.isEmpty() && cures.getFirst() instanceof Cure.ByHand work) {
            cures.set(0, new Cure.ByHand(work.words() + " Skip this if it is done already.", work.lines()));
        }
        return finding.code()
                .at(finding.subject(), past)
                .shownBy(finding.evidence())
                .shownBy(setupChangedSince(line)
                        .limit(1)
                        .map(path -> host.read(Figures.foreign(path) + " has changed since then."))
                        .toList())
                .meaning("Only a start shows whether the fault is still there. " + finding.meaning())
                .curedBy(cures);
    }

    /// What shows each kind of fault now. A fault without a rule shows only in a start.
    private Stream<Rule> rules(LogLine line) {
        var lookups = host.lookups();
        return Stream.of(
                new Rule(MissingFiles.NO_ACCESS, _ -> dataAccess(line)),
                new Rule(
                        MissingFiles.CLOSED,
                        found -> isData(found.group(1)) ? dataAccess(line) : file(found.group(1), line)),
                new Rule(
                        MissingFiles.ABSENT,
                        found -> isData(found.group(1)) ? State.UNKNOWN : file(found.group(1), line)),
                new Rule(MissingFiles.NO_SETTINGS, _ -> mendedIf(hasEnvironmentFiles() && hasChangedSince(line))),
                new Rule(MissingFiles.NO_USER, _ -> holdsIf(lookups.hasUser().map(exists -> !exists))),
                new Rule(MissingFiles.NO_DIRECTORY, _ -> mendedIf(entersAllDirectories() && hasChangedSince(line))),
                new Rule(MissingFiles.NO_PROGRAM, found -> program(found.group(1), found.group(2), line)),
                new Rule(
                        CannotListen.TAKEN,
                        found -> holdsIf(host.exam()
                                .map(_ -> CannotListen.holder(host, found.group(2))
                                        .isPresent()))),
                new Rule(CannotListen.NOT_OURS, found -> address(found.group(1))),
                new Rule(FullDisk.NO_SPACE, _ -> disks(disk -> FullDisk.isFull(disk, true))),
                new Rule(
                        READ_ONLY,
                        _ -> host.hasUnit(HostView.UnitFacts::stopped)
                                ? disks(HostExam.FileSystem::readOnly)
                                : State.UNKNOWN),
                new Rule(
                        BadSettings.UNKNOWN,
                        found -> command(
                                command -> !EtcdCommand.flags(command.words()).contains(found.group(1)))),
                new Rule(
                        BadSettings.TWICE,
                        _ -> command(command -> host.unit()
                                        .flatMap(HostView.UnitFacts::configFile)
                                        .isEmpty()
                                && EtcdCommand.flags(command.words()).stream()
                                        .noneMatch(command.variables()::containsKey))),
                new Rule(
                        RefusedDirectory.MODE,
                        _ -> holdsIf(host.data().map(data -> !data.mode().endsWith("700")))),
                new Rule(
                        RefusedDirectory.BOTH,
                        _ -> holdsIf(host.data().map(data -> data.hasMember() && data.hasProxy()))),
                new Rule(UnfitVersion.NEWER, _ -> mendedIf(hasClusterVersion() && hasChangedSince(line))),
                new Rule(
                        StartTimeout.TIMED_OUT,
                        _ -> mendedIf(host.symptoms().startSeconds() == 0 && hasChangedSince(line))));
    }

    /// etcd logs only the first file that it cannot open, so all count. If all look right and nothing has changed,
    /// something else is in the way, such as SELinux.
    private State file(String path, LogLine line) {
        var lookups = host.lookups();
        if (!lookups.deniedPaths().isEmpty() || !lookups.missingPaths().isEmpty()) {
            return State.HOLDS;
        }
        return mendedIf(hasChangedSince(line)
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

    private boolean isData(String path) {
        return Stream.concat(
                        host.data().map(HostView.DataDirectory::path).stream(),
                        host.unit().flatMap(HostView.UnitFacts::walDirectory).stream())
                .anyMatch(directory -> (path + "/").startsWith(directory + "/"));
    }

    private State dataAccess(LogLine line) {
        var lookups = host.lookups();
        return Stream.of(HostLookups.Use.WRITE, HostLookups.Use.ENTER)
                        .allMatch(use -> lookups.findPaths(use, HostLookups.Access.DENIED)
                                .isEmpty())
                ? mendedIf(hasChangedSince(line)
                        && host.data()
                                .filter(data -> lookups.allowsPath(data.path()))
                                .isPresent())
                : State.HOLDS;
    }

    private State program(String step, String path, LogLine line) {
        return step.equals("USER")
                ? holdsIf(host.lookups().hasUser().map(exists -> !exists))
                : mendedIf(step.equals("EXEC")
                        && host.lookups().allowsPath(path)
                        && setupChangedSince(line).anyMatch(path::equals));
    }

    private boolean entersAllDirectories() {
        var paths = host.lookups().paths();
        return !paths.isEmpty()
                && paths.stream()
                        .allMatch(path ->
                                path.use() != HostLookups.Use.ENTER || path.access() == HostLookups.Access.ALLOWED);
    }

    private boolean hasEnvironmentFiles() {
        return host.hasUnit(unit -> setup().keySet().containsAll(unit.environmentFiles()));
    }

    private State address(String wanted) {
        var listening = host.unit().stream()
                .flatMap(unit -> Stream.of("PEER", "CLIENT", "METRICS")
                        .flatMap(port -> UnitUrls.of(unit, "ETCD_LISTEN_" + port + "_URLS").stream()))
                .map(Url::host)
                .toList();
        if (!listening.isEmpty()
                && listening.stream().allMatch(own -> own.matches("[0-9.]+|localhost") && !own.equals(wanted))) {
            return State.MENDED;
        }
        return holdsIf(host.exam()
                .filter(_ -> host.unit().flatMap(HostView.UnitFacts::container).isEmpty())
                .map(HostExam::addresses)
                .filter(all -> !all.isEmpty())
                .map(all -> !all.contains(wanted)));
    }

    private State disks(Predicate<HostExam.FileSystem> isFaulty) {
        if (host.disks().isEmpty()) {
            return State.UNKNOWN;
        }
        return host.disks().stream().anyMatch(isFaulty) ? State.HOLDS : State.MENDED;
    }

    private State command(Predicate<EtcdCommand> isCorrected) {
        return mendedIf(host.unit().flatMap(EtcdCommand::of).filter(isCorrected).isPresent());
    }

    private boolean hasClusterVersion() {
        return host.seen()
                .clusterVersion()
                .flatMap(needed -> host.etcdVersion().filter(installed -> installed.compareTo(needed) >= 0))
                .isPresent();
    }

    private boolean hasChangedSince(LogLine line) {
        return setupChangedSince(line).findAny().isPresent()
                || host.lookups().paths().stream()
                        .anyMatch(path -> path.changed().isAfter(line.at()));
    }

    private Stream<String> setupChangedSince(LogLine line) {
        return setup().entrySet().stream()
                .filter(file -> file.getValue().changed().isAfter(line.at()))
                .map(Map.Entry::getKey)
                .sorted();
    }

    private Map<String, HostTimes.File> setup() {
        return host.exam().map(exam -> exam.timeline().files()).orElse(Map.of());
    }

    private static State holdsIf(Optional<Boolean> isFaulty) {
        return isFaulty.map(faulty -> faulty ? State.HOLDS : State.MENDED).orElse(State.UNKNOWN);
    }

    private static State mendedIf(boolean isShown) {
        return isShown ? State.MENDED : State.UNKNOWN;
    }
}
