package dev.quorate.core.planning;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.database.KeyNameSet;
import dev.quorate.core.finding.Report;
import dev.quorate.core.keys.KeyStager;
import dev.quorate.core.keys.KeysUnavailable;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.watch.Watch;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads the keys that `restore keys` names, so that its runbook can plan from their counts.
public record KeyRequestReader(SnapshotProvider snapshots, ClusterReader cluster, Watch watch) {

    private static final Duration READ_DEADLINE = Duration.ofSeconds(15);

    private static final int MAX_NAME_LENGTH = 100;

    public sealed interface Result {}

    /// `names` is for the asker's eyes only. It is empty if no key comes back.
    public record Read(ClusterState seen, Optional<Report> names) implements Result {}

    public record Refused(Refusal refusal) implements Result {}

    public static boolean isNeededFor(ParsedCommand.PlanRequest request) {
        return request.slots().containsKey("PREFIX");
    }

    /// Reads nothing for another request, or for a cluster that the runbook refuses anyway.
    public Result read(ParsedCommand.PlanRequest request, ClusterState seen, Consumer<String> progress) {
        if (!isNeededFor(request)
                || !(seen.health() instanceof ClusterHealth.Clear health)
                || !health.isAll(Generation.V3)
                || ClusterIdGuard.findRefusal(seen).isPresent()) {
            return new Read(seen, Optional.empty());
        }
        var endpoint = seen.findHealthyVoter(health);
        if (endpoint.isEmpty()) {
            return new Read(seen, Optional.empty());
        }

        var ask = new Ask(request.runbook(), seen.name(), request.slots(), request.reason(), "");
        var keys = KeyPattern.parse(ask.word("PREFIX")).orElseThrow();
        try (var etcd = cluster.etcd().openKeyReader(endpoint.get(), READ_DEADLINE)) {
            var staged = snapshots.stageKeys(
                    seen.name(),
                    new SnapshotProvider.KeyRequest(
                            keys,
                            ask.word("WHEN"),
                            health.id(),
                            etcd,
                            time -> watch.findRevisionAt(seen.name(), time),
                            progress));
            return new Read(seen.with(seen.exam().withDeletedKeys(staged.keys())), listNames(staged));
        } catch (IOException e) {
            return new Refused(toRefusal(e, "I did not plan to restore keys in " + seen.name() + "."));
        }
    }

    private static Refusal toRefusal(IOException failure, String what) {
        var why = "I cannot read the keys: " + IoErrorText.describe(failure) + ".";
        return switch (failure) {
            case KeysUnavailable known ->
                new Refusal(RefusalCode.DATA_UNUSABLE, what, String.valueOf(known.getMessage()), known.instead());
            case KeyNameSet.TooManyKeys _ ->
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

        var rows = new ArrayList<Report.Row>();
        rows.add(Report.Row.text(
                names.size() == count
                        ? "These keys would come back:"
                        : "These are " + names.size() + " of the " + count + " keys that would come back:"));
        names.forEach(key ->
                rows.add(Report.Row.quote(TextEscaper.truncate(new KeyPattern(key, false).word(), MAX_NAME_LENGTH))));
        return Optional.of(Report.of(rows));
    }
}
