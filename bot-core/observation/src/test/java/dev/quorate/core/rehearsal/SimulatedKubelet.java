package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.settings.SettingNames;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// What kubelet does with one pod at one moment, and what Kubernetes does while kubelet is silent.
record SimulatedKubelet(SimulatedPodController set, SimulatedReplica replica, SimulatedPod pod, Instant now) {

    /// How long kubelet takes to act on a change of its pod.
    static final Duration REACTION = Duration.ofSeconds(1);

    /// How long the probes that need a quorum may fail.
    static final Duration LIVENESS_PATIENCE = Duration.ofSeconds(30);

    private static final Duration STARTUP_PATIENCE = Duration.ofMinutes(5);

    private static final Duration NODE_GRACE = Duration.ofSeconds(50);
    private static final Duration TOLERATION = Duration.ofMinutes(5);
    private static final List<Integer> BACK_OFF_SECONDS = List.of(1, 10, 20, 40, 80, 160, 300);
    private static final Duration SHUTDOWN_WITHOUT_LEADER = Duration.ofSeconds(10);
    private static final int KILLED = 137;
    private static final int NOT_EXECUTED = 128;

    void sync() {
        if (replica.nodeLost.isPresent()) {
            noticeLostNode(replica.nodeLost.get().plus(NODE_GRACE));
        } else if (pod.deleted.filter(this::hasReacted).isPresent()) {
            stopEtcd();
            if (!set.isApiAway) {
                replica.removePod(now);
            }
        } else if (pod.node.isPresent()) {
            if (set.probesNeedQuorum && replica.host.frozen && !isAheadOfLeader()) {
                replica.host.frozen = false;
                set.world.runUntilStable();
            }
            noticeExit();
            if (!pod.isHoldSeen && pod.held.filter(this::hasReacted).isPresent()) {
                hold();
            }
            if (!pod.isHoldSeen && !pod.isOwnContainerRunning() && !now.isBefore(pod.nextStart)) {
                pod.runs.add(startEtcd(set.settings(replica), Optional.empty()));
            }
            pod.ephemerals.stream()
                    .filter(one -> one.run.isEmpty() && !now.isBefore(one.due))
                    .forEach(this::start);
            noticeExit();
            probe();
        }
    }

    /// The node has booted, so all its containers have ended.
    void noticeBoot() {
        pod.events.add(
                new PodFacts.Event(now, "SandboxChanged", "Pod sandbox changed, it will be killed and re-created.", 1));
        pod.ephemerals.forEach(one -> one.run.ifPresent(run -> run.end(KILLED, now)));
        pod.etcd.ifPresent(run -> run.end(KILLED, now));
        pod.etcd = Optional.empty();
        pod.nextStart = now.plus(REACTION);
    }

    private boolean hasReacted(Instant changed) {
        return !now.isBefore(changed.plus(REACTION));
    }

    private void noticeLostNode(Instant noticed) {
        if (pod.node.isEmpty() || now.isBefore(noticed)) {
            return;
        }
        pod.isReady = false;
        var event = new PodFacts.Event(noticed, "NodeNotReady", "Node is not ready", 1);
        if (!pod.events.contains(event)) {
            pod.events.add(event);
        }
        if (!now.isBefore(noticed.plus(TOLERATION))) {
            pod.delete(now);
        }
    }

    private void hold() {
        pod.isHoldSeen = true;
        if (pod.isOwnContainerRunning()) {
            stopEtcd();
        }
    }

    private void stopEtcd() {
        pod.etcd.ifPresent(run -> {
            run.log.add(toLine("info", "received signal; shutting down", ""));
            run.end(0, now);
            replica.host.stopEtcd();
            set.world.runUntilStable();
        });
        pod.etcd = Optional.empty();
    }

    /// The probe asks `/readyz`, which needs a leader and fails on a learner.
    private void probe() {
        var member = replica.host.process;
        pod.etcd.ifPresent(run -> member.ifPresent(process -> logProgress(run, process)));
        pod.areContainersReady = pod.isOwnContainerRunning()
                && member.filter(one -> one.leader.isPresent() && !one.isLearner())
                        .isPresent();
        pod.isReady = pod.areContainersReady;
        if (pod.isReady) {
            pod.failures = 0;
            pod.runs.getLast().healthy = Optional.of(now);
        } else if (set.probesNeedQuorum && pod.isOwnContainerRunning()) {
            killIfOverdue(pod.runs.getLast());
        }
    }

    private void killIfOverdue(SimulatedPod.Run run) {
        if (now.isBefore(
                run.healthy.map(last -> last.plus(LIVENESS_PATIENCE)).orElse(run.started.plus(STARTUP_PATIENCE)))) {
            return;
        }
        var probe = run.healthy.isPresent() ? "Liveness" : "Startup";
        var failure =
                replica.host.process.filter(SimulatedMember::answersClients).isPresent()
                        ? "HTTP probe failed with statuscode: 503"
                        : "Get \"" + replica.host.clientUrl() + "/health\": context deadline exceeded";
        pod.report(now, "Unhealthy", probe + " probe failed: " + failure);
        pod.report(
                now,
                "Killing",
                "Container etcd failed " + probe.toLowerCase(Locale.ROOT) + " probe, will be restarted");
        stopEtcd();
        pod.nextStart = now.plus(SHUTDOWN_WITHOUT_LEADER);
        set.probeKills++;
    }

    /// Beside a cluster that was founded anew with the same ids, a survivor takes the leader's entries for ones that it
    /// has applied. So it runs, and never gets ready.
    private boolean isAheadOfLeader() {
        return replica.host.data.stream()
                .anyMatch(own -> set.world.raft.leaders().stream()
                        .map(leader -> leader.data)
                        .anyMatch(led ->
                                led.cluster.equals(own.cluster) && led.isVoter(own.member) && led.index < own.index));
    }

    /// Until it is ready, etcd asks for votes again and again.
    private void logProgress(SimulatedPod.Run run, SimulatedMember member) {
        var data = member.data;
        var words = member.isReady
                ? "ready to serve client requests"
                : data.member + " [logterm: " + data.term + ", index: " + data.index
                        + "] sent MsgPreVote request to 84520a66ae161036 at term " + data.term;
        var isLogged = member.isReady || (set.logsElections && !member.isLearner() && !member.host.frozen);
        if (isLogged && !run.log.isEmpty() && !run.log.getLast().text().contains(words)) {
            run.log.add(toLine("info", words, ""));
        }
    }

    private void noticeExit() {
        var run = pod.etcd.orElse(null);
        if (run == null || replica.host.running) {
            return;
        }
        if (pod.isOwnContainerRunning()) {
            var wait = BACK_OFF_SECONDS.get(Math.min(pod.failures++, BACK_OFF_SECONDS.size() - 1));
            pod.nextStart = now.plusSeconds(wait);
            pod.events.removeIf(event -> event.reason().equals("BackOff"));
            pod.events.add(new PodFacts.Event(
                    now,
                    "BackOff",
                    "Back-off restarting failed container etcd in pod " + replica.name(),
                    pod.failures));
        }
        fail(run, replica.host.exitMessage);
        pod.etcd = Optional.empty();
    }

    private void fail(SimulatedPod.Run run, String message) {
        if (message.startsWith("panic: ")) {
            run.log.add(LogLine.ofEtcd(now, message));
        } else if (message.startsWith("server error: ")) {
            run.log.add(toLine("warn", "server error", message.substring("server error: ".length())));
            run.log.add(toLine("warn", "data-dir used by this member must be removed", ""));
        } else if (!message.isEmpty()) {
            run.log.add(toLine("fatal", "discovery failed", message));
        }
        run.end(message.isEmpty() ? KILLED : 1, now);
    }

    private void start(SimulatedPod.Ephemeral container) {
        container.run = Optional.of(
                switch (container.origin) {
                    case PodAction.StartInPod start -> startCopy(start);
                    case PodAction.RunRestoreTool tool -> runTool(tool.restore());
                    default -> new SimulatedPod.Run(now);
                });
    }

    private SimulatedPod.Run runTool(Action.RestoreData restore) {
        var run = new SimulatedPod.Run(now);
        if (!set.hasRestoreTool) {
            run.exit = Optional.of(new PodFacts.Exited(NOT_EXECUTED, "StartError", now, now));
            return run;
        }
        var restored = new SimulatedSystemd(set.world, now)
                .runRestoreTool(replica.host, restore)
                .filter(_ -> !replica.restored.containsKey(restore.stagingDirectory()));
        restored.ifPresent(data -> replica.restored.put(restore.stagingDirectory(), data));
        run.end(restored.isPresent() ? 0 : 1, now);
        return run;
    }

    /// The last flag wins, and etcd refuses a variable whose flag is set too.
    private SimulatedPod.Run startCopy(PodAction.StartInPod start) {
        var settings = set.settings(replica);
        for (var flag : start.flags()) {
            var parts = flag.substring("--".length()).split("=", 2);
            settings.put(SettingNames.toVariable(parts[0]), parts.length > 1 ? parts[1] : "true");
        }
        var conflict = start.variables().keySet().stream()
                .filter(key -> settings.containsKey(key))
                .findFirst()
                .map(name -> "conflicting environment variable " + name + " is shadowed by corresponding"
                        + " command-line flag");
        settings.putAll(start.variables());
        return startEtcd(settings, conflict);
    }

    private SimulatedPod.Run startEtcd(Map<String, String> settings, Optional<String> conflict) {
        var host = replica.host;
        var run = new SimulatedPod.Run(now);
        run.log.add(toLine("info", "Running: ", ""));
        if (host.running) {
            fail(run, "listen tcp 0.0.0.0:2380: bind: address already in use");
            return run;
        }
        pod.etcd = Optional.of(run);
        host.exitMessage = "";
        if (set.probesNeedQuorum) {
            host.frozen = isAheadOfLeader();
        }
        configure(host, settings);
        conflict.or(this::findObstacle).ifPresentOrElse(host::exitWithError, () -> set.world.start(host));
        set.world.runUntilStable();
        return run;
    }

    static void configure(SimulatedHost host, Map<String, String> settings) {
        var lines =
                settings.entrySet().stream().map(one -> SimulatedHost.environmentLine(one.getKey(), one.getValue()));
        host.dropIns.put(host.installation.dropInPath(), lines.collect(Collectors.joining()));
        host.reloadSystemd();
    }

    private Optional<String> findObstacle() {
        var data = replica.host.data;
        if (set.brokenRevisions.contains(pod.revision)) {
            return Optional.of("flag provided but not defined: -no-such-flag");
        }
        if (replica.host.dataDirEntries.contains(HostView.DataDirectory.START_LOCK)) {
            return Optional.of(
                    data.isPresent()
                            ? "invalid datadir; both member and proxy directories exist"
                            : "panic: v2 http proxy has already been deprecated in 3.6");
        }
        return data.filter(replica.damagedLogs::contains)
                .map(_ -> "proto: integer overflow")
                .or(() -> data.filter(replica.damagedDatabases::contains)
                        .map(_ -> "panic: assertion failed: Page expected to be: 112, but self identifies as"
                                + " 12297829382473034410"));
    }

    private LogLine toLine(String level, String message, String error) {
        var cause = error.isEmpty() ? "" : ",\"error\":\"" + error + "\"";
        return LogLine.ofEtcd(
                now, "{\"level\":\"" + level + "\",\"ts\":\"" + now + "\",\"msg\":\"" + message + "\"" + cause + "}");
    }
}
