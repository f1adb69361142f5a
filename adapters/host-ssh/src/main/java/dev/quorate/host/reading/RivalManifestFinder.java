package dev.quorate.host.reading;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.settings.SettingNames;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds in a report the files in kubelet's folder that would start an etcd in the place of `pod`. Another etcd with
/// its own name, data and ports, as for Kubernetes' events, is no rival.
record RivalManifestFinder(ScriptOutput report, Container pod) {
    private static final Pattern LISTENER = Pattern.compile("\\w+://(.+):(\\d+)/?");
    private static final List<String> EVERY_ADDRESS = List.of("0.0.0.0", "[::]");

    List<Container.Rival> findRivals() {
        return report.values("other-manifest-file").stream()
                .filter(path -> path.startsWith(Container.MANIFESTS + "/"))
                .flatMap(path -> parseRival(path).stream())
                .toList();
    }

    private Optional<Container.Rival> parseRival(String path) {
        var text = report.sectionOrEmpty("other-manifest-file", path).text("other-manifest");
        var root = PodManifestParser.parseTree(text);
        if (root.isEmpty()) {
            // kubelet may read what we cannot.
            return findSetting(pod, "data-dir")
                    .map(data -> Pattern.compile("data-dir=" + Pattern.quote(data) + "(?![\\w./-])"))
                    .filter(flag -> flag.matcher(text).find())
                    .map(_ -> new Container.Rival(path, true));
        }
        var containers = PodManifestParser.listContainers(root.get());
        var samePod = PodManifestParser.parseTree(pod.template())
                .map(RivalManifestFinder::podName)
                .equals(root.map(RivalManifestFinder::podName));
        var ours = findDataDirectory(pod);
        var onData = containers.stream()
                .filter(other -> ours.isPresent() && findDataDirectory(other).equals(ours))
                .toList();
        var onPorts = root.get().path("spec").path("hostNetwork").asBoolean()
                && containers.stream().anyMatch(this::sharesPort);
        var sameData =
                onData.stream().anyMatch(other -> findSetting(other, "data-dir").equals(findSetting(pod, "data-dir")));
        return samePod || onPorts || !onData.isEmpty()
                ? Optional.of(new Container.Rival(path, sameData))
                : Optional.empty();
    }

    private static String podName(JsonNode root) {
        var metadata = root.path("metadata");
        return metadata.path("namespace").asText("default") + "/"
                + metadata.path("name").asText();
    }

    private static Optional<String> findDataDirectory(Container container) {
        return findSetting(container, "data-dir").flatMap(container::onHost);
    }

    private boolean sharesPort(Container other) {
        return listListeners(pod).anyMatch(ours -> listListeners(other).anyMatch(ours::collidesWith));
    }

    private record Listener(String address, String port) {
        boolean collidesWith(Listener other) {
            var onEveryAddress = EVERY_ADDRESS.contains(address) || EVERY_ADDRESS.contains(other.address);
            return port.equals(other.port) && (address.equals(other.address) || onEveryAddress);
        }
    }

    private static Stream<Listener> listListeners(Container container) {
        return Stream.of("listen-peer-urls", "listen-client-urls")
                .flatMap(name -> findSetting(container, name).stream())
                .flatMap(urls -> Arrays.stream(urls.split(",", -1)))
                .map(LISTENER::matcher)
                .filter(url -> url.matches())
                .map(url -> new Listener(url.group(1).replace("localhost", "127.0.0.1"), url.group(2)));
    }

    /// The flag may be a word of the command, or stand in the text of a shell.
    private static Optional<String> findSetting(Container container, String name) {
        return Pattern.compile("(?<!\\S)--?" + name + "[= ](\\S+)")
                .matcher(String.join(" ", container.command()))
                .results()
                .map(found -> found.group(1))
                .reduce((_, later) -> later)
                .or(() -> Optional.ofNullable(container.environment().get(SettingNames.toVariable(name))));
    }
}
