package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.facts.SettingEdit;
import dev.quorate.core.settings.SettingNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks that a unit's permanent settings let the other members reach it. Without such settings etcd listens only on
/// localhost and advertises that address.
final class ListenUrlValidator {
    private static final String PEER_URLS_VARIABLE = "ETCD_LISTEN_PEER_URLS";
    private static final Set<String> WILDCARD_HOSTS = Set.of("0.0.0.0", "::");
    private static final Set<String> LOOPBACK_HOSTS = Set.of("localhost", "127.0.0.1", "::1");

    private ListenUrlValidator() {}

    static Optional<String> findProblem(HostView.UnitFacts unit, Address address, Url peer, Url client) {
        return checkListens(unit, PEER_URLS_VARIABLE, address, peer)
                .or(() -> checkListens(unit, "ETCD_LISTEN_CLIENT_URLS", address, client))
                .or(() -> checkAdvertises(unit, "ETCD_ADVERTISE_CLIENT_URLS", client))
                .or(() -> checkAdvertises(unit, "ETCD_INITIAL_ADVERTISE_PEER_URLS", peer));
    }

    /// Returns the edits for all settings of which [#findProblem] has found one.
    static SettingEdit adviseCorrection(HostView.UnitFacts unit, HostSettings settings, Url peer, Url client) {
        var address = settings.host();
        var edits = new ArrayList<SettingEdit>();
        for (var url : List.of(peer, client)) {
            var listen = url.equals(peer) ? AdvisedSetting.LISTEN_PEER_URLS : AdvisedSetting.LISTEN_CLIENT_URLS;
            var advertise = url.equals(peer)
                    ? AdvisedSetting.INITIAL_ADVERTISE_PEER_URLS
                    : AdvisedSetting.ADVERTISE_CLIENT_URLS;
            var bindable = address.isIpAddress() ? address.value() : "0.0.0.0";
            checkListens(unit, SettingNames.toVariable(listen.flag()), address, url)
                    .ifPresent(_ -> edits.add(settings.set(listen, new Url(url.scheme(), bindable, url.port()))));
            checkAdvertises(unit, SettingNames.toVariable(advertise.flag()), url)
                    .ifPresent(_ -> edits.add(settings.set(advertise, url)));
        }
        return edits.stream().reduce(SettingEdit::and).orElseThrow();
    }

    /// Returns why the others would not reach their member through this unit. They may know it by a name or by an
    /// address that the host does not have itself, so a matching port is enough.
    static Optional<String> explainUnreachable(HostView.UnitFacts unit, Url peer) {
        var there = UnitUrls.of(unit, PEER_URLS_VARIABLE).stream()
                .anyMatch(url -> url.port() == peer.port()
                        && (url.host().equals(peer.host()) || !LOOPBACK_HOSTS.contains(url.host())));
        return there
                ? Optional.empty()
                : Optional.of(
                        describeSetting(unit, PEER_URLS_VARIABLE) + ", while the others know the member at " + peer);
    }

    private static Optional<String> checkListens(
            HostView.UnitFacts unit, String variable, Address address, Url wanted) {
        var listening = UnitUrls.of(unit, variable).stream()
                .anyMatch(url -> url.scheme().equals(wanted.scheme())
                        && url.port() == wanted.port()
                        && (url.host().equals(address.value()) || WILDCARD_HOSTS.contains(url.host())));
        return listening
                ? Optional.empty()
                : Optional.of(describeSetting(unit, variable) + ", but it must listen on " + wanted);
    }

    private static Optional<String> checkAdvertises(HostView.UnitFacts unit, String variable, Url wanted) {
        return UnitUrls.of(unit, variable).contains(wanted)
                ? Optional.empty()
                : Optional.of(describeSetting(unit, variable) + ", but it must advertise " + wanted);
    }

    private static String describeSetting(HostView.UnitFacts unit, String variable) {
        return unit.setting(variable)
                .map(value -> "sets " + SettingNames.toFlag(variable) + " to " + value)
                .orElse("does not set " + SettingNames.toFlag(variable));
    }
}
