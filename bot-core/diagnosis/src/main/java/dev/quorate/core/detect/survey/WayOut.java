package dev.quorate.core.detect.survey;

import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.util.List;
import java.util.Optional;

/// What to do about the data, if the members cannot simply be started again.
public sealed interface WayOut {

    /// No copy that can be used has more than the cluster serves. `obstacles` may have more, but etcd cannot start
    /// from them.
    record KeepServing(List<Candidate> obstacles) implements WayOut {}

    /// The cluster goes on from `source`. The start gate refuses that while the `obstacles` are in place, because they
    /// have more or cannot be told from it.
    record Rebuild(Candidate source, List<Candidate> obstacles) implements WayOut {}

    /// Each has writes that the other lacks, so people choose. `first` is the likelier one.
    record Choose(Rebuild first, Rebuild second) implements WayOut {}

    /// The newest data is from after a deletion that may be a mistake. Restoring it and then the deleted keys loses no
    /// write. `earlier` goes back before the deletion instead, and loses all later writes.
    ///
    /// - `withKeys`: the last restore that has the deleted keys
    record RestoreThenRevert(Rebuild newest, RestoreReach withKeys, Rebuild earlier) implements WayOut {}

    /// The volume of this pod may have the best copy. A recovery reads it before it moves any data.
    record ReadVolume(Address pod) implements WayOut {}

    /// These members run, and their files can be compared only once they have stopped.
    record StopToRead(List<Address> hosts) implements WayOut {}

    /// etcd no longer uses these folders. The first was read, and has the best copy.
    record ReturnToFolders(List<Candidate> folders, WayOut otherwise) implements WayOut {}

    /// The data may lie intact in one of these folders, which only a person can tell.
    record LookInFolders(List<Candidate> folders, WayOut otherwise) implements WayOut {}

    /// A backup that somebody has made by hand has more than `otherwise` keeps. They may have set it aside for a
    /// reason.
    record AskAboutBackup(Candidate backup, WayOut otherwise) implements WayOut {}

    /// A restore by hand has failed, and its file has more than any member.
    ///
    /// - `same`: the bot's snapshot with the revision of that file
    /// - `own`: the best restore that the bot has, if that has more than any member too
    record RestoreAgain(Optional<Snapshot> same, Optional<RestoreReach> own) implements WayOut {}

    record NothingLeft() implements WayOut {}
}
