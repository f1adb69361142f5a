package dev.quorate.runbooks.stage;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcdReader;
import dev.quorate.core.port.ForwardingHostReader;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.KeyValueWriter;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

/// Stands between a test bot and its ports, and checks each action against what that bot has written to its audit
/// record or read from it: a run of this cluster has the votes for a permit, and its last word on a step is the
/// intention to do this. It asks the store nothing itself, so a simulation's faults and schedule stay as they are.
///
/// An action without both is not passed on. It fails the test at its end, even if the bot has swallowed the error.
public final class PermitAudit {
    private static final Queue<String> VIOLATIONS = new ConcurrentLinkedQueue<>();

    private final Map<RunId, RecordedRun> runs = new ConcurrentHashMap<>();

    /// `intention` is the event that announces the actions under way, if any are.
    private record RecordedRun(RunProgress progress, Optional<RunEvent> intention) {
        RecordedRun with(RunEntry entry) {
            return new RecordedRun(
                    progress.withEntry(entry),
                    switch (entry.event()) {
                        case RunEvent.Intended _, RunEvent.Repeated _ -> Optional.of(entry.event());
                        // The end of an abort announces its safeguards so, under the mark of the step that they belong
                        // to.
                        case RunEvent.Advanced(var mark, _)
                        when progress.mark().isUndo() && !mark.isUndo() -> Optional.of(entry.event());
                        case RunEvent.Advanced _,
                                RunEvent.Heard _,
                                RunEvent.Spilled _,
                                RunEvent.StopAsked _,
                                RunEvent.VoteRefused _ -> intention;

                        default -> Optional.empty();
                    });
        }

        boolean isPermitted() {
            return progress.state() == RunState.RUNNING && hasVotes();
        }

        /// Whether this is the stop of a returned host that the card of the other run has announced.
        boolean isStopOwedBy(RecordedRun other) {
            return progress.state() == RunState.WAITING
                    && progress.plan().onlyStops()
                    && other.hasVotes()
                    && other.progress().hasChangedAnything()
                    && progress.plan().focus().stream()
                            .allMatch(host ->
                                    other.progress().plan().stopsOnReturn().contains(host.address()));
        }

        private boolean hasVotes() {
            return ApprovalDecision.of(progress.request(), progress.votes(), Instant.EPOCH)
                    instanceof ApprovalDecision.Permitted;
        }

        List<Action> intendedActions() {
            var plan = progress.plan();
            return switch (intention.orElse(null)) {
                case RunEvent.Intended(var mark)
                when mark.isUndo() ->
                    plan.step(mark.step()).undo() instanceof Undo.By undo ? undo.actions() : List.of();
                // Steps that begin together are intended one after the other, from the one at the run's mark on.
                case RunEvent.Intended(var mark) ->
                    plan.steps().subList(progress.mark().step() - 1, mark.step()).stream()
                            .map(Step::action)
                            .toList();
                case RunEvent.Repeated(_, var step) ->
                    List.of(plan.step(step).action());
                case RunEvent.Advanced(var mark, _) ->
                    List.of(plan.step(mark.step()).action());
                case null, default -> List.of();
            };
        }
    }

    /// Throws if any test bot has acted without a permit or an intention since the last call.
    public static void assertNoViolation() {
        var found = new ArrayList<String>();
        for (var next = VIOLATIONS.poll(); next != null; next = VIOLATIONS.poll()) {
            found.add(next);
        }
        if (!found.isEmpty()) {
            throw new AssertionError(String.join("\n", found));
        }
    }

    AuditRecord wrap(AuditRecord record) {
        return new WatchedRecord(record);
    }

    EtcdPort wrap(ClusterName cluster, EtcdPort etcd) {
        return new WatchedEtcd(this, cluster, etcd);
    }

    HostPort wrap(ClusterName cluster, HostPort hosts) {
        return new WatchedHosts(this, cluster, hosts);
    }

    private void check(ClusterName cluster, Object action, Predicate<RecordedRun> isAnnounced) {
        var permitted = runs.values().stream()
                .filter(run -> run.progress().plan().ask().cluster().equals(cluster))
                .filter(run -> run.isPermitted() || runs.values().stream().anyMatch(run::isStopOwedBy))
                .toList();
        if (permitted.stream().noneMatch(isAnnounced)) {
            var violation =
                    action + " in " + cluster + " had no " + (permitted.isEmpty() ? "permit" : "recorded intention");
            VIOLATIONS.add(violation);
            throw new AssertionError(violation);
        }
    }

    /// A safeguard counts as announced by the action that it goes with.
    private static boolean goesWith(Action.OnHost sent, Action intended) {
        var isSameHost = intended.effects().host().equals(Optional.of(sent.host()));
        return sent.equals(intended)
                || (isSameHost
                        && switch (sent) {
                            case Action.UnmaskAndReload _ -> intended.effects().mayStartEtcd();
                            case Action.LockStart _ ->
                                intended.effects().mayStartEtcd()
                                        || intended.effects().stops();
                            case Action.SetAside _, Action.StartDependents _ -> sent.getClass() == intended.getClass();
                            default -> false;
                        });
    }

    private static boolean goesWith(EtcdCall sent, Action intended) {
        return switch (sent) {
            case EtcdCall.MoveLeader(var to) ->
                (intended instanceof Action.MoveLeader move && move.to().equals(to))
                        || (intended instanceof Action.Defragment one
                                && one.heir().equals(to));
            case EtcdCall.Remove(var member) ->
                intended.equals(new Action.RemoveMember(member)) || intended instanceof Action.RemoveAdded;
            case EtcdCall.Add(var url, var learner) ->
                intended.equals(learner ? new Action.AddLearner(url) : new Action.AddVoter(url));
            case EtcdCall.Update(var member, var url) -> intended.equals(new Action.UpdatePeerUrl(member, url));
            case EtcdCall.Compact(var revision) ->
                intended instanceof Action.Compact compact && compact.revision() == revision;
            case EtcdCall.Promote _ -> intended instanceof Action.Promote;
            case EtcdCall.DisarmCorrupt _ -> intended instanceof Action.DisarmCorrupt;
            case EtcdCall.DisarmAlarms _ -> intended instanceof Action.DisarmAlarms;
            case EtcdCall.DisarmNoSpace _ -> intended instanceof Action.DisarmNoSpace;
            case EtcdCall.Defragment _ -> intended instanceof Action.Defragment;
            case EtcdCall.Save _, EtcdCall.TryWrite _ -> false;
        };
    }

    /// A snapshot changes nothing in the cluster. A write test is part of a check, and has a permit but no intention.
    private record WatchedEtcd(PermitAudit audit, ClusterName cluster, EtcdPort etcd)
            implements EtcdPort, ForwardingEtcdReader {
        @Override
        public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
            audit.check(
                    cluster,
                    call,
                    run -> call instanceof EtcdCall.TryWrite
                            || run.intendedActions().stream().anyMatch(intended -> goesWith(call, intended)));
            return etcd.call(call, via, deadline);
        }

        @Override
        public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
            return etcd.save(call, via, still, transfer);
        }

        @Override
        public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
            return etcd.openChangeWatch(endpoint);
        }

        @Override
        public KeyValueWriter openKeyWriter(Url via, Duration deadline) throws IOException {
            audit.check(
                    cluster,
                    "transactions for keys",
                    run -> run.intendedActions().stream().anyMatch(Action.OnKeys.class::isInstance));
            return etcd.openKeyWriter(via, deadline);
        }
    }

    private record WatchedHosts(PermitAudit audit, ClusterName cluster, HostPort hosts)
            implements HostPort, ForwardingHostReader {
        @Override
        public CallOutcome execute(Action.OnHost action, Duration deadline) {
            check(action);
            return hosts.execute(action, deadline);
        }

        @Override
        public ActionResult executeAndObserve(Action.OnHost action, HostFocus focus, Duration deadline) {
            check(action);
            return hosts.executeAndObserve(action, focus, deadline);
        }

        private void check(Action.OnHost action) {
            audit.check(
                    cluster,
                    action,
                    run -> run.intendedActions().stream().anyMatch(intended -> goesWith(action, intended)));
        }
    }

    private final class WatchedRecord implements AuditRecord {
        private final AuditRecord record;

        WatchedRecord(AuditRecord record) {
            this.record = record;
        }

        @Override
        public RunEntry append(RunId run, long after, Instant at, RunEvent event, NoticeFactory outboxEntries) {
            var entry = record.append(run, after, at, event, outboxEntries);
            note(entry);
            return entry;
        }

        @Override
        public List<RunEntry> entries(RunId run) {
            var entries = record.entries(run);
            entries.forEach(this::note);
            return entries;
        }

        private void note(RunEntry entry) {
            if (entry.sequence() == 1 && entry.event() instanceof RunEvent.Proposed) {
                runs.computeIfAbsent(
                        entry.run(), _ -> new RecordedRun(RunProgress.of(List.of(entry)), Optional.empty()));
            } else {
                runs.computeIfPresent(
                        entry.run(),
                        (_, known) -> entry.sequence() == known.progress().sequence() + 1 ? known.with(entry) : known);
            }
        }

        @Override
        public List<RunId> runs() {
            return record.runs();
        }

        @Override
        public List<RunId> runs(ClusterName cluster) {
            return record.runs(cluster);
        }

        @Override
        public List<RunId> openRuns() {
            return record.openRuns();
        }
    }
}
