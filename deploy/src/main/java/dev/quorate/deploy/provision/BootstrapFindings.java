package dev.quorate.deploy.provision;

import dev.quorate.core.cluster.Url;
import dev.quorate.deploy.check.CheckLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks how the member would find its cluster: it uses one bootstrap method, sets nothing as both flag and variable,
/// lists itself, and does not create a new cluster by mistake.
record BootstrapFindings(HostUnit unit, Settings settings) {
    private static final List<String> WAYS =
            List.of("discovery", "discovery-srv", "discovery-endpoints", "initial-cluster");

    List<CheckLine> list() {
        var findings = new ArrayList<CheckLine>();
        settings.flags().withColon().forEach((flag, value) -> findings.add(colon(flag, value)));
        findings.addAll(twoWays());
        findings.addAll(twoChannels());
        findings.addAll(discovery());
        findings.addAll(forced());
        unknownState().ifPresent(findings::add);
        if (settings.has("initial-cluster")) {
            findings.addAll(list(InitialCluster.of(settings)));
        }
        return findings;
    }

    private CheckLine colon(String flag, String value) {
        return CheckLine.fail(
                unit.label() + ": `--" + flag + ": " + value + "` is YAML syntax, so etcd exits with an unknown flag",
                "write --" + flag + "=\"" + value + "\"");
    }

    private List<String> ways() {
        return WAYS.stream().filter(settings::has).toList();
    }

    private List<CheckLine> twoWays() {
        var ways = ways();
        return ways.size() < 2
                ? List.of()
                : List.of(CheckLine.fail(
                        unit.label() + ": "
                                + ways.stream().map(settings::written).collect(Collectors.joining(" and "))
                                + " together: etcd accepts only one of them and exits, even if it has data",
                        "to join, keep only initial-cluster, with initial-cluster-state=existing"));
    }

    private List<CheckLine> twoChannels() {
        return settings.flags().values().keySet().stream()
                .filter(flag -> settings.variables().containsKey(Settings.variable(flag)))
                .map(this::twice)
                .toList();
    }

    private CheckLine twice(String flag) {
        var what = unit.label() + ": --" + flag + " and " + Settings.variable(flag) + " are both set, ";
        var instead = "keep one of them; UnsetEnvironment=" + Settings.variable(flag) + " takes the variable away";
        return settings.version().filter(version -> !version.isAtLeast(3, 4, 0)).isPresent()
                ? CheckLine.warn(what + "and the flag wins silently; etcd 3.4 and newer refuse to start", instead)
                : CheckLine.fail(
                        what + "and etcd 3.4 and newer refuse to start, even if the variable is empty", instead);
    }

    /// Warns only if discovery is the sole method. `twoWays` already reports a combination.
    private List<CheckLine> discovery() {
        return ways().stream()
                .filter(way -> way.startsWith("discovery") && ways().size() == 1)
                .map(way -> CheckLine.warn(
                        unit.label() + ": " + settings.written(way)
                                + " only works for the first start of a new cluster. A later host becomes a"
                                + " proxy or is refused",
                        "to join, set initial-cluster and initial-cluster-state=existing; `quorate render`"
                                + " prints both"))
                .toList();
    }

    private Optional<CheckLine> unknownState() {
        return settings.value("initial-cluster-state")
                .filter(state -> !state.matches("new|existing") && !Settings.isOpen(state))
                .map(state -> CheckLine.fail(
                        unit.label() + ": etcd refuses to start with the state `" + state + "`",
                        "write " + (state.equalsIgnoreCase("new") ? "new" : "existing") + ", in lowercase"));
    }

    private List<CheckLine> forced() {
        return settings.value("force-new-cluster")
                        .filter(value -> FlagKind.isOn(value) || Settings.isOpen(value))
                        .isPresent()
                ? List.of(CheckLine.fail(
                        unit.label() + ": " + settings.written("force-new-cluster")
                                + " is on, so every start removes all other members from the cluster",
                        "remove it as soon as this member has started"))
                : List.of();
    }

    private List<CheckLine> list(InitialCluster list) {
        var findings = new ArrayList<CheckLine>();
        list.malformed()
                .forEach(item -> findings.add(CheckLine.fail(
                        unit.label() + ": `" + item + "` in " + settings.written("initial-cluster")
                                + " is not NAME=URL",
                        "write NAME=http://HOST:2380, with the scheme and the port")));
        list.shared()
                .forEach(url -> findings.add(CheckLine.fail(
                        unit.label() + ": two members have " + url + " in " + settings.written("initial-cluster")
                                + ", so etcd stops with `duplicate url`",
                        "give each member its own URL")));
        if (list.urlsOf("").stream().map(Url::host).distinct().count() > 1) {
            findings.add(CheckLine.fail(
                    unit.label() + ": several entries of " + settings.written("initial-cluster")
                            + " have no name, so etcd counts them as one member",
                    "give each a name; joining compares only the URLs"));
        }
        findings.addAll(name(list));
        if (unknownState().isEmpty()
                && settings.value("initial-cluster-state")
                        .filter("existing"::equals)
                        .isEmpty()) {
            findings.add(CheckLine.warn(
                    unit.label() + ": without "
                            + (settings.flags().values().containsKey("initial-cluster")
                                    ? "--initial-cluster-state=existing"
                                    : "ETCD_INITIAL_CLUSTER_STATE=existing")
                            + " etcd starts a second cluster",
                    "write it for a host that joins a running cluster"));
        }
        return findings;
    }

    private List<CheckLine> name(InitialCluster list) {
        var name = settings.value("name");
        if (name.isEmpty()) {
            var what = unit.label() + ": the member's name is not set here, and the list has "
                    + String.join(", ", list.names());
            var instead = "set ETCD_NAME or --name to the name of this host in the list";
            // The units that read only an environment file have a name of their own, the host's.
            var refused = unit.complete()
                    && settings.flags().values().containsKey("initial-cluster")
                    && settings.startsEtcd()
                    && !settings.has("config-file")
                    && settings.isKnown("initial-cluster")
                    && !list.names().contains("default");
            return List.of(refused ? CheckLine.fail(what, instead) : CheckLine.warn(what, instead));
        }
        if (!settings.isKnown("name") || !settings.isKnown("initial-cluster")) {
            return List.of();
        }
        return list.names().contains(name.get()) ? ownUrls(list, name.get()) : List.of(notListed(name.get(), list));
    }

    /// etcd then advertises localhost:2380, or the host's first address if it listens on all.
    private List<CheckLine> unadvertised(Set<Url> own, String name) {
        return own.stream().allMatch(url -> url.toString().matches("http://(localhost|127\\.0\\.0\\.1):2380"))
                        || settings.value("listen-peer-urls").orElse("").contains("0.0.0.0")
                ? List.of()
                : List.of(CheckLine.fail(
                        unit.label() + ": " + name + " is at " + own
                                + " in the list, and advertises http://localhost:2380",
                        "set initial-advertise-peer-urls to its URL in the list"));
    }

    private CheckLine notListed(String name, InitialCluster list) {
        return CheckLine.fail(
                unit.label() + ": " + settings.written("initial-cluster") + " has no " + name + ", only "
                        + String.join(", ", list.names()) + ": etcd stops with `couldn't find local name`",
                "add " + name + "=URL, with this host's own peer URL");
    }

    private List<CheckLine> ownUrls(InitialCluster list, String name) {
        var advertised = settings.items("initial-advertise-peer-urls").stream()
                .map(Url::parse)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        if (!settings.has("initial-advertise-peer-urls") && unit.complete() && !settings.has("config-file")) {
            return unadvertised(list.urlsOf(name), name);
        }
        return advertised.isEmpty()
                        || advertised.equals(list.urlsOf(name))
                        || !settings.isKnown("initial-advertise-peer-urls")
                ? List.of()
                : List.of(CheckLine.fail(
                        unit.label() + ": " + name + " is at " + list.urlsOf(name) + " in the list, and "
                                + settings.written("initial-advertise-peer-urls") + " says " + advertised,
                        "write the same URLs in both"));
    }
}
