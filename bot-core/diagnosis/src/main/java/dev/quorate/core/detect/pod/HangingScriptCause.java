package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.pods.StartScript;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import java.util.List;
import java.util.Optional;

/// Bitnami's script tries etcd with the output hidden, and waits for a line that never comes if that etcd crashes. The
/// pod stays `Running` until its liveness probe ends it.
final class HangingScriptCause implements PodCause {
    private static final Code CODE = new Code("pod-start-script-hangs", Layer.UNKNOWN, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedPod pod) {
        var host = pod.host();
        var isRefusing = host.endpoints().anyMatch(view -> view.isSilent(EndpointView.Silence.REFUSED));
        if (!isRefusing || pod.isHeld() || host.quorum().isEmpty()) {
            return Optional.empty();
        }
        var read = pod.kubectl(
                PodWork.LOOK,
                "The script keeps what etcd has logged in a temporary file:",
                "exec " + pod.name() + " -c " + pod.template().container() + " -- sh -c 'cat /tmp/tmp.*'");
        var choice = new Cure.Choice(
                "Does it end with a panic, with damaged data, or with \"has already been bootstrapped\"?",
                List.of(new Cure.Command(
                        "Replace the member. It gets its data from the others.", BotCommand.replace(host.address()))),
                List.of(PodWork.REPAIR_OUTSIDE.advise(
                        "Repair what its last line names. A new member would fail in the same way.")));
        return new StartScript(pod.facts(), host.logLines())
                .findLastLineBeforeHang(pod.seen().at())
                .map(line -> pod.toFinding(CODE, "etcd is down in " + pod.name() + ", and its start script hangs.")
                        .shownBy(Clue.logged(line))
                        .meaning("The script tries etcd with the output hidden, and does not notice if that crashes.")
                        .curedBy(List.of(read, choice)));
    }
}
