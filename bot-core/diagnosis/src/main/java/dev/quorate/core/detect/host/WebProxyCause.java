package dev.quorate.core.detect.host;

import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.NoProxyList;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.SettingEdit;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// etcd has a web proxy in its environment, and calls the other members through it.
public final class WebProxyCause implements HostCause {
    /// Go reports a proxy's refusal of a tunnel with the bare text of its status.
    private static final LogPattern PROXY_ERROR_LINE = LogPattern.of(
            "proxyconnect tcp",
            ": (?:Forbidden|Proxy Authentication Required|Service Unavailable|Bad Gateway|Gateway Time-?out)");

    /// Without TLS there is no tunnel, and etcd takes the proxy's status 403 for a member's word that it was removed.
    private static final LogPattern REFUSED_AS_REMOVED_LINE = LogPattern.of("has been permanently removed");

    /// A running etcd tries its peers every few seconds.
    private static final Duration LOG_WINDOW = Duration.ofMinutes(1);

    public static final Code PEERS_BEHIND_PROXY = new Code("peers-behind-proxy", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var unit = host.unit().orElse(null);
        if (unit == null) {
            return Optional.empty();
        }
        var proxied = findProxiedPeers(host, unit);
        var variable = findVariable(unit, "HTTPS_PROXY")
                .filter(_ -> proxied.stream().anyMatch(url -> url.scheme().equals("https")))
                .or(() -> findVariable(unit, "HTTP_PROXY"))
                .or(() -> findVariable(unit, "HTTPS_PROXY"))
                .orElse(null);
        if (variable == null || proxied.isEmpty()) {
            return Optional.empty();
        }
        var why = "it connects to the other members through the web proxy in " + variable;
        var hosts = Stream.concat(
                        Stream.of(host.address().value()), proxied.stream().map(Url::host))
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
        var name = findVariable(unit, "NO_PROXY");
        Function<HostSettings, SettingEdit> edit = settings -> name.isPresent()
                ? settings.locateVariable(name.get()).change("add " + hosts + " to the variable")
                : settings.setVariable("NO_PROXY", hosts);
        var refusal = mayBeTakenForRemoved(host, unit, proxied)
                ? PROXY_ERROR_LINE.or(REFUSED_AS_REMOVED_LINE)
                : PROXY_ERROR_LINE;
        return detectWhileRunning(host, unit, why, edit.apply(host.settings()))
                .or(() -> new StartErrorMatcher(host).findBadSetting(refusal, PEERS_BEHIND_PROXY, why, edit));
    }

    /// Such an etcd never ends by itself, so it needs a restart and not a start.
    private static Optional<Finding> detectWhileRunning(
            ObservedHost host, UnitFacts unit, String why, SettingEdit edit) {
        var at = host.address();
        var since = host.hostTime().minus(LOG_WINDOW);
        var cure = edit.toCureWithRestart(unit.supervisor(), new StopAdvice(at, host.seen()));
        return new StartLog(host.logLines())
                .filter(line -> unit.running()
                        && line.source() == LogLine.Source.ETCD
                        && line.at().isAfter(since))
                .find(PROXY_ERROR_LINE)
                .map(line -> PEERS_BEHIND_PROXY
                        .on(at, "etcd runs on " + at + ", but cannot reach its peers: " + why + ".")
                        .shownBy(line.toEvidence())
                        .meaning(HostCures.DATA_IS_FINE)
                        .curedBy(cure));
    }

    private static boolean mayBeTakenForRemoved(ObservedHost host, UnitFacts unit, List<Url> proxied) {
        return findVariable(unit, "HTTP_PROXY").isPresent()
                && proxied.stream().anyMatch(url -> url.scheme().equals("http"))
                && !host.findDataDefect().equals(Optional.of(StartSafety.Defect.REMOVED));
    }

    /// Returns the peer URLs of the other members that NO_PROXY does not cover.
    private static List<Url> findProxiedPeers(ObservedHost host, UnitFacts unit) {
        var exempt = NoProxyList.parse(findVariable(unit, "NO_PROXY")
                .map(name -> unit.startEnvironment().getOrDefault(name, ""))
                .orElse(""));
        var listed = TrustedMemberList.of(host.seen()).members().stream()
                .flatMap(member -> member.peerUrls().stream())
                .toList();

        var own = UnitUrls.of(unit, "ETCD_INITIAL_ADVERTISE_PEER_URLS");
        return (listed.isEmpty() ? UnitUrls.initialPeers(unit) : listed)
                .stream()
                        .filter(url -> !own.contains(url) && !url.address().equals(host.address()))
                        .filter(url -> !exempt.exempts(url.host(), url.port()))
                        .toList();
    }

    /// Go prefers the name in upper case, and takes an empty value for none.
    private static Optional<String> findVariable(UnitFacts unit, String name) {
        return Stream.of(name, name.toLowerCase(Locale.ROOT))
                .filter(spelled ->
                        !unit.startEnvironment().getOrDefault(spelled, "").isBlank())
                .findFirst();
    }
}
