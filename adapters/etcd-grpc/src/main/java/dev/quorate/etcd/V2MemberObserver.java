package dev.quorate.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView.Current;
import dev.quorate.core.cluster.endpoints.EndpointView.NotCurrent;
import dev.quorate.core.cluster.endpoints.EndpointView.Reading;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.endpoints.EndpointView.Status;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.Clock;
import dev.quorate.core.text.Amounts;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.EtcdHttpConnection;
import dev.quorate.etcd.connection.EtcdHttpResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Observes one member over the v2 API: its identity, the leader, a quorum read, and then its member list. A quorum
/// read goes through the member's log, so the list is at least as new. `/health` reports less and takes a quarter of
/// a second (etcd 2, etcdserver/etcdhttp/client.go).
record V2MemberObserver(EtcdHttpConnection http, Clock clock, Duration within) {
    private static final String QUORUM_READ_PATH = "/v2/keys/" + AuthTokens.PROBE_KEY + "?quorum=true";
    /// Time reserved for fetching the member's own list if the quorum read times out.
    private static final Duration LOCAL_MEMBERS_TIME = Duration.ofMillis(300);

    private static final String SELF_STATS_PATH = "/v2/stats/self";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    /// Enough pauses to cover the second for which etcd counts an entry as sent or received, plus one.
    private static final int MAX_POLLS = 21;

    /// A proxy would pass the request for the statistics on to some member, and so seem to be that member. Only a
    /// proxy answers `/v2/config/local/proxy`, so that is asked first (etcd 2, proxy/proxy.go).
    GrpcMemberObserver.Observation observe() throws IOException, InterruptedException {
        var said = ReportedVersion.parse(http.get("/version")).orElseThrow(() -> notAMember("reports no etcd version"));
        if (http.get("/v2/config/local/proxy").isSuccess()) {
            throw new NoStatusException(Silence.OTHER, "a proxy answers there, not a member");
        }
        var id = MemberId.parse(readStatistics().json().path("id").asText())
                .orElseThrow(() -> notAMember("does not say which member it is"));
        var store = requireAccess(http.head("/v2/keys/"));
        var index = store.numberHeader("X-Raft-Index").orElseThrow(() -> notAMember("answers without an index"));
        var reading = readFromQuorum();
        // The term is that of the last applied entry. After a start, it is outdated until the quorum read has ended.
        var term = (reading instanceof Current ? http.head("/v2/keys/") : store).numberHeader("X-Raft-Term");
        var status = new Status(
                store.clusterId(),
                id,
                said.server(),
                readLeader(),
                term.orElse(0),
                index,
                index,
                0,
                0,
                false,
                store.numberHeader("X-Etcd-Index").orElse(0),
                V2Store.OFF);
        return new GrpcMemberObserver.Observation(status, reading);
    }

    /// Retries while the statistics are empty. A member that sent or received exactly one entry in the last second
    /// divides by a zero interval, cannot write that rate as JSON, and returns nothing (etcd,
    /// etcdserver/stats/queue.go).
    private EtcdHttpResponse readStatistics() throws IOException, InterruptedException {
        var answer = http.get(SELF_STATS_PATH);
        for (var poll = 0;
                poll < MAX_POLLS && answer.isSuccess() && answer.body().isEmpty();
                poll++) {
            clock.pause(POLL_INTERVAL);
            answer = http.get(SELF_STATS_PATH);
        }
        return answer;
    }

    /// Returns the leader that raft currently knows. The leader in the statistics can be stale.
    private MemberId readLeader() throws IOException {
        var answer = http.get("/v2/members/leader");
        var id = answer.json().path("id").asText();
        return answer.isSuccess() ? MemberId.parse(id).orElse(MemberId.NOBODY) : MemberId.NOBODY;
    }

    private Reading readFromQuorum() throws IOException {
        try {
            return readCurrentMembers(http.get(QUORUM_READ_PATH, LOCAL_MEMBERS_TIME));
        } catch (InterruptedIOException _) {
            return new NotCurrent(
                    "it cannot read from a quorum within " + Amounts.duration(within), readLocalMembers());
        }
    }

    /// Lists the members after the quorum read. "Key not found" counts as a successful read.
    private Reading readCurrentMembers(EtcdHttpResponse probe) throws IOException {
        var revision = requireAccess(probe).numberHeader("X-Etcd-Index");
        if ((!probe.isSuccess() && probe.status() != 404) || revision.isEmpty()) {
            return new NotCurrent(
                    "it cannot read from a quorum now (status " + probe.status() + ")", readLocalMembers());
        }
        var members = parseMembers(requireAccess(http.get("/v2/members")));
        return members.stream().anyMatch(member -> member.peerUrls().isEmpty()) || members.isEmpty()
                ? NotCurrent.of("it lists a member whose peer URL I cannot read")
                : new Current(revision.getAsLong(), members, List.of());
    }

    /// Returns the member list that this member has applied locally, which may be stale.
    private List<Member> readLocalMembers() {
        try {
            return parseMembers(http.get("/v2/members"));
        } catch (IOException _) {
            return List.of();
        }
    }

    private static List<Member> parseMembers(EtcdHttpResponse answer) {
        var members = new ArrayList<Member>();
        for (var node : answer.json().path("members")) {
            var name = node.path("name").asText();
            var peerUrls = parseUrls(node.path("peerURLs"));
            var clientUrls = parseUrls(node.path("clientURLs"));
            MemberId.parse(node.path("id").asText())
                    .ifPresent(id -> members.add(Member.of(id, name, peerUrls, clientUrls, false)));
        }
        return List.copyOf(members);
    }

    private static List<Url> parseUrls(JsonNode texts) {
        return texts.valueStream()
                .flatMap(text -> Url.parse(text.asText()).stream())
                .toList();
    }

    private static EtcdHttpResponse requireAccess(EtcdHttpResponse answer) throws NoStatusException {
        if (answer.isDenial()) {
            throw new NoStatusException(Silence.DENIED, V2Outcomes.describeDenial(answer));
        }
        return answer;
    }

    private static NoStatusException notAMember(String how) {
        return new NoStatusException(Silence.OTHER, "the server at that address " + how);
    }
}
