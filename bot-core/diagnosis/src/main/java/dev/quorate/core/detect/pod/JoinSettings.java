package dev.quorate.core.detect.pod;

import dev.quorate.core.settings.ExecStartArguments;
import dev.quorate.core.settings.SettingNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// How a copy of a pod's container must differ, so that its etcd joins the cluster.
///
/// - `members`: the value of `initial-cluster`, with the new member
public record JoinSettings(ObservedPod pod, String members) {
    private static final String STATE = "ETCD_INITIAL_CLUSTER_STATE";
    private static final String MEMBERS = "ETCD_INITIAL_CLUSTER";

    /// `variables` and `flags` come after the container's own. `rewritesState` is for the state in the text of a shell.
    /// `command`, unless it is empty, takes the place of the container's.
    public record Changes(
            SortedMap<String, String> variables, List<String> flags, boolean rewritesState, List<String> command) {
        public Changes {
            variables = new TreeMap<>(variables);
            flags = List.copyOf(flags);
            command = List.copyOf(command);
        }
    }

    /// Says in a clause why etcd cannot be started like that in this pod.
    public Optional<String> findMisfit() {
        return listMisfits().stream().findFirst();
    }

    List<String> listMisfits() {
        var template = pod.template();
        var misfits = new ArrayList<>(new VolumeMisfits(pod).list());
        if (Stream.of("ETCD_DISCOVERY", "ETCD_DISCOVERY_SRV")
                .anyMatch(variable -> template.setting(variable).isPresent())) {
            misfits.add("etcd uses discovery");
        }
        if (replacesScripts() ? hasLongFlags() : isOpaque()) {
            misfits.add("a script starts etcd, and may change the members too");
        }
        return misfits;
    }

    /// Whether plain etcd starts in place of Bitnami's scripts, which would add a member of their own. They pass on
    /// the container's variables, so it has the same settings.
    public boolean replacesScripts() {
        return pod.template().isStartedByBitnami();
    }

    /// Plain etcd would not get what the scripts are told on their command line.
    private boolean hasLongFlags() {
        return pod.template().words().stream().anyMatch(word -> word.startsWith("--"));
    }

    /// In the text of a shell, only the state can be changed, and only if it is spelled out.
    private boolean isOpaque() {
        var template = pod.template();
        if (!isShellText()) {
            return !template.command().isEmpty()
                    && !template.command().getFirst().startsWith("-")
                    && !ExecStartArguments.isEtcd(template.command().getFirst());
        }
        return template.words().stream().noneMatch(ExecStartArguments::isEtcd)
                || template.words().stream().anyMatch(word -> word.contains("etcdctl") || word.contains("etcdutl"))
                || !template.flag(STATE).orElse("new").matches("new|existing")
                || (template.flag(MEMBERS).isPresent() && !hasSameMembers());
    }

    /// Whether `changes` can override this setting too.
    public boolean canSet(String variable) {
        return !isShellText() || pod.template().flag(variable).isEmpty();
    }

    /// Returns the changes for a join, and for `more` settings.
    public Changes changes(Map<String, String> more) {
        var settings = new TreeMap<>(more);
        settings.put(STATE, "existing");
        if (!hasSameMembers()) {
            settings.put(MEMBERS, members);
        }
        return override(settings);
    }

    /// etcd refuses a flag whose variable is set too, so each setting is overridden in the form that it has.
    public Changes override(SortedMap<String, String> settings) {
        var variables = new TreeMap<String, String>();
        var flags = new ArrayList<String>();
        settings.forEach((variable, value) -> {
            if (pod.template().flag(variable).isEmpty()) {
                variables.put(variable, value);
            } else if (!isShellText()) {
                flags.add("--" + SettingNames.toFlag(variable) + "=" + value);
            }
        });
        if (!replacesScripts()) {
            return new Changes(variables, flags, settings.containsKey(STATE) && !canSet(STATE), List.of());
        }
        // etcd logs each variable of its prefix that it does not know, with the value.
        variables.put("ETCD_ROOT_PASSWORD", "");
        return new Changes(variables, flags, false, List.of("etcd"));
    }

    private boolean isShellText() {
        return ExecStartArguments.indexOfShellText(pod.template().command()) >= 0;
    }

    /// Whether the template lists exactly the members that there will be. etcd compares their URLs.
    private boolean hasSameMembers() {
        return pod.template()
                .setting(MEMBERS)
                .filter(list -> listUrls(list).equals(listUrls(members)))
                .isPresent();
    }

    private static List<String> listUrls(String list) {
        return Stream.of(list.split(",", -1))
                .map(entry -> entry.substring(entry.indexOf('=') + 1))
                .sorted()
                .toList();
    }
}
