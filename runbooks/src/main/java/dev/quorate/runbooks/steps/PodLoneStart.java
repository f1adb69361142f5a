package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.pod.JoinSettings;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.List;

/// The start as the only member in a held pod. Its settings end with the pod, so no later start can have them.
record PodLoneStart(PodLauncher launcher, JoinSettings.Changes changes, Url peerUrl) implements LoneStart {

    @Override
    public String subject() {
        return "etcd in a temporary container of " + launcher.pod().name();
    }

    @Override
    public List<Step> prepare(Check before) {
        return List.of();
    }

    @Override
    public Action start() {
        return launcher.startOnce(peerUrl, changes);
    }

    /// Nothing stops an ephemeral container. No data is moved until it has ended by itself.
    @Override
    public List<Action> stop() {
        return List.of();
    }

    @Override
    public Undo restartAsUsual(String words) {
        return launcher.release(words);
    }

    @Override
    public List<Step> dropOverride(Check serves, String whyFinal) {
        return List.of(
                PodLauncher.forRebuild(launcher.recreate(peerUrl, serves)).sealing(whyFinal));
    }
}
