package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// `size`: how large the database file of each member is, and how much of it is in use.
record SizeQuestion() implements Question {
    @Override
    public Phrase phrase() {
        return Phrase.of("size");
    }

    @Override
    public String summary() {
        return "each database's size and quota";
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.VITALS);
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        var sized = seen.answered().stream()
                .filter(view -> view.status().dbBytes() > 0)
                .toList();
        if (sized.isEmpty()) {
            var why = seen.answered().isEmpty()
                    ? "No member answers."
                    : "Its members report no size. etcd 2 has no database file.";
            return Report.of(List.of(Row.headline("I cannot read the size of " + seen.name() + "."), Row.text(why)))
                    .offering(List.of("diagnose"));
        }
        var largest =
                sized.stream().mapToLong(view -> view.status().dbBytes()).max().orElseThrow();
        var rows = new ArrayList<>(List.of(
                Row.headline("The largest database file in " + seen.name() + " is " + Amounts.bytes(largest) + ".")));
        for (var view : sized) {
            var status = view.status();
            var inUse = status.dbInUseBytes() > 0 ? ", " + Amounts.bytes(status.dbInUseBytes()) + " in use" : "";
            var quota = seen.exam().of(view.endpoint()).flatMap(Vitals::quota);
            rows.add(Row.columns(seen.nameOf(view) + "  " + Amounts.bytes(status.dbBytes()) + inUse
                    + quota.map(bytes -> ", quota " + Amounts.bytes(bytes)).orElse("")));
        }
        rows.addAll(VersionQuestion.listSilentMembers(seen));
        return Report.of(rows);
    }
}
