package dev.quorate.core.detect.facts;

import dev.quorate.core.assessment.hosts.EtcdCommand;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.ContainerRun;
import dev.quorate.core.cluster.hosts.HostLookups.SettingLine;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.facts.SettingPlace.Spot;
import dev.quorate.core.detect.facts.SettingPlace.Syntax;
import dev.quorate.core.settings.FlagKind;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.SettingTable;
import dev.quorate.core.settings.SettingUnits;
import dev.quorate.core.settings.SettingValues;
import dev.quorate.core.settings.SettingWriter;
import dev.quorate.core.text.Amounts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The one answer to "where is this setting defined on this host, or where must it be added?".
///
/// The unit's effective values decide the form: with a configuration file etcd ignores flags and variables, and it
/// refuses a flag beside its variable. The host's `lines` then tell the file. If they were not read, a `grep` does.
///
/// - `release`: of the etcd that will read an edit
/// - `willBeStopped`: whether `stop member` comes before the edit, and moves a static pod's manifest aside
public record HostSettings(
        Address host,
        Optional<HostView> view,
        Optional<Version> release,
        List<SettingLine> lines,
        boolean willBeStopped) {
    private static final Pattern UNIT_FILE = Pattern.compile(".*\\.(service|container)(\\.d/.*\\.conf)?");

    private static final Pattern NAMED_SETTING = Pattern.compile("(?:ETCD_|(?<![\\w-])--?)([A-Za-z][\\w-]*)");

    /// As in `cannot unmarshal number into Go struct field configYAML.Config.name of type string`.
    private static final Pattern MISTYPED_KEY = Pattern.compile("\\.((?:[a-z-]+\\.)?[a-z0-9-]+) of type");

    /// An upgrade or a boot writes these files anew.
    private static final Pattern OVERWRITTEN_FILE = Pattern.compile("/(usr/lib|usr/share|lib|run)/.*|.*[*?].*");

    public HostSettings {
        lines = List.copyOf(lines);
    }

    public static HostSettings of(Address host, ClusterState seen) {
        var lines = seen.exam().of(host).map(exam -> exam.lookups().settingLines());
        return new HostSettings(host, seen.host(host), findRelease(host, seen), lines.orElse(List.of()), false);
    }

    public static HostSettings of(HostView view) {
        var installed = view.seen().flatMap(HostView.Facts::etcdVersion);
        return new HostSettings(view.address(), Optional.of(view), installed, List.of(), false);
    }

    /// The next start runs what is installed. A member that tells nothing is taken to be like the others.
    private static Optional<Version> findRelease(Address host, ClusterState seen) {
        return seen.facts(host)
                .flatMap(HostView.Facts::etcdVersion)
                .or(() -> seen.findAnswerAt(host).map(answer -> answer.status().version()))
                .or(() -> seen.answered().stream()
                        .map(answer -> answer.status().version())
                        .min(Comparator.naturalOrder()));
    }

    /// Lists the files that may hold a unit's settings. A later one overrides an earlier one.
    public static List<String> listFiles(UnitFacts unit) {
        if (unit.supervisor() instanceof StaticPod) {
            return List.of(unit.supervisor().isParked() ? Container.PARKED : Container.MANIFEST);
        }
        return Stream.of(
                        listContainerEnvFiles(unit).stream(),
                        Stream.of(unit.fragmentPath()),
                        unit.dropIns().stream().map(HostView.DropIn::path).filter(path -> !StartLock.isLockFile(path)),
                        unit.environmentFiles().stream(),
                        findConfigFile(unit).stream())
                .flatMap(files -> files)
                .distinct()
                .toList();
    }

    HostSettings afterStop() {
        return new HostSettings(host, view, release, lines, true);
    }

    /// For a text of a plan, whose digest must not depend on what only a diagnosis reads.
    public HostSettings withoutLines() {
        return new HostSettings(host, view, release, List.of(), willBeStopped);
    }

    /// Finds a setting of etcd. `flag` has no dashes in front.
    public SettingPlace locate(String flag) {
        var unit = findUnit().orElse(null);
        if (unit == null) {
            return view.flatMap(HostView::pod)
                    .map(pod -> locateInPod(flag, pod))
                    .orElseGet(() -> locateFlag(flag));
        }
        var configFile = findConfigFile(unit);
        if (configFile.isPresent()) {
            return locateKey(SettingNames.toConfigKey(flag), configFile.get(), unit);
        }
        var variable = SettingNames.toVariable(flag);
        if (isStaticPod() && unit.setting(variable).isEmpty()) {
            return new SettingPlace("--" + flag, Syntax.FLAG, List.of(), toSpot(findManifest(), 0));
        }
        return EtcdCommand.flags(unit).contains(flag) || isInScript("--" + flag)
                ? locateFlag(flag)
                : locateVariable(variable);
    }

    /// Returns the edit that gives a setting this value, which is written as for a flag.
    public SettingEdit set(AdvisedSetting setting, Object value) {
        return write(setting.flag(), value.toString(), this::locate);
    }

    /// For advice about all members, whose files are alike but for the numbers of their lines.
    public SettingEdit setEverywhere(AdvisedSetting setting, Object value) {
        return write(setting.flag(), value.toString(), name -> locate(name).withoutLines());
    }

    /// For a setting that a person or an error of etcd has named.
    public SettingEdit setNamed(String setting, String value) {
        return write(setting, value, this::locate);
    }

    /// For a variable that stands for no flag, such as `NO_PROXY`.
    public SettingEdit setVariable(String name, String value) {
        return locateVariable(name).set(value);
    }

    /// Returns the edit that sets a value which the bot must be able to read. It cannot read one in a script.
    public SettingEdit setOutsideScript(AdvisedSetting setting, Object value) {
        var flag = setting.flag();
        var unit = findUnit().filter(one -> findConfigFile(one).isEmpty()).orElse(null);
        if (unit != null && (isInScript("--" + flag) || isInScript(SettingNames.toVariable(flag)))) {
            var addition = write(
                    flag, value.toString(), name -> locateNewVariable(SettingNames.toVariable(name), List.of(), unit));
            return locate(flag).remove().and(addition);
        }
        var mayHaveScript = unit != null && EtcdCommand.of(unit).isEmpty();
        return set(setting, value).withSuffix(mayHaveScript ? ", and take it out of any wrapper script" : "");
    }

    /// Returns the writer for this member's release and syntax.
    public SettingWriter writer() {
        return new SettingWriter(release.map(Version::toString), locate("name").isYamlKey(), this::findValue);
    }

    /// For a member whose files the bot cannot see: the lines to write if it has a configuration file, or if not.
    public List<SettingWriter.Line> listLinesIf(boolean hasFile, String setting, String value) {
        return SettingWriter.ofUnread(release.map(Version::toString), hasFile).listLines(setting, value);
    }

    private SettingEdit write(String setting, String value, Function<String, SettingPlace> findPlace) {
        return switch (writer().write(setting, value)) {
            case SettingWriter.Written(var written) ->
                written.stream()
                        .map(line -> findPlace.apply(line.name()).set(line.value()))
                        .reduce(SettingEdit::and)
                        .orElseThrow()
                        .withSuffix(describeCompanionsInFile(setting, value));
            case SettingWriter.Refused(var why, var wayOut) -> new SettingEdit(wayOut + ", because " + why, List.of());
        };
    }

    /// Whoever copies a flag into a configuration file must learn what else that file needs.
    private String describeCompanionsInFile(String setting, String value) {
        var isSeen = findUnit().isPresent() || view.flatMap(HostView::pod).isPresent();
        var inFile = listLinesIf(true, setting, value);
        return isSeen || inFile.size() < 2 ? "" : " (in a YAML file: " + SettingWriter.Line.describeKeys(inFile) + ")";
    }

    /// Returns what the member has under this flag or key. A switch at the end of the command line has no value.
    private Optional<String> findValue(String name) {
        var variable = SettingNames.toVariable(name);
        return findUnit()
                .flatMap(unit -> unit.setting(variable)
                        .map(value -> value.isEmpty() && EtcdCommand.flags(unit).contains(name) ? "true" : value))
                .or(() -> view.flatMap(HostView::pod)
                        .map(PodFacts::template)
                        .filter(template -> template.setting("ETCD_CONFIG_FILE").isEmpty())
                        .flatMap(template -> template.setting(variable)))
                .filter(value -> !value.isEmpty());
    }

    /// Finds a flag that is on etcd's command line.
    public SettingPlace locateFlag(String flag) {
        return locateLast("--" + flag);
    }

    /// Finds a setting of the unit itself, such as `User=`.
    public SettingPlace locateDirective(String name) {
        return locateLast(name);
    }

    /// Finds a variable of etcd's environment.
    public SettingPlace locateVariable(String name) {
        var unit = findUnit().orElse(null);
        if (unit == null) {
            return locateLast(name);
        }
        var isSet = unit.startEnvironment().containsKey(name) || isInScript(name);
        var found = isSet ? findSpots(name) : List.<Spot>of();
        var isEditable =
                isSet && !OVERWRITTEN_FILE.matcher(found.getLast().file()).matches();
        if (isStaticPod()) {
            return new SettingPlace(
                    name, Syntax.POD_VARIABLE, found, isSet ? found.getLast() : toSpot(findManifest(), 0));
        }
        return isEditable
                ? new SettingPlace(name, Syntax.VARIABLE, found, found.getLast())
                : locateNewVariable(name, found, unit);
    }

    /// Finds the first of the settings with listen URLs that has such a URL, or else that of the peer URLs.
    public SettingPlace locateListenUrls(Predicate<Url> isMeant) {
        var flag = Stream.of("listen-peer-urls", "listen-client-urls", "listen-metrics-urls")
                .filter(name -> findUnit().stream()
                        .flatMap(unit -> UnitUrls.of(unit, SettingNames.toVariable(name)).stream())
                        .anyMatch(isMeant))
                .findFirst();
        return locate(flag.orElse("listen-peer-urls"));
    }

    /// Returns the correction of the setting that an error of etcd names.
    public SettingEdit correctNamedIn(String error) {
        var key = MISTYPED_KEY.matcher(error);
        var mistyped = key.find() ? SettingTable.findSettingOfKey(key.group(1)) : Optional.<String>empty();
        if (mistyped.isPresent()) {
            return correctType(mistyped.get(), findValue(key.group(1)).orElse(""));
        }
        return NAMED_SETTING
                .matcher(error)
                .results()
                .map(name -> SettingNames.normalize(name.group(1)))
                .filter(flag -> FlagKind.of(flag).isPresent())
                .findFirst()
                .map(flag -> locate(flag).change("correct"))
                .orElseGet(() -> edit("correct that setting"));
    }

    /// Writes a key's value again, in the type that etcd wants. One that may be a secret is not repeated.
    private SettingEdit correctType(String setting, String written) {
        var value = SettingUnits.convert(setting, written);
        var isText = FlagKind.of(setting).equals(Optional.of(FlagKind.TEXT));
        var isUsable = SettingValues.findCorrection(setting, value).isEmpty()
                && (!isText || SettingValues.isSafeToShow(setting, value));
        return isUsable
                ? setNamed(setting, value)
                : setNamed(setting, "VALUE").withSuffix(", with your value in place of the capitals");
    }

    /// Returns an edit of settings that cannot be named, in the files from which etcd gets any.
    public SettingEdit edit(String what) {
        var onlyFile = findUnit().flatMap(unit -> findConfigFile(unit).or(unit.supervisor()::settingsFile));
        var files = onlyFile.map(Stream::of)
                .orElseGet(() -> lines.stream()
                        .filter(line -> SettingNames.isVariable(line.name())
                                || line.name().startsWith("--"))
                        .map(SettingLine::file))
                .distinct()
                .map(file -> toSpot(file, 0))
                .toList();
        if (files.isEmpty()) {
            return locateLast("ETCD_").edit(what);
        }
        return new SettingEdit(
                what + " in " + Amounts.list(files.stream().map(Spot::file).toList()), files);
    }

    /// A variable below `env:` overrides one from a ConfigMap, and also reaches an etcd that a script starts.
    private SettingPlace locateInPod(String flag, PodFacts pod) {
        var template = pod.template();
        if (template.setting("ETCD_CONFIG_FILE").isPresent()) {
            var spot = toSpot(
                    "the configuration file of the StatefulSet " + pod.set().name(), 0);
            return new SettingPlace(SettingNames.toConfigKey(flag), Syntax.KEY, List.of(spot), spot);
        }
        var variable = SettingNames.toVariable(flag);
        var isSet = template.environment().containsKey(variable);
        var flags = EtcdCommand.flags(template.words());
        if (flags.contains(flag)
                || (flags.contains("name") && !isSet && pod.unreadConfigMaps().isEmpty())) {
            return locateFlag(flag);
        }
        var spot = describeSearch(variable);
        return new SettingPlace(variable, Syntax.POD_VARIABLE, isSet ? List.of(spot) : List.of(), spot);
    }

    private SettingPlace locateKey(String key, String file, UnitFacts unit) {
        var line = lines.stream()
                .filter(one -> one.name().equals(key) && one.file().equals(file))
                .mapToInt(SettingLine::line)
                .max();
        var spot = new Spot(file, line.orElse(0), false, Optional.empty());
        var isSet = line.isPresent()
                || unit.configFile().stream().anyMatch(read -> read.settings().containsKey(key));
        var syntax = key.contains(".") ? Syntax.NESTED_KEY : Syntax.KEY;
        return new SettingPlace(key, syntax, isSet ? List.of(spot) : List.of(), spot);
    }

    /// An earlier `ExecStart=` is void, and so are its flags.
    private SettingPlace locateLast(String name) {
        var spot = findSpots(name).getLast();
        return new SettingPlace(name, Syntax.FLAG, List.of(spot), spot);
    }

    /// An environment file overrides `Environment=`. A container gets neither from its unit.
    private SettingPlace locateNewVariable(String name, List<Spot> found, UnitFacts unit) {
        var isContainer = unit.container().isPresent();
        var envFile = findLastKept((isContainer ? listContainerEnvFiles(unit) : unit.environmentFiles()).stream());
        if (envFile.isPresent()) {
            return new SettingPlace(name, Syntax.VARIABLE, found, toSpot(envFile.get(), 0));
        }
        if (isContainer) {
            var quadlet = findLastKept(lines.stream().map(SettingLine::file).filter(f -> f.endsWith(".container")));
            return quadlet.map(file -> new SettingPlace(name, Syntax.QUADLET_VARIABLE, found, toSpot(file, 0)))
                    .orElseGet(() -> new SettingPlace(
                            name,
                            Syntax.RUN_VARIABLE,
                            found,
                            findSpots("ExecStart=").getLast()));
        }
        return findLastKept(lines.stream().map(SettingLine::file).filter(UNIT_FILE.asMatchPredicate()))
                .map(file -> new SettingPlace(name, Syntax.UNIT_VARIABLE, found, toSpot(file, 0)))
                .orElseGet(() -> new SettingPlace(name, Syntax.OVERRIDE_VARIABLE, found, toSpot(unit.name(), 0)));
    }

    /// Returns at least one spot, for a name that is known to be set.
    private List<Spot> findSpots(String name) {
        var found = lines.stream()
                .filter(line -> line.name().equals(name))
                .map(line -> toSpot(line.file(), line.line()))
                .toList();
        return found.isEmpty() ? List.of(describeSearch(name)) : found;
    }

    private Spot describeSearch(String name) {
        var unit = findUnit().orElse(null);
        if (unit == null) {
            var set = view.flatMap(HostView::pod).map(HostSettings::describeTemplate);
            return new Spot(set.orElse(""), 0, false, Optional.empty());
        }
        var files = isInScript(name) ? List.of(unit.script()) : listFiles(unit);
        return files.size() == 1
                ? toSpot(files.getFirst(), 0)
                : new Spot(
                        "the settings of " + unit.name(), 0, true, Optional.of(new SettingPlace.Search(name, files)));
    }

    private static String describeTemplate(PodFacts pod) {
        var caution = " (not yet: an edit replaces the pods, which may lose their data)";
        return "the StatefulSet " + pod.set().name() + (pod.storage().followsPod() ? "" : caution);
    }

    private Spot toSpot(String file, int line) {
        return new Spot(
                isStaticPod() ? findManifest() : file,
                line,
                UNIT_FILE.matcher(file).matches(),
                Optional.empty());
    }

    private Optional<UnitFacts> findUnit() {
        return view.flatMap(HostView::unit);
    }

    private String findManifest() {
        var isParked = willBeStopped || findUnit().orElseThrow().supervisor().isParked();
        return isParked ? Container.PARKED : Container.MANIFEST;
    }

    private boolean isStaticPod() {
        return findUnit().flatMap(StaticPod::of).isPresent();
    }

    private boolean isInScript(String name) {
        return view.flatMap(HostView::seen).stream()
                .anyMatch(facts -> facts.symptoms().scriptFlags().contains(name));
    }

    private static Optional<String> findLastKept(Stream<String> files) {
        return files.filter(OVERWRITTEN_FILE.asMatchPredicate().negate()).reduce((_, last) -> last);
    }

    private static Optional<String> findConfigFile(UnitFacts unit) {
        return unit.configFile()
                .map(HostView.ConfigFile::path)
                .or(() -> unit.onHost("ETCD_CONFIG_FILE").filter(path -> path.startsWith("/")));
    }

    private static List<String> listContainerEnvFiles(UnitFacts unit) {
        return ContainerRun.of(unit.expanded(unit.arguments())).stream()
                .flatMap(run -> run.values("--env-file"))
                .toList();
    }
}
