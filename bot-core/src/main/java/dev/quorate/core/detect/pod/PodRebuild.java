package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.detect.data.RebuildSource;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.settings.ExecStartArguments;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a person does in place of a plan that recovers or restores the cluster of a StatefulSet.
///
/// - `lost`: the pods that the asker has given up
public record PodRebuild(ClusterState seen, List<Address> lost) {
    /// What may stand in JSON, in jq's program and in the shell's quotes as it is.
    private static final Pattern PLAIN = Pattern.compile("[\\w./:@+=-]+");

    public Remedy recover(ObservedPod survivor) {
        if (!(seen.health() instanceof ClusterHealth.NoQuorum)) {
            return Remedy.diagnose().withCaution("I do not see that the cluster has lost its quorum.");
        }
        var name = survivor.name();
        var source = new RebuildSource(seen);
        var address = survivor.host().address();
        var copy = Copy.on(address, seen);
        if (hasLostData(survivor)
                || (copy.isPresent() && !source.rankSurvivors().contains(address))) {
            return Remedy.diagnose().withCaution(name + " has no usable data.");
        }
        if (!canRun(survivor) || isGivenUp(survivor)) {
            return protectData("Bring " + name + " back first. Its pod must be able to run.");
        }
        var others = list(pod -> !pod.name().equals(name));
        var unknown = others.stream().filter(pod -> !hasLostData(pod)).toList();
        var newer = unknown.stream()
                .filter(pod -> copy.flatMap(
                                own -> Copy.on(pod.host().address(), seen).filter(one -> one.isAheadOf(own)))
                        .isPresent())
                .toList();
        if (!newer.isEmpty()) {
            return protectData("There is newer data in " + listNames(newer) + ". Recover from there.");
        }
        if (seen.lastMemberList().stream().anyMatch(member -> member.isAt(address) && !member.voter())) {
            return protectData(name + " is a learner, which cannot start a cluster. Restore a snapshot.");
        }
        var warnings = new ArrayList<>(List.of("Writes that never reached " + name + " will be lost. So will the last"
                + " writes before the failure, if " + name + " had not yet learned that they were committed."));
        source.findBetterRestore(Optional.of(address))
                .ifPresent(better ->
                        warnings.add("The snapshot " + better.snapshot().fileName() + " has newer data."));
        return findObstacle(unknown, BotCommand.recover(address))
                .orElseGet(() -> warn(new RecoveryScript(survivor, others).toCure(), warnings, unknown));
    }

    /// `word` is a file name, `latest`, or a moment. A request has fetched or replayed its file, but advice has not.
    public Remedy restore(String word) {
        var asked = new BotCommand(BotCommand.Verb.RESTORE_CLUSTER, word, "");
        var snapshot = (word.equalsIgnoreCase("latest")
                        ? seen.snapshot()
                        : seen.catalog().findByName(word))
                .filter(seen.catalog()::isOnDisk)
                .orElse(null);
        if (snapshot == null) {
            return protectData("I have no snapshot `" + word + "` on my disk. If `snapshots` lists an off-site copy or"
                    + " a change log for it, " + asked + " prepares the file.");
        }
        var first = ObservedPod.all(seen).filter(PodRebuild::canRun).findFirst().orElse(null);
        if (first == null) {
            return Remedy.diagnose().withCaution("No pod can run, so there is none to restore the snapshot in.");
        }
        var away = list(pod -> !canRun(pod));
        var pods = ObservedPod.all(seen)
                .sorted(Comparator.comparing(pod -> !hasLostData(pod)))
                .toList();
        return findObstacle(away, asked)
                .orElseGet(() -> warn(new RestoreScript(first, pods, snapshot).toCure(), describe(snapshot), away));
    }

    private List<String> describe(Snapshot snapshot) {
        var words = new ArrayList<>(List.of("All writes since the snapshot will be lost. " + snapshot.fileName()
                + " is " + snapshot.describeAge(seen.at()) + ", and has revision " + snapshot.revision() + "."));
        seen.catalog().findFlaw(snapshot).ifPresent(flaw -> words.add("Be careful, because " + flaw.clause() + "."));
        if (snapshot.isOfAnotherTool()) {
            words.add("Another tool made it, so I cannot tell whether it belongs to " + seen.name() + ".");
        }
        snapshot.login().describe().ifPresent(words::add);
        snapshot.describeUsers().ifPresent(words::add);
        var intact = list(pod -> canRun(pod) && !hasLostData(pod));
        if (seen.health() instanceof ClusterHealth.Clear) {
            words.add("The cluster serves clients now, and the restore stops it.");
        } else if (!intact.isEmpty()) {
            words.add(listNames(intact) + " may have newer data, so a recovery may lose fewer writes.");
        }
        return words;
    }

    private static Remedy warn(Cure commands, List<String> warnings, List<ObservedPod> givenUp) {
        var split = givenUp.isEmpty()
                ? ""
                : " You have given up " + listNames(givenUp) + ", where there may be newer data. Make sure that a lost"
                        + " node is really off, or clients could write to two separate clusters.";
        return Remedy.of(List.of(commands)).withCaution(String.join(" ", warnings) + split);
    }

    /// `unknown` are the pods whose data must be given up by name.
    private Optional<Remedy> findObstacle(List<ObservedPod> unknown, BotCommand asked) {
        var misfit = findMisfit()
                .map(why -> protectData("I have no safe commands for this cluster, because " + why
                        + ". Delete no claim, and do not scale or restart the StatefulSet. Copy every volume that"
                        + " still has data. Then follow your chart's manual for disaster recovery."));
        if (misfit.isPresent() || unknown.stream().allMatch(this::isGivenUp)) {
            return misfit;
        }
        var without =
                asked.losing(unknown.stream().map(pod -> pod.host().address()).toList());
        return Optional.of(protectData(listNames(unknown) + " may still have data. Bring back the members first,"
                + " as `diagnose` says. Only if that data is lost for good, ask " + without + "."));
    }

    /// Says in a clause why there are no commands for this StatefulSet.
    public Optional<String> findMisfit() {
        return ObservedPod.all(seen).flatMap(pod -> findMisfit(pod).stream()).findFirst();
    }

    private static Optional<String> findMisfit(ObservedPod pod) {
        var template = pod.template();
        if (template.isBitnami() || ExecStartArguments.indexOfShellText(template.command()) >= 0) {
            return Optional.of("a script starts etcd, and may change the members or the data too");
        }
        if (!template.walDirectory().isEmpty()) {
            return Optional.of("etcd uses a wal-dir");
        }
        if (pod.facts().status().isEmpty()) {
            return Optional.of(pod.name() + " has no pod that could be held");
        }
        if (pod.set().isOrdered() && pod.set().replicas() > 1) {
            return Optional.of("its policy OrderedReady makes no pod while an earlier one is held");
        }
        if (!pod.isUpdated()) {
            return Optional.of("a rollout is pending, so " + pod.name() + " would get another template");
        }
        if (PodRiskDetector.detectDeletedClaim(pod).isPresent()) {
            return Optional.of("the claim of " + pod.name() + " was deleted, and ends with its pod");
        }
        var words = Stream.of(
                pod.dataDirectory(),
                findPeerUrl(pod).orElse(""),
                pod.facts().repair().shellImage());
        return new JoinSettings(pod, "")
                .findMisfit()
                .or(() -> Optional.of("I cannot read its peer URL, or its paths are unusual")
                        .filter(_ -> !words.allMatch(PLAIN.asMatchPredicate())));
    }

    /// Pods without data could found an empty cluster as soon as no member with data answers them.
    private Remedy protectData(String words) {
        var holds = list(pod -> !pod.isHeld() && hasLostData(pod)).stream()
                .map(pod -> new PodRepairs(pod)
                        .hold("Hold " + pod.name() + " down now, so that it cannot start an empty cluster:"));
        return Remedy.of(Stream.concat(holds, Stream.of(new Cure.ByHand(words))).toList());
    }

    /// Whether its node and its volume are there, so that a container can be added to it.
    static boolean canRun(ObservedPod pod) {
        return pod.hasRun() && !pod.isNodeLost() && !pod.isTerminating();
    }

    static Optional<String> findPeerUrl(ObservedPod pod) {
        return pod.template().setting("ETCD_INITIAL_ADVERTISE_PEER_URLS");
    }

    private static boolean hasLostData(ObservedPod pod) {
        return !pod.host().isUp() && PodRepairs.hasLostData(pod);
    }

    private boolean isGivenUp(ObservedPod pod) {
        return lost.contains(pod.host().address());
    }

    private List<ObservedPod> list(Predicate<ObservedPod> test) {
        return ObservedPod.all(seen).filter(test).toList();
    }

    private static String listNames(List<ObservedPod> pods) {
        return Amounts.list(pods.stream().map(ObservedPod::name).toList());
    }
}
