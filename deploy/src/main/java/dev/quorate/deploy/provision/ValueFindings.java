package dev.quorate.deploy.provision;

import dev.quorate.core.cluster.Url;
import dev.quorate.deploy.check.CheckLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks the values: no quotes reach etcd, no placeholder is left, and schemes match where they must.
record ValueFindings(HostUnit unit, Settings settings) {
    static final List<String> URLS =
            List.of("listen-peer-urls", "listen-client-urls", "initial-advertise-peer-urls", "advertise-client-urls");
    private static final Pattern PLACEHOLDER = Pattern.compile("<[^<>%]+>");

    List<CheckLine> list() {
        var findings = new ArrayList<CheckLine>();
        findings.addAll(quotes());
        findings.addAll(placeholders());
        findings.addAll(malformed());
        findings.addAll(schemes("listen-peer-urls", "initial-advertise-peer-urls"));
        findings.addAll(schemes("listen-client-urls", "advertise-client-urls"));
        findings.addAll(mixedList());
        findings.addAll(certificate("listen-peer-urls", "peer-"));
        findings.addAll(certificate("listen-client-urls", ""));
        findings.addAll(wrappedName());
        return findings;
    }

    /// Returns each value under the name it is written with. The options in `ETCD_OPTS` count as flags.
    private Map<String, String> values() {
        var values = new TreeMap<>(settings.variables());
        values.remove("ETCD_OPTS");
        settings.flags().values().forEach((flag, value) -> values.put("--" + flag, value));
        return values;
    }

    private List<CheckLine> quotes() {
        return values().entrySet().stream()
                .filter(entry -> hasQuotes(entry.getValue()))
                .map(entry -> CheckLine.fail(
                        unit.label() + ": the value of " + entry.getKey() + " has quotes in it, which reach etcd: "
                                + entry.getValue(),
                        "remove them; systemd needs only one pair, around NAME=VALUE"))
                .toList();
    }

    private List<CheckLine> placeholders() {
        var left = values().values().stream()
                .flatMap(value -> PLACEHOLDER.matcher(value).results())
                .map(match -> match.group())
                .collect(Collectors.toCollection(TreeSet::new));
        return left.isEmpty()
                ? List.of()
                : List.of(CheckLine.warn(
                        unit.label() + ": still to be filled in: " + String.join(", ", left),
                        "write the values before a host gets the file"));
    }

    private List<CheckLine> malformed() {
        return URLS.stream()
                .flatMap(setting -> settings.items(setting).stream()
                        .filter(item -> Url.parse(item).isEmpty() && !hasQuotes(item) && !item.matches("unixs?://.+"))
                        .map(item -> CheckLine.fail(
                                unit.label() + ": `" + item + "` in " + settings.written(setting)
                                        + " is not a valid etcd URL",
                                "write http://HOST:PORT or https://HOST:PORT")))
                .toList();
    }

    static boolean hasQuotes(String item) {
        return item.contains("\"") || item.contains("'") || hasCurlyQuotes(item);
    }

    static boolean hasCurlyQuotes(String text) {
        return text.chars().anyMatch(c -> "“”„‘’".indexOf(c) >= 0);
    }

    private List<CheckLine> schemes(String listen, String advertise) {
        var offered = schemes(listen);
        var told = schemes(advertise);
        return offered.isEmpty() || offered.containsAll(told)
                ? List.of()
                : List.of(CheckLine.fail(
                        unit.label() + ": " + settings.written(advertise) + " says " + String.join(" and ", told)
                                + ", and " + settings.written(listen) + " listens with "
                                + String.join(" and ", offered),
                        "write the same scheme in both"));
    }

    private Set<String> schemes(String setting) {
        return urls(settings.items(setting).stream());
    }

    private static Set<String> urls(Stream<String> texts) {
        return texts.map(Url::parse)
                .flatMap(Optional::stream)
                .map(Url::scheme)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<CheckLine> mixedList() {
        var listed = InitialCluster.of(settings).urls().stream()
                .map(Url::scheme)
                .collect(Collectors.toCollection(TreeSet::new));
        var own = schemes("initial-advertise-peer-urls");
        listed.addAll(own);
        return listed.size() < 2
                ? List.of()
                : List.of(CheckLine.fail(
                        unit.label() + ": http and https are mixed among the peers",
                        "write the one that the running members have, in initial-cluster and for this host"));
    }

    private List<CheckLine> certificate(String listen, String peer) {
        var secure = schemes(listen).contains("https");
        var automatic = settings.value(peer + "auto-tls").filter(FlagKind::isOn).isPresent();
        if (secure && !automatic && !(settings.has(peer + "cert-file") && settings.has(peer + "key-file"))) {
            return List.of(CheckLine.fail(
                    unit.label() + ": " + settings.written(listen) + " is https, without " + peer + "cert-file and "
                            + peer + "key-file",
                    "write both, and " + peer + "trusted-ca-file as on the other members"));
        }
        return !secure && !schemes(listen).isEmpty() && settings.has(peer + "cert-file")
                ? List.of(CheckLine.warn(
                        unit.label() + ": " + settings.written(peer + "cert-file") + " is set, and "
                                + settings.written(listen) + " is plain http, which ignores it",
                        "write https, if the other members have it"))
                : List.of();
    }

    private List<CheckLine> wrappedName() {
        var unset = unit.read().stream()
                .flatMap(part -> part.text().all("UnsetEnvironment").stream())
                .anyMatch(entry -> Words.ofAssignments(entry.value()).words().contains("ETCD_NAME"));
        return settings.isWrapped() && settings.flags().values().containsKey("name") && !unset && !unit.isWhole()
                ? List.of(CheckLine.warn(
                        unit.label() + ": --name is given beside the ETCD_NAME=%m of Container Linux's own unit, which"
                                + " etcd 3.4 and newer refuse; Flatcar's wrapper takes it away",
                        "add a drop-in with [Service] and UnsetEnvironment=ETCD_NAME"))
                : List.of();
    }
}
