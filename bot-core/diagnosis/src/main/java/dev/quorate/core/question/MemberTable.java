package dev.quorate.core.question;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.finding.Report;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// One line per member, with only those figures that were read.
record MemberTable(ClusterState seen) {

    private record Entry(String state, String where, List<String> facts) {}

    List<Report.Row> rows() {
        var entries = ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                ? clear.members().stream()
                        .sorted(Comparator.comparing(Member::endpoint))
                        .map(member -> toEntry(clear, member))
                        .toList()
                : seen.endpoints().stream().map(this::toEntry).toList();
        var width =
                entries.stream().mapToInt(entry -> entry.where().length()).max().orElse(1);
        var layout = "%-4s  %-" + width + "s  %s";
        return entries.stream()
                .map(entry -> String.format(
                        Locale.ROOT, layout, entry.state(), entry.where(), String.join(", ", entry.facts())))
                .map(Report.Row::columns)
                .toList();
    }

    private Entry toEntry(ClusterHealth.Clear clear, Member member) {
        var facts = new ArrayList<String>();
        if (member.learner() || member.id().equals(clear.leader())) {
            facts.add(member.learner() ? "learner" : "leader");
        }
        if (clear.health().get(member.id()) instanceof ClusterHealth.Down(var why)) {
            facts.add(why);
            facts.addAll(describeUnit(new Address(member.where())));
            return new Entry(wasBotLateFor(member) ? "?" : "DOWN", member.endpoint(), facts);
        }
        seen.answeringAs(member.id()).ifPresent(view -> facts.addAll(versionAndSize(view)));
        return new Entry("up", answeringEndpoint(member), facts);
    }

    /// The port that it advertises may be wrong.
    private String answeringEndpoint(Member member) {
        return seen.answeringAs(member.id())
                .map(EndpointView.Answered::endpoint)
                .filter(url -> url.host().equals(member.where()))
                .map(Url::brief)
                .orElseGet(member::endpoint);
    }

    private boolean wasBotLateFor(Member member) {
        return seen.endpoints().stream()
                .anyMatch(view -> view.isSilent(EndpointView.Silence.BOT_LATE) && seen.isEndpointOf(member, view));
    }

    private Entry toEntry(EndpointView view) {
        var where = seen.describe(view);
        return switch (view) {
            case EndpointView.Answered answered -> {
                var facts = versionAndSize(answered);
                var serves = answered.reading() instanceof EndpointView.Current;
                facts.addFirst(serves ? "cluster " + answered.status().clusterId() : "no quorum");
                yield new Entry("up", where, facts);
            }
            case EndpointView.Silent silent -> {
                var facts = Stream.concat(Stream.of(silent.why()), describeUnit(seen.nameOf(view)).stream());
                yield new Entry(silent.kind() == EndpointView.Silence.REFUSED ? "DOWN" : "?", where, facts.toList());
            }
        };
    }

    private List<String> versionAndSize(EndpointView.Answered view) {
        var figures = new ArrayList<>(List.of("etcd " + view.status().version()));
        if (view.status().dbBytes() > 0) {
            var quota = seen.exam().of(view.endpoint()).flatMap(Vitals::quota);
            figures.add("db " + Amounts.bytes(view.status().dbBytes())
                    + quota.map(bytes -> " of " + Amounts.bytes(bytes)).orElse(""));
        }
        return figures;
    }

    private List<String> describeUnit(Address host) {
        return seen.unit(host).stream()
                .map(unit -> unit.name() + " "
                        + (unit.masked()
                                ? "masked"
                                : unit.isStartLocked() && unit.stopped()
                                        ? "locked"
                                        : unit.crashLoops() ? "crash-loops" : unit.activeState()))
                .toList();
    }
}
