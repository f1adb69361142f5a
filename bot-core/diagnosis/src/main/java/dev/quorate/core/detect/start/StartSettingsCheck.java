package dev.quorate.core.detect.start;

import dev.quorate.core.assessment.hosts.EtcdCommand;
import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.hosts.StartTrial.Kind;
import dev.quorate.core.cluster.hosts.StartTrial.Lack;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.DroppedFlags;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.SettingEdit;
import dev.quorate.core.plan.Mask;
import dev.quorate.core.settings.RenamedFlag;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.SettingValues;
import dev.quorate.core.text.TextEscaper;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds a setting with which a running member would not start again, or not be found by the others.
record StartSettingsCheck(ObservedHost host, UnitFacts unit) {
    /// Addresses that every host can listen at, and that the list of its addresses does not have in this form.
    private static final Pattern ALWAYS_BINDABLE = Pattern.compile("0\\.0\\.0\\.0|127\\..*|.*[^\\d.].*");

    Optional<Lack> findProblem() {
        return checkUnitEnabled()
                .or(this::findRefusedSetting)
                .or(this::checkV2Writes)
                .or(this::checkPeerPort)
                .or(this::checkListenAddress)
                .or(this::checkPortsFree);
    }

    /// Returns a setting that etcd refuses, as far as that shows whether the member runs or not.
    Optional<Lack> findRefusedSetting() {
        return checkConfigFile()
                .or(this::checkRemovedFlags)
                .or(this::checkDuplicates)
                .or(this::checkLateParsedSettings)
                .or(this::checkCompactionMode);
    }

    private Optional<Lack> checkUnitEnabled() {
        if (unit.masked() && !Mask.isOurs(unit)) {
            return problem(unit.name() + " is masked", "Run `" + Mask.lift(unit) + "` on " + host.address() + ".");
        }
        if (unit.isStartLocked()) {
            return unit.running()
                    ? problem(
                            "its start is locked",
                            "On " + host.address() + ", run `"
                                    + String.join("`, then `", StartLock.liftCommands(unit.name())) + "`.")
                    : Optional.empty();
        }
        return unit.supervisor().isParked()
                ? problem(
                        "its manifest is not in kubelet's folder",
                        "Move " + Container.PARKED + " to " + Container.MANIFEST + " on " + host.address() + ".")
                : Optional.empty();
    }

    private Optional<Lack> checkConfigFile() {
        return unit.configFile()
                .filter(file -> file.settings().isEmpty()
                        && file.path().startsWith("/")
                        && EtcdCommand.of(unit).isPresent())
                .flatMap(file -> problem(
                        file.path() + " is missing, empty or not valid YAML",
                        "Correct that file on " + host.address() + "."));
    }

    private Optional<Lack> checkRemovedFlags() {
        var version = host.etcdVersion().orElse(null);
        if (version == null
                || (unit.container().isEmpty() && EtcdCommand.of(unit).isEmpty())) {
            return Optional.empty();
        }
        return EtcdCommand.flags(unit).stream()
                .filter(flag -> DroppedFlags.of(flag, version).isPresent())
                .findFirst()
                .flatMap(flag -> problemFixedByEdit(
                        "etcd " + version + " is installed, which no longer has the flag --"
                                + TextEscaper.sanitizeName(flag),
                        RenamedFlag.of(flag)
                                .map(renamed -> host.settings().locateFlag(flag).edit(renamed.adviseReplacement(unit)))
                                .orElseGet(
                                        () -> host.settings().locateFlag(flag).remove())));
    }

    /// 3.6 ignores the variable, but not what 3.5 has written with it.
    private Optional<Lack> checkV2Writes() {
        var row = VersionEffect.V2_WRITES_STOP_START;
        return host.member()
                .flatMap(member -> VersionStep.of(host.seen(), member, host.address()))
                .filter(step -> step.kind() == VersionStep.Kind.NEXT_MINOR && row.in(step.from()))
                .filter(_ -> unit.setting("ETCD_ENABLE_V2")
                        .filter(value -> !SettingValues.isFalse(value))
                        .isPresent())
                .map(step -> new Lack(
                        Kind.VERSION,
                        "etcd " + step.to() + " is installed, and " + step.from() + " " + row.effect(),
                        "Install " + step.from() + " on " + host.address() + " again. Then " + row.remedy() + "."));
    }

    private Optional<Lack> checkDuplicates() {
        return host.etcdVersion()
                .filter(version -> version.isAtLeast(3, 4, 0))
                .flatMap(_ -> EtcdCommand.of(unit))
                .flatMap(command -> EtcdCommand.flags(command.words()).stream()
                        .filter(command.variables()::containsKey)
                        .findFirst())
                .flatMap(flag -> problemFixedByEdit(
                        SettingNames.toVariable(flag) + " is set both as a variable and as a flag",
                        host.settings()
                                .locateFlag(flag)
                                .remove()
                                .withPrefix("keep the one with the right value: either ")
                                .or(host.settings()
                                        .locateVariable(SettingNames.toVariable(flag))
                                        .remove())));
    }

    /// etcd reads these two only after it has opened its data, and the preflight check does not get that far.
    private Optional<Lack> checkLateParsedSettings() {
        var retentionForm = "write a number or a time such as 24h for";
        var cipherForm = "write the names that begin with TLS_, without spaces, for";
        return checkFormat("ETCD_AUTO_COMPACTION_RETENTION", SettingValues::isRetention, retentionForm)
                .or(() -> checkFormat("ETCD_CIPHER_SUITES", SettingValues::isCipherList, cipherForm)
                        .filter(_ -> unit.configFile().isEmpty()
                                && listenUrls().anyMatch(url -> url.scheme().equals("https"))));
    }

    /// etcd gets to this only after it has opened its data, too.
    private Optional<Lack> checkCompactionMode() {
        var settings = host.settings();
        if (!settings.writer().exitsForLackOfMode()) {
            return Optional.empty();
        }
        return problemFixedByEdit(
                "its configuration file has auto-compaction-retention without auto-compaction-mode",
                settings.set(AdvisedSetting.AUTO_COMPACTION_MODE, "periodic"));
    }

    private Optional<Lack> checkFormat(String variable, Predicate<String> isValid, String what) {
        return unit.setting(variable)
                .filter(value -> EtcdCommand.of(unit).isPresent() && !value.isEmpty() && !isValid.test(value))
                .flatMap(value -> problemFixedByEdit(
                        "etcd refuses `" + TextEscaper.sanitizeName(value) + "` for " + variable,
                        host.settings().locate(SettingNames.toFlag(variable)).change(what)));
    }

    /// Names the files of settings, which the preflight check on the host does not know.
    Lack addSettingsFiles(Lack found) {
        return found.kind() == Kind.SETTING
                ? problemFixedByEdit(found.why(), host.settings().correctNamedIn(found.why()))
                        .orElseThrow()
                : found;
    }

    /// Something may forward the port, so it only counts if etcd does not listen like that already.
    private Optional<Lack> checkPeerPort() {
        var own = UnitUrls.of(unit, "ETCD_LISTEN_PEER_URLS");
        return host.member()
                .filter(_ -> seesEtcdListeners()
                        && !own.isEmpty()
                        && own.stream().noneMatch(url -> isHeldByEtcd(url.port())))
                .flatMap(member -> member.peerUrls().stream().findFirst())
                .filter(listed -> own.stream().noneMatch(url -> url.port() == listed.port()))
                .flatMap(listed -> problemFixedByEdit(
                        "it would listen at " + own.getFirst() + ", but the other members connect to " + listed,
                        host.settings().locate("listen-peer-urls").change("correct")));
    }

    private Optional<Lack> checkListenAddress() {
        var addresses = host.addresses();
        return listenUrls()
                .filter(url -> seesEtcdListeners() && !addresses.isEmpty() && !addresses.contains(url.host()))
                .filter(url -> !ALWAYS_BINDABLE.matcher(url.host()).matches())
                .findFirst()
                .flatMap(url -> problemFixedByEdit(
                        "it would listen at " + url + ", and the host does not have that address",
                        host.settings().locateListenUrls(url::equals).change("correct")));
    }

    private Optional<Lack> checkPortsFree() {
        return listenUrls()
                .filter(url -> seesEtcdListeners() && !isHeldByEtcd(url.port()))
                .flatMap(url -> listeners().filter(other -> other.port() == url.port()))
                .findFirst()
                .flatMap(other -> problemFixedByEdit(
                        "it would listen on port " + other.port() + ", which "
                                + TextEscaper.sanitizeName(other.program()) + " holds",
                        host.settings()
                                .locateListenUrls(url -> url.port() == other.port())
                                .change("choose another port for")));
    }

    private Stream<Url> listenUrls() {
        return Stream.of("ETCD_LISTEN_PEER_URLS", "ETCD_LISTEN_CLIENT_URLS", "ETCD_LISTEN_METRICS_URLS")
                .flatMap(variable -> UnitUrls.of(unit, variable).stream());
    }

    /// A container may have a network of its own, where ports and addresses mean something else.
    private boolean seesEtcdListeners() {
        return listeners().anyMatch(one -> one.program().startsWith("etcd"));
    }

    private boolean isHeldByEtcd(int port) {
        return listeners().anyMatch(one -> one.port() == port && one.program().startsWith("etcd"));
    }

    private Stream<HostExam.Listener> listeners() {
        return host.inspection().stream().flatMap(inspection -> inspection.listeners().stream());
    }

    private Optional<Lack> problemFixedByEdit(String why, SettingEdit edit) {
        return problem(why, edit.toSentence(host.address()));
    }

    private static Optional<Lack> problem(String why, String cure) {
        return Optional.of(new Lack(Kind.SETTING, why, cure));
    }
}
