package dev.quorate.core.detect;

import dev.quorate.core.cluster.Container;
import dev.quorate.core.cluster.DroppedFlags;
import dev.quorate.core.cluster.EtcdCommand;
import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.cluster.HostView.UnitFacts;
import dev.quorate.core.cluster.StartTrial.Kind;
import dev.quorate.core.cluster.StartTrial.Lack;
import dev.quorate.core.cluster.UnitUrls;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.cluster.VersionEffect;
import dev.quorate.core.cluster.VersionStep;
import dev.quorate.core.plan.Mask;
import dev.quorate.core.settings.RenamedFlag;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.SettingValues;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds a setting with which a running member would not start again, or not be found by the others.
record NextSettings(ExaminedHost host, UnitFacts unit) {
    /// Addresses that every host can listen at, and that the list of its addresses does not have in this form.
    private static final Pattern ALWAYS_THERE = Pattern.compile("0\\.0\\.0\\.0|127\\..*|.*[^\\d.].*");

    Optional<Lack> lack() {
        return switchedOff()
                .or(this::refused)
                .or(this::writesV2)
                .or(this::otherPeerPort)
                .or(this::otherAddress)
                .or(this::takenPort);
    }

    /// Returns a setting that etcd refuses, as far as that shows whether the member runs or not.
    Optional<Lack> refused() {
        return unreadable().or(this::dropped).or(this::twice).or(this::readLate);
    }

    private Optional<Lack> switchedOff() {
        if (unit.masked() && !Mask.isOurs(unit)) {
            return lack(unit.name() + " is masked", "Run `" + Mask.lift(unit) + "` on " + host.address() + ".");
        }
        return unit.isPod() && !unit.startsAtBoot()
                ? lack(
                        "its manifest is not in kubelet's folder",
                        "Move " + Container.PARKED + " to " + Container.MANIFEST + " on " + host.address() + ".")
                : Optional.empty();
    }

    private Optional<Lack> unreadable() {
        return unit.configFile()
                .filter(file -> file.settings().isEmpty()
                        && file.path().startsWith("/")
                        && EtcdCommand.of(unit).isPresent())
                .flatMap(file -> lack(
                        file.path() + " is missing, empty or not valid YAML",
                        "Correct that file on " + host.address() + "."));
    }

    private Optional<Lack> dropped() {
        return installed()
                .flatMap(version -> EtcdCommand.flags(unit).stream()
                        .filter(_ -> unit.container().isPresent()
                                || EtcdCommand.of(unit).isPresent())
                        .filter(flag -> DroppedFlags.of(flag, version).isPresent())
                        .findFirst()
                        .flatMap(flag -> edit(
                                "etcd " + version + " is installed, which no longer has the flag --"
                                        + Figures.foreign(flag),
                                RenamedFlag.of(flag)
                                        .map(renamed -> renamed.adviseFor(unit))
                                        .orElse("take that flag out"))));
    }

    /// 3.6 ignores the variable, but not what 3.5 has written with it.
    private Optional<Lack> writesV2() {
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

    private Optional<Lack> twice() {
        return EtcdCommand.of(unit)
                .filter(_ -> installed()
                        .filter(version -> version.isAtLeast(3, 4, 0))
                        .isPresent())
                .flatMap(command -> EtcdCommand.flags(command.words()).stream()
                        .filter(command.variables()::containsKey)
                        .findFirst())
                .flatMap(flag -> edit(
                        SettingNames.toVariable(flag) + " is set both as a variable and as a flag",
                        "take out the one that was added last"));
    }

    /// etcd reads these two only after it has opened its data, and the preflight check does not get that far.
    private Optional<Lack> readLate() {
        return malformed(
                        "ETCD_AUTO_COMPACTION_RETENTION",
                        SettingValues::isRetention,
                        "write a number or a time such as 24h")
                .or(() -> malformed(
                                "ETCD_CIPHER_SUITES",
                                SettingValues::isCipherList,
                                "write the names that begin with TLS_, without spaces,")
                        .filter(_ -> unit.configFile().isEmpty()
                                && listenUrls().anyMatch(url -> url.scheme().equals("https"))));
    }

    private Optional<Lack> malformed(String variable, Predicate<String> isValid, String what) {
        return unit.setting(variable)
                .filter(value -> EtcdCommand.of(unit).isPresent() && !value.isEmpty() && !isValid.test(value))
                .flatMap(value -> edit("etcd refuses `" + Figures.foreign(value) + "` for " + variable, what));
    }

    /// Names the files of settings, which the preflight check on the host does not know.
    Lack located(Lack found) {
        return found.kind() == Kind.SETTING ? edit(found.why(), "correct that").orElseThrow() : found;
    }

    /// Something may forward the port, so it only counts if etcd does not listen like that already.
    private Optional<Lack> otherPeerPort() {
        var own = UnitUrls.of(unit, "ETCD_LISTEN_PEER_URLS");
        return host.member()
                .filter(_ -> seesListeners() && !own.isEmpty() && own.stream().noneMatch(url -> isHeld(url.port())))
                .flatMap(member -> member.peerUrls().stream().findFirst())
                .filter(listed -> own.stream().noneMatch(url -> url.port() == listed.port()))
                .flatMap(listed -> edit(
                        "it would listen at " + own.getFirst() + ", and the other members call " + listed,
                        "correct listen-peer-urls"));
    }

    private Optional<Lack> otherAddress() {
        var addresses = host.exam().map(HostExam::addresses).orElse(List.of());
        return listenUrls()
                .filter(url -> seesListeners() && !addresses.isEmpty() && !addresses.contains(url.host()))
                .filter(url -> !ALWAYS_THERE.matcher(url.host()).matches())
                .findFirst()
                .flatMap(url -> edit(
                        "it would listen at " + url + ", and the host does not have that address", "correct that URL"));
    }

    private Optional<Lack> takenPort() {
        return listenUrls()
                .filter(url -> seesListeners() && !isHeld(url.port()))
                .flatMap(url -> listeners().filter(other -> other.port() == url.port()))
                .findFirst()
                .flatMap(other -> edit(
                        "it would listen on port " + other.port() + ", which " + Figures.foreign(other.program())
                                + " holds",
                        "choose another port"));
    }

    private Stream<Url> listenUrls() {
        return Stream.of("ETCD_LISTEN_PEER_URLS", "ETCD_LISTEN_CLIENT_URLS", "ETCD_LISTEN_METRICS_URLS")
                .flatMap(variable -> UnitUrls.of(unit, variable).stream());
    }

    /// A container may have a network of its own, where ports and addresses mean something else.
    private boolean seesListeners() {
        return listeners().anyMatch(one -> one.program().startsWith("etcd"));
    }

    private boolean isHeld(int port) {
        return listeners().anyMatch(one -> one.port() == port && one.program().startsWith("etcd"));
    }

    private Stream<HostExam.Listener> listeners() {
        return host.exam().stream().flatMap(exam -> exam.listeners().stream());
    }

    private Optional<Version> installed() {
        return host.view().facts().etcdVersion();
    }

    private Optional<Lack> edit(String why, String what) {
        return lack(
                why,
                "On " + host.address() + ", " + what + " in " + new HostCures(host).settings()
                        + (unit.isPod() ? "." : ". Then run `systemctl daemon-reload`."));
    }

    private static Optional<Lack> lack(String why, String cure) {
        return Optional.of(new Lack(Kind.SETTING, why, cure));
    }
}
