package dev.quorate.host.reading;

import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.ContainerRun;
import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.Distribution;
import dev.quorate.core.cluster.hosts.HostView.ConfigFile;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.hosts.HostView.Facts;
import dev.quorate.core.cluster.hosts.HostView.Foreign;
import dev.quorate.core.cluster.hosts.HostView.Nobody;
import dev.quorate.core.cluster.hosts.HostView.Owner;
import dev.quorate.core.cluster.hosts.HostView.Unit;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.VolumeScripts;
import dev.quorate.host.script.ScriptArguments;
import dev.quorate.host.wal.WalHeader;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Converts the report from a host into the core's types.
public final class HostFactsParser {
    /// The output of `date +%s.%N`. Any other format could be a number that takes forever to compute with.
    private static final Pattern TIME = Pattern.compile("\\d{1,11}\\.\\d{1,9}");

    private static final long BLOCK_BYTES = 512;

    private final ScriptOutput report;
    private final Optional<String> knownDirectory;
    private final Optional<Versions> remembered;

    /// systemd's hundreds of properties, parsed once. Most facts depend on them.
    private final Optional<UnitParser> properties;

    /// - `knownDirectory`: the data directory, if the caller knows it; otherwise it comes from the unit's settings
    /// - `remembered`: the cached versions of programs that have not changed since we asked them
    public HostFactsParser(ScriptOutput report, Optional<String> knownDirectory, Optional<Versions> remembered) {
        this.report = report;
        this.knownDirectory = knownDirectory;
        this.remembered = remembered;
        this.properties = UnitParser.of(report.text("properties"));
    }

    public ScriptOutput report() {
        return report;
    }

    /// The versions that the programs report: of etcd, and of each snapshot restore tool by its path.
    public record Versions(Optional<Version> etcd, Map<String, Version> tools) {}

    /// `botTime` is the time on our clock halfway through the command.
    public Facts parseFacts(Instant botTime) {
        var data = findDataDirectory();
        return new Facts(
                report.text("machine"),
                report.text("boot").replace("-", ""),
                report.text("host"),
                measureClockSkew(botTime),
                findOwner(),
                data.map(this::parseDataDirectory),
                data.map(this::parseFreeBytes).orElse(0L),
                data.map(this::sumDataFileBytes).orElse(0L),
                findEtcdVersion(),
                listRestoreTools(),
                data.map(this::parseSymptoms).orElse(Symptoms.NONE).withStrayPid(findStrayPid()),
                parseVersions().or(() -> remembered).map(Versions::tools).orElse(Map.of()),
                parseDependents());
    }

    /// Parses what look-at-volume.sh printed.
    public VolumeScripts.Seen parseVolume(String path) {
        return new VolumeScripts.Seen(parseDataDirectory(path), parseFreeBytes(path), sumDataFileBytes(path));
    }

    private DependentUnits parseDependents() {
        return report.value("dependents").map(DependentsParser::parse).orElse(DependentUnits.NONE);
    }

    /// Completes a brief observation with the facts of the last full observation in the same boot.
    public Optional<Facts> updateFacts(Facts fullFacts) {
        var bootId = report.text("boot").replace("-", "");
        if (!report.has("end") || report.has("unanswered") || isGarbled() || !bootId.equals(fullFacts.bootId())) {
            return Optional.empty();
        }
        return Optional.of(new Facts(
                report.text("machine"),
                bootId,
                report.text("host"),
                fullFacts.skew(),
                findOwner(),
                findDataDirectory().map(this::parseDataDirectory),
                fullFacts.freeBytes(),
                findDataDirectory().map(this::sumDataFileBytes).orElse(0L),
                fullFacts.etcdVersion(),
                fullFacts.tools(),
                // A step may just have moved other files into place.
                findDataDirectory()
                        .map(path -> fullFacts
                                .symptoms()
                                .withOwners(parseSymptoms(path).owners()))
                        .orElse(fullFacts.symptoms()),
                fullFacts.toolVersions(),
                parseDependents()));
    }

    /// Whether busctl printed something that is no reply of systemd. That says nothing about the unit.
    public boolean isGarbled() {
        return report.has("properties") && properties.isEmpty();
    }

    /// Returns the data directory without a trailing slash, if it is known and is a path that we may read.
    public Optional<String> findDataDirectory() {
        return knownDirectory
                .or(() -> parseUnit().flatMap(unit -> unit.onHost("ETCD_DATA_DIR")))
                .map(path -> path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path)
                .filter(ScriptArguments::isPath);
    }

    public Optional<String> unitName() {
        return report.value("unit").filter(ScriptArguments::isUnit);
    }

    public Set<Integer> clientPorts() {
        return parseUnit().<Set<Integer>>map(UnitUrls::clientPorts).orElse(Set.of());
    }

    public boolean hasDirectoryFacts(String path) {
        return report.findSection("directory", path).isPresent()
                && report.text("log-apart").equals(walDirectory());
    }

    /// Returns the separate WAL directory, or an empty string if the log is in the data directory.
    public String walDirectory() {
        return report.value("log-apart")
                .or(() -> parseUnit().flatMap(UnitFacts::walDirectory))
                .filter(ScriptArguments::isPath)
                .orElse("");
    }

    public Optional<String> findPodmanContainer() {
        return parseUnit()
                .flatMap(unit -> ContainerRun.of(unit.expanded(unit.arguments())))
                .filter(run -> run.engine().equals("podman") && run.detaches())
                .flatMap(run -> run.values("--name").findFirst())
                .filter(ScriptArguments::isNameSuffix);
    }

    /// The image's own tool fits its etcd, so it comes first. Many images of 3.5 have no etcdutl.
    private List<String> listRestoreTools() {
        var inImage = findContainer()
                .filter(one -> !one.tool().equals("ctr") || report.has("ctr"))
                .flatMap(one -> one.version()
                        .map(version -> one.tool() + ":" + one.image()
                                + (version.isAtLeast(3, 6, 0) ? "#etcdutl" : "#etcdctl")));
        return Stream.concat(inImage.filter(ScriptArguments::isEtcdTool).stream(), report.values("tool").stream())
                .toList();
    }

    private Optional<Container> findContainer() {
        return parseUnit().flatMap(UnitFacts::container);
    }

    /// Returns the versions that the programs printed during this run, if they were asked.
    public Optional<Versions> parseVersions() {
        var etcd = parseEtcdVersion();
        var tools = new HashMap<String, Version>();
        for (var said : report.values("tool-version")) {
            var path = said.substring(0, Math.max(0, said.indexOf(' ')));
            said.lines()
                    .filter(line -> line.contains(" version: "))
                    .flatMap(line -> Version.parse(line.substring(line.lastIndexOf(' ') + 1)).stream())
                    .findFirst()
                    .ifPresent(version -> tools.put(path, version));
        }
        return etcd.isPresent() || !tools.isEmpty() ? Optional.of(new Versions(etcd, tools)) : Optional.empty();
    }

    private Optional<Version> parseEtcdVersion() {
        return report.text("version")
                .lines()
                .filter(line -> line.startsWith("etcd Version:"))
                .flatMap(line ->
                        Version.parse(line.substring(line.indexOf(':') + 1).strip()).stream())
                .findFirst();
    }

    private Optional<Version> findEtcdVersion() {
        return findContainer()
                .flatMap(Container::version)
                .or(this::parseEtcdVersion)
                .or(() -> remembered.flatMap(Versions::etcd))
                .or(this::findImageVersion);
    }

    /// Container Linux's wrapper starts an image; its tag is the only version on the host.
    private Optional<Version> findImageVersion() {
        return parseUnit()
                .map(unit -> unit.environment().getOrDefault("ETCD_IMAGE_TAG", ""))
                .map(tag -> tag.startsWith("v") ? tag.substring(1) : tag)
                .flatMap(Version::parse);
    }

    private Owner findOwner() {
        var portOwners = PortOwners.parse(report.values("holder"));
        var foreign = findStrayPid().isPresent() ? Optional.<String>empty() : portOwners.findForeignManager();
        // A manager's files identify it even if its etcd is down, and show which manager is behind a kubelet.
        var installed =
                report.value("manager").filter(name -> Distribution.named(name).isPresent());
        var unit = parseUnit();
        var inContainer = unit.filter(one -> one.container().isPresent());
        if (installed.isPresent() && (foreign.isPresent() || unit.isEmpty() || inContainer.isPresent())) {
            return new Foreign(installed.get(), Optional.empty());
        }
        if (foreign.isPresent() && inContainer.filter(one -> !one.stopped()).isEmpty()) {
            return new Foreign(
                    foreign.get(), report.value("folder").map(path -> ScriptArguments.isPath(path) ? path : ""));
        }
        return unit.<Owner>map(Unit::new)
                .orElseGet(() -> new Nobody(portOwners.describe() + "; " + explainMissingUnit()));
    }

    /// Returns the etcd that holds the unit's ports while the unit runs nothing. The unit is still the owner.
    private Optional<Long> findStrayPid() {
        var unit = parseUnit().orElse(null);
        if (unit == null || !(unit.stopped() || unit.crashLoops()) || !hasReadPortOf(unit)) {
            return Optional.empty();
        }
        // A package's unit that nobody uses says nothing about the way in which etcd is run.
        if (unit.activeState().equals("inactive") && !unit.startsAtBoot() && !unit.isStartLocked()) {
            return Optional.empty();
        }
        return PortOwners.parse(report.values("holder")).findUnmanagedEtcd(report.values("living-holder"));
    }

    /// The holders of the usual ports may belong to another cluster.
    private boolean hasReadPortOf(UnitFacts unit) {
        var ports = UnitUrls.clientPorts(unit);
        return ports.isEmpty() || ports.stream().map(String::valueOf).anyMatch(report.text("held-port")::equals);
    }

    private String explainMissingUnit() {
        var unit = report.text("unit");
        if (findInstalledUnit().isPresent()) {
            return unit + " is installed, but " + Container.MANIFEST
                    + " is missing, is 64 KiB or larger, or has no container named etcd";
        }
        return unit.isEmpty()
                ? "none of etcd2.service, etcd-member.service and etcd.service is installed, nor another unit whose"
                        + " file starts etcd"
                : unit + " is not installed";
    }

    private Optional<UnitParser> findInstalledUnit() {
        return properties.filter(UnitParser::isInstalled);
    }

    private Optional<UnitFacts> parseUnit() {
        return findInstalledUnit().flatMap(unit -> {
            var dropIns = DropInParser.parse(report.text("drop-ins"));
            var ours = report.values("settings-of-ours").stream().flatMap(line -> DropInParser.parse(line).stream());
            var facts = unit.toFacts(dropIns, report.values("settings"), parseConfigFile(unit), ours.toList());
            return new ContainerParser(report, unit).addContainer(facts);
        });
    }

    /// A configuration file that could not be read has no settings, and no plan is based on it.
    private Optional<ConfigFile> parseConfigFile(UnitParser unit) {
        return unit.findConfigFile(report.values("settings"))
                .map(path -> report.findSection("config-file", path)
                        .map(file -> EtcdConfigParser.parse(path, file.text("config")))
                        .orElseGet(() -> new ConfigFile(path, "", new TreeMap<>())));
    }

    private DataDirectory parseDataDirectory(String path) {
        var seen = report.sectionOrEmpty("directory", path);
        var mode = seen.text("mode").lines().findFirst().orElse("").split(" ", 3);
        var entries = seen.values("entry").stream().distinct().toList();
        var wal = seen.value("wal").map(Base64.getMimeDecoder()::decode).flatMap(WalHeader::readIdentity);
        return DataDirectory.of(path, seen.has("mode"), mode[0], mode.length > 1 ? mode[1] : "", entries, wal)
                .withTimes(parseDataTimes(seen.text("mode")));
    }

    /// Parses `stat` lines (mode, owner, birth, last write, blocks) for the directory, `member` and each file in it. A
    /// file system without birth times reports 0.
    private static Optional<DataTimes> parseDataTimes(String mode) {
        var lines = mode.lines()
                .skip(1)
                .map(line -> line.split(" ", 5))
                .filter(fields ->
                        fields.length == 5 && fields[2].matches("\\d{1,11}") && fields[3].matches("\\d{1,11}"))
                .toList();
        var times = lines.stream().skip(1).map(fields -> Instant.ofEpochSecond(Long.parseLong(fields[3])));
        return times.max(Comparator.naturalOrder()).map(written -> {
            var born = Instant.ofEpochSecond(Long.parseLong(lines.getFirst()[2]));
            return new DataTimes(written, Optional.of(born).filter(Instant.EPOCH::isBefore));
        });
    }

    private Symptoms parseSymptoms(String path) {
        return new SymptomsParser(report, report.sectionOrEmpty("directory", path)).parse();
    }

    /// `stat -f`: free blocks and their size.
    private long parseFreeBytes(String path) {
        var free = report.sectionOrEmpty("directory", path).text("free").split(" ", 2);
        try {
            return free.length == 2 ? Long.parseLong(free[0]) * Long.parseLong(free[1]) : 0;
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /// `stat` prints the directory's line, then one line per file, ending in its number of 512-byte blocks.
    private long sumDataFileBytes(String path) {
        return report.sectionOrEmpty("directory", path)
                .text("mode")
                .lines()
                .skip(1)
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .filter(blocks -> blocks.matches("\\d{1,15}"))
                .mapToLong(blocks -> BLOCK_BYTES * Long.parseLong(blocks))
                .sum();
    }

    /// Compares the midpoint of the host's first and last clock readings with our own midpoint. The only error left is
    /// the difference between the network delays in the two directions.
    private Duration measureClockSkew(Instant botTime) {
        var readings = report.values("clock").stream()
                .flatMap(text -> parseTime(text).stream())
                .toList();
        if (readings.isEmpty()) {
            return Duration.ZERO;
        }
        var half = Duration.between(readings.getFirst(), readings.getLast()).dividedBy(2);
        return Duration.between(botTime, readings.getFirst().plus(half));
    }

    private static Optional<Instant> parseTime(String text) {
        if (!TIME.matcher(text).matches()) {
            return Optional.empty();
        }
        var seconds = new BigDecimal(text);
        return Optional.of(Instant.ofEpochSecond(0, seconds.movePointRight(9).longValueExact()));
    }
}
