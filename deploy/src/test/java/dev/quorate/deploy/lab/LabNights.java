package dev.quorate.deploy.lab;

import dev.quorate.runbooks.night.Nights;
import java.io.IOException;

/// `deploy/testbed/nights` on the lab's hosts.
final class LabNights {
    private LabNights() {}

    public static void main(String[] arguments) throws IOException {
        // The script ends its jobs by a signal, and a bot must not outlive its job.
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
        var nights = Nights.of(arguments);
        nights.playOn(night -> LabStage.build(night, nights.logOf(night)), "deploy/testbed/nights");
    }
}
