package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.port.CallOutcome;
import java.time.Duration;

/// Tries a write on each member that can read through a quorum. A member that accepts no write is unhealthy. This is
/// the one observation that goes through etcd's log, so only a run has it.
record WriteProber(Purpose.WriteTest test) {
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    ClusterState probeAll(ClusterState seen) {
        return seen.withEndpoints(
                seen.endpoints().stream().map(this::probeWrite).toList());
    }

    private EndpointView probeWrite(EndpointView view) {
        if (!(view instanceof EndpointView.Answered answered
                        && answered.reading() instanceof EndpointView.Current current)
                || hasNoSpaceAlarm(current)) {
            return view;
        }
        return switch (test.tryWrite(view.endpoint(), DEADLINE)) {
            case CallOutcome.Done _ -> view;
            case CallOutcome.Refused(var why) -> asNotWritable(answered, why);
            case CallOutcome.NotNow(var why) -> asNotWritable(answered, why);
            case CallOutcome.Unknown(var why) -> asNotWritable(answered, why);
        };
    }

    /// A full database refuses every write. The list of alarms came through the log, which shows as much as a write.
    private static boolean hasNoSpaceAlarm(EndpointView.Current current) {
        return current.alarms().stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.NOSPACE);
    }

    private static EndpointView asNotWritable(EndpointView.Answered answered, String why) {
        var reading = EndpointView.NotCurrent.of("it accepts no writes yet: " + why);
        return new EndpointView.Answered(answered.endpoint(), answered.evidence(), answered.status(), reading);
    }
}
