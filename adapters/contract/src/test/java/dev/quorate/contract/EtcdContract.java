package dev.quorate.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.testing.Await;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What an EtcdPort promises on a cluster of three members, of either generation. Each test gets its own untouched
/// cluster that has been healthy for more than five seconds.
public abstract class EtcdContract {
    /// For what is meant to run out of time, and for a look that is polled.
    protected static final Duration SHORT = Duration.ofMillis(1500);

    /// How long a peer must be connected before etcd counts it as connected, plus one second.
    private static final Duration CONNECTED = Duration.ofSeconds(6);

    static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int BREATHS = 200;
    static final MemberId STRANGER = new MemberId(0x5eedL);

    protected abstract EtcdPort etcd();

    /// The client URLs of the three members.
    protected abstract List<Url> endpoints();

    /// Returns a new peer URL each time, which no member has and where nothing listens.
    protected abstract Url newPeerUrl();

    /// Kills the member's process, so that its port refuses connections.
    protected abstract void killMember(int index);

    /// Suspends the member's process: it accepts connections but answers nothing.
    protected abstract void freezeMember(int index);

    protected abstract void thawMember(int index);

    /// Lets this much time pass for the cluster.
    protected abstract void letTimePass(Duration time);

    /// Whether time passes only in `letTimePass`. Waits then count polls, and do not depend on the machine.
    protected boolean hasVirtualTime() {
        return false;
    }

    @Test
    void a_healthy_member_answers_and_reads_from_its_quorum() {
        var seen = settled();
        assertThat(seen)
                .extracting(view -> view.status().clusterId())
                .containsOnly(seen.getFirst().status().clusterId());
        assertThat(seen)
                .extracting(view -> view.status().leader())
                .containsOnly(leader(seen).status().memberId());
        assertThat(seen)
                .extracting(view -> current(view).members())
                .containsOnly(current(seen.getFirst()).members());
        assertThat(current(seen.getFirst()).members())
                .hasSize(3)
                .allMatch(Member::voter)
                .allMatch(Member::started)
                .extracting(Member::id)
                .containsExactlyInAnyOrderElementsOf(
                        seen.stream().map(view -> view.status().memberId()).toList());
        assertThat(current(seen.getFirst()).alarms()).isEmpty();
        assertThat(current(seen.getFirst()).revision()).isPositive();
        assertThat(seen)
                .allSatisfy(view -> assertThat(view.evidence().source())
                        .isEqualTo(view.endpoint().toString()));
    }

    @Test
    void a_killed_member_refuses_the_connection() {
        settled();
        killMember(1);
        var silent = silent(1, Await.DEADLINE);
        assertThat(silent.kind()).isEqualTo(EndpointView.Silence.REFUSED);
        assertThat(silent.why()).isEqualTo("connection refused");
        eventually(
                "the other two still read",
                () -> currentAt(0).filter(_ -> currentAt(2).isPresent()));
    }

    @Test
    @Tag("slow")
    void a_frozen_member_is_silent_when_the_deadline_is_over_and_answers_when_it_thaws() {
        settled();
        freezeMember(1);
        var silent = assertTimeoutPreemptively(Await.DEADLINE, () -> silent(1, SHORT));
        assertThat(silent.kind()).isEqualTo(EndpointView.Silence.TIMEOUT);
        assertThat(silent.why()).isEqualTo("no answer within " + Amounts.duration(SHORT));
        assertEndedInTime(silent);
        thawMember(1);
        eventually("it reads again", () -> currentAt(1));
    }

    @Test
    @Tag("slow")
    void a_member_without_a_quorum_answers_but_is_not_current() {
        settled();
        killMember(1);
        killMember(2);
        var view = etcd().observe(endpoints().getFirst(), SHORT);
        assertThat(view).isInstanceOf(EndpointView.Answered.class);
        assertThat(((EndpointView.Answered) view).reading()).isInstanceOf(EndpointView.NotCurrent.class);
        assertEndedInTime(view);
    }

    @Test
    @Tag("slow")
    void a_member_without_a_quorum_tells_whom_it_lists_by_itself() {
        var members = current(settled().getFirst()).members();
        killMember(1);
        killMember(2);
        assertThat(etcd().observe(endpoints().getFirst(), SHORT))
                .isInstanceOfSatisfying(
                        EndpointView.Answered.class,
                        answered -> assertThat(answered.reading())
                                .isInstanceOfSatisfying(
                                        EndpointView.NotCurrent.class,
                                        reading -> assertThat(reading.members()).isEqualTo(members)));
    }

    @Test
    void members_with_the_same_data_tell_the_same_hash() {
        var revision = current(settled().getFirst()).revision();
        var hashes = endpoints().stream()
                .map(endpoint -> readHash(endpoint, revision, Await.DEADLINE))
                .toList();
        assertThat(hashes)
                .hasSize(3)
                .containsOnly(hashes.getFirst())
                .first()
                .isInstanceOfSatisfying(
                        DataHash.Hashed.class,
                        hashed -> assertThat(hashed.revision()).isEqualTo(revision));
    }

    /// etcd 2 has only the hash of its v2 keys.
    DataHash readHash(Url endpoint, long revision, Duration deadline) {
        return etcd().readHash(endpoint, revision, deadline);
    }

    @Test
    @Tag("slow")
    void a_member_that_does_not_answer_tells_no_hash_and_why() {
        settled();
        killMember(1);
        freezeMember(2);
        assertThat(readHash(endpoints().get(1), 1, Await.DEADLINE))
                .isEqualTo(new DataHash.Failed("connection refused"));
        assertThat(readHash(endpoints().get(2), 1, SHORT))
                .isEqualTo(new DataHash.Failed("no answer within " + Amounts.duration(SHORT)));
        thawMember(2);
    }

    @Test
    void a_removed_member_is_out_of_the_list_and_cannot_be_removed_again() {
        var target = follower(settled()).status().memberId();
        var via = leader(settled()).endpoint();
        assertThat(unlessNotNow(new EtcdCall.Remove(target), via)).isInstanceOf(CallOutcome.Done.class);
        eventually("the list is shorter", () -> Optional.of(membersAt(via)).filter(list -> list.size() == 2));
        assertThat(membersAt(via)).extracting(Member::id).doesNotContain(target);
        assertThat(call(new EtcdCall.Remove(target), via)).isInstanceOf(CallOutcome.Refused.class);
    }

    @Test
    void a_voter_is_added_once_and_has_not_started() {
        var via = leader(settled()).endpoint();
        var url = newPeerUrl();
        assertThat(unlessNotNow(new EtcdCall.Add(url, false), via)).isInstanceOf(CallOutcome.Done.class);
        var voter = eventually("the voter is listed", () -> memberAt(url, via));
        assertThat(voter.voter()).isTrue();
        assertThat(voter.started()).isFalse();
        assertThat(call(new EtcdCall.Add(url, false), via)).isNotInstanceOf(CallOutcome.Done.class);
        assertThat(membersAt(via)).hasSize(4);
    }

    @Test
    void a_member_gets_another_peer_url() {
        var seen = settled();
        var via = leader(seen).endpoint();
        var member = follower(seen).status().memberId();
        var url = newPeerUrl();
        assertThat(unlessNotNow(new EtcdCall.Update(member, url), via)).isInstanceOf(CallOutcome.Done.class);
        assertThat(eventually("it has it", () -> memberAt(url, via)).id()).isEqualTo(member);
        assertThat(call(new EtcdCall.Update(STRANGER, newPeerUrl()), via)).isInstanceOf(CallOutcome.Refused.class);
    }

    @Test
    void who_never_was_a_member_is_not_removed() {
        var leader = leader(settled());
        assertThat(call(new EtcdCall.Remove(STRANGER), leader.endpoint())).isInstanceOf(CallOutcome.Refused.class);
        assertThat(current(leader(settled())).members())
                .isEqualTo(current(leader).members());
    }

    @Test
    void a_call_that_nobody_took_is_a_no_for_now() {
        var seen = settled();
        var dead = indexOf(follower(seen));
        killMember(dead);
        assertThat(call(new EtcdCall.Remove(STRANGER), endpoints().get(dead))).isInstanceOf(CallOutcome.NotNow.class);
    }

    /// The removal is in the leader's log and may or may not commit once the others are back. Only a look shows which.
    @Test
    @Tag("slow")
    void a_call_that_ran_into_its_deadline_is_unknown_until_somebody_looks() {
        settled();
        letTimePass(CONNECTED);
        var seen = settled();
        var leader = leader(seen);
        var others =
                IntStream.range(0, 3).filter(index -> index != indexOf(leader)).toArray();
        var target = seen.get(others[0]).status().memberId();
        IntStream.of(others).forEach(this::freezeMember);
        assertThat(etcd().call(new EtcdCall.Remove(target), leader.endpoint(), SHORT))
                .isInstanceOf(CallOutcome.Unknown.class);
        IntStream.of(others).forEach(this::thawMember);

        var via = leader.endpoint();
        eventually("a quorum reads again", () -> currentAt(indexOf(leader)));
        var gone = membersAt(via).stream().noneMatch(member -> member.id().equals(target));
        var again = unlessNotNow(new EtcdCall.Remove(target), via);
        assertThat(again).isInstanceOf(gone ? CallOutcome.Refused.class : CallOutcome.Done.class);
        assertThat(membersAt(via)).extracting(Member::id).doesNotContain(target);
    }

    /// Only virtual time has a tight bound.
    private void assertEndedInTime(EndpointView view) {
        assertThat(view.evidence().took()).isLessThan(hasVirtualTime() ? SHORT.plusSeconds(5) : Await.DEADLINE);
    }

    CallOutcome call(EtcdCall call, Url via) {
        return etcd().call(call, via, Await.DEADLINE);
    }

    /// Repeats the call until the outcome is not `NotNow`, and returns that outcome.
    CallOutcome unlessNotNow(EtcdCall call, Url via) {
        return eventually(
                call + " is decided",
                () -> Optional.of(call(call, via)).filter(outcome -> !(outcome instanceof CallOutcome.NotNow)));
    }

    /// Waits until all three members serve reads and follow one leader.
    List<EndpointView.Answered> settled() {
        return eventually("all three read and follow one leader", () -> {
            var seen = IntStream.range(0, 3)
                    .mapToObj(this::currentAt)
                    .flatMap(Optional::stream)
                    .toList();
            var leaders =
                    seen.stream().map(view -> view.status().leader()).distinct().toList();
            return Optional.of(seen)
                    .filter(_ -> seen.size() == 3
                            && leaders.size() == 1
                            && !leaders.getFirst().isNobody());
        });
    }

    private Optional<EndpointView.Answered> currentAt(int index) {
        return etcd().observe(endpoints().get(index), SHORT) instanceof EndpointView.Answered answered
                        && answered.reading() instanceof EndpointView.Current
                ? Optional.of(answered)
                : Optional.empty();
    }

    private EndpointView.Silent silent(int index, Duration within) {
        var view = etcd().observe(endpoints().get(index), within);
        assertThat(view).isInstanceOf(EndpointView.Silent.class);
        return (EndpointView.Silent) view;
    }

    List<Member> membersAt(Url endpoint) {
        return eventually("a list after a read", () -> currentAt(endpoints().indexOf(endpoint)))
                                .reading()
                        instanceof EndpointView.Current reading
                ? reading.members()
                : List.of();
    }

    Optional<Member> memberAt(Url peerUrl, Url via) {
        return membersAt(via).stream()
                .filter(member -> member.hasPeerUrl(peerUrl))
                .findFirst();
    }

    int indexOf(EndpointView.Answered view) {
        return endpoints().indexOf(view.endpoint());
    }

    static EndpointView.Answered leader(List<EndpointView.Answered> seen) {
        return seen.stream()
                .filter(view -> view.status().memberId().equals(view.status().leader()))
                .findFirst()
                .orElseThrow();
    }

    static EndpointView.Answered follower(List<EndpointView.Answered> seen) {
        return seen.stream()
                .filter(view -> !view.status().memberId().equals(view.status().leader()))
                .findFirst()
                .orElseThrow();
    }

    static EndpointView.Current current(EndpointView.Answered view) {
        return (EndpointView.Current) view.reading();
    }

    <T> T eventually(String what, Supplier<Optional<T>> look) {
        if (!hasVirtualTime()) {
            return Await.value(what, look::get);
        }
        for (int poll = 0; poll < BREATHS; poll++) {
            var found = look.get();
            if (found.isPresent()) {
                return found.get();
            }
            letTimePass(POLL_INTERVAL);
        }
        throw new AssertionError("in vain waited until " + what);
    }
}
