package dev.quorate.core.detect.survey;

import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import java.util.Optional;

/// Where a copy of the data is.
public sealed interface Location {

    /// What the quorum serves.
    record Serving() implements Location {}

    /// The data directory of a member, on a host or on the volume of a pod.
    ///
    /// - `cluster`: the id of its log. For an unread volume, that is the id of the data that is sought
    record OnMember(Address host, Optional<ClusterId> cluster) implements Location {}

    /// A `member` directory that was set aside on a host or a volume.
    record Backup(AsideCopy aside) implements Location {}

    /// A folder that etcd does not use now: the one that the member served from before a loss, or the data-dir of a
    /// container that has no volume there.
    record Folder(Address host, String path) implements Location {}

    /// A snapshot, or the moment that the change log reaches from it.
    record Restore(RestoreReach reach) implements Location {}
}
