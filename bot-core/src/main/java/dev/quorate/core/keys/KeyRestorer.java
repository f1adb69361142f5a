package dev.quorate.core.keys;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.KeyValueWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// Writes the keys of an approved [KeyFile] into etcd, or removes them again.
///
/// Keys go in batches, one transaction at a time, so that clients' writes get in between. A batch is applied only
/// if all its keys are absent. Otherwise etcd names those that exist, and the rest go into the next batch.
///
/// A [KeyJournal] has each batch before it is sent. So the work can be taken up again after a crash, a stop or a lost
/// answer, and never repeats a write: [LostAnswerResolver] first settles the one batch without an answer. The journal
/// also has the revision of each write, which is how the undo knows that nobody has changed a key since.
public final class KeyRestorer {

    /// etcd's default for `max-txn-ops`. A batch is halved whenever etcd finds it too large.
    private static final int MAX_BATCH_KEYS = 128;

    /// A sixth of etcd's default for `max-request-bytes`, so that no other write waits long behind a batch.
    private static final int MAX_BATCH_BYTES = 256 << 10;

    private final KeyFile file;
    private final KeyJournal journal;
    private final KeyValueWriter etcd;
    private final BooleanSupplier mayContinue;
    private int batchKeys = MAX_BATCH_KEYS;

    /// The work ends before its last key.
    private static final class Halted extends Exception {
        private static final long serialVersionUID = 1;

        private final transient CallOutcome outcome;

        Halted(CallOutcome outcome) {
            this.outcome = outcome;
        }
    }

    private KeyRestorer(KeyFile file, KeyJournal journal, KeyValueWriter etcd, BooleanSupplier mayContinue) {
        this.file = file;
        this.journal = journal;
        this.etcd = etcd;
        this.mayContinue = mayContinue;
    }

    /// Does what is left of the action. `mayContinue` is asked before each transaction.
    public static CallOutcome execute(Action.OnKeys action, KeyValueWriter etcd, BooleanSupplier mayContinue) {
        var path = Path.of(action.path());
        if (!Files.exists(path)) {
            return new CallOutcome.Refused("I do not have the plan's keys, " + path
                    + ". Only the bot that has made the plan has that file. End this run, and ask again.");
        }

        // Without this, a damaged file would also keep a run from ending that has written nothing.
        if (KeyJournal.isEmpty(KeyFolder.journalOf(path))
                && action.as(Action.RemoveRestoredKeys.class).isPresent()) {
            return new CallOutcome.Done(List.of("I had written no key."));
        }

        try (var file = new KeyFile(path, action.sha256());
                var journal = new KeyJournal(KeyFolder.journalOf(path), file.size())) {
            var restorer = new KeyRestorer(file, journal, etcd, mayContinue);
            restorer.settleLostAnswer();
            return new CallOutcome.Done(List.of(
                    switch (action) {
                        case Action.RestoreKeys _ -> restorer.restore();
                        case Action.RemoveRestoredKeys _ -> restorer.remove();
                    }));
        } catch (Halted e) {
            return e.outcome;
        } catch (KeyValueReader.Unanswered e) {
            return new CallOutcome.NotNow(e.getMessage() + ".");
        } catch (IOException e) {
            return new CallOutcome.Refused("I cannot use the file " + path + ": " + IoErrorText.describe(e) + ".");
        }
    }

    private void settleLostAnswer() throws IOException {
        var batch = journal.unanswered().orElse(null);
        if (batch == null) {
            return;
        }
        var sent = new ArrayList<KeyValueFields>();
        for (var number : batch.keys()) {
            sent.add(file.read(number));
        }

        switch (new LostAnswerResolver(etcd, sent, batch.after()).resolve()) {
            case LostAnswerResolver.Applied(var revision) -> journal.noteWritten(revision);
            case LostAnswerResolver.NotApplied _ -> journal.noteNotApplied(List.of());
            case LostAnswerResolver.Unknown _ -> journal.noteUnknown();
        }
    }

    private String restore() throws IOException, Halted {
        var revision = etcd.readRevision();

        for (var first = 0; first < file.size(); first++) {
            while (journal.isPending(first)) {
                if (!mayContinue.getAsBoolean()) {
                    throw new Halted(new CallOutcome.NotNow(
                            "I stopped after " + journal.countWritten() + " of " + Amounts.count(file.size(), "key")));
                }
                revision = Math.max(revision, write(readBatch(first), revision));
            }
        }

        var existing = journal.countExisting();
        return "I restored " + Amounts.count(journal.countWritten(), "key") + "."
                + (existing == 0
                        ? ""
                        : " I left " + Amounts.count(existing, "key") + " alone that clients had created meanwhile.")
                + describeUnknown(
                        "I did not send that again. Ask for the same keys again to see whether any is missing.");
    }

    /// Returns the next keys that are still to be written, by their numbers.
    private SequencedMap<Integer, KeyValueFields> readBatch(int first) throws IOException {
        var batch = new LinkedHashMap<Integer, KeyValueFields>();
        var bytes = 0L;

        for (var number = first; number < file.size() && batch.size() < batchKeys; number++) {
            if (journal.isPending(number)) {
                var stored = file.read(number);
                bytes += KeyValueWriter.requestBytes(stored);
                if (bytes > MAX_BATCH_BYTES && !batch.isEmpty()) {
                    break;
                }
                batch.put(number, stored);
            }
        }
        return batch;
    }

    /// Returns a revision that the cluster has reached.
    private long write(SequencedMap<Integer, KeyValueFields> batch, long after) throws IOException, Halted {
        journal.noteSending(new KeyJournal.Batch(after, List.copyOf(batch.keySet())));

        return switch (etcd.putIfAbsent(List.copyOf(batch.values()))) {
            case KeyValueWriter.Applied(var revision) -> {
                journal.noteWritten(revision);
                yield revision;
            }
            case KeyValueWriter.Conflict(var revision, var present) -> {
                var names = present.stream().map(KeyValueFields::key).collect(Collectors.toSet());
                journal.noteNotApplied(batch.entrySet().stream()
                        .filter(key -> names.contains(key.getValue().key()))
                        .map(Map.Entry::getKey)
                        .toList());
                yield revision;
            }
            case KeyValueWriter.TooLarge _ -> {
                journal.noteNotApplied(List.of());
                halveBatches(batch.size());
                yield after;
            }
            case KeyValueWriter.Failed(var outcome) -> {
                if (!(outcome instanceof CallOutcome.Unknown)) {
                    journal.noteNotApplied(List.of());
                }
                throw new Halted(outcome);
            }
        };
    }

    private void halveBatches(int refused) throws Halted {
        if (refused == 1) {
            throw new Halted(new CallOutcome.Refused(
                    "etcd refuses a transaction of one key as too large. Raise its `max-request-bytes`."));
        }
        batchKeys = refused / 2;
    }

    /// Needs no journal of its own, because a key that is deleted no longer has the revision of our write.
    private String remove() throws IOException, Halted {
        var changed = 0L;
        for (var batch : journal.listWritten().entrySet()) {
            var names = new ArrayList<String>();
            for (var number : batch.getValue()) {
                names.add(file.read(number).name());
            }
            changed += removeUnchanged(names, batch.getKey());
        }

        var written = journal.countWritten();
        return (changed == 0
                        ? "I had written " + Amounts.count(written, "key") + ", and none of them is left."
                        : "I had written " + Amounts.count(written, "key") + ". " + changed
                                + Amounts.plural(changed, " stays, because a client has", " stay, because clients have")
                                + " changed " + Amounts.plural(changed, "it", "them") + " since. No other is left.")
                + describeUnknown("I removed none of those.");
    }

    /// Returns how many of these keys exist with a later change.
    private long removeUnchanged(List<String> names, long writtenAt) throws Halted {
        var changed = 0L;

        while (!names.isEmpty()) {
            if (!mayContinue.getAsBoolean()) {
                throw new Halted(new CallOutcome.NotNow("I stopped before I had removed all my keys"));
            }
            var batch = names.subList(0, Math.min(batchKeys, names.size()));
            switch (etcd.deleteIfUnchanged(List.copyOf(batch), writtenAt)) {
                case KeyValueWriter.Applied _ -> batch.clear();
                case KeyValueWriter.Conflict(_, var present) -> {
                    var unchanged = present.stream()
                            .filter(key -> key.modRevision() == writtenAt)
                            .map(KeyValueFields::name)
                            .toList();
                    changed += present.size() - unchanged.size();
                    batch.retainAll(unchanged);
                }
                case KeyValueWriter.TooLarge _ -> halveBatches(batch.size());
                case KeyValueWriter.Failed(var outcome) -> throw new Halted(outcome);
            }
        }
        return changed;
    }

    private String describeUnknown(String consequence) {
        var unknown = journal.countUnknown();
        return unknown == 0
                ? ""
                : " I lost etcd's answer to a write of " + Amounts.count(unknown, "key")
                        + ", and cannot tell whether it was applied. " + consequence;
    }
}
