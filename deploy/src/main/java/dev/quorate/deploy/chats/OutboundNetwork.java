package dev.quorate.deploy.chats;

import dev.quorate.core.delivery.chat.SetupCheckResult;
import dev.quorate.core.delivery.chat.SetupCheckResult.Grade;
import dev.quorate.core.network.ConnectionBlocked;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.deploy.yaml.CaFileSetting;
import dev.quorate.deploy.yaml.YamlSection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// How a chat is reached: through the proxy of the environment, trusting the machine's authorities and its `ca-file`.
public record OutboundNetwork(Optional<Path> caFile) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    interface ChatCheck {
        List<SetupCheckResult> run(Network network) throws IOException;
    }

    static OutboundNetwork read(YamlSection chat) {
        return new OutboundNetwork(CaFileSetting.read(chat));
    }

    Network createNetwork() throws ConnectionBlocked {
        return Network.of(System.getenv(), caFile);
    }

    /// Tests the connection to each URL, and then runs the chat's own checks. Those are skipped if the first URL is
    /// blocked, because they would only repeat that less clearly.
    List<SetupCheckResult> checkConnectivity(List<String> urls, ChatCheck chat) throws IOException {
        Network network;
        try {
            network = createNetwork();
        } catch (ConnectionBlocked e) {
            return List.of(new SetupCheckResult(Grade.BAD, String.valueOf(e.getMessage()), e.advice()));
        }
        var results = new ArrayList<SetupCheckResult>();
        for (var url : urls) {
            var isFirst = url.equals(urls.getFirst());
            var result = checkUrl(network, URI.create(url), isFirst);
            if (isFirst && result.filter(it -> it.grade() == Grade.BAD).isPresent()) {
                return List.of(result.get());
            }
            result.ifPresent(results::add);
        }
        results.addAll(chat.run(network));
        return results.stream().distinct().toList();
    }

    /// Returns empty for a direct connection that works.
    private static Optional<SetupCheckResult> checkUrl(Network network, URI url, boolean isApi) {
        var proxy = network.proxyFor(url);
        if (proxy.isEmpty()
                && !url.getScheme().equals("https")
                && !url.getScheme().equals("wss")) {
            return Optional.empty();
        }
        var server = String.valueOf(url.getAuthority()).replaceFirst(".*@", "");
        try {
            network.testConnection(url, NetworkDeadline.of(CONNECT_TIMEOUT));
            return proxy.map(
                    it -> new SetupCheckResult(Grade.GOOD, "connections to " + server + " go through " + it, ""));
        } catch (ConnectionBlocked e) {
            return Optional.of(new SetupCheckResult(Grade.BAD, String.valueOf(e.getMessage()), e.advice()));
        } catch (IOException e) {
            var way = proxy.map(it -> " through " + it).orElse(" without a proxy");
            var what = "no answer from " + (isApi ? url.toString() : server) + way + " (" + e.getMessage() + ")";
            var instead = proxy.isPresent()
                    ? "check that address, and whether the proxy lets TLS pass"
                    : "check that address and the network. If a proxy is required, set HTTPS_PROXY for"
                            + " the service and for this command";
            return Optional.of(new SetupCheckResult(Grade.BAD, what, instead));
        }
    }
}
