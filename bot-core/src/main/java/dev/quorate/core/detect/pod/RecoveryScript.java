package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.PodRepairFacts;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.settings.SettingNames;
import java.util.List;
import java.util.stream.Stream;

/// The commands that make a survivor a cluster of one. The others are held first, because pods without data found an
/// empty cluster as soon as no member with data answers them.
///
/// force-new-cluster drops the uncommitted end of the log, but keeps what the database has applied from it. So etcd
/// also takes a snapshot at once, and joiners get the database in place of that log.
record RecoveryScript(ObservedPod survivor, List<ObservedPod> others) {
    Cure toCure() {
        var pod = survivor.name();
        var script = new RebuildScript(
                survivor, Stream.concat(others.stream(), Stream.of(survivor)).toList());
        var alone = script.name(PodRepairFacts.JOIN_PREFIX);
        var copy = script.name("member.quorate-") + "-copy";
        return script.addShells(List.of(survivor))
                .require("ls member/snap/db member/wal/*.wal >/dev/null", pod + " has no data to recover from.")
                .requireRoom("$(du -sk member | cut -f1)")
                .add("q_kubectl logs " + pod + " -c " + script.name("shell-"))
                .holdAll()
                .add(
                        "q_sh " + pod + " 'cp -a member " + copy + "; sync'",
                        "q_beside " + pod + " '.name = \"" + alone + "\" | "
                                + override("ETCD_FORCE_NEW_CLUSTER", "true") + " | "
                                + override("ETCD_SNAPSHOT_COUNT", "1") + " | " + override("ETCD_LOG_LEVEL", "info")
                                + "'",
                        "q_logged() { q_kubectl logs " + pod + " -c " + alone + " | grep -F \"$1\"; }",
                        "echo Waiting for etcd in the container " + alone,
                        // It serves only with a quorum, which it has only as the sole member.
                        "q_retry q_logged 'ready to serve client requests'",
                        "q_retry q_logged 'saved snapshot'")
                .release(
                        "These commands hold every pod, copy the data of " + pod + " on its volume, and make " + pod
                                + " the only member.",
                        pod
                                + " is the only member now. Ask the bot \"replace member\" for each held pod, one at a"
                                + " time.");
    }

    /// etcd refuses a flag whose variable is set too, so a setting is overridden in the form that it has. A switch has
    /// no value, so the words are searched.
    private String override(String variable, String value) {
        var flag = SettingNames.toFlag(variable);
        return survivor.template().words().stream().anyMatch(word -> word.matches("--?" + flag + "(=.*)?"))
                ? ".args += [\"--" + flag + "=" + value + "\"]"
                : ".env += [{name: \"" + variable + "\", value: \"" + value + "\"}]";
    }
}
