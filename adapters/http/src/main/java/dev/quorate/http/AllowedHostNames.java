package dev.quorate.http;

import java.net.InetAddress;
import java.util.List;

/// The names by which a request may call us. A web site can point its own name at our address (DNS rebinding), and
/// then read our answers through a visitor's browser. Its requests still carry its name.
public record AllowedHostNames(List<String> configured) {

    public AllowedHostNames {
        configured = List.copyOf(configured);
    }

    public boolean allows(String host) {
        return host.equalsIgnoreCase("localhost")
                || isIpAddress(host)
                || configured.stream().anyMatch(host::equalsIgnoreCase);
    }

    public static HttpReply refusal() {
        return HttpReply.text(
                421, "I do not answer to this name. Use the address that `http.url` names in my configuration.");
    }

    private static boolean isIpAddress(String host) {
        try {
            var _ = InetAddress.ofLiteral(host);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
