package dev.quorate.http.page;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.text.Amounts;
import java.util.Comparator;
import java.util.List;

/// One member. Without a current member list, one configured endpoint. A figure that was not read is empty.
///
/// - `why`: why it does not serve
record MemberRow(Badge badge, String where, String name, String role, String version, String database, String why) {

    static List<MemberRow> of(ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                ? clear.members().stream()
                        .sorted(Comparator.comparing(Member::endpoint))
                        .map(member -> of(seen, clear, member))
                        .toList()
                : seen.endpoints().stream().map(view -> of(seen, view)).toList();
    }

    private static MemberRow of(ClusterState seen, ClusterHealth.Clear clear, Member member) {
        var why = clear.health().get(member.id()) instanceof ClusterHealth.Down down ? down.why() : "";
        var answer = seen.answeringAs(member.id());
        return new MemberRow(
                clear.healthy(member)
                        ? new Badge(member.learner() ? Badge.BUSY : Badge.GOOD, "up")
                        : new Badge(Badge.BAD, "down"),
                member.endpoint(),
                member.name(),
                member.learner() ? "learner" : describeVoter(clear, member),
                answer.map(view -> view.status().version().toString()).orElse(""),
                answer.map(view -> describeDbSize(seen, view)).orElse(""),
                why);
    }

    private static MemberRow of(ClusterState seen, EndpointView view) {
        var where = seen.describe(view);
        return switch (view) {
            case EndpointView.Answered answer ->
                new MemberRow(
                        new Badge(
                                Badge.WARN,
                                answer.reading() instanceof EndpointView.NotCurrent ? "not serving" : "answers"),
                        where,
                        "",
                        "",
                        answer.status().version().toString(),
                        describeDbSize(seen, answer),
                        answer.reading() instanceof EndpointView.NotCurrent(var why, _) ? why : "");
            case EndpointView.Silent silent
            when silent.kind() == EndpointView.Silence.REFUSED ->
                new MemberRow(new Badge(Badge.BAD, "down"), where, "", "", "", "", silent.why());
            case EndpointView.Silent silent ->
                new MemberRow(new Badge(Badge.IDLE, "unknown"), where, "", "", "", "", silent.why());
        };
    }

    private static String describeVoter(ClusterHealth.Clear clear, Member member) {
        if (member.id().equals(clear.leader())) {
            return "leader";
        }
        return clear.healthy(member) ? "follower" : "";
    }

    private static String describeDbSize(ClusterState seen, EndpointView.Answered view) {
        var quota = seen.exam().of(view.endpoint()).flatMap(Vitals::quota).map(bytes -> " of " + Amounts.bytes(bytes));
        return view.status().dbBytes() > 0 ? Amounts.bytes(view.status().dbBytes()) + quota.orElse("") : "";
    }
}
