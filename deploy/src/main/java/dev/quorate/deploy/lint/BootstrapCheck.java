package dev.quorate.deploy.lint;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.SettingValues;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks how the member would find its cluster: it uses one bootstrap method, sets nothing as both flag and variable,
/// lists itself, and does not create a new cluster by mistake.
record BootstrapCheck(SystemdUnit unit, UnitSettings settings, LintReport report) {
    private static final List<String> BOOTSTRAP_FLAGS =
            List.of("discovery", "discovery-srv", "discovery-endpoints", "initial-cluster");
    private static final String INITIAL_CLUSTER = "initial-cluster";
    private static final String CLUSTER_STATE = "initial-cluster-state";
    private static final String ADVERTISE_PEERS = "initial-advertise-peer-urls";

    void run() {
        settings.flags()
                .withColon()
                .forEach((flag, value) -> report.fail(
                        "`--" + flag + ": " + value + "` is YAML syntax, so etcd exits with an unknown flag",
                        "write --" + flag + "=\"" + value + "\""));
        var methods = BOOTSTRAP_FLAGS.stream().filter(settings::isSet).toList();
        if (methods.size() > 1) {
            report.fail(
                    methods.stream().map(settings::nameAsWritten).collect(Collectors.joining(" and "))
                            + " together: etcd accepts only one of them and exits, even if it has data",
                    "to join, keep only initial-cluster, with initial-cluster-state=existing");
        }
        settings.flags().values().keySet().forEach(this::checkFlagNotInEnv);
        if (methods.size() == 1 && methods.getFirst().startsWith("discovery")) {
            report.warn(
                    settings.nameAsWritten(methods.getFirst())
                            + " only works for the first start of a new cluster. A later host becomes a proxy or is"
                            + " refused",
                    "to join, set initial-cluster and initial-cluster-state=existing; `quorate render` prints both");
        }
        checkForceNewCluster();
        findInvalidState()
                .ifPresent(state -> report.fail(
                        "etcd refuses to start with the state `" + state + "`",
                        "write " + (state.equalsIgnoreCase("new") ? "new" : "existing") + ", in lowercase"));
        if (settings.isSet(INITIAL_CLUSTER)) {
            checkInitialCluster(InitialCluster.of(settings));
        }
    }

    private void checkFlagNotInEnv(String flag) {
        var variable = SettingNames.toVariable(flag);
        if (!settings.variables().containsKey(variable)) {
            return;
        }
        var what = "--" + flag + " and " + variable + " are both set, ";
        var instead = "keep one of them; UnsetEnvironment=" + variable + " takes the variable away";
        if (settings.isOlderThan(3, 4)) {
            report.warn(what + "and the flag wins silently; etcd 3.4 and newer refuse to start", instead);
        } else {
            report.fail(what + "and etcd 3.4 and newer refuse to start, even if the variable is empty", instead);
        }
    }

    private Optional<String> findInvalidState() {
        return settings.value(CLUSTER_STATE)
                .filter(state -> !state.matches("new|existing") && !UnitSettings.hasPlaceholder(state));
    }

    private void checkForceNewCluster() {
        var value = settings.value("force-new-cluster").orElse("");
        if (SettingValues.isTrue(value) || UnitSettings.hasPlaceholder(value)) {
            report.fail(
                    settings.nameAsWritten("force-new-cluster")
                            + " is on, so every start removes all other members from the cluster",
                    "remove it as soon as this member has started");
        }
    }

    private void checkInitialCluster(InitialCluster list) {
        var written = settings.nameAsWritten(INITIAL_CLUSTER);
        for (var item : list.malformedItems()) {
            report.fail(
                    "`" + item + "` in " + written + " is not NAME=URL",
                    "write NAME=http://HOST:2380, with the scheme and the port");
        }
        for (var url : list.duplicateUrls()) {
            report.fail(
                    "two members have " + url + " in " + written + ", so etcd stops with `duplicate url`",
                    "give each member its own URL");
        }
        if (list.urlsOf("").stream().map(Url::host).distinct().count() > 1) {
            report.fail(
                    "several entries of " + written + " have no name, so etcd counts them as one member",
                    "give each a name; joining compares only the URLs");
        }
        settings.value("name").ifPresentOrElse(name -> checkOwnEntry(list, name), () -> reportMissingName(list));
        if (findInvalidState().isEmpty() && !settings.hasValue(CLUSTER_STATE, "existing")) {
            var state =
                    settings.hasFlag(INITIAL_CLUSTER) ? "--" + CLUSTER_STATE : SettingNames.toVariable(CLUSTER_STATE);
            report.warn(
                    "without " + state + "=existing etcd starts a second cluster",
                    "write it for a host that joins a running cluster");
        }
    }

    private void reportMissingName(InitialCluster list) {
        var what = "the member's name is not set here, and the list has " + String.join(", ", list.names());
        var instead = "set ETCD_NAME or --name to the name of this host in the list";
        // The units that read only an environment file have a name of their own, the host's.
        if (usesEtcdDefaults()
                && settings.hasFlag(INITIAL_CLUSTER)
                && settings.startsEtcd()
                && settings.hasLiteralValue(INITIAL_CLUSTER)
                && !list.names().contains("default")) {
            report.fail(what, instead);
        } else {
            report.warn(what, instead);
        }
    }

    private boolean usesEtcdDefaults() {
        return unit.complete() && !settings.isSet("config-file");
    }

    private void checkOwnEntry(InitialCluster list, String name) {
        if (!settings.hasLiteralValue("name") || !settings.hasLiteralValue(INITIAL_CLUSTER)) {
            return;
        }
        var listed = list.urlsOf(name);
        var advertised = settings.listUrls(ADVERTISE_PEERS).stream().collect(Collectors.toSet());
        if (!list.names().contains(name)) {
            report.fail(
                    settings.nameAsWritten(INITIAL_CLUSTER) + " has no " + name + ", only "
                            + String.join(", ", list.names()) + ": etcd stops with `couldn't find local name`",
                    "add " + name + "=URL, with this host's own peer URL");
        } else if (!settings.isSet(ADVERTISE_PEERS) && usesEtcdDefaults() && !mayBeDefaultUrls(listed)) {
            report.fail(
                    name + " is at " + listed + " in the list, and advertises http://localhost:2380",
                    "set initial-advertise-peer-urls to its URL in the list");
        } else if (settings.hasLiteralValue(ADVERTISE_PEERS) && !advertised.isEmpty() && !advertised.equals(listed)) {
            report.fail(
                    name + " is at " + listed + " in the list, and " + settings.nameAsWritten(ADVERTISE_PEERS)
                            + " says " + advertised,
                    "write the same URLs in both");
        }
    }

    /// By default etcd advertises localhost:2380, or the host's first address if it listens on all.
    private boolean mayBeDefaultUrls(Set<Url> listed) {
        return listed.stream().allMatch(url -> url.toString().matches("http://(localhost|127\\.0\\.0\\.1):2380"))
                || settings.value("listen-peer-urls").orElse("").contains("0.0.0.0");
    }
}
