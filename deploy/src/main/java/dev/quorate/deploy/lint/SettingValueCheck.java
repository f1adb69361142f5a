package dev.quorate.deploy.lint;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.settings.SettingValues;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks the values: no quotes reach etcd, no placeholder is left, and schemes match where they must.
record SettingValueCheck(SystemdUnit unit, UnitSettings settings, LintReport report) {
    private static final List<String> URL_SETTINGS =
            List.of("listen-peer-urls", "listen-client-urls", "initial-advertise-peer-urls", "advertise-client-urls");
    private static final Pattern PLACEHOLDER = Pattern.compile("<[^<>%]+>");

    void run() {
        valuesAsWritten().forEach(this::checkQuotes);
        checkPlaceholders();
        URL_SETTINGS.forEach(this::checkUrlSyntax);
        checkSchemesMatch("listen-peer-urls", "initial-advertise-peer-urls");
        checkSchemesMatch("listen-client-urls", "advertise-client-urls");
        checkMixedSchemes();
        checkSpacesInNames();
        checkTlsFiles("listen-peer-urls", "peer-");
        checkTlsFiles("listen-client-urls", "");
        checkEtcdWrapperName();
    }

    /// Returns each value under the name it is written with. The options in `ETCD_OPTS` count as flags.
    private Map<String, String> valuesAsWritten() {
        var values = new TreeMap<>(settings.variables());
        values.remove("ETCD_OPTS");
        settings.flags().values().forEach((flag, value) -> values.put("--" + flag, value));
        return values;
    }

    private void checkQuotes(String name, String value) {
        if (hasQuotes(value)) {
            report.fail(
                    "the value of " + name + " has quotes in it, which reach etcd: " + value,
                    "remove them; systemd needs only one pair, around NAME=VALUE");
        }
    }

    private void checkPlaceholders() {
        var left = valuesAsWritten().values().stream()
                .flatMap(value -> PLACEHOLDER.matcher(value).results())
                .map(match -> match.group())
                .collect(Collectors.toCollection(TreeSet::new));
        if (!left.isEmpty()) {
            report.warn(
                    "still to be filled in: " + String.join(", ", left),
                    "write the values before a host gets the file");
        }
    }

    private void checkUrlSyntax(String setting) {
        for (var item : settings.listItems(setting)) {
            if (Url.parse(item).isEmpty() && !hasQuotes(item) && !item.matches("unixs?://.+")) {
                report.fail(
                        "`" + item + "` in " + settings.nameAsWritten(setting) + " is not a valid etcd URL",
                        "write http://HOST:PORT or https://HOST:PORT");
            }
        }
    }

    static boolean hasQuotes(String item) {
        return item.contains("\"") || item.contains("'") || hasCurlyQuotes(item);
    }

    static boolean hasCurlyQuotes(String text) {
        return text.chars().anyMatch(c -> "“”„‘’".indexOf(c) >= 0);
    }

    private void checkSchemesMatch(String listen, String advertise) {
        var listening = listSchemes(listen);
        var advertised = listSchemes(advertise);
        if (!listening.isEmpty() && !listening.containsAll(advertised)) {
            report.fail(
                    settings.nameAsWritten(advertise) + " says " + String.join(" and ", advertised) + ", and "
                            + settings.nameAsWritten(listen) + " listens with " + String.join(" and ", listening),
                    "write the same scheme in both");
        }
    }

    private Set<String> listSchemes(String setting) {
        return settings.listUrls(setting).stream().map(Url::scheme).collect(Collectors.toCollection(TreeSet::new));
    }

    private void checkMixedSchemes() {
        var schemes = new TreeSet<>(listSchemes("initial-advertise-peer-urls"));
        InitialCluster.of(settings).urls().forEach(url -> schemes.add(url.scheme()));
        if (schemes.size() > 1) {
            report.fail(
                    "http and https are mixed among the peers",
                    "write the one that the running members have, in initial-cluster and for this host");
        }
    }

    /// etcd strips the spaces around a URL, but not around a member's name. That member then misses itself in the
    /// list.
    private void checkSpacesInNames() {
        var names = settings.value("initial-cluster").stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .filter(item -> item.contains("="))
                .map(item -> item.split("=", 2)[0])
                .filter(name -> !name.equals(name.strip()) && !UnitSettings.hasPlaceholder(name))
                .map(String::strip)
                .toList();
        if (names.isEmpty()) {
            return;
        }
        var own = settings.value("name").filter(names::contains);
        var what = "etcd takes the space in " + settings.nameAsWritten("initial-cluster") + " for a part of the name "
                + own.orElse(names.getFirst()) + ", so that member does not find itself in the list";
        var instead = "write the list without spaces";
        if (own.isPresent()) {
            report.fail(what, instead);
        } else {
            report.warn(what, instead);
        }
    }

    private void checkTlsFiles(String listen, String peer) {
        var schemes = listSchemes(listen);
        var certificate = peer + "cert-file";
        var isAutomatic = SettingValues.isTrue(settings.value(peer + "auto-tls").orElse(""));
        if (schemes.contains("https")
                && !isAutomatic
                && !(settings.isSet(certificate) && settings.isSet(peer + "key-file"))) {
            report.fail(
                    settings.nameAsWritten(listen) + " is https, without " + certificate + " and " + peer + "key-file",
                    "write both, and " + peer + "trusted-ca-file as on the other members");
        } else if (schemes.equals(Set.of("http")) && settings.isSet(certificate)) {
            report.warn(
                    settings.nameAsWritten(certificate) + " is set, and " + settings.nameAsWritten(listen)
                            + " is plain http, which ignores it",
                    "write https, if the other members have it");
        }
    }

    private void checkEtcdWrapperName() {
        var isUnset = unit.findServiceEntries("UnsetEnvironment").stream()
                .anyMatch(entry ->
                        SystemdWords.ofAssignments(entry.value()).words().contains("ETCD_NAME"));
        if (settings.usesEtcdWrapper() && settings.hasFlag("name") && !isUnset && !unit.hasMainFile()) {
            report.warn(
                    "--name is given beside the ETCD_NAME=%m of Container Linux's own unit, which etcd 3.4 and newer"
                            + " refuse; Flatcar's wrapper takes it away",
                    "add a drop-in with [Service] and UnsetEnvironment=ETCD_NAME");
        }
    }
}
