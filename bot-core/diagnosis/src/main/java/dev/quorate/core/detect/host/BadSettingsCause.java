package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.versions.DroppedFlags;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.SettingEdit;
import dev.quorate.core.detect.facts.StartFailures;
import dev.quorate.core.detect.members.JoinAdvice;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.settings.RenamedFlag;
import dev.quorate.core.settings.SettingNames;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// etcd refuses its flags, variables or configuration file.
public final class BadSettingsCause implements HostCause {
    /// etcd 3.3 only says that its listener was closed, and 3.4 with its default logger crashes.
    private static final LogPattern BAD_CIPHERS_LINE = LogPattern.of(
                    "missing an HTTP/2-required", "^panic: runtime error: invalid memory address")
            .orFrom("Go v1.26.8 net/tcpsock.go", "^accept tcp \\S+ use of closed network connection");
    private static final LogPattern NO_MODE_LINE =
            LogPattern.from("etcd v3.4.23 etcdserver/api/v3compactor/compactor.go", "unsupported compaction mode");
    private static final LogPattern MISTYPED_KEY_LINE =
            LogPattern.from("Go v1.26.8 encoding/json/decode.go", "into Go struct field \\S+ of type");
    private static final LogPattern IP_EXPECTED_LINE = LogPattern.of("expected IP in URL for binding");
    private static final LogPattern JOIN_ERROR_LINE = LogPattern.of(
                    "error validating peerURLs",
                    "couldn't find local name",
                    "--initial-(?:cluster|advertise-peer-urls) has .{1,300} but missing from")
            .orFrom("etcd v3.2.0 etcdserver/config.go", "--initial-cluster must include");
    private static final Code GIVEN_TWICE = new Code("setting-given-twice", Layer.HOST, Severity.WARNING);
    private static final Code UNKNOWN_FLAG = new Code("unknown-flag", Layer.HOST, Severity.WARNING);
    private static final Code BAD_VALUE = new Code("bad-setting", Layer.HOST, Severity.WARNING);

    /// A plan writes these settings itself, so they keep no new member from starting.
    private static final Code BAD_INITIAL_CLUSTER = new Code("wrong-initial-cluster", Layer.CLUSTER, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var errors = new StartErrorMatcher(host);
        var cures = new HostCures(host);
        return errors.find(
                        StartFailures.CONFLICT_LINE,
                        GIVEN_TWICE,
                        line -> line.group(1) + " is set both as a variable and as a flag",
                        line -> cures.editSettings(settings -> adviseOnDuplicate(host, settings, line.group(1))))
                .or(() -> errors.find(
                        StartFailures.UNKNOWN_FLAG_LINE,
                        UNKNOWN_FLAG,
                        line -> describeUnknownFlag(host, line.group(1)),
                        line -> cures.editSettings(settings -> adviseOnUnknownFlag(host, settings, line.group(1)))))
                .or(() -> detectBadMemberList(host))
                .or(() -> errors.findBadSetting(
                                BAD_CIPHERS_LINE,
                                BAD_VALUE,
                                "its cipher-suites lack the one that HTTP/2 requires",
                                settings -> settings.locate("cipher-suites")
                                        .change("add TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 to"))
                        .filter(_ -> lacksCipher(host)))
                .or(() -> errors.findBadSetting(
                                NO_MODE_LINE,
                                BAD_VALUE,
                                "its configuration file has auto-compaction-retention without auto-compaction-mode",
                                settings -> settings.set(AdvisedSetting.AUTO_COMPACTION_MODE, "periodic"))
                        .filter(_ -> host.settings().writer().exitsForLackOfMode()))
                .or(() -> errors.findBadSetting(
                        IP_EXPECTED_LINE,
                        BAD_VALUE,
                        "a listen URL has a host name, and etcd needs an IP address there",
                        settings -> settings.locateListenUrls(
                                        url -> !url.address().isIpAddress()
                                                && !url.address().isLocal())
                                .change("write the host's IP address into")))
                .or(() -> errors.find(
                        StartFailures.BAD_VALUE_LINE,
                        BAD_VALUE,
                        _ -> "it refuses one of its settings",
                        line -> cures.editSettings(settings -> settings.correctNamedIn(findRefusals(line.line())))));
    }

    private static String findRefusals(LogLine line) {
        return StartFailures.BAD_VALUE_LINE
                .or(MISTYPED_KEY_LINE)
                .findAll(line)
                .map(MatchResult::group)
                .collect(Collectors.joining(" "));
    }

    /// The flag's value must stay, since it is the one that etcd used before 3.4. Another data directory would make an
    /// empty member. A flag that is filled from the variable would be empty without it.
    private static SettingEdit adviseOnDuplicate(ObservedHost host, HostSettings settings, String variable) {
        var flag = SettingNames.toFlag(variable);
        var given = Pattern.compile("-" + flag + "[= ]\"?\\$\\{?" + variable + "\\b\\}?\"?( |$)");
        var isCopy = host.hasUnit(
                unit -> given.matcher(String.join(" ", unit.arguments())).find());
        return isCopy
                ? settings.locateFlag(flag).remove().withSuffix(". That flag only repeats the variable")
                : settings.locateVariable(variable).remove().withPrefix("keep the value of --" + flag + ", and ");
    }

    private static boolean lacksCipher(ObservedHost host) {
        return host.unit()
                .flatMap(unit -> unit.setting("ETCD_CIPHER_SUITES"))
                .filter(suites -> !suites.isEmpty() && !suites.contains("_WITH_AES_128_GCM_SHA256"))
                .isPresent();
    }

    private static SettingEdit adviseOnUnknownFlag(ObservedHost host, HostSettings settings, String flag) {
        var place = settings.locateFlag(flag);
        return RenamedFlag.of(flag)
                .filter(_ -> host.etcdVersion()
                        .flatMap(version -> DroppedFlags.of(flag, version))
                        .isPresent())
                .flatMap(renamed -> host.unit().map(renamed::adviseReplacement))
                .map(place::edit)
                .orElseGet(() -> place.change("correct or remove"));
    }

    private static String describeUnknownFlag(ObservedHost host, String flag) {
        return host.etcdVersion()
                .flatMap(version -> DroppedFlags.of(flag, version))
                .map(dropped -> "etcd " + dropped.since() + " removed the flag --" + flag)
                .orElse("the installed version does not know the flag --" + flag);
    }

    /// A member that has run before has lost its data if it reads these settings again, and must not start.
    private static Optional<Finding> detectBadMemberList(ObservedHost host) {
        return JoinAdvice.at(host.address(), host.seen())
                .flatMap(join -> new StartErrorMatcher(host)
                        .find(
                                JOIN_ERROR_LINE,
                                BAD_INITIAL_CLUSTER,
                                _ -> "its initial-cluster does not match the member list",
                                "It has never joined, so it has no data to lose.",
                                _ -> List.of(join.cure())));
    }
}
