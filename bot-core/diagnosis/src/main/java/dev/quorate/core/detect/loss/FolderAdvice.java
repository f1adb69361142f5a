package dev.quorate.core.detect.loss;

import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.pod.AbsentPodCures;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.StorageCures;
import dev.quorate.core.detect.survey.Candidate;
import dev.quorate.core.detect.survey.Location;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Says how to give etcd a place that it no longer uses, and asks first if the data was not seen there. It is a
/// folder of a host, or the node or the volume of a pod.
record FolderAdvice(ClusterState seen, List<Candidate> candidates) {

    List<Cure> adviseReturn() {
        var best = candidates.getFirst();
        var host = best.host().orElseThrow();
        return adviseEdit(host, describeChange(host) + " The data is still in " + best.describeDirectory() + ". ");
    }

    List<Cure> askOrElse(List<Cure> otherwise) {
        var host = folders().getFirst().host();
        if (seen.pod(host).isPresent()) {
            return List.of(askAboutPods(otherwise));
        }
        var paths = folders().stream()
                .filter(one -> one.host().equals(host))
                .map(one -> one.path() + "/member")
                .toList();
        var former = Optional.ofNullable(seen.lineage().trail().folders().get(host))
                .map(path -> " It last served the cluster's data from " + path + ".")
                .orElse("");
        var question = describeChange(host) + former + " Is the missing data still in " + String.join(" or ", paths)
                + " on that host?";
        return List.of(RebuildAdvice.ask(question, adviseEdit(host, ""), otherwise));
    }

    /// No plan can rebuild a cluster without units, so there all members return to their folders together.
    private List<Cure> adviseEdit(Address host, String lead) {
        var restart = " Then let etcd start again. It will lack what clients have written since the loss.";
        var cures = new ArrayList<Cure>();
        if (TrustedMemberList.voterHosts(seen).size() == 1) {
            cures.add(new Cure.ByHand(lead + describeEdit(host) + restart));
        } else if (seen.unit(host).isEmpty()) {
            var all = candidates.stream().map(Candidate::describeDirectory).toList();
            cures.add(new Cure.ByHand(lead
                    + "Stop etcd on all members. Copy these folders to a safe place, and give each container its own: "
                    + Amounts.list(all) + "." + restart));
        } else if (seen.unit(host).get().stopped()) {
            cures.add(new Cure.ByHand(lead + describeEdit(host) + " Do not start etcd."));
        } else {
            cures.add(new StopAdvice(host, seen)
                    .cure(lead + "Stop etcd on " + host + ", so that no other member overwrites that data."));
            cures.add(new Cure.ByHand(describeEdit(host) + " Do not start etcd."));
        }
        cures.add(new Cure.Command(
                "Then I compare that data with the other copies.", BotCommand.DIAGNOSE, Cure.Turn.AFTERWARDS));
        return cures;
    }

    private List<Location.Folder> folders() {
        return candidates.stream().map(one -> (Location.Folder) one.location()).toList();
    }

    /// etcd starts by itself in a pod that has its data back, so the pods that could overrule it are held first.
    private Cure askAboutPods(List<Cure> otherwise) {
        var moves = new ArrayList<String>();
        var cures = new ArrayList<Cure>();
        for (var folder : folders()) {
            var pod = ObservedPod.at(folder.host(), seen).orElseThrow();
            moves.add(pod.name() + " last served the data from " + folder.path() + ".");
            cures.add(new StorageCures(pod).adviseReturn(folder.path()));
        }
        var places = folders().stream().map(Location.Folder::path).toList();
        var question = String.join(" ", moves) + " Does `kubectl get " + String.join(" ", places) + "` still find "
                + Amounts.plural(places.size(), "it", "any of them") + "?";
        var isAlone = seen.addresses().size() == 1;
        return RebuildAdvice.ask(question, isAlone ? cures : new AbsentPodCures(seen).afterHolds(cures), otherwise);
    }

    private String describeChange(Address host) {
        var present = seen.host(host)
                .flatMap(HostView::dataFolder)
                .filter(path -> !path.isEmpty())
                .map(path -> "now has its data in " + path + ".")
                .or(() -> seen.unit(host)
                        .flatMap(unit -> unit.setting("ETCD_DATA_DIR"))
                        .map(path -> "has its data-dir at " + path
                                + " inside its container, and no volume is mounted there."))
                .orElse("has no folder of the host as its data-dir.");
        return "etcd on " + host + " " + present;
    }

    private String describeEdit(Address host) {
        var unit = seen.unit(host);
        if (unit.isPresent() && unit.get().supervisor() instanceof StaticPod) {
            return "In etcd's manifest, etcd.yaml, set the hostPath of the data volume to the folder that holds"
                    + " `member`. Give its mountPath and --data-dir the same path.";
        }
        return unit.isPresent() && unit.get().container().isEmpty()
                ? "Set etcd's data-dir to the folder that holds `member`."
                : "Mount the folder that holds `member` at the data-dir of etcd's container.";
    }
}
