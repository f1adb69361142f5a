package dev.quorate.core.planning;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.keys.RestoreComparer;
import dev.quorate.core.keyvalue.KeyNameSet;
import dev.quorate.core.keyvalue.ReadDeadline;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.KeyWorkQueue;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Says on the card of a restore over a serving cluster what it does to the keys.
record RestoreKeyCounter(EtcdReader etcd, KeyWorkQueue.Asker keyWork) {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final String UNCOUNTED = " how many keys this restore brings back, changes and removes";

    /// Returns any other plan as it is.
    Plan addTo(Plan plan, ClusterState seen) throws InterruptedException {
        var file = plan.actions(Action.SendSnapshot.class).findFirst();
        if (file.isEmpty() || !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return plan;
        }
        var endpoint = health.findHealthyVoter(seen);
        var words = endpoint.isPresent()
                ? describe(Path.of(file.get().fileName()), endpoint.get())
                : "I could not count" + UNCOUNTED + ".";
        return plan.withMoreRemarks(List.of(Remark.of(Remark.Kind.REVISIONS, words)));
    }

    private String describe(Path snapshot, Url endpoint) throws InterruptedException {
        try {
            var keys = keyWork.run(
                    LIMIT,
                    () -> new RestoreComparer(etcd)
                            .compare(RestoreComparer.keysIn(snapshot, 0), endpoint, RestoreComparer.Overlap.NONE));
            return "This restore brings back " + Amounts.count(keys.returned(), "key") + ", changes " + keys.changed()
                    + " and removes " + keys.removed() + ".";
        } catch (ReadDeadline.Passed _) {
            return "I could not count in " + LIMIT.toSeconds() + " s" + UNCOUNTED + ".";
        } catch (KeyNameSet.TooManyKeys _) {
            return "I could not count" + UNCOUNTED + ", because it has over " + KeyNameSet.MAX_KEYS + " keys.";
        } catch (KeyValueReader.Unanswered | KeyWorkQueue.Busy e) {
            return "I could not count" + UNCOUNTED + ": " + IoErrorText.describe(e) + ".";
        } catch (IOException _) {
            return "I could not count" + UNCOUNTED + ".";
        }
    }
}
