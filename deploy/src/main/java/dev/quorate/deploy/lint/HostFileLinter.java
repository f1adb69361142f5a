package dev.quorate.deploy.lint;

import dev.quorate.core.assessment.hosts.Repairs;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.deploy.check.CheckLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads files that set up etcd on hosts and reports conflicts: within each file, among the drop-ins of one unit, and
/// with the running clusters.
///
/// - `clusters`: empty if no configuration was given
public record HostFileLinter(List<LiveCluster> clusters) {
    public HostFileLinter {
        clusters = List.copyOf(clusters);
    }

    public List<CheckLine> lint(List<Path> files) {
        var lines = new ArrayList<CheckLine>();
        var parsedFiles = new ArrayList<ParsedHostFile>();
        var dropIns = new LinkedHashMap<String, List<SystemdUnit>>();
        var environmentFiles = new ArrayList<EnvironmentFile>();
        for (var file : files) {
            var parsedHostFile = new HostFileReader(file).read();
            parsedFiles.add(parsedHostFile);
            environmentFiles.addAll(parsedHostFile.environmentFiles());
            for (var unit : parsedHostFile.units()) {
                dropIns.computeIfAbsent(groupKey(unit), _ -> new ArrayList<>()).add(unit);
            }
        }
        var units = new ArrayList<SystemdUnit>();
        var failedUnits = new ArrayList<SystemdUnit>();
        var failedEnvironments = new ArrayList<EnvironmentFile>();
        for (var group : dropIns.values()) {
            var unit = mergeUnits(group);
            units.add(unit);
            var report = new LintReport(unit.label(), new ArrayList<>());
            for (var path : unit.environmentFiles()) {
                if (environmentFiles.stream().noneMatch(file -> file.matchesFileName(path))) {
                    report.warn("its settings in " + path + " were not checked", "name that file too");
                }
            }
            var own = environmentFiles.stream()
                    .filter(file -> belongsToUnit(file, unit, environmentFiles))
                    .toList();
            checkUnit(unit.withEnvironmentFiles(own), report);
            lines.addAll(report.lines());
            if (report.hasFailure()) {
                failedUnits.addAll(group);
                failedEnvironments.addAll(own);
            }
        }
        for (var file : environmentFiles) {
            var report = new LintReport(file.label(), new ArrayList<>());
            file.checkSyntax(report);
            if (units.stream().noneMatch(unit -> belongsToUnit(file, unit, environmentFiles))) {
                checkUnit(file.toStandaloneUnit(), report);
            }
            lines.addAll(report.lines());
            if (report.hasFailure()) {
                failedEnvironments.add(file);
            }
        }
        return Stream.concat(
                        parsedFiles.stream().flatMap(file -> file.linesGiven(failedUnits, failedEnvironments).stream()),
                        lines.stream())
                .toList();
    }

    /// Files with the same name belong to different hosts, so each is checked alone.
    private static boolean belongsToUnit(EnvironmentFile file, SystemdUnit unit, List<EnvironmentFile> all) {
        var namesakes = all.stream().filter(other -> other.name().equals(file.name()));
        return unit.environmentFiles().stream().anyMatch(file::matchesFileName) && namesakes.count() == 1;
    }

    /// A unit from a whole configuration is checked alone. Single files are grouped by their folder's unit.
    private static String groupKey(SystemdUnit unit) {
        return unit.parts().size() == 1
                        && unit.label().equals(unit.parts().getFirst().label())
                ? unit.name()
                : unit.label();
    }

    private static SystemdUnit mergeUnits(List<SystemdUnit> units) {
        var first = units.getFirst();
        var parts = units.stream().flatMap(unit -> unit.parts().stream()).toList();
        var label = first.name() + " with " + units.size() + " files";
        return units.size() == 1 ? first : SystemdUnit.of(label, first.name(), parts);
    }

    private void checkUnit(SystemdUnit unit, LintReport report) {
        var effectiveUnit = EffectiveUnit.of(unit);
        var settings = UnitSettings.of(effectiveUnit);
        var cluster = findCluster(settings);
        var flagCheck = new FlagSettingsCheck(unit, settings, report);
        checkOverrides(unit, report);
        unit.effectiveFiles()
                .forEach(unitFile -> UnitSyntaxCheck.checkFile(unitFile.text(), report.withLabel(unitFile.label())));
        new ExecCommandCheck(unit, effectiveUnit, settings, report).run();
        new BootstrapCheck(unit, settings, report).run();
        flagCheck.run();
        new SettingValueCheck(unit, settings, report).run();
        new ListenUrlCheck(unit, settings, report).run();
        settings.imageVersion()
                .or(() -> effectiveUnit.container().flatMap(Container::version))
                .or(() -> cluster.flatMap(LiveCluster::oldestVersion))
                .ifPresent(flagCheck::checkRemovedFlags);
        if (cluster.isPresent()) {
            new ClusterJoinCheck(settings, cluster.get(), report).run();
        } else if (!clusters.isEmpty()) {
            var names = clusters.stream().map(LiveCluster::name).toList();
            report.warn(
                    "names no host of " + String.join(", ", names) + ", so it was not compared",
                    "add the host to clusters.NAME.hosts in the configuration");
        }
    }

    /// Finds files of a unit that hide each other (systemd.unit: for equal names, /etc beats /run beats /usr/lib).
    static void checkOverrides(SystemdUnit unit, LintReport report) {
        for (var unitFile : unit.parts()) {
            var file = report.withLabel(unitFile.label());
            var other = unit.findOverride(unitFile);
            if (other.isPresent()) {
                file.fail(
                        other.get().label() + " has the same name and hides it: systemd reads only that one",
                        "remove or rename one of them");
            } else if (unitFile.place() != UnitFile.Directory.RUN && Repairs.isOne(unitFile.name())) {
                file.warn(
                        "a drop-in of this name in /etc hides the one that a repair writes into /run",
                        "give it another name, such as 30-join.conf");
            }
        }
    }

    /// Returns the cluster that has a host named in the files, or the only cluster if there is just one.
    private Optional<LiveCluster> findCluster(UnitSettings settings) {
        var urls = new ArrayList<>(settings.listUrls("initial-advertise-peer-urls"));
        urls.addAll(InitialCluster.of(settings).urls());
        var hosts = urls.stream().map(Url::address).toList();
        return clusters.stream()
                .filter(cluster -> clusters.size() == 1 || cluster.hasAnyHost(hosts))
                .findFirst();
    }
}
