package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Step;
import dev.quorate.core.port.CallOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Why a cluster is observed. It tells [Observer] what to read and how long to wait. A purpose with an `earlier`
/// observation builds on that one. `focus` names units and data directories, which are discovered otherwise.
public sealed interface Purpose {
    Purpose DECISION = new ForDecision(List.of());
    Purpose POLL = new Poll();

    /// Something will be changed because of the result: reads all endpoints and hosts, and repeats each timeout.
    record ForDecision(List<HostFocus> focus) implements Purpose {}

    /// Somebody waits, and nothing is changed: shorter deadlines, and hashes only if no client would notice.
    /// `addPast` adds what the bot remembers: how far the data went, and its open runs.
    record ForAnswer(List<HostFocus> focus, UnaryOperator<ClusterState> addPast) implements Purpose {}

    /// Reads all endpoints and no host.
    record Poll() implements Purpose {}

    /// Reads each configured endpoint once, with this deadline.
    record ConnectionTest(Duration deadline) implements Purpose {}

    /// A decision, with the stored data, the causes of faults, and the cheaper details of the runbook.
    record PlanStart(Runbook runbook) implements Purpose {}

    /// Adds the costly details of the runbook, once the cluster is known to be the right one.
    record PlanCompletion(ClusterState earlier, Runbook runbook) implements Purpose {}

    /// Adds the runbook's details to an observation that has the stored data and the causes of faults.
    record PlanForAdvice(ClusterState earlier, Runbook runbook, Effort effort) implements Purpose {}

    /// Adds only the details that the caller names.
    record MoreDetails(ClusterState earlier) implements Purpose {}

    /// Adds a second sample of the members' metrics, and the checks of their next start that came too late.
    record SecondSample(ClusterState earlier) implements Purpose {}

    /// Reads all endpoints again, and the hosts in `stale`. `focus` has all hosts of the plan, because the only
    /// member that answers may be on one that is not a configured endpoint.
    record Refresh(ClusterState earlier, List<HostFocus> focus, Set<Address> stale) implements Purpose {}

    /// Reads all endpoints again after an action, which has returned this view of its host.
    record AfterAction(ClusterState earlier, List<HostFocus> focus, HostView host) implements Purpose {}

    /// Adds what the checks of a step need.
    record StepChecks(ClusterState earlier, Step step, Optional<HostFocus> focus, WriteTest writeTest)
            implements Purpose {}

    /// Tries a write at one endpoint. That takes a permit, so only a run can supply it.
    interface WriteTest {
        CallOutcome tryWrite(Url endpoint, Duration deadline);
    }

    /// Adds what decides whether etcd may start: the stored data on all hosts, where each log ends, and the quotas.
    record StartCheck(ClusterState earlier) implements Purpose {}

    /// Adds the stored data on one host.
    record HostData(ClusterState earlier, Address host) implements Purpose {}

    /// Adds how far the data in a directory that was set aside goes, if it can be read.
    record SetAsideData(ClusterState earlier, Address host, String path) implements Purpose {}

    /// How much load advice may put on the cluster.
    enum Effort {
        /// For `diagnose`: all that the typed command would read, except the hashes of a large database and the
        /// certificates at the ports.
        FULL,
        /// For what scripts repeat, such as `health`. It also leaves out the contents of a large database, and the
        /// members' next start.
        LIGHT
    }
}
