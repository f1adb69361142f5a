package dev.quorate.runbooks.recover;

import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Refusal;
import dev.quorate.runbooks.steps.Refusals;
import java.util.List;
import java.util.Optional;

/// Advice for the case that a learner has the data. etcd panics when it is started alone from a learner's data, but
/// the learner's database can be restored into a new cluster like a snapshot.
record LoneLearner(Ask ask, LostCluster cluster, Refusals refusals, Survivor chosen) {
    Optional<Refusal> refusal() {
        return chosen.isLearner(cluster.seen())
                ? Optional.of(refusals.no(
                        chosen.place().address() + " was a learner, and etcd panics when a learner is started alone"
                                + " (`removed all voters`). " + chosen.holds() + ".",
                        "You can build a new cluster from its database. Stop etcd on every host of " + ask.cluster()
                                + ". Then run these lines on "
                                + chosen.place().address() + " as root, in order:\n"
                                + String.join("\n", commands())
                                + "\n"
                                + "Then ask `add member NAME at ADDRESS` for each of the others. The first answer says"
                                + " which `cluster-id` to write into my configuration."))
                : Optional.empty();
    }

    /// Nothing is deleted.
    private List<String> commands() {
        var place = chosen.place();
        var data = place.data();
        var name = place.unit().memberName();
        var url = cluster.peerUrl(place);
        var tool = place.host().facts().restorer().orElse("etcdutl");
        return List.of(
                "`mv -nT " + data + "/member " + data + "/member.learner`",
                "`env ETCDCTL_API=3 " + tool + " snapshot restore " + data + "/member.learner/snap/db --skip-hash-check"
                        + " --name " + name + " --initial-cluster " + name + "=" + url
                        + " --initial-advertise-peer-urls " + url + " --data-dir " + data + "/restored`",
                "`mv -nT " + data + "/restored/member " + data + "/member`",
                "`chown -R " + place.owner() + ": " + data + "/member`",
                "`systemctl start " + place.unit().name() + "`");
    }
}
