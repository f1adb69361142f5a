package dev.quorate.runbooks.night;

import java.io.IOException;

/// `deploy/testbed/nights --simulated`.
final class MemoryNights {
    private MemoryNights() {}

    public static void main(String[] arguments) throws IOException {
        Nights.of(arguments).playOn(MemoryStage::new, "deploy/testbed/nights --simulated");
    }
}
