package dev.quorate.kubernetes;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.detect.pod.PodAddress;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Works out from its template where clients reach the etcd of one pod.
record PodEndpoint(PodAddress address, EtcdContainer container) {
    private static final Pattern URL = Pattern.compile("(https?)://([^,/]*):(\\d{1,5})\\b");
    private static final int MAX_PORT = 65_535;

    /// Its host may be a variable that only the running pod knows.
    private record LooseUrl(String scheme, String host, int port) {}

    String pod() {
        return address.pod();
    }

    PodTemplate template() {
        return address.template();
    }

    /// The host is that of the pod's peer URL, if the template has one that other pods resolve, and else `defaultHost`.
    Url toUrl(String defaultHost) {
        var host = address.listPeerUrls().map(Url::host).findFirst().orElse(defaultHost);
        var advertised = listUrls("ETCD_ADVERTISE_CLIENT_URLS").toList();
        var listening =
                listUrls("ETCD_LISTEN_CLIENT_URLS").filter(url -> !url.host().matches("localhost|127\\..*|\\[::1]"));
        return Stream.of(
                        advertised.stream().filter(url -> address.isOwnName(url.host())),
                        listening,
                        advertised.stream())
                .flatMap(urls -> urls)
                .findFirst()
                .map(url -> new Url(url.scheme(), host, url.port()))
                .orElseGet(() -> new Url(
                        isOn("ETCD_CERT_FILE") || isOn("ETCD_AUTO_TLS") ? "https" : "http", host, findClientPort()));
    }

    /// etcd also asks for one if it is only given an authority.
    boolean wantsClientCertificate() {
        return isOn("ETCD_CLIENT_CERT_AUTH") || isOn("ETCD_TRUSTED_CA_FILE");
    }

    private boolean isOn(String variable) {
        return template()
                .flag(variable)
                .or(() -> template().setting(variable))
                .filter(value -> !value.matches("(?i)false|f|0"))
                .isPresent();
    }

    private int findClientPort() {
        return Fields.items(container.json().path("ports"))
                .filter(port -> port.path("name").asText().contains("client"))
                .map(port -> port.path("containerPort").asInt())
                .filter(PodEndpoint::isPort)
                .findFirst()
                .orElse(EtcdContainer.CLIENT_PORT);
    }

    private Stream<LooseUrl> listUrls(String variable) {
        return URL.matcher(address.expand(variable))
                .results()
                .map(url -> new LooseUrl(url.group(1), url.group(2), Integer.parseInt(url.group(3))))
                .filter(url -> isPort(url.port()));
    }

    private static boolean isPort(int number) {
        return number > 0 && number <= MAX_PORT;
    }
}
