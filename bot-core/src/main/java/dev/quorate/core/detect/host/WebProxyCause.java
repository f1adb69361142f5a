package dev.quorate.core.detect.host;

import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// etcd has a web proxy in its environment, and calls the other members through it.
public final class WebProxyCause implements HostCause {
    private static final Pattern PROXY_VARIABLE = Pattern.compile("(?i)https?_proxy");
    private static final Pattern PROXY_ERROR_LINE = Pattern.compile(
            "proxyconnect tcp|: (Forbidden|Proxy Authentication Required)|failed to do connect handshake");
    private static final Code PEERS_BEHIND_PROXY = new Code(
            "peers-behind-proxy",
            Layer.HOST,
            Severity.WARNING,
            "A member does not join, and logs `proxyconnect tcp` or `Forbidden`.",
            "HTTP_PROXY or HTTPS_PROXY is in etcd's environment, and NO_PROXY lacks the members.",
            "Add the members to NO_PROXY.");

    @Override
    public List<Code> codes() {
        return List.of(PEERS_BEHIND_PROXY);
    }

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var edit = "add the hosts of all members to the variable NO_PROXY";
        return host.unit()
                .flatMap(unit -> unit.startEnvironment().keySet().stream()
                        .filter(PROXY_VARIABLE.asMatchPredicate())
                        .findFirst())
                .map(variable -> "it connects to the other members through the web proxy in " + variable)
                .flatMap(why ->
                        new StartErrorMatcher(host).findBadSetting(PROXY_ERROR_LINE, PEERS_BEHIND_PROXY, why, edit));
    }
}
