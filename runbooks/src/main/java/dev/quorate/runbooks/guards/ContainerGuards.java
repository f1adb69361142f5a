package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.ContainerRun;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.StartingVersion;
import java.util.Optional;
import java.util.stream.Stream;

/// Refuses container setups that a plan could not change safely, and names the line to write instead.
record ContainerGuards(RefusalFactory refusals, EtcdHost place, StartingVersion version) {
    Optional<Refusal> findRefusal() {
        return refuseScriptedStart().or(() -> place.unit().container().flatMap(this::checkContainer));
    }

    /// Variables of a drop-in would not reach etcd. Flatcar's wrapper passes them on.
    private Optional<Refusal> refuseScriptedStart() {
        var unit = place.unit();
        var flags = place.facts().symptoms().scriptFlags();
        return refuseIf(
                unit.shellText()
                                .filter(text -> text.matches("(?s).*(docker|podman) .*run .*"))
                                .isPresent()
                        || (Stream.of("--env-file", "--net", "--network", "--volume")
                                        .anyMatch(flag -> flags.contains(flag))
                                && !unit.script().endsWith("/etcd-wrapper")),
                "starts its container through a script, where I cannot change its settings",
                "the script's command directly, as in `ExecStart=/usr/bin/docker run ...`");
    }

    private Optional<Refusal> checkContainer(Container container) {
        var unit = place.unit();
        return refuseIf(
                        !container.unread().isEmpty(),
                        "takes variables from " + String.join(", ", container.unread()) + ", which I cannot read",
                        "`--env-file=/PATH` with a plain path that exists")
                .or(() -> refuseIf(
                        unit.setting("ETCD_CONFIG_FILE").isPresent(),
                        "gives etcd a configuration file inside its container",
                        "a flag `--KEY=VALUE` for each `KEY: VALUE` in that file, in place of `--config-file`"))
                .or(() -> refuseIf(
                        unit.setting("ETCD_DATA_DIR").isEmpty(),
                        "does not set a data directory, and relies on the image's default",
                        "`--data-dir=PATH` with the path that etcd uses now"))
                .or(() -> refuseIf(
                        ContainerRun.of(unit.arguments())
                                .filter(run -> run.engine().equals("docker") && run.detaches())
                                .isPresent(),
                        "starts its container in the background, so systemd does not know whether etcd runs",
                        "`docker run` without `-d`, and `Type=simple`"))
                .or(() -> refusals.refuseIf(
                        place.launcher().restartsToDropOverride()
                                && version.atLeast()
                                        .filter(known -> !known.hasLearners())
                                        .isPresent(),
                        RefusalCode.UNSUPPORTED_VERSION,
                        "A static pod joins as a learner, and etcd " + version.describe() + " has none.",
                        "Use `kubeadm join`, or upgrade to etcd 3.4 first."))
                .or(() -> refusals.refuseIf(
                        unit.onHost("ETCD_DATA_DIR").isEmpty(),
                        RefusalCode.UNSUPPORTED_INSTALLATION,
                        "I cannot find etcd's data in any folder of the host " + place.address() + ".",
                        Remedy.ofCommand("Save a snapshot first.", BotCommand.SAVE_SNAPSHOT)
                                .thenByHand("Then mount a folder of the host at "
                                        + unit.setting("ETCD_DATA_DIR").orElse("")
                                        + (unit.supervisor() instanceof StaticPod
                                                ? ", as a hostPath in " + Container.MANIFEST
                                                : "")
                                        + ". That restarts etcd with the data in that folder, so ask "
                                        + BotCommand.DIAGNOSE + " afterwards.")
                                .withCaution("Do not stop that container: its data may be deleted with it.")));
    }

    private Optional<Refusal> refuseIf(boolean holds, String what, String line) {
        return refusals.refuseIf(
                holds,
                RefusalCode.UNSUPPORTED_INSTALLATION,
                (place.unit().supervisor() instanceof StaticPod
                                ? Container.MANIFEST
                                : place.unit().name()) + " on " + place.address() + " " + what + ".",
                Remedy.beforeAskingAgain("Change it to use " + line
                        + (place.unit().supervisor().restartsOnEdit() ? "." : ", and run `systemctl daemon-reload`.")));
    }
}
