package dev.quorate.core.cluster.data;

import dev.quorate.core.cluster.members.MemberId;
import java.util.List;

/// The member list in one member's database. It may differ from the list that the member reports: up to 3.5 etcd uses
/// another list, and from 3.6 on this one.
public sealed interface StoredMembers {
    record Listed(List<One> members) implements StoredMembers {
        public Listed {
            members = List.copyOf(members);
        }
    }

    /// `why` is a clause about the endpoint that was asked.
    record Unread(String why) implements StoredMembers {}

    /// `peerUrl` is as it is stored, empty where there is none.
    record One(MemberId id, boolean learner, String peerUrl) {}
}
