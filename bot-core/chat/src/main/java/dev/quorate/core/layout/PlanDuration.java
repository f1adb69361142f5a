package dev.quorate.core.layout;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Step;
import dev.quorate.core.text.Amounts;
import java.time.Duration;

/// About how long a plan runs: a time for each step, and the database's size for each step that reads or sends it.
/// The range spans fast hosts on one network, and slow ones behind a bastion.
record PlanDuration(Duration least, Duration most) {
    private static final PlanDuration STEP = ofSeconds(0.2, 1.5);

    /// kubelet reads its manifests every 20 s.
    private static final PlanDuration START_OR_STOP_OF_POD = ofSeconds(2, 25);

    private static final double FASTEST_BYTES_PER_SECOND = 300e6;
    private static final double SLOWEST_BYTES_PER_SECOND = 30e6;

    /// Ordinary keys go in batches, and Kubernetes objects one by one.
    private static final double MOST_KEYS_PER_SECOND = 10_000;

    private static final double FEWEST_KEYS_PER_SECOND = 50;

    static PlanDuration estimate(Plan plan, long databaseBytes) {
        var transfer = ofSeconds(databaseBytes / FASTEST_BYTES_PER_SECOND, databaseBytes / SLOWEST_BYTES_PER_SECOND);
        var total = ofSeconds(0, 0);
        for (var step : plan.steps()) {
            total = total.plus(STEP);
            if (readsDatabase(step)) {
                total = total.plus(transfer);
            }
            var isStaticPod = plan.focusOf(step)
                    .filter(focus -> Container.isKubelet(focus.unit()))
                    .isPresent();
            if (isStaticPod && !(step.effects().etcd() instanceof Effects.Lifecycle.Untouched)) {
                total = total.plus(START_OR_STOP_OF_POD);
            }
            var keys = step.action()
                    .as(Action.RestoreKeys.class)
                    .map(Action.RestoreKeys::keys)
                    .or(() -> step.action().as(Action.RevertKeys.class).map(Action.RevertKeys::keys))
                    .orElse(0);
            total = total.plus(ofSeconds(keys / MOST_KEYS_PER_SECOND, keys / FEWEST_KEYS_PER_SECOND));
            var pause = step.action()
                    .as(Action.Defragment.class)
                    .map(defragment -> Duration.ofMillis(defragment.foretoldMillis()))
                    .orElse(Duration.ZERO)
                    .plus(step.after().lasting());
            total = total.plus(new PlanDuration(pause, pause.multipliedBy(2)));
        }
        return total;
    }

    static boolean readsDatabase(Step step) {
        return step.getsData()
                || step.effects().pace() == Effects.Pace.COPIES_DATA
                || step.after() instanceof DataCheck.SameData;
    }

    /// `5 to 25 seconds`, or `40 seconds to 6 minutes`.
    String words() {
        var from = Amounts.roughly(round(least));
        var to = Amounts.roughly(round(most));
        if (from.equals(to)) {
            return "about " + to;
        }
        var unit = to.substring(to.indexOf(' '));
        return (from.endsWith(unit) ? from.substring(0, from.length() - unit.length()) : from) + " to " + to;
    }

    private static Duration round(Duration time) {
        return Duration.ofSeconds(Math.max(1, Math.ceilDiv(time.toMillis(), 5_000)) * 5);
    }

    private PlanDuration plus(PlanDuration other) {
        return new PlanDuration(least.plus(other.least), most.plus(other.most));
    }

    private static PlanDuration ofSeconds(double least, double most) {
        return new PlanDuration(Duration.ofMillis((long) (least * 1000)), Duration.ofMillis((long) (most * 1000)));
    }
}
