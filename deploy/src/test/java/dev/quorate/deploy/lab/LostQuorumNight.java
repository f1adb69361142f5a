package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.util.Map;
import java.util.function.Supplier;

/// A night on real hosts with the watch on: a disk is wiped, a second member stops and is started by hand, and people
/// replace the first. The channel alone must tell all of it afterwards.
///
/// - `transcript`: the channel with its threads, as it stands
record LostQuorumNight(Supplier<String> transcript) {
    static final Map<String, String> WATCH = Map.of("clusters:\n", "defaults: {watch: true}\nclusters:\n");

    void losesAndRegainsItsQuorum() throws InterruptedException {
        Lab.hurt(2, "wipe");
        awaitWords("its data is gone");
        Lab.hurt(3, "stop-etcd");
        awaitWords("is without quorum");
        Lab.on(3, "sudo systemctl start etcd2");
        awaitWords("had no quorum");
    }

    void isToldToItsEnd() {
        awaitWords("postmortem-");
        assertThat(transcript.get())
                .contains("its data is gone", "10.0.1.3", "Resolved.", "Remove the member", "ready to serve client")
                .containsPattern("plan-\\w{8}\\.txt")
                .containsSubsequence("Running", "step 3 of", "Journal of", "step 10 of", "Result:");
    }

    private void awaitWords(String words) {
        Await.until(words, () -> transcript.get().contains(words));
    }
}
