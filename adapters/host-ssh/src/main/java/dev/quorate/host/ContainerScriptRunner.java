package dev.quorate.host;

import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.port.ContainerShell;
import dev.quorate.core.port.Deadline;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import dev.quorate.host.ssh.ReadySignal;
import dev.quorate.host.ssh.ScriptRunner;
import dev.quorate.host.ssh.SshConnection;
import dev.quorate.host.ssh.StreamDrainer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs scripts in a container, as its user. As on a host, an action begins only at our signal.
record ContainerScriptRunner(ContainerShell shell) implements ScriptRunner {
    @Override
    public ScriptOutcome run(ScriptCommand command, StreamDrainer.PrefixReader reader, Deadline deadline) {
        var start = System.nanoTime();
        var isAction = command.script().changesHost();
        var sending = deadline.orSooner(SshConnection.START_TIMEOUT);
        var ready = new ReadySignal();
        // Whoever sets it first decides: the signal is sent, or it never will be.
        var isDecided = new AtomicBoolean();
        var out = new ByteArrayOutputStream();
        var result = shell.run(
                command.toContainerCommand(),
                stdin -> {
                    command.writeScript(stdin);
                    if (!isAction || (isReadyInTime(ready, sending) && !isDecided.getAndSet(true))) {
                        command.writeStdin(stdin, sending.remaining());
                    }
                },
                stdout -> {
                    (isAction ? ready : reader).readFrom(stdout);
                    out.writeBytes(stdout.readNBytes(ScriptOutcome.MAX_STDOUT));
                },
                deadline.remaining());
        var isUnsignaled = isAction && !isDecided.getAndSet(true);
        return switch (result) {
            case ContainerShell.NotStarted(var why, var instead) ->
                new ScriptOutcome.NotSent(Obstacle.KUBERNETES_API, why, instead);
            case ContainerShell.Lost(var why, _) when isUnsignaled -> notBegun(why);
            case ContainerShell.Lost(var why, var isTimeout) ->
                new ScriptOutcome.Lost(isTimeout ? Obstacle.TIMEOUT : Obstacle.KUBERNETES_API, why);
            case ContainerShell.Exited _
            when isAction && out.size() == 0 && sending.isOver() -> notBegun("my command did not start in time");
            case ContainerShell.Exited(var status, var err) ->
                new ScriptOutcome.Exited(
                        status, out.toString(StandardCharsets.UTF_8), err, Duration.ofNanos(System.nanoTime() - start));
        };
    }

    private static boolean isReadyInTime(ReadySignal ready, Deadline sending) throws IOException {
        try {
            return ready.awaitReady(sending.remaining())
                    && ready.hasCome()
                    && sending.remaining().isPositive();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the command has ended", e);
        }
    }

    private static ScriptOutcome notBegun(String why) {
        return new ScriptOutcome.NotSent(Obstacle.KUBERNETES_API, why, "Check that `kubectl exec` works for this pod.");
    }

    @Override
    public String explainNoStart() {
        return "my script does not start in the helper container";
    }

    @Override
    public String adviseOnNoStart() {
        return "Use a helper image with BusyBox or the GNU tools.";
    }
}
