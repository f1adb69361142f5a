package dev.quorate.core.gate.keys;

import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.KeyValueWriter;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// Writes the keys of an approved [KeyFile] into etcd, or puts back what they have replaced.
///
/// Keys go in batches, one transaction at a time, so that clients' writes get in between. A batch is applied only
/// if no client has changed any of its keys. Otherwise etcd names those, and the rest go into the next batch.
/// [KubernetesGuard] chooses among Kubernetes objects, and each goes alone: a watch that breaks amid a revision
/// resumes after it, and would miss the other objects.
///
/// A [KeyJournal] has each batch before it is sent. So the work can be taken up again after a crash, a stop or a lost
/// answer, and never repeats a write: [LostAnswerResolver] first settles the one batch without an answer. The journal
/// also has the revision of each write, which guards its undo. The undo is the same work with a journal of its own.
public final class KeyRestorer {

    /// etcd's default for `max-txn-ops`. A batch is halved whenever etcd finds it too large.
    private static final int MAX_BATCH_KEYS = 128;

    /// A sixth of etcd's default for `max-request-bytes`, so that no other write waits long behind a batch.
    private static final int MAX_BATCH_BYTES = 256 << 10;

    private final KeyFile file;
    private final KeyJournal journal;

    /// The journal of the work that this one undoes.
    private final Optional<KeyJournal> undone;

    private final KeyValueWriter etcd;
    private int batchKeys = MAX_BATCH_KEYS;

    /// A revision that the cluster has reached.
    private long reached;

    /// The work ends before its last key.
    private static final class Halted extends IOException {
        private static final long serialVersionUID = 1;

        private final transient CallOutcome outcome;

        Halted(CallOutcome outcome) {
            this.outcome = outcome;
        }
    }

    private KeyRestorer(KeyFile file, KeyJournal journal, Optional<KeyJournal> undone, KeyValueWriter etcd) {
        this.file = file;
        this.journal = journal;
        this.undone = undone;
        this.etcd = etcd;
    }

    /// Does what is left of the action. `mayContinue` is asked before each transaction.
    public static CallOutcome execute(Action.OnKeys action, KeyValueWriter etcd, BooleanSupplier mayContinue) {
        var path = Path.of(action.path());
        if (!Files.exists(path)) {
            return new CallOutcome.Refused("I do not have the plan's keys, " + path
                    + ". Only the bot that has made the plan has that file. End this run, and ask again.");
        }

        // Without this, a damaged file would also keep a run from ending that has written nothing.
        if (KeyJournal.isEmpty(KeyFolder.journalOf(path)) && action.isUndo()) {
            return new CallOutcome.Done(List.of("I had written no key."));
        }

        try (var file = new KeyFile(path, action.sha256());
                var journal = new KeyJournal(KeyFolder.journalOf(path), file.size())) {
            var restorer = new KeyRestorer(file, journal, Optional.empty(), etcd);
            restorer.settleLostAnswer();
            if (action.isUndo()) {
                return new CallOutcome.Done(List.of(restorer.undo(KeyFolder.createUndoJournal(path), mayContinue)));
            }
            var leftOut = restorer.writeAll(mayContinue);
            var verb = action.as(Action.RestoreKeys.class).isPresent() ? "restored" : "reverted";
            return new CallOutcome.Done(List.of(restorer.describeWritten(verb) + leftOut));
        } catch (Halted e) {
            return e.outcome;
        } catch (KeyValueReader.Unanswered | KeyValueReader.Compacted e) {
            return new CallOutcome.NotNow(e.getMessage() + ".");
        } catch (IOException e) {
            return new CallOutcome.Refused("I cannot use the file " + path + ": " + IoErrorText.describe(e) + ".");
        }
    }

    private String undo(Path undoJournal, BooleanSupplier mayContinue) throws IOException {
        try (var back = new KeyJournal(undoJournal, file.size())) {
            var restorer = new KeyRestorer(file, back, Optional.of(journal), etcd);
            restorer.settleLostAnswer();
            var leftOut = restorer.writeAll(mayContinue);

            return "I had changed " + Amounts.count(journal.countWritten(), "key") + ", and took "
                    + back.countWritten() + " back." + describeConflicts(back) + leftOut
                    + describeUnknown(
                            journal.countUnknown() + back.countUnknown(),
                            "`changes` shows what has become of such keys.");
        }
    }

    private void settleLostAnswer() throws IOException {
        var batch = journal.unanswered().orElse(null);
        if (batch == null) {
            return;
        }
        var sent = new ArrayList<KeyValueWriter.Write>();
        for (var number : batch.keys()) {
            sent.add(toWrite(number, file.read(number)));
        }

        switch (new LostAnswerResolver(etcd, sent, batch.after()).resolve()) {
            case LostAnswerResolver.Applied(var revision) -> noteWritten(revision, batch.keys());
            case LostAnswerResolver.NotApplied _ -> journal.noteNotApplied(List.of());
            case LostAnswerResolver.Unknown _ -> journal.noteUnknown();
        }
    }

    private void noteWritten(long revision, Collection<Integer> keys) throws IOException {
        var creations = keys.stream()
                .filter(number -> file.isDeleted(number, undone.isPresent()))
                .mapToLong(
                        number -> undone.isPresent() ? undone.get().writtenAt(number) : file.createRevisionOf(number))
                .summaryStatistics();
        journal.noteWritten(new KeyJournal.Written(revision, creations.getCount(), creations.getMin()));
    }

    private KeyValueWriter.Write toWrite(int number, KeyFile.Change change) {
        return undone.isPresent() ? change.toUndo(undone.get().writtenAt(number)) : change.toWrite();
    }

    private boolean isPending(int number) {
        return journal.isPending(number) && (undone.isEmpty() || undone.get().writtenAt(number) > 0);
    }

    /// Returns sentences on the Kubernetes objects that are left out, each with a leading space.
    private String writeAll(BooleanSupplier mayContinue) throws IOException {
        reached = etcd.readRevision();

        for (var first = 0; first < file.size(); first++) {
            while (isPending(first) && !file.isObject(first)) {
                write(readBatch(first), mayContinue);
            }
        }

        // Only the plan for a single key can have such an object on its card.
        var mayRepeatWork = file.size() == 1;
        var guard = new KubernetesGuard(
                etcd,
                number -> undone.isPresent() ? file.read(number).reversed() : file.read(number),
                false,
                mayRepeatWork);
        var leftOut = guard.writeSafe(
                file.listObjects().stream().filter(this::isPending).toList(), (number, _) -> {
                    while (isPending(number)) {
                        write(new LinkedHashMap<>(Map.of(number, toWrite(number, file.read(number)))), mayContinue);
                    }
                    return journal.writtenAt(number) > 0;
                });
        return leftOut.stream().map(" "::concat).collect(Collectors.joining());
    }

    /// Returns the next keys that are still to be written and hold no Kubernetes object, by their numbers.
    private SequencedMap<Integer, KeyValueWriter.Write> readBatch(int first) throws IOException {
        var batch = new LinkedHashMap<Integer, KeyValueWriter.Write>();
        var bytes = 0L;

        for (var number = first; number < file.size() && batch.size() < batchKeys; number++) {
            if (isPending(number) && !file.isObject(number)) {
                var write = toWrite(number, file.read(number));
                bytes += write.requestBytes();
                if (!batch.isEmpty() && bytes > MAX_BATCH_BYTES) {
                    break;
                }
                batch.put(number, write);
            }
        }
        return batch;
    }

    private void write(SequencedMap<Integer, KeyValueWriter.Write> batch, BooleanSupplier mayContinue)
            throws IOException {
        if (!mayContinue.getAsBoolean()) {
            var all = undone.map(KeyJournal::countWritten).orElse((long) file.size());
            throw new Halted(new CallOutcome.NotNow(
                    "I stopped after " + journal.countWritten() + " of " + Amounts.count(all, "key")));
        }
        reached = Math.max(reached, send(batch, reached));
    }

    /// Returns a revision that the cluster has reached.
    private long send(SequencedMap<Integer, KeyValueWriter.Write> batch, long after) throws IOException {
        journal.noteSending(new KeyJournal.Batch(after, List.copyOf(batch.keySet())));

        return switch (etcd.commit(List.copyOf(batch.values()))) {
            case KeyValueWriter.Applied(var revision) -> {
                noteWritten(revision, batch.keySet());
                yield revision;
            }
            case KeyValueWriter.Conflict(var revision, var present) -> {
                var revisions =
                        present.stream().collect(Collectors.toMap(KeyValueFields::name, KeyValueFields::modRevision));
                journal.noteNotApplied(batch.entrySet().stream()
                        .filter(key -> key.getValue().modRevision()
                                != revisions.getOrDefault(key.getValue().key(), KeyValueWriter.ABSENT))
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

    private String describeWritten(String verb) {
        return "I " + verb + " " + Amounts.count(journal.countWritten(), "key") + "." + describeConflicts(journal)
                + describeUnknown(
                        journal.countUnknown(),
                        "I did not send that again. Ask for the same keys again to see whether any is left.");
    }

    private static String describeConflicts(KeyJournal journal) {
        var changed = journal.countChanged();
        return changed == 0
                ? ""
                : " I left " + Amounts.count(changed, "key") + " alone that clients had changed meanwhile.";
    }

    private static String describeUnknown(long unknown, String consequence) {
        return unknown == 0
                ? ""
                : " I lost etcd's answer to a write of " + Amounts.count(unknown, "key")
                        + ", and cannot tell whether it was applied. " + consequence;
    }
}
