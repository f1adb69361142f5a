package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.cluster.pods.StatefulSetFacts;
import dev.quorate.core.settings.SettingNames;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What the bot can read of one replica.
record SimulatedPodView(SimulatedPodController set, SimulatedReplica replica) {

    static final String HELPER_IMAGE = "busybox:1.37";

    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);
    private static final Duration LOG_TAIL = Duration.ofSeconds(15);

    /// Whether a script can run on the volume.
    boolean isVolumeInReach() {
        return set.hasRepairRole
                && !set.isApiAway
                && replica.nodeLost.isEmpty()
                && replica.pod.filter(SimulatedPod::hasRunningHelper).isPresent();
    }

    /// Outside a run, nothing runs in a pod that is not held.
    boolean isVolumeRead(boolean hasFocus) {
        return isVolumeInReach() && (hasFocus || isHeld());
    }

    HostView.Facts facts(boolean hasFocus) {
        var volume =
                Optional.of(replica.host).filter(_ -> isVolumeRead(hasFocus)).map(host -> host.facts(true));
        return new HostView.Facts(
                replica.claimUid(),
                replica.pod.map(pod -> pod.uid).orElse(""),
                replica.name(),
                Duration.ZERO,
                new HostView.Pod(podFacts()),
                volume.flatMap(HostView.Facts::data).map(SimulatedPodView::withoutBirthTime),
                volume.map(HostView.Facts::freeBytes).orElse(0L),
                volume.map(HostView.Facts::memberBytes).orElse(0L),
                set.taggedVersion().filter(_ -> !isHeld()),
                List.of(),
                Symptoms.NONE,
                Map.of(),
                DependentUnits.NONE);
    }

    /// BusyBox does not report it.
    private static HostView.DataDirectory withoutBirthTime(HostView.DataDirectory data) {
        return data.withTimes(data.times().map(times -> new DataTimes(times.written(), Optional.empty())));
    }

    /// The last two runs of etcd's own container, a repair's failed start, and the events.
    List<LogLine> log(Instant now) {
        var lines = new ArrayList<LogLine>();
        replica.pod.ifPresent(pod -> {
            pod.events.forEach(event -> lines.add(
                    LogLine.parse(event.at(), LogLine.Source.KUBELET, event.reason() + ": " + event.message())));
            if (replica.nodeLost.isEmpty()) {
                pod.runs.stream().skip(Math.max(0, pod.runs.size() - 2)).forEach(run -> lines.addAll(tail(run, now)));
                var failed = podFacts().repair().findFailedJoin();
                pod.ephemerals.stream()
                        .filter(one -> failed.equals(Optional.of(one.toFacts())))
                        .forEach(one -> lines.addAll(one.run.orElseThrow().log));
            }
        });
        if (replica.nodeLost.isPresent()) {
            lines.add(LogLine.parse(
                    now,
                    LogLine.Source.KUBELET,
                    "The log of " + replica.name() + " cannot be read: its node " + replica.node()
                            + " does not answer."));
        }
        return lines.stream().sorted(Comparator.comparing(LogLine::at)).toList();
    }

    /// The requests for votes soon push the mark of the start out of what is read.
    private static List<LogLine> tail(SimulatedPod.Run run, Instant now) {
        var isFlooded = run.started.plus(LOG_TAIL).isBefore(now)
                && run.log.stream().anyMatch(line -> line.text().contains("MsgPreVote"));
        return isFlooded ? run.log.subList(1, run.log.size()) : run.log;
    }

    private boolean isHeld() {
        return replica.pod.flatMap(pod -> pod.held).isPresent();
    }

    private String claimName() {
        return "data-" + replica.name();
    }

    private PodFacts podFacts() {
        var claim = new PodFacts.Claim(
                claimName(),
                replica.claimUid(),
                "Bound",
                Optional.of(replica.volume()),
                replica.isClaimDeleted,
                Optional.of(replica.claimCreated));
        var repair = PodRepairFacts.of(
                Optional.of(HELPER_IMAGE).filter(_ -> set.hasRepairRole),
                Optional.of(set.image()),
                replica.pod.filter(pod -> pod.isHoldSeen).isPresent(),
                replica.pod.stream()
                        .flatMap(pod -> pod.ephemerals.stream())
                        .map(SimulatedPod.Ephemeral::toFacts)
                        .toList());
        return new PodFacts(
                replica.name(),
                replica.ordinal,
                setFacts(),
                template(),
                replica.pod.map(this::status),
                Optional.of(claim),
                replica.pod
                        .filter(pod -> !pod.isReady || pod.runs.size() > 1)
                        .map(pod -> pod.events)
                        .orElse(List.of()),
                List.of(),
                repair,
                Optional.empty(),
                List.of());
    }

    private StatefulSetFacts setFacts() {
        return new StatefulSetFacts(
                SimulatedPodController.SET,
                Optional.empty(),
                0,
                set.replicas.size(),
                Optional.empty(),
                false,
                Optional.of(set.partition).filter(_ -> !set.updatesOnDelete),
                set.currentRevision,
                set.updateRevision,
                "etcd",
                Optional.of(true));
    }

    private PodTemplate template() {
        var flags = set.settings(replica).entrySet().stream()
                .map(setting -> "--" + SettingNames.toFlag(setting.getKey()) + "=" + setting.getValue());
        var volume = new PodTemplate.Volume(
                "data", replica.host.installation.dataDirectory(), Optional.of(claimName()), false, false);
        return PodTemplate.of(
                SimulatedPodController.CONTAINER,
                isHeld() ? PodTemplate.HELD_IMAGE : set.image(),
                Stream.concat(Stream.of("etcd"), flags).toList(),
                new TreeMap<>(Map.of("HOSTNAME", replica.name())),
                Optional.empty(),
                Optional.of(SimulatedKubelet.LIVENESS_PATIENCE).filter(_ -> set.probesNeedQuorum),
                List.of(),
                Optional.of(volume),
                probes(),
                List.of(new PodTemplate.Mount(volume.mountPath(), false)));
    }

    private List<PodTemplate.KubeletProbe> probes() {
        return set.probesNeedQuorum
                ? Stream.of(PodTemplate.KubeletProbe.Kind.values())
                        .map(kind -> new PodTemplate.KubeletProbe(kind, "/health"))
                        .toList()
                : List.of(new PodTemplate.KubeletProbe(PodTemplate.KubeletProbe.Kind.READINESS, "/readyz"));
    }

    private PodFacts.Status status(SimulatedPod pod) {
        var unschedulable = "0/4 nodes are available: 1 node(s) had untolerated taint"
                + " {node.kubernetes.io/unreachable: }, 3 node(s) had volume node affinity conflict.";
        return new PodFacts.Status(
                pod.uid,
                pod.node,
                pod.revision,
                pod.created,
                pod.deleted.map(at -> at.plus(GRACE_PERIOD)),
                Optional.of(unschedulable).filter(_ -> pod.node.isEmpty()),
                pod.isReady,
                pod.areContainersReady,
                state(pod),
                pod.runs.reversed().stream().flatMap(run -> run.exit.stream()).findFirst(),
                Math.max(0, pod.runs.size() - 1));
    }

    private static PodFacts.State state(SimulatedPod pod) {
        if (pod.isOwnContainerRunning()) {
            return pod.runs.getLast().state();
        }
        if (pod.isHoldSeen) {
            return new PodFacts.Waiting("InvalidImageName", "Failed to apply default image tag");
        }
        return pod.runs.isEmpty()
                ? SimulatedPod.NOT_STARTED
                : new PodFacts.Waiting("CrashLoopBackOff", "back-off restarting failed container=etcd");
    }
}
