package dev.quorate.core.clienterror;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.ConfiguredSetting;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.settings.SettingNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// A setting of etcd, with its value on each member and the place where it is set.
enum SettingFact implements ErrorFact {
    MAX_REQUEST_BYTES,
    MAX_TXN_OPS,
    QUOTA_BACKEND_BYTES,
    AUTO_COMPACTION_RETENTION,
    AUTH_TOKEN,
    AUTH_TOKEN_TTL,
    CLIENT_CERT_AUTH,
    TRUSTED_CA_FILE,
    HEARTBEAT_INTERVAL,
    ELECTION_TIMEOUT,
    MAX_LEARNERS,
    GRPC_KEEPALIVE_MIN_TIME,
    STRICT_RECONFIG_CHECK,
    LISTEN_CLIENT_URLS;

    @Override
    public List<String> describe(ClusterState seen, List<DialedAddress> dialed) {
        var flag = SettingNames.normalize(name());
        var members = ObservedMember.all(seen);
        var byText = new LinkedHashMap<String, List<ObservedMember>>();
        var unread = new ArrayList<ObservedMember>();
        for (var member : members) {
            var setting = new ConfiguredSetting(flag, member.host(), seen);
            if (!setting.isKnown()) {
                unread.add(member);
            } else if (applies(member.host(), seen)) {
                var text = " is " + setting.describe();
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
    private boolean applies(Address host, ClusterState seen) {
        return this != AUTH_TOKEN_TTL
                || !new ConfiguredSetting("auth-token", host, seen)
                        .value()
                        .orElse("")
                        .startsWith("jwt");
    }
}
