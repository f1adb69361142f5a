package dev.quorate.core.clienterror;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EtcdCommand;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.SettingValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A setting of etcd, with its value on each member and the place where it is set. The defaults hold from 3.4 to 3.7.
enum SettingFact implements ErrorFact {
    MAX_REQUEST_BYTES("1572864 bytes (1.5 MiB)"),
    MAX_TXN_OPS("128"),
    QUOTA_BACKEND_BYTES("2 GiB"),
    AUTO_COMPACTION_RETENTION("0 (off)"),
    AUTH_TOKEN("simple"),
    AUTH_TOKEN_TTL("300 seconds"),
    CLIENT_CERT_AUTH("false"),
    TRUSTED_CA_FILE("none"),
    HEARTBEAT_INTERVAL("100 ms"),
    ELECTION_TIMEOUT("1000 ms"),
    MAX_LEARNERS("1"),
    GRPC_KEEPALIVE_MIN_TIME("5s"),
    STRICT_RECONFIG_CHECK("true"),
    LISTEN_CLIENT_URLS("http://localhost:2379");

    /// A value in any other form may be a secret.
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}|(?:\\d{1,9}(?:\\.\\d{1,9})?(?:ms|s|m|h)){1,3}");

    private static final Pattern PATH = Pattern.compile("/[\\w./-]{1,100}");
    private static final Pattern URLS = Pattern.compile("(?:https?://[\\w.:\\[\\]-]{1,60}+,?){1,4}");
    private static final Pattern JWT_LIFETIME = Pattern.compile(",ttl=(" + NUMBER.pattern() + ")(?:,|$)");

    private final String byDefault;

    SettingFact(String byDefault) {
        this.byDefault = byDefault;
    }

    @Override
    public List<String> describe(ClusterState seen, List<DialedAddress> dialed) {
        var flag = SettingNames.normalize(name());
        var members = ObservedMember.all(seen);
        var byText = new LinkedHashMap<String, List<ObservedMember>>();
        var unread = new ArrayList<ObservedMember>();
        for (var member : members) {
            var unit = EtcdCommand.findUnitShowing(flag, member.host(), seen);
            if (unit.isEmpty()) {
                unread.add(member);
            } else if (applies(unit.get())) {
                var text = read(unit.get(), flag)
                        .map(value -> " is " + format(value, unit.get()))
                        .orElse(" is not set, so it has the default, " + byDefault);
                byText.computeIfAbsent(member.settings().locate(flag).describe() + text, _ -> new ArrayList<>())
                        .add(member);
            }
        }
        var lines = new ArrayList<String>();
        byText.forEach((text, alike) -> lines.add(ClusterFact.onMembers(alike, members) + text + "."));
        if (!unread.isEmpty()) {
            lines.add("I could not read --" + flag
                    + (unread.size() == members.size() ? "" : " on " + ObservedMember.listHosts(unread))
                    + (unread.stream()
                                    .allMatch(
                                            member -> seen.facts(member.host()).isEmpty())
                            ? " without an SSH login."
                            : "."));
        }
        return lines;
    }

    /// A JWT has its lifetime in `auth-token`.
    private boolean applies(HostView.UnitFacts unit) {
        return this != AUTH_TOKEN_TTL || !read(unit, "auth-token").orElse("").startsWith("jwt");
    }

    private static Optional<String> read(HostView.UnitFacts unit, String flag) {
        var name = unit.configFile().isPresent() ? SettingNames.toConfigKey(flag) : flag;
        // A switch at the end of the command line has no value.
        return unit.setting(SettingNames.toVariable(name))
                .map(value -> value.isEmpty() && EtcdCommand.flags(unit).contains(flag) ? "true" : value)
                .filter(value -> !value.isEmpty());
    }

    private String format(String value, HostView.UnitFacts unit) {
        var number = Optional.of(value).filter(NUMBER.asMatchPredicate());
        var whole = number.filter(text -> text.matches("\\d+")).map(Long::parseLong);
        Optional<String> shown = switch (this) {
            case MAX_REQUEST_BYTES, MAX_TXN_OPS, MAX_LEARNERS -> number;
            case QUOTA_BACKEND_BYTES ->
                unit.parseQuota().map(bytes -> bytes == Long.MAX_VALUE ? "unlimited" : Amounts.bytes(bytes));
            case AUTO_COMPACTION_RETENTION ->
                whole.map(count -> count == 0 ? byDefault : Amounts.count(count, retentionUnit(unit)))
                        .or(() -> number);
            case AUTH_TOKEN -> formatToken(value);
            case AUTH_TOKEN_TTL -> whole.map(seconds -> Amounts.count(seconds, "second"));
            case HEARTBEAT_INTERVAL, ELECTION_TIMEOUT -> whole.map(millis -> millis + " ms");
            // A configuration file has it in nanoseconds.
            case GRPC_KEEPALIVE_MIN_TIME ->
                whole.map(Duration::ofNanos).map(Amounts::duration).or(() -> number);
            case CLIENT_CERT_AUTH, STRICT_RECONFIG_CHECK -> Optional.of(String.valueOf(!SettingValues.isFalse(value)));
            case TRUSTED_CA_FILE -> Optional.of(value).filter(PATH.asMatchPredicate());
            case LISTEN_CLIENT_URLS -> Optional.of(value).filter(URLS.asMatchPredicate());
        };
        return shown.orElse("set, in a form that I do not show");
    }

    private static String retentionUnit(HostView.UnitFacts unit) {
        return read(unit, "auto-compaction-mode").orElse("").equals("revision") ? "revision" : "hour";
    }

    private static Optional<String> formatToken(String value) {
        var lifetime = JWT_LIFETIME.matcher(value);
        return value.startsWith("jwt")
                ? Optional.of("jwt, with a ttl of " + (lifetime.find() ? lifetime.group(1) : "5m by default"))
                : Optional.of(value).filter("simple"::equals);
    }
}
