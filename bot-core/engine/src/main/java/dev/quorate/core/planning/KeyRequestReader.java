package dev.quorate.core.planning;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.changelog.ChangeQuery;
import dev.quorate.core.changelog.Interval;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.keys.DeletedKeys.Caveat;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.command.RevertRequest;
import dev.quorate.core.finding.Report;
import dev.quorate.core.keys.KeyStager;
import dev.quorate.core.keys.KeysUnavailable;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.keyvalue.KeyNameSet;
import dev.quorate.core.keyvalue.ReadDeadline;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.KeyWorkQueue;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.watch.Watch;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Reads the keys that `restore keys` or `revert keys` names, so that its runbook can plan from their counts.
record KeyRequestReader(
        SnapshotProvider snapshots,
        ClusterReader cluster,
        Watch watch,
        RunRecorder recorder,
        KeyWorkQueue.Asker keyWork) {
    /// A snapshot may first have to be fetched from the off-site storage.
    private static final Duration LIMIT = Duration.ofMinutes(20);

    private static final Duration READ_DEADLINE = Duration.ofSeconds(15);

    private static final String REVERT_KEYS = "revert-keys";
    private static final int MAX_NAME_LENGTH = 100;

    sealed interface Result {}

    /// `names` is for the asker's eyes only. It is empty if no key changes.
    record Read(ClusterState seen, Optional<Report> names) implements Result {}

    record Refused(Refusal refusal) implements Result {}

    static boolean isNeededFor(ParsedCommand.PlanRequest request) {
        return request.slots().containsKey("PREFIX");
    }

    /// Reads nothing for another request, or for a cluster that the runbook refuses anyway.
    Result read(ParsedCommand.PlanRequest request, ClusterState seen, Consumer<String> progress)
            throws InterruptedException {
        if (!isNeededFor(request)
                || !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)
                || !health.isAll(Generation.V3)
                || ClusterIdGuard.findRefusal(seen).isPresent()) {
            return new Read(seen, Optional.empty());
        }
        var endpoint = health.findHealthyVoter(seen);
        if (endpoint.isEmpty()) {
            return new Read(seen, Optional.empty());
        }

        var ask = new Ask(request.runbook(), seen.name(), request.slots(), request.reason(), "");
        var wanted = RevertRequest.of(ask).inOrder(seen.at());
        var isRevert = request.runbook().equals(REVERT_KEYS);

        try {
            return keyWork.run(LIMIT, () -> stage(wanted, isRevert, endpoint.get(), health.id(), seen, progress));
        } catch (IOException e) {
            return new Refused(toRefusal(
                    e, "I did not plan to " + (isRevert ? "revert" : "restore") + " keys in " + seen.name() + "."));
        }
    }

    private Read stage(
            RevertRequest wanted,
            boolean isRevert,
            Url endpoint,
            ClusterId id,
            ClusterState seen,
            Consumer<String> progress)
            throws IOException {
        try (var etcd = cluster.etcd().openKeyReader(endpoint, READ_DEADLINE)) {
            var words = isRevert ? wanted.command().typed() : wanted.keys().word() + " " + wanted.from();
            var staged = snapshots.stageKeys(
                    seen.name(),
                    new SnapshotProvider.KeyRequest(
                            wanted.keys(),
                            words,
                            isRevert,
                            id,
                            etcd,
                            time -> watch.findRevisionAt(seen.name(), time),
                            progress),
                    stager ->
                            isRevert ? stageRevert(stager, wanted, seen) : stager.stage(wanted.keys(), wanted.from()));
            var keys =
                    wanted.from().equalsIgnoreCase("latest") ? warnOfNewerValues(staged.keys(), seen) : staged.keys();
            return new Read(seen.withExam(seen.exam().withDeletedKeys(Optional.of(keys))), listNames(staged));
        }
    }

    private KeyStager.Staged stageRevert(KeyStager stager, RevertRequest wanted, ClusterState seen) throws IOException {
        if (wanted.plan().isEmpty()) {
            return stager.stage(wanted);
        }
        var plan = wanted.plan().get();
        var run = recorder.findNewestRun(plan, List.of(seen.name()));
        var action =
                run.flatMap(found -> found.plan().actions(Action.OnKeys.class).findFirst());
        if (run.isEmpty() || action.isEmpty()) {
            throw new KeysUnavailable(
                    "I know no plan " + plan + " that has written keys in " + seen.name() + ".",
                    "`history` lists the plans.");
        }
        if (!run.get().state().isOver()) {
            throw new KeysUnavailable("Plan " + plan + " has not ended.", "`status " + plan + "` shows how to end it.");
        }
        return stager.stageUndo(wanted, action.get());
    }

    /// `latest` is a snapshot here, although the change log or etcd's history may have later values. A card is public,
    /// so the command names only the typed keys.
    private DeletedKeys warnOfNewerValues(DeletedKeys keys, ClusterState seen) {
        var kinds = keys.reverted().isPresent()
                ? Set.of(ChangeKind.DELETED, ChangeKind.OVERWRITTEN)
                : Set.of(ChangeKind.DELETED);
        var query = new ChangeQuery(keys.pattern(), kinds, Map.of());
        var changes = BotCommand.changes(keys.pattern());
        try {
            var summary = seen.schedule().changeLog().isOn()
                    ? snapshots.summarizeChanges(seen.name(), query, keys.at().orElse(Instant.EPOCH), seen.at())
                    : snapshots
                            .summarizeHistory(seen.name(), query, Interval.ALWAYS)
                            .summary();
            var open = summary.entries().ranked().stream()
                    .filter(entry -> entry.undo().hasCommand() && !entry.isBusy())
                    .toList();
            if (open.stream().noneMatch(entry -> entry.previous() > keys.revision())) {
                return keys;
            }
            var span = open.getFirst().span();
            var command = open.getFirst()
                    .toRequest(keys.pattern(), Long.toString(span.before()), Optional.of(Long.toString(span.last())))
                    .command();
            return keys.withCaveat(
                    Caveat.warning("`latest` is my newest snapshot, and I have newer values of these keys. "
                            + (open.size() == 1
                                    ? "To get those, ask " + command + " instead."
                                    : changes + " prints the commands for those.")));
        } catch (IOException _) {
            return keys.withCaveat(Caveat.warning(
                    "`latest` is my newest snapshot, and I cannot tell whether keys have changed after it."));
        }
    }

    private static Refusal toRefusal(IOException failure, String what) {
        var why = "I cannot read the keys: " + IoErrorText.describe(failure) + ".";
        return switch (failure) {
            case KeysUnavailable known ->
                new Refusal(RefusalCode.DATA_UNUSABLE, what, String.valueOf(known.getMessage()), known.instead());
            case KeyWorkQueue.Busy _ -> new Refusal(RefusalCode.BOT_UNAVAILABLE, what, why, "Ask again in a minute.");
            case KeyNameSet.TooManyKeys _, ReadDeadline.Passed _ ->
                new Refusal(RefusalCode.INVALID_ARGUMENT, what, why, KeyStager.NARROW_REQUEST);
            case KeyValueReader.Unanswered _ ->
                new Refusal(RefusalCode.CLUSTER_UNREACHABLE, what, why, Remedy.diagnose());
            default -> new Refusal(RefusalCode.DATA_UNUSABLE, what, why, "Fix that, and ask again.");
        };
    }

    private static Optional<Report> listNames(KeyStager.Staged staged) {
        var names = staged.someNames();
        var count = staged.keys().copy().keys();
        if (names.isEmpty()) {
            return Optional.empty();
        }

        var verb = staged.keys().reverted().isPresent() ? "be reverted:" : "come back:";
        var rows = new ArrayList<Report.Row>();
        rows.add(Report.Row.text(
                names.size() == count
                        ? "These keys would " + verb
                        : "These are " + names.size() + " of the " + count + " keys that would " + verb));
        names.forEach(key ->
                rows.add(Report.Row.quote(TextEscaper.truncate(new KeyPattern(key, false).word(), MAX_NAME_LENGTH))));
        return Optional.of(Report.of(rows));
    }
}
