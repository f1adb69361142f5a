package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.advice.Advisor;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.DataTrail;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.finding.Report;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Target;
import dev.quorate.core.planning.PlanFactory;
import dev.quorate.core.planning.RepairPreflight;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.KeyWorkQueue;
import dev.quorate.core.question.DiagnoseQuestion;
import dev.quorate.core.question.Questions;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.kubernetes.PodHosts;
import dev.quorate.kubernetes.RepairAccess;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.runbooks.Runbooks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A recording that is observed, diagnosed and planned for as the bot does it. Every answer is checked for advice
/// that fits only hosts, and for the syntax of its commands.
public final class RecordedCluster {
    static final String MIDDLE = "etcd-1";
    public static final String REMOVING_HOOK =
            "#!/bin/bash\nset -e\netcdctl member remove \"$(own_id)\" >removal.log\n";

    final RecordedKubernetes api;
    final ScriptedEtcd etcd;

    private final SettableClock clock;
    private List<String> pods = ScriptedEtcd.PODS;
    private Optional<Sighting> before = Optional.empty();
    private DataTrail trail = DataTrail.NONE;
    private Optional<RepairAccess> repairs = Optional.empty();
    private ChangeLogState changeLog = ChangeLogState.OFF;

    /// It takes only dry runs and reviews, and has the scripts.
    final WritableKubernetes writer = new WritableKubernetes("healthy");

    public RecordedCluster(String fault) {
        api = new RecordedKubernetes(fault);
        clock = new SettableClock(api.recordedAt());
        etcd = new ScriptedEtcd(clock);
        switch (fault) {
            case "healthy", "killed" -> {}
            case "stuck-rollout", "mid-rollout" -> etcd.silence(Silence.REFUSED, "etcd-2");
            case "lost-node", "lost-node-evicted", "liveness" -> etcd.silence(Silence.TIMEOUT, MIDDLE);
            default -> etcd.silence(Silence.REFUSED, MIDDLE);
        }
        if (fault.equals("removed")) {
            etcd.remove(MIDDLE);
        }
    }

    /// Gives the bot the Role for repairs.
    public RecordedCluster allowRepairs() {
        repairs = Optional.of(new RepairAccess(writer, writer.scripts, "busybox:1.37"));
        return this;
    }

    /// The bot has the setting for repairs, and Kubernetes denies them.
    public RecordedCluster denyRepairs() {
        writer.deniedVerbs.add("patch");
        return allowRepairs();
    }

    /// Gives the hook's file this text, which the bot can read with the Role for repairs.
    public RecordedCluster setHookScript(String text) {
        writer.scripts.hook = Optional.of(text);
        return addPreStopHook();
    }

    public RecordedCluster editDocument(String document, Consumer<ObjectNode> change) {
        api.edit(document, change);
        return this;
    }

    /// Leaves only etcd-0.
    public RecordedCluster scaleToOne() {
        pods = List.of("etcd-0");
        List.of(MIDDLE, "etcd-2").forEach(etcd::remove);
        return editDocument("statefulset", set -> set.withObject("/spec").put("replicas", 1));
    }

    public RecordedCluster forbid(String documents) {
        api.fail(documents, KubernetesException.Kind.FORBIDDEN);
        return this;
    }

    public RecordedCluster addFlag(String flag) {
        return editContainers(container -> container.withArray("/command").add(flag));
    }

    /// What `quorate check` finds out, and its observation.
    public record Preflight(ClusterState seen, RepairPreflight.Result result) {}

    public Preflight runPreflight() throws InterruptedException {
        var reader = connect();
        var seen = new Observer(clock).observe(reader, Purpose.DECISION);
        return new Preflight(
                seen, new RepairPreflight(Runbooks.all(), Disk.UNLIMITED).check(reader, seen, Optional.empty()));
    }

    RecordedCluster editPod(String pod, Consumer<ObjectNode> change) {
        api.edit("pod-" + pod, change);
        return this;
    }

    /// Changes the `spec` of the template and of each pod.
    RecordedCluster editSpecs(Consumer<ObjectNode> change) {
        api.edit("statefulset", set -> change.accept(set.withObject("/spec/template/spec")));
        ScriptedEtcd.PODS.forEach(name -> editPod(name, pod -> change.accept(pod.withObject("/spec"))));
        return this;
    }

    public RecordedCluster editContainers(Consumer<ObjectNode> change) {
        return editSpecs(spec -> change.accept(spec.withObject("/containers/0")));
    }

    public RecordedCluster setCommand(String... words) {
        return editContainers(container -> List.of(words).forEach(container.putArray("command")::add));
    }

    RecordedCluster setVariable(String name, String value) {
        return editContainers(container ->
                container.withArray("/env").addObject().put("name", name).put("value", value));
    }

    public RecordedCluster useEmptyDir() {
        return editSpecs(spec -> spec.withArray("/volumes")
                        .insertObject(0)
                        .put("name", "scratch")
                        .putObject("emptyDir"))
                .editContainers(
                        container -> container.withObject("/volumeMounts/0").put("name", "scratch"));
    }

    /// The claim of etcd-1 then waits only for the end of its pod.
    RecordedCluster deleteClaim() {
        var now = api.recordedAt().toString();
        api.edit("claim-etcd-1", claim -> claim.withObject("/metadata").put("deletionTimestamp", now));
        return this;
    }

    public RecordedCluster useBitnami() {
        return editContainers(container ->
                        container.put("image", "docker.io/bitnami/etcd:3.6.4").remove("command"))
                .setVariable("ETCD_LISTEN_PEER_URLS", "http://0.0.0.0:2380")
                .setVariable("ETCD_DATA_DIR", "/var/lib/etcd/data");
    }

    RecordedCluster addPreStopHook() {
        return editContainers(container ->
                container.withArray("/lifecycle/preStop/exec/command").add("/opt/bitnami/scripts/etcd/prestop.sh"));
    }

    /// Gives etcd-2 the status and the logs of the broken etcd-1.
    RecordedCluster spreadFault() {
        editPod(MIDDLE, broken -> editPod("etcd-2", pod -> pod.set("status", broken.get("status"))));
        api.replace("log-etcd-2", api.read("log-etcd-1")).replace("previous-etcd-2", api.read("previous-etcd-1"));
        etcd.silence(Silence.REFUSED, "etcd-2");
        return this;
    }

    /// Lets the bot remember writes that the cluster no longer has.
    RecordedCluster loseWrites() {
        var earlier = clock.now().minus(Duration.ofMinutes(1));
        before = Optional.of(new Sighting(ScriptedEtcd.CLUSTER, 10 * ScriptedEtcd.REVISION, 6000, earlier));
        return this;
    }

    /// Keeps the snapshot, and a change log from there up to now.
    RecordedCluster logChangesSince(Snapshot base) {
        etcd.keep(base);
        var first = new ChangeLogState.Position(base.revision(), base.at());
        var last = new ChangeLogState.Position(ScriptedEtcd.REVISION, clock.now());
        var span = new ChangeLogState.Span(ScriptedEtcd.CLUSTER, first, last, List.of(base), false);
        changeLog = new ChangeLogState(true, List.of(span), List.of(), Map.of(), List.of(), Optional.empty());
        return this;
    }

    RecordedCluster rememberQuorum() {
        before = Optional.of(new Sighting(ScriptedEtcd.CLUSTER, ScriptedEtcd.REVISION, 1, clock.now()));
        return this;
    }

    /// The bot has last seen this pod serve from that node or volume.
    RecordedCluster rememberPlace(String pod, String place) {
        trail = DataTrail.NONE.withFolders(Map.of(RecordedKubernetes.addressOf(pod), place));
        return this;
    }

    /// Includes the script that a person gets who asks for an advised command.
    Answer diagnose() {
        var answer = check(Answer.of(ask("diagnose", Optional.empty())));
        var planner = createPlanner();
        var seen = observe();
        return answer.findings().stream()
                .flatMap(finding -> finding.plainCures().stream())
                .flatMap(cure -> cure instanceof Cure.Command command
                        ? planner.plan(command.request(), seen).stream()
                        : Stream.empty())
                .flatMap(planned ->
                        planned instanceof Refusal refusal && refusal.remedy().use() == Remedy.Use.RUN_ITS_PLAN
                                ? Stream.of(check(Answer.of(refusal)))
                                : Stream.empty())
                .distinct()
                .reduce(answer, Answer::followedBy);
    }

    ClusterState observe() {
        return observe(connect(), new DiagnoseQuestion().details());
    }

    Report ask(String head, Optional<Target> member) {
        var question = Questions.all().stream()
                .filter(one -> one.phrase().head().equals(head))
                .findFirst()
                .orElseThrow();
        var reader = connect();
        var planner =
                new PlanFactory(Runbooks.all(), new KeyWorkQueue(clock)).plannerForAnswer(reader, clock, question);
        var report = question.answer(member, observe(reader, question.details()), planner);
        checkWords(report.text());
        return report;
    }

    Planned plan(String command) {
        return plan(command, Runbooks.all());
    }

    Planned plan(String command, List<Runbook> runbooks) {
        var reader = connect();
        return new PlanFactory(runbooks, new KeyWorkQueue(clock))
                .plannerForAdvice(reader, clock, Purpose.Effort.FULL)
                .plan(command, observe(reader, new DiagnoseQuestion().details()))
                .orElseThrow();
    }

    Answer refuse(String command) {
        var planned = plan(command);
        assertThat(planned).as(command).isInstanceOf(Refusal.class);
        return check(Answer.of((Refusal) planned));
    }

    /// Returns a refusal as it is posted, after the advisor has checked its commands.
    Answer adviseAfter(String command) {
        var advisor = new Advisor(createPlanner(), observe());
        return Answer.of(advisor.addNextStep((Refusal) plan(command), advisor.advise()));
    }

    Planner createPlanner() {
        return new PlanFactory(Runbooks.all(), new KeyWorkQueue(clock))
                .plannerForAdvice(connect(), clock, Purpose.Effort.FULL);
    }

    private static Answer check(Answer answer) {
        checkWords(answer.text() + answer.script());
        if (!answer.shell().isEmpty()) {
            Bash.checkSyntax(answer.script());
        }
        if (answer.script().contains("( set -e")) {
            Bash.checkUsualAliasesChangeNothing(answer.script());
            Bash.checkOtherClusterStaysUntouched(answer.script());
        }
        if (answer.script().contains("END_OF_PLAN")) {
            Bash.checkPlanLeavesOtherClusterUntouched(answer.script());
        }
        return answer;
    }

    private static void checkWords(String text) {
        assertThat(text).doesNotContainPattern("(?i)\\b(ssh|systemd|systemctl|journalctl)\\b");
    }

    private ClusterReader connect() {
        var endpoints = pods.stream().map(ScriptedEtcd::endpointOf).toList();
        var inventory = Inventory.of(new ClusterName("store"), endpoints, List.of(), List.of());
        var hosts = new PodHosts(
                api, repairs, RecordedKubernetes.SET, Optional.empty(), Optional.empty(), clock, new Redactor());
        return new ReadOnlyCluster(inventory, etcd, hosts);
    }

    private ClusterState observe(ClusterReader reader, Set<Detail> details) {
        try {
            return new Observer(clock)
                    .observe(
                            reader,
                            new Purpose.ForAnswer(
                                    List.of(),
                                    seen -> seen.withBefore(before)
                                            .withLineage(seen.lineage().withTrail(trail))
                                            .withSchedule(seen.schedule().withChangeLog(changeLog))),
                            details);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
