package dev.quorate.kubernetes;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.ContainerShell;
import dev.quorate.core.port.VolumeScripts;
import dev.quorate.core.port.WalResult;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.Right;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// All that reading code may do with the rights for repairs: access reviews, dry runs, and the scripts that read. It
/// hands out neither the writer nor a shell. Thread-safe.
record PodInspector(RepairAccess access) {

    String helperImage() {
        return access.helperImage();
    }

    boolean isAllowed(Right right, Duration deadline) throws KubernetesException {
        return access.writer().isAllowed(right, deadline);
    }

    void dryRun(PodAction action, PodObject pod, Requests requests) throws KubernetesException {
        PodChanger.dryRun(access.writer(), action, pod, requests);
    }

    /// Sends nothing yet. Each script gets the time that `requests` has left.
    ContainerReader readIn(PodObject pod, String container, Requests requests) {
        return new ContainerReader(
                access.scriptsFor(pod), access.writer().shell(pod.namespace(), pod.name(), container), requests);
    }

    /// The methods of [VolumeScripts] that read, in one container.
    static final class ContainerReader {
        private final VolumeScripts scripts;
        private final ContainerShell shell;
        private final Requests requests;

        private ContainerReader(VolumeScripts scripts, ContainerShell shell, Requests requests) {
            this.scripts = scripts;
            this.shell = shell;
            this.requests = requests;
        }

        VolumeScripts.Look look(String dataDirectory) {
            return scripts.look(shell, dataDirectory, requests.timeLeft());
        }

        Optional<String> readHook(String path) {
            return scripts.readHook(shell, path, requests.timeLeft());
        }

        WalResult readWal(Address host, String dataDirectory) {
            return scripts.readWal(shell, host, dataDirectory, requests.timeLeft());
        }

        WalResult readWalInUse(Address host, String dataDirectory) {
            return scripts.readWalInUse(shell, host, dataDirectory, requests.timeLeft());
        }

        Shared hasWalEntry(String dataDirectory, LogEntry entry) {
            return scripts.hasWalEntry(shell, dataDirectory, entry, requests.timeLeft());
        }

        Optional<DatabaseEnd> readSetAsideDatabase(String directory) {
            return scripts.readSetAsideDatabase(shell, directory, requests.timeLeft());
        }

        Map<Probe, Probe.Result> probe(List<Probe> probes) {
            return scripts.probe(shell, probes, requests.timeLeft());
        }
    }
}
