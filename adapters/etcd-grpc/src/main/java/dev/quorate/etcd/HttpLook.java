package dev.quorate.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.EndpointView.Current;
import dev.quorate.core.cluster.EndpointView.NotCurrent;
import dev.quorate.core.cluster.EndpointView.Reading;
import dev.quorate.core.cluster.EndpointView.Silence;
import dev.quorate.core.cluster.EndpointView.Status;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.Clock;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Observes one member over the v2 API: its identity, the leader, a quorum read, and then its member list. A quorum
/// read goes through the member's log, so the list is at least as new. `/health` reports less and takes a quarter of
/// a second (etcd 2, etcdserver/etcdhttp/client.go).
record HttpLook(HttpConnection line, Clock clock, Duration within) {
    private static final String PROBE = "/v2/keys/" + Logins.PROBE_KEY + "?quorum=true";
    /// Time reserved for fetching the member's own list if the quorum read times out.
    private static final Duration FOR_ITS_OWN_LIST = Duration.ofMillis(300);

    private static final String STATISTICS = "/v2/stats/self";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    /// Enough pauses to cover the second for which etcd counts an entry as sent or received, plus one.
    private static final int BREATHS = 21;

    Look.Seen seen() throws IOException, InterruptedException {
        var said = ReportedVersion.of(line.get("/version")).orElseThrow(() -> strange("tells no version of etcd"));
        if (line.get("/v2/config/local/proxy").isGood()) {
            throw new NoStatusException(Silence.OTHER, "a proxy answers there, not a member");
        }
        var id = MemberId.parse(statistics().json().path("id").asText())
                .orElseThrow(() -> strange("does not say which member it is"));
        var store = admitted(line.send("HEAD", "/v2/keys/", ""));
        var index = store.number("X-Raft-Index").orElseThrow(() -> strange("answers without an index"));
        var status = new Status(
                store.clusterId(),
                id,
                said.server(),
                leader(),
                store.number("X-Raft-Term").orElse(0),
                index,
                index,
                0,
                0,
                false,
                store.number("X-Etcd-Index").orElse(0));
        return new Look.Seen(status, reading());
    }

    /// Retries while the statistics are empty. A member that sent or received exactly one entry in the last second
    /// divides by a zero interval, cannot write that rate as JSON, and returns nothing (etcd,
    /// etcdserver/stats/queue.go).
    private HttpAnswer statistics() throws IOException, InterruptedException {
        var answer = line.get(STATISTICS);
        for (var poll = 0; poll < BREATHS && answer.isGood() && answer.body().isEmpty(); poll++) {
            clock.pause(POLL_INTERVAL);
            answer = line.get(STATISTICS);
        }
        return answer;
    }

    /// Returns the leader that raft currently knows. The leader in the statistics can be stale.
    private MemberId leader() throws IOException, InterruptedException {
        var answer = line.get("/v2/members/leader");
        return Optional.of(answer)
                .filter(HttpAnswer::isGood)
                .flatMap(found -> MemberId.parse(found.json().path("id").asText()))
                .orElse(MemberId.NOBODY);
    }

    private Reading reading() throws IOException, InterruptedException {
        try {
            return afterABarrier(line.get(PROBE, FOR_ITS_OWN_LIST));
        } catch (HttpTimeoutException _) {
            return new NotCurrent("it cannot read from a quorum within " + within.toMillis() + " ms", itsOwnList());
        }
    }

    /// Lists the members after the quorum read. "Key not found" counts as a successful read.
    private Reading afterABarrier(HttpAnswer probe) throws IOException, InterruptedException {
        var revision = admitted(probe).number("X-Etcd-Index");
        if ((!probe.isGood() && probe.status() != 404) || revision.isEmpty()) {
            return new NotCurrent("it cannot read from a quorum now (status " + probe.status() + ")", itsOwnList());
        }
        var members = members(admitted(line.get("/v2/members")));
        return members.stream().anyMatch(member -> member.peerUrls().isEmpty()) || members.isEmpty()
                ? new NotCurrent("it lists a member whose peer URL I cannot read")
                : new Current(revision.getAsLong(), members, List.of());
    }

    /// Returns the member list that this member has applied locally, which may be stale.
    private List<Member> itsOwnList() throws InterruptedException {
        try {
            return members(line.get("/v2/members"));
        } catch (IOException _) {
            return List.of();
        }
    }

    private static List<Member> members(HttpAnswer answer) {
        return answer.json()
                .path("members")
                .valueStream()
                .flatMap(node -> MemberId.parse(node.path("id").asText())
                        .map(id -> new Member(
                                id,
                                node.path("name").asText(),
                                urls(node.path("peerURLs")),
                                urls(node.path("clientURLs")),
                                false))
                        .stream())
                .toList();
    }

    private static List<Url> urls(JsonNode texts) {
        return texts.valueStream()
                .flatMap(text -> Url.parse(text.asText()).stream())
                .toList();
    }

    private static HttpAnswer admitted(HttpAnswer answer) throws NoStatusException {
        if (answer.isDenial()) {
            throw new NoStatusException(Silence.DENIED, HttpReplies.denial(answer));
        }
        return answer;
    }

    private static NoStatusException strange(String how) {
        return new NoStatusException(Silence.OTHER, "what answers there " + how);
    }
}
