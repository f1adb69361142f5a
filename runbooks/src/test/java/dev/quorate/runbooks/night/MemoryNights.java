package dev.quorate.runbooks.night;

import java.io.IOException;

/// `deploy/testbed/nights --simulated`.
final class MemoryNights {
    private MemoryNights() {}

    public static void main(String[] arguments) throws IOException {
        var isWatched = Boolean.getBoolean("nights.watch");
        Nights.of(arguments)
                .playOn(
                        isWatched ? WatchedStage::new : MemoryStage::of,
                        "deploy/testbed/nights --simulated" + (isWatched ? " --watch" : ""));
    }
}
