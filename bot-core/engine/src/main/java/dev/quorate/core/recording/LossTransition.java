package dev.quorate.core.recording;

import dev.quorate.core.cluster.past.DataTrail;
import dev.quorate.core.history.LostHistory;
import dev.quorate.core.observe.HistoryChecker;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// What one check changes of a cluster's [LossState]. Pure. `docs/development/loss-states.md` has the diagram.
///
/// Runs end a loss too, but not here: `accept data loss`, a recovery and a restore void the stored break.
///
/// - `lost`: the loss that is open afterwards
/// - `trail`: what is then known of where the data was
record LossTransition(Kind kind, Optional<LostHistory> lost, StoredTrail trail) {

    /// After this time, what clients have written since a loss may matter more than the data that comes back.
    private static final Duration MAX_GAP = Duration.ofDays(1);

    enum Kind {
        /// Too few members have answered alike. Nothing is stored.
        UNDECIDED,
        STAYS_INTACT,
        /// The cluster has left a history that had data.
        LOSS_BEGINS,
        STAYS_LOST,
        /// The cluster has also left the history that began with the loss. The first loss stays the open one.
        LOST_AGAIN,
        /// The cluster has more of the lost history than it had, but not its end.
        PART_RETURNS,
        /// The cluster has the last writes of the lost history again.
        DATA_RETURNS,
        /// The lost history returns after more than a day. What clients wrote meanwhile is the open loss now.
        RETURNS_TOO_LATE,
        /// The cluster has all data that the bot knew of, although it is another history, as after a restore by hand.
        NOTHING_MISSING
    }

    static LossTransition from(LossState state, StoredTrail trail, LossReading read) {
        if (read.result() instanceof HistoryChecker.Undecided) {
            return new LossTransition(Kind.UNDECIDED, Optional.empty(), trail);
        }
        var next = switch (state) {
            case LossState.Intact _ -> fromIntact(trail, read);
            case LossState.Recovered(var ended) -> fromRecovered(ended, trail, read);
            case LossState.Emptied(var open) -> fromEmptied(open, trail, read);
            case LossState.Diverged(var open) -> fromDiverged(open, trail, read);
        };
        return next.kind == Kind.RETURNS_TOO_LATE ? next : next.endIfNothingIsMissing(read);
    }

    /// A cluster that was never written to had nothing to lose. Folders are noted only while the data is intact, and
    /// only by an observation of the hosts.
    private static LossTransition fromIntact(StoredTrail trail, LossReading read) {
        var lost = read.newLoss();
        if (lost.isPresent() && lost.get().mark().hasData()) {
            return new LossTransition(Kind.LOSS_BEGINS, lost, trail);
        }
        var showsFolders = lost.isEmpty() && !read.seen().hosts().isEmpty();
        return new LossTransition(
                Kind.STAYS_INTACT, Optional.empty(), showsFolders ? trail.withHostsIn(read.seen()) : trail);
    }

    /// A recovery that has brought the lost history back has given up what clients wrote since the loss.
    private static LossTransition fromRecovered(LostHistory ended, StoredTrail trail, LossReading read) {
        var isBack = ended.hasLostEvidence() && read.servesLostData();
        return fromIntact(
                isBack
                        ? trail.withGap(
                                Optional.of(new DataTrail.Gap(ended.found().at(), read.at())))
                        : trail,
                read);
    }

    private static LossTransition fromEmptied(LostHistory open, StoredTrail trail, LossReading read) {
        return findReturn(trail, read).orElseGet(() -> stayLost(Kind.STAYS_LOST, open, trail, read));
    }

    private static LossTransition fromDiverged(LostHistory open, StoredTrail trail, LossReading read) {
        if (read.newLoss().isEmpty()) {
            // Evidence that ends before the lost writes proves no return, since the cluster may have had it all along.
            return read.servesLostData() && open.hasLostEvidence()
                    ? new LossTransition(Kind.DATA_RETURNS, Optional.empty(), trail)
                    : stayLost(Kind.STAYS_LOST, open, trail, read);
        }
        var again = stayLost(Kind.LOST_AGAIN, open.repeatedAt(read.at()), trail, read);
        if (isRecent(open, read.at())) {
            var gap = new DataTrail.Gap(open.fork().notBefore(), read.at());
            return findReturn(trail.withGap(Optional.of(gap)), read).orElse(again);
        }
        return read.servesLostData() ? new LossTransition(Kind.RETURNS_TOO_LATE, read.newLoss(), trail) : again;
    }

    /// Whether the lost data may replace at this time what clients have written since, without being a loss itself.
    static boolean isRecent(LostHistory open, Instant at) {
        return open.found().at().plus(MAX_GAP).isAfter(at);
    }

    private static Optional<LossTransition> findReturn(StoredTrail trail, LossReading read) {
        return read.servesLostData()
                ? Optional.of(new LossTransition(Kind.DATA_RETURNS, Optional.empty(), trail))
                : read.nearer().map(nearer -> new LossTransition(Kind.PART_RETURNS, Optional.of(nearer), trail));
    }

    private static LossTransition stayLost(Kind kind, LostHistory open, StoredTrail trail, LossReading read) {
        return new LossTransition(kind, Optional.of(open.withHolders(read.holders())), trail);
    }

    /// A cluster that has all of its data is the same cluster, also under another id.
    private LossTransition endIfNothingIsMissing(LossReading read) {
        var open = lost.orElse(null);
        if (open == null || !open.isBackIn(read.seen(), trail.trail(Map.of()))) {
            return this;
        }
        var before = open.mark().sighting().cluster();
        var after = open.found().cluster();
        var newId = new StoredTrail.NewId(read.at(), before, after, open.fork().notBefore());
        return new LossTransition(
                Kind.NOTHING_MISSING, Optional.empty(), before.equals(after) ? trail : trail.addNewId(newId));
    }
}
