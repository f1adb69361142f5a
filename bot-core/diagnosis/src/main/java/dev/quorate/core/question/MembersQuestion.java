package dev.quorate.core.question;

import dev.quorate.core.assessment.health.AdvertisedClientUrls;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// `members`: the member list as etcd has it.
record MembersQuestion() implements Question {

    @Override
    public Phrase phrase() {
        return Phrase.of("members");
    }

    @Override
    public String summary() {
        return "their ids, roles and addresses";
    }

    @Override
    public Set<Detail> details() {
        return Set.of();
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        var rows = new ArrayList<Report.Row>();
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear) {
            var leader = clear.member(clear.leader()).map(one -> " The leader is " + one.where() + ".");
            rows.add(Report.Row.headline(seen.name() + " (cluster " + clear.id() + ") has "
                    + Amounts.count(clear.members().size(), "member") + "." + leader.orElse("")));
            clear.members()
                    .forEach(one -> rows.add(toRow(clear, one, new AdvertisedClientUrls(seen).advertisedBy(one))));
            return Report.of(rows);
        }
        rows.add(Report.Row.text("I cannot read a current member list of " + seen.name() + ". `diagnose` says why."));
        rows.addAll(new MemberTable(seen).rows());
        return Report.of(rows).offering(List.of("diagnose"));
    }

    private static Report.Row toRow(ClusterHealth.Clear clear, Member member, List<Url> clientUrls) {
        return Report.Row.columns(String.format(
                Locale.ROOT,
                "%-16s %-7s %-6s %s  name %s  clients %s",
                member.id(),
                member.learner() ? "learner" : "voter",
                member.id().equals(clear.leader()) ? "leader" : "",
                member.peerUrls(),
                member.started() ? member.name() : "(never started)",
                clientUrls));
    }
}
