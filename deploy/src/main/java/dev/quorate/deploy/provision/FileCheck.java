package dev.quorate.deploy.provision;

import dev.quorate.core.cluster.Container;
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
            findings.addAll(read.findings());
            environmentFiles.addAll(read.environmentFiles());
            read.units()
                    .forEach(unit -> dropIns.computeIfAbsent(key(unit), _ -> new ArrayList<>())
                            .add(unit));
        }
        var units = dropIns.values().stream().map(FileCheck::merged).toList();
        for (var unit : units) {
            findings.addAll(notGiven(unit, environmentFiles));
            findings.addAll(of(unit.with(environmentFiles.stream()
                    .filter(file -> isPartOf(file, unit, environmentFiles))
                    .toList())));
        }
        for (var file : environmentFiles) {
            findings.addAll(file.findings());
            if (units.stream().noneMatch(unit -> isPartOf(file, unit, environmentFiles))) {
                findings.addAll(of(file.alone()));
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

    private static List<CheckLine> notGiven(HostUnit unit, List<EnvironmentFile> given) {
        return unit.environmentFiles().stream()
                .filter(path -> given.stream().noneMatch(file -> file.isNamedBy(path)))
                .map(path -> CheckLine.warn(
                        unit.label() + ": its settings in " + path + " were not checked", "name that file too"))
                .toList();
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

    private List<CheckLine> of(HostUnit unit) {
        var computed = Computed.of(unit);
        var settings = Settings.of(computed);
        var findings = new ArrayList<CheckLine>();
        findings.addAll(new PlaceFindings(unit).list());
        unit.read().forEach(part -> findings.addAll(new SyntaxFindings(part).list()));
        findings.addAll(new CommandFindings(unit, computed, settings).list());
        findings.addAll(new BootstrapFindings(unit, settings).list());
        findings.addAll(new FlagFindings(unit, settings).list());
        findings.addAll(new ValueFindings(unit, settings).list());
        findings.addAll(new ListenFindings(unit, settings).list());
        findings.addAll(new UrlFindings(unit, settings).list());
        settings.version()
                .or(() -> computed.container().flatMap(Container::version))
                .or(() -> cluster(settings).flatMap(LiveCluster::version))
                .ifPresent(version -> findings.addAll(new VersionFindings(unit, settings, version).list()));
        if (!clusters.isEmpty()) {
            findings.addAll(live(unit, settings));
        }
        return findings;
    }

    private List<CheckLine> live(HostUnit unit, Settings settings) {
        return cluster(settings)
                .map(cluster -> new LiveFindings(unit, settings, cluster).list())
                .orElseGet(() -> List.of(CheckLine.warn(
                        unit.label() + ": names no host of " + String.join(", ", names()) + ", so it was not compared",
                        "add the host to clusters.NAME.hosts in the configuration")));
    }

    private List<String> names() {
        return clusters.stream().map(LiveCluster::name).toList();
    }

    /// Returns the cluster that has a host named in the files, or the only cluster if there is just one.
    private Optional<LiveCluster> cluster(Settings settings) {
        var hosts = LiveFindings.addresses(settings);
        return clusters.stream()
                .filter(cluster -> clusters.size() == 1 || cluster.knows(hosts))
                .findFirst();
    }
}
