package dev.quorate.core.detect.pod;

import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.cluster.pods.StatefulSetFacts;
import dev.quorate.core.detect.data.DamagedDataCause;
import dev.quorate.core.detect.data.WipedDataCause;
import dev.quorate.core.detect.facts.AbsentHostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A host that is a pod of a StatefulSet.
public record ObservedPod(ObservedHost host, PodFacts facts) {
    /// Pods end one after the other, so the cluster may still serve for a moment after the first has its new claim.
    private static final Duration CLAIM_OVERLAP = Duration.ofSeconds(10);

    /// kubelet repeats an event at least every five minutes while its cause lasts.
    private static final Duration RECENT = Duration.ofMinutes(10);

    private static final int USUAL_PEER_PORT = 2380;

    public static Optional<ObservedPod> of(ObservedHost host) {
        return host.view().pod().map(facts -> new ObservedPod(host, facts));
    }

    public static Stream<ObservedPod> all(ClusterState seen) {
        return seen.hosts().stream().anyMatch(host -> host.pod().isPresent())
                ? ObservedHost.all(seen).flatMap(host -> of(host).stream())
                : Stream.empty();
    }

    public static Optional<ObservedPod> at(Address address, ClusterState seen) {
        return seen.pod(address).flatMap(_ -> ObservedHost.at(address, seen)).flatMap(ObservedPod::of);
    }

    public String name() {
        return facts.name();
    }

    public Optional<String> node() {
        return facts.status().flatMap(PodFacts.Status::node);
    }

    StatefulSetFacts set() {
        return facts.set();
    }

    PodTemplate template() {
        return facts.template();
    }

    ClusterState seen() {
        return host.seen();
    }

    boolean hasStatus(Predicate<PodFacts.Status> test) {
        return facts.status().filter(test).isPresent();
    }

    /// Whether this word is the pod's name, its address or its member's name.
    public boolean isNamed(String word) {
        return Stream.of(name(), host.address().value(), memberName()).anyMatch(word::equalsIgnoreCase);
    }

    public String memberName() {
        return template().setting("ETCD_NAME").filter(Address::isValid).orElse(name());
    }

    /// As etcd's container sees it; empty if it is not known.
    public String dataDirectory() {
        return template().dataDirectory();
    }

    /// Whether the bot has the Role for repairs.
    public boolean mayBeChanged() {
        return facts.repair().helperImage().isPresent();
    }

    /// Whether its volume is out of reach: its node is lost, or no node that can use the volume takes the pod.
    public boolean isStranded() {
        var hasNoNode = hasStatus(status -> status.node().isEmpty()
                && status.unschedulable()
                        .filter(why -> why.contains("node affinity"))
                        .isPresent());
        return (isNodeLost() || hasNoNode)
                && facts.claim().flatMap(PodFacts.Claim::volume).isPresent();
    }

    /// Whether its node and its volume are there, so that a helper container can read its data.
    public boolean canRunHelper() {
        var isSetUp = hasRun()
                || facts.repair().containers().stream().anyMatch(PodRepairFacts.Ephemeral::isRunning)
                || (isHeld()
                        && waiting()
                                .filter(state -> state.reason().equals("InvalidImageName"))
                                .isPresent());
        return isSetUp && !isNodeLost() && !isTerminating();
    }

    /// Whether its volume may hold the best copy: nobody has read it, and its etcd neither answers nor has called it
    /// empty or damaged. Data that the others reject counts, because it may be they who have lost theirs.
    public boolean mayHaveUnreadData() {
        return host.data().isEmpty()
                && Copy.on(host.address(), seen()).isEmpty()
                && DownPodDetector.findCause(this)
                        .filter(cause -> saysEmpty(cause) || DamagedDataCause.barsRecovery(cause))
                        .isEmpty();
    }

    /// Whether it has served since the loss on a claim that was made after it, and so cannot have the lost data.
    public boolean hasOnlyDataSinceLoss() {
        return hasNewClaim() && hasServedSinceLoss();
    }

    /// Whether the cluster has lost data, and this pod has taken part in it since, without that data.
    public boolean hasServedSinceLoss() {
        return Copy.on(host.address(), seen())
                .map(copy -> copy.timeline() == HistoryBreak.Timeline.CURRENT)
                .or(() -> seen().lineage().continuity().openBreak().map(this::hasServedSince))
                .orElse(false);
    }

    /// While no member answers, its id is unknown, and only its log tells.
    private boolean hasServedSince(HistoryBreak loss) {
        return TrustedMemberList.of(seen()).members().stream()
                .filter(member -> member.isAt(host.address()))
                .findFirst()
                .map(member ->
                        loss.servedBy().contains(member.id()) && !loss.holders().contains(member.id()))
                .orElseGet(() -> host.logLines().stream()
                        .anyMatch(line -> line.at().isAfter(loss.lost().at()) && StartLog.READY_LINE.matches(line)));
    }

    /// Whether the others serve without it, and lack writes. It may then be down only because it still has them.
    public boolean isLeftOutOfLoss() {
        return !host.isUp()
                && !hasServedSinceLoss()
                && host.quorum()
                        .filter(clear -> new Copies(seen(), clear).lost().isPresent() || seemsForgotten())
                        .isPresent();
    }

    /// Whether the cluster lists its member as never started, though the pod ran long before any etcd that serves. That
    /// shows a cluster which was founded anew, also to a bot that never saw the old one.
    private boolean seemsForgotten() {
        var created = facts.status().map(PodFacts.Status::created).orElse(seen().at());
        return hasRun()
                && host.data().isEmpty()
                && host.findUnstartedMember().filter(Member::voter).isPresent()
                && all(seen())
                        .filter(other -> other.host.isUp())
                        .allMatch(other ->
                                other.hasStatus(status -> status.state() instanceof PodFacts.Running(var since)
                                        && since.isAfter(created.plus(RECENT))));
    }

    /// Whether its etcd is down, and its log or its new claim shows that it has no data.
    public boolean isReportedEmpty() {
        return !host.isUp()
                && (isEmptyByClaim()
                        || DownPodDetector.findCause(this)
                                .filter(ObservedPod::saysEmpty)
                                .isPresent());
    }

    /// Whether its etcd has found its data empty, damaged, or that of no member.
    public boolean hasDataFault() {
        return DownPodDetector.findCause(this)
                .filter(finding -> finding.layer() == Layer.DATA)
                .isPresent();
    }

    private static boolean saysEmpty(Finding cause) {
        return List.of(WipedDataCause.DATA_WIPED, EmptyStartCause.VOTES_EMPTY).contains(cause.code());
    }

    /// Whether its claim has never had a volume, or was made after the cluster last served its data. A bot that has
    /// never seen the cluster compares the claims with each other.
    boolean hasNewClaim() {
        var created = facts.claim().flatMap(PodFacts.Claim::created).orElse(null);
        if (created == null) {
            return false;
        }
        if (facts.claim().orElseThrow().phase().equals("Pending") || servesNewClusterOnYoungerClaim(created)) {
            return true;
        }
        var lastSeen = seen().lineage()
                .continuity()
                .openBreak()
                .map(HistoryBreak::lost)
                .or(seen()::before);
        if (lastSeen.isPresent()) {
            return created.plus(CLAIM_OVERLAP).isAfter(lastSeen.get().at());
        }
        return isRecent(created)
                && all(seen())
                        .flatMap(other -> other.facts.storageCreated().stream())
                        .anyMatch(other -> other.plus(RECENT).isBefore(created));
    }

    /// After a scale-up, the old cluster may serve on beside the new claims, so its last sighting says nothing.
    private boolean servesNewClusterOnYoungerClaim(Instant created) {
        var id = findAnsweringId();
        return seen().lineage().current().isPresent()
                && id.filter(own -> !seen().lineage().knows(own)).isPresent()
                && all(seen())
                        .filter(other -> !other.findAnsweringId().equals(id))
                        .flatMap(other -> other.facts.storageCreated().stream())
                        .anyMatch(other -> other.plus(CLAIM_OVERLAP).isBefore(created));
    }

    private Optional<ClusterId> findAnsweringId() {
        return seen().findAnswerAt(host.address()).map(view -> view.status().clusterId());
    }

    /// Beside a quorum, a chart's script may be filling the new volume. And an empty cluster may have written to it.
    public boolean isEmptyByClaim() {
        return hasNewClaim()
                && host.quorum().isEmpty()
                && !hasServedSinceLoss()
                && Copy.on(host.address(), seen())
                        .filter(copy -> !copy.isEmpty())
                        .isEmpty();
    }

    /// Whether its claim is deleted and its pod is going or gone, so that the next pod gets a new claim.
    boolean isLosingClaim() {
        return facts.liveUid().isEmpty()
                && !isNodeLost()
                && facts.claim()
                        .filter(claim -> claim.isDeleted() || claim.phase().equals("Missing"))
                        .isPresent();
    }

    /// Keeps etcd stopped in this pod, with its data. `words` end with a colon.
    public Cure hold(String words) {
        return kubectl(PodWork.HOLD, words, KubectlScript.hold(this));
    }

    /// Whether a plan or the printed commands have stopped etcd's container.
    public boolean isHeld() {
        return template().isHeld();
    }

    /// Whether it is held, and its old member has left. The answer needs a quorum.
    boolean isHalfReplaced() {
        return isHeld()
                && host.quorum().isPresent()
                && host.member().filter(Member::voter).isEmpty();
    }

    public boolean isNodeLost() {
        return !host.isUp() && facts.isNodeSilent();
    }

    boolean isTerminating() {
        return hasStatus(status -> status.deleted().isPresent());
    }

    /// Whether its data is known to follow it into the next pod.
    boolean keepsData() {
        return facts.storage().followsPod();
    }

    /// Whether etcd's container is known to run, or to have run, in this pod.
    public boolean hasRun() {
        return facts.hasRun();
    }

    Optional<PodFacts.Waiting> waiting() {
        return facts.status()
                .flatMap(status ->
                        status.state() instanceof PodFacts.Waiting waiting ? Optional.of(waiting) : Optional.empty());
    }

    Optional<PodFacts.Exited> lastExit() {
        return facts.lastExit();
    }

    /// Returns the exit code of etcd's container as evidence, if it has ended lately.
    public List<Clue> describeLastExit() {
        return lastExit().stream()
                .filter(exit -> isRecent(exit.ended()))
                .map(exit -> Clue.read(exit.ended(), "Its container ended with the code " + exit.code() + "."))
                .toList();
    }

    String describeRestarts() {
        return "The pod has restarted "
                + Amounts.count(facts.status().map(PodFacts.Status::restarts).orElse(0), "time") + ".";
    }

    /// Returns the newest event with one of these reasons.
    Optional<PodFacts.Event> findEvent(String... reasons) {
        return facts.events().reversed().stream()
                .filter(event -> List.of(reasons).contains(event.reason()))
                .findFirst();
    }

    boolean isRecent(PodFacts.Event event) {
        return isRecent(event.at());
    }

    boolean isRecent(Instant time) {
        return time.isAfter(seen().at().minus(RECENT));
    }

    List<Clue> quoteEvent(String... reasons) {
        return findEvent(reasons).map(ObservedPod::quote).stream().toList();
    }

    static Clue quote(PodFacts.Event event) {
        return new Clue(event.at(), event.reason() + ": " + event.message(), true);
    }

    /// Quotes what Kubernetes says of the pod now; nothing if that is empty.
    List<Clue> quoteStatus(String message) {
        return message.isEmpty() ? List.of() : List.of(new Clue(seen().at(), message, true));
    }

    /// Whether it was made from the newest template.
    boolean isUpdated() {
        return hasStatus(status -> status.revision().equals(set().updateRevision()));
    }

    /// Whether a rolling update has yet to replace some pod.
    public boolean isRolloutPending() {
        return all(seen()).anyMatch(pod -> pod.facts.awaitsRollout());
    }

    /// Returns a pod in which etcd answers, with or without a quorum, and whose template is older than this pod's.
    Optional<ObservedPod> findWorkingOlderPod() {
        var revision = facts.status().map(PodFacts.Status::revision).orElse(set().currentRevision());
        // After two rollouts, a pod may have neither the current template nor the newest.
        var isNewer = isUpdated() || !revision.equals(set().currentRevision());
        return all(seen())
                .filter(other -> isNewer
                        && !other.isUpdated()
                        && other.hasStatus(status -> !status.revision().equals(revision)))
                .filter(other -> AbsentHostCures.isAnswering(other.host.address(), seen()))
                .findFirst();
    }

    PodAddress address() {
        return PodAddress.of(facts, seen());
    }

    /// The URL under which it would join. If neither the member list nor the template has one, it is like the others'.
    public Url peerUrl() {
        var like = findHealthyPeer()
                .flatMap(peer -> peer.host().member())
                .or(host::member)
                .map(member -> member.peerUrls().getFirst());
        return address()
                .listPeerUrls()
                .filter(url -> like.stream().allMatch(other -> other.scheme().equals(url.scheme())))
                .findFirst()
                .orElseGet(() -> new Url(
                        like.map(Url::scheme).orElse("http"),
                        host.address().value(),
                        like.map(Url::port).orElse(USUAL_PEER_PORT)));
    }

    /// Returns the node or the volume from which it last served the cluster's data, if it has another one now.
    public Optional<String> findEarlierPlace() {
        return Optional.ofNullable(seen().lineage().trail().folders().get(host.address()))
                .filter(place -> place.matches("(pv|node)/[a-z0-9.-]+"))
                .filter(place -> facts.liveUid().isPresent() && hasLeft(place));
    }

    /// The kind of place that is noted depends on the bot's rights, so each is compared with its own kind.
    private boolean hasLeft(String place) {
        var name = Optional.of(place.substring(place.indexOf('/') + 1));
        return place.startsWith("pv/")
                ? facts.claim().filter(claim -> !claim.volume().equals(name)).isPresent()
                : template().storage().isOnHostPath() && node().isPresent() && !node().equals(name);
    }

    /// Returns the pods that must be ready before Kubernetes makes this one. They are none under the policy Parallel.
    Stream<ObservedPod> listPredecessors() {
        return all(seen()).filter(other -> set().isOrdered() && other.facts.ordinal() < facts.ordinal());
    }

    /// Returns another pod in which etcdctl can be run.
    Optional<ObservedPod> findHealthyPeer() {
        return all(seen())
                .filter(other ->
                        other.host.isUp() && !other.isHeld() && !other.name().equals(name()))
                .findFirst();
    }

    /// Whether its hook is known to remove the member whenever its container is stopped.
    boolean leavesAtStop() {
        return new PreStopHook(this).effect() == PreStopHook.Effect.REMOVES_MEMBER;
    }

    Finding toFinding(Code code, String summary) {
        return code.on(host.address(), summary);
    }

    /// Returns one command of kubectl as a cure, which runs only while this pod is the same. `words` are sentences.
    Cure change(PodWork work, String words, String arguments) {
        return new KubectlScript(this).add("q_kubectl " + arguments).toCure(work, words);
    }

    /// Like `change`, for a command that does no harm at any later time, or names the UID. `words` end with a colon.
    Cure kubectl(PodWork work, String words, String arguments) {
        return work.on(List.of(name())).advise(words, List.of(set().kubectl(arguments)));
    }

    /// Deleting a pod restarts etcd from the template, and ends a hold.
    Cure release() {
        return new StorageCures(this)
                .guardDeletion(change(
                        PodWork.DELETE_POD,
                        "Delete the pod. Its volume stays, and the StatefulSet starts a new one.",
                        "delete pod " + name()));
    }

    /// A survivor takes the snapshot of a leader that lacks its writes, once that leader's log is longer than its own.
    /// Empty if the hold would run a hook that may delete the data.
    public Optional<Cure> holdAgainstLeader() {
        return isHeld() || !isLeftOutOfLoss() || !stopsWithoutHarm()
                ? Optional.empty()
                : Optional.of(hold(
                        "Hold " + name() + " down now, before the leader overwrites its data. It serves no client:"));
    }

    /// Whether no preStop hook may remove the member, or delete its data.
    public boolean stopsWithoutHarm() {
        return !leavesAtStop() && new PreStopHook(this).findDoubt().isEmpty();
    }

    /// Empty unless an operator owns the StatefulSet. It would fight any repair by hand.
    public Optional<Cure> leaveToOperator() {
        return set().owner()
                .map(owner -> kubectl(
                        PodWork.LOOK,
                        "The StatefulSet belongs to " + TextEscaper.sanitizeName(owner) + ". Leave the repair to its"
                                + " operator, which would undo changes by hand. Read what it reports, and its manual:",
                        "get events --sort-by=.lastTimestamp"));
    }

    Finding leaveToOperator(Finding finding) {
        return leaveToOperator().map(cure -> finding.withCures(List.of(cure))).orElse(finding);
    }

    public Cure describe(String words) {
        return kubectl(PodWork.LOOK, words, "describe pod " + name());
    }

    /// For a fault outside etcd and the StatefulSet, which the pod's events name.
    Cure repairOutside(String words) {
        return kubectl(PodWork.REPAIR_OUTSIDE, words, "describe pod " + name());
    }
}
