package dev.quorate.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Further promises of an EtcdPort for members with only the v2 API: a call that v2 lacks is refused and not sent.
public abstract class EtcdV2Contract extends EtcdContract {
    @Override
    DataHash readHash(Url endpoint, long revision, Duration deadline) {
        return etcd().readV2Hash(endpoint, revision, deadline);
    }

    @Test
    void what_the_v2_api_does_not_have_is_refused_and_changes_nothing() {
        var seen = settled();
        var leader = leader(seen);
        var follower = follower(seen).status().memberId();
        for (var call : List.<EtcdCall>of(
                new EtcdCall.Add(newPeerUrl(), true),
                new EtcdCall.Promote(follower),
                new EtcdCall.MoveLeader(follower),
                new EtcdCall.Save("never.db"))) {
            assertThat(call(call, leader.endpoint())).as(call.toString()).isInstanceOf(CallOutcome.Refused.class);
        }
        assertThat(etcd().listSnapshots()).isEmpty();
        assertThat(current(leader(settled())).members())
                .isEqualTo(current(leader).members());
    }
}
