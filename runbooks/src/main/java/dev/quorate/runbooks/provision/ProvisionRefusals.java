package dev.quorate.runbooks.provision;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.plan.Refusal;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The refusals to render a new host's files.
record ProvisionRefusals(ClusterName cluster, NewHost host) {
    Refusal noQuorum(List<String> findings) {
        return no(
                "No endpoint can read from a quorum, so I cannot get the member list: " + String.join("; ", findings)
                        + ".",
                "Bring back a majority first, then render again.");
    }

    Refusal blind(List<String> reasons) {
        return no(
                "My view of the cluster contradicts itself or is blocked: " + String.join(" ", reasons),
                "Run `quorate check` and fix what it finds. Then render again.");
    }

    Refusal otherCluster(ClusterId seen, ClusterId pinned) {
        return no(
                "The endpoints of " + cluster + " answer as cluster " + seen + ", and the configuration pins " + pinned
                        + ".",
                "Correct the endpoints, or cluster-id if the cluster was rebuilt.");
    }

    Refusal addressTaken(Member member) {
        return no(
                host.address() + " is member " + member.id() + " (" + member.name() + ") of " + cluster + " already.",
                "Give the new host's address. To bring this member back on its host, say "
                        + BotCommand.replace(host.address()) + " in a room of " + cluster + ".");
    }

    Refusal nameTaken(Member member) {
        return no(
                "A member of " + cluster + " is called " + host.name() + " already: " + member.id() + " at "
                        + member.where() + ".",
                "Choose another name.");
    }

    Refusal unequal(String kind, Stream<List<Url>> urls) {
        return no(
                "The members' " + kind
                        + " URLs have no scheme and port in common, so I cannot tell those of a new one: "
                        + urls.flatMap(List::stream).map(Url::toString).collect(Collectors.joining(", ")) + ".",
                "Write this host's files by hand, with another member's as the model. Then check them with `quorate"
                        + " check --config FILE FILES`.");
    }

    Refusal noHealthyMember() {
        return no(
                "No member is healthy, so I cannot tell which version of etcd a new one must run.",
                "Ask `health` in a room of " + cluster + " and repair a member first.");
    }

    private Refusal no(String why, String instead) {
        return new Refusal("I rendered nothing for " + host.name() + " at " + host.address() + ".", why, instead);
    }
}
