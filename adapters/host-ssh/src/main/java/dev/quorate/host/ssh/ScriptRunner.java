package dev.quorate.host.ssh;

import dev.quorate.core.port.Deadline;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;

/// Runs our scripts in one place: on a host, or in a container.
public interface ScriptRunner {
    /// Runs a command whose output is too long for a [ScriptOutcome]: `reader` reads stdout as it arrives.
    ScriptOutcome run(ScriptCommand command, StreamDrainer.PrefixReader reader, Deadline deadline);

    default ScriptOutcome run(ScriptCommand command, Deadline deadline) {
        return run(command, _ -> {}, deadline);
    }

    /// Says in a clause why a command can end here before its script has begun.
    String explainNoStart();

    /// Says in a sentence what to do about that.
    String adviseOnNoStart();
}
