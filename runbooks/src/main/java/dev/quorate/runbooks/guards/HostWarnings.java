package dev.quorate.runbooks.guards;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.RetiredHosts;
import dev.quorate.core.assessment.hosts.BesideDisk;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.steps.EtcdHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// What the approver must know about the hosts and the steps do not show.
public final class HostWarnings {
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(1);

    private HostWarnings() {}

    public static Remarks of(ClusterState seen) {
        return of(seen, Optional.empty());
    }

    /// `survivor` is the host whose data the plan brings back, so that there is nothing to advise about that data.
    public static Remarks of(ClusterState seen, Optional<Address> survivor) {
        var remarks = new Remarks.Builder();
        DataLossGuards.remarks(seen, survivor).forEach(words -> remarks.add(Remark.Kind.DATA_RISK, words));

        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health) {
            BesideDisk.in(seen, health).words().forEach(words -> remarks.add(Remark.Kind.DATA_RISK, words));
        }
        seen.hosts().stream()
                .flatMap(host ->
                        EtcdHost.of(host).flatMap(place -> place.launcher().warnOfStop()).stream())
                .distinct()
                .forEach(remarks::add);
        var unreachedByReason = new LinkedHashMap<String, List<Address>>();
        for (var host : seen.hosts()) {
            switch (host) {
                case HostView.Unreached unreached when new RetiredHosts(seen).isGoneForGood(unreached.address()) -> {}
                case HostView.Unreached unreached ->
                    unreachedByReason
                            .computeIfAbsent(unreached.why(), _ -> new ArrayList<>())
                            .add(unreached.address());
                case HostView.Reached reached -> remarks.addAll(of(reached));
            }
        }
        unreachedByReason.forEach((why, hosts) ->
                remarks.add("I had to make this plan without inspecting " + Amounts.list(hosts) + ": " + why + "."));
        return remarks.build();
    }

    private static List<String> of(HostView.Reached host) {
        var remarks = new ArrayList<String>();
        if (host.facts().skew().abs().compareTo(MAX_CLOCK_SKEW) > 0) {
            remarks.add("The clock of " + host.address() + " is "
                    + Amounts.duration(host.facts().skew().abs()) + " off from mine.");
        }
        var strict = host.unit().flatMap(facts -> facts.setting("ETCD_STRICT_RECONFIG_CHECK"));
        if (strict.equals(Optional.of("false"))) {
            remarks.add("strict-reconfig-check is off on " + host.address()
                    + ", so etcd would not stop an unsafe change. I still check each change myself.");
        }
        return remarks;
    }
}
