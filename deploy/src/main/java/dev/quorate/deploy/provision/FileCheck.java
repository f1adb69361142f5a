package dev.quorate.deploy.provision;

import dev.quorate.core.cluster.Container;
import dev.quorate.core.cluster.Repairs;
import dev.quorate.core.cluster.Url;
import dev.quorate.deploy.check.CheckLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// Reads files that set up etcd on hosts and reports conflicts: within each file, among the drop-ins of one unit, and
/// with the running clusters.
///
/// - `clusters`: empty if no configuration was given
public record FileCheck(List<LiveCluster> clusters) {
    public FileCheck {
        clusters = List.copyOf(clusters);
    }

    public List<CheckLine> findings(List<Path> files) {
        var findings = new ArrayList<CheckLine>();
        var dropIns = new LinkedHashMap<String, List<HostUnit>>();
        var environmentFiles = new ArrayList<EnvironmentFile>();
        for (var file : files) {
            var read = new HostFile(file).read();
            findings.addAll(read.lines());
            environmentFiles.addAll(read.environmentFiles());
            read.units()
                    .forEach(unit -> dropIns.computeIfAbsent(key(unit), _ -> new ArrayList<>())
                            .add(unit));
        }
        var units = dropIns.values().stream().map(FileCheck::merged).toList();
        for (var unit : units) {
            var report = new LintReport(unit.label(), findings);
            for (var path : unit.environmentFiles()) {
                if (environmentFiles.stream().noneMatch(file -> file.isNamedBy(path))) {
                    report.warn("its settings in " + path + " were not checked", "name that file too");
                }
            }
            var own = environmentFiles.stream().filter(file -> isPartOf(file, unit, environmentFiles));
            checkUnit(unit.with(own.toList()), report);
        }
        for (var file : environmentFiles) {
            var report = new LintReport(file.label(), findings);
            file.checkSyntax(report);
            if (units.stream().noneMatch(unit -> isPartOf(file, unit, environmentFiles))) {
                checkUnit(file.alone(), report);
            }
        }
        return findings;
    }

    /// Files with the same name belong to different hosts, so each is checked alone.
    private static boolean isPartOf(EnvironmentFile file, HostUnit unit, List<EnvironmentFile> all) {
        return unit.environmentFiles().stream().anyMatch(file::isNamedBy)
                && all.stream()
                                .filter(other -> other.name().equals(file.name()))
                                .count()
                        == 1;
    }

    /// A unit from a whole configuration is checked alone. Single files are grouped by their folder's unit.
    private static String key(HostUnit unit) {
        return unit.parts().size() == 1
                        && unit.label().equals(unit.parts().getFirst().label())
                ? unit.name()
                : unit.label();
    }

    private static HostUnit merged(List<HostUnit> units) {
        var first = units.getFirst();
        return units.size() == 1
                ? first
                : new HostUnit(
                        first.name() + " with " + units.size() + " files",
                        first.name(),
                        units.stream().flatMap(unit -> unit.parts().stream()).toList());
    }

    private void checkUnit(HostUnit unit, LintReport report) {
        var computed = Computed.of(unit);
        var settings = Settings.of(computed);
        var cluster = findCluster(settings);
        var flagCheck = new FlagFindings(unit, settings, report);
        checkOverrides(unit, report);
        unit.read().forEach(part -> SyntaxFindings.checkFile(part.text(), report.withLabel(part.label())));
        new CommandFindings(unit, computed, settings, report).run();
        new BootstrapFindings(unit, settings, report).run();
        flagCheck.run();
        new ValueFindings(unit, settings, report).run();
        new ListenFindings(unit, settings, report).run();
        settings.version()
                .or(() -> computed.container().flatMap(Container::version))
                .or(() -> cluster.flatMap(LiveCluster::version))
                .ifPresent(flagCheck::checkRemovedIn);
        if (cluster.isPresent()) {
            new LiveFindings(settings, cluster.get(), report).run();
        } else if (!clusters.isEmpty()) {
            var names = clusters.stream().map(LiveCluster::name).toList();
            report.warn(
                    "names no host of " + String.join(", ", names) + ", so it was not compared",
                    "add the host to clusters.NAME.hosts in the configuration");
        }
    }

    /// Finds files of a unit that hide each other (systemd.unit: for equal names, /etc beats /run beats /usr/lib).
    static void checkOverrides(HostUnit unit, LintReport report) {
        for (var part : unit.parts()) {
            var file = report.withLabel(part.label());
            var other = unit.hiding(part);
            if (other.isPresent()) {
                file.fail(
                        other.get().label() + " has the same name and hides it: systemd reads only that one",
                        "remove or rename one of them");
            } else if (part.place() != Part.Place.RUN && Repairs.isOne(part.name())) {
                file.warn(
                        "a drop-in of this name in /etc hides the one that a repair writes into /run",
                        "give it another name, such as 30-join.conf");
            }
        }
    }

    /// Returns the cluster that has a host named in the files, or the only cluster if there is just one.
    private Optional<LiveCluster> findCluster(Settings settings) {
        var urls = new ArrayList<>(settings.listUrls("initial-advertise-peer-urls"));
        urls.addAll(InitialCluster.of(settings).urls());
        var hosts = urls.stream().map(Url::address).toList();
        return clusters.stream()
                .filter(cluster -> clusters.size() == 1 || cluster.knows(hosts))
                .findFirst();
    }
}
