package dev.quorate.deploy.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.quorate.chat.console.FindingsJson;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.notice.PodNameShortener;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.observe.ClientsReader;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.planning.PlanFactory;
import dev.quorate.core.planning.TargetResolver;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.KeyWorkQueue;
import dev.quorate.core.question.DiagnoseQuestion;
import dev.quorate.core.question.RebootWarning;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.ExitCode;
import dev.quorate.deploy.setup.SetupException;
import dev.quorate.deploy.wiring.ConnectedCluster;
import dev.quorate.deploy.wiring.SystemResolver;
import dev.quorate.runbooks.Runbooks;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// Answers a question of the chat without a bot, for the configuration's clusters or for any endpoint.
record StandaloneQuestionRunner(
        Question question, Optional<Target> member, ObservationOptions call, Clock clock, CommandOutput streams) {
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(2);

    /// `changeKey` leaves out values that change in normal operation.
    private record ClusterAnswer(ClusterReader cluster, ClusterState seen, Report report) {
        String changeKey() {
            var causes = report.findings().stream()
                    .map(finding -> finding.code().id() + finding.subject().word());
            return causes.toList() + Fingerprint.of(seen).hex();
        }

        boolean isHealthy() {
            return report.verdict() == Report.Verdict.HEALTHY;
        }
    }

    int run() throws InterruptedException, SetupException {
        return new StandaloneClusters(question.phrase().head(), call, clock, streams)
                .withClusters((clusters, _) -> answerForClusters(clusters));
    }

    private int answerForClusters(List<ConnectedCluster> connectedClusters) throws InterruptedException {
        var observer = new Observer(clock);
        var clusters = connectedClusters.stream()
                .map(connected -> connected.toPorts(new SystemResolver()))
                .toList();
        var shown = new HashMap<String, String>();
        while (true) {
            var all = observeAndAnswer(observer, clusters);
            for (var answer : all) {
                if (!answer.changeKey().equals(shown.put(answer.seen().name().value(), answer.changeKey()))) {
                    print(answer);
                }
            }
            if (!call.watch() || streams.out().checkError()) {
                return all.stream().allMatch(ClusterAnswer::isHealthy) ? ExitCode.GOOD : ExitCode.BAD;
            }
            clock.pause(WATCH_INTERVAL);
        }
    }

    private List<ClusterAnswer> observeAndAnswer(Observer observer, List<ReadOnlyCluster> clusters)
            throws InterruptedException {
        try (var _ = streams.showProgress("checking")) {
            return BatchRunner.mapThrottled(clusters, cluster -> {
                var seen = observer.observe(
                        cluster,
                        new Purpose.ForAnswer(List.of(), new ClientsReader(cluster.etcd())::addTo),
                        question.details());
                var target = new TargetResolver(cluster.names(), seen).resolveForQuestion(member);
                var report = RebootWarning.answer(question, target, List.of(), seen, plannerFor(cluster));
                if (!report.moreFollows() || !(question instanceof DiagnoseQuestion diagnosis)) {
                    return new ClusterAnswer(cluster, seen, report);
                }
                // A chat gets a second message. Here the answer waits for the second sample, which `--watch` skips.
                var last = call.watch() ? seen : observer.observe(cluster, new Purpose.SecondSample(seen));
                var only = call.watch()
                        ? diagnosis.answerOnce(target, last, plannerFor(cluster))
                        : diagnosis.answerAfterMeasuring(target, last, plannerFor(cluster));
                return new ClusterAnswer(
                        cluster, last, RebootWarning.addTo(only, target.stream().toList(), last));
            });
        }
    }

    private Planner plannerFor(ClusterReader cluster) {
        var planner =
                new PlanFactory(Runbooks.all(), new KeyWorkQueue(clock)).plannerForAnswer(cluster, clock, question);
        return call.watch() ? planner.withoutClusterReads() : planner;
    }

    private void print(ClusterAnswer answer) {
        var now = clock.now();
        var report = new PodNameShortener(PodNames.of(answer.cluster().inventory())).shorten(answer.report());
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("at", now.toString())
                .put("kind", "health")
                .put("cluster", answer.seen().name().value())
                .put("healthy", answer.isHealthy())
                .put("text", report.text());
        var text = answer.cluster().names().memberNames().addTo(report).text();
        if (call.watch()) {
            text = now.truncatedTo(ChronoUnit.SECONDS) + " " + text;
        } else if (report.file().isPresent()) {
            text += "\nTo see all the collected details, add --json and read the field `file`.";
        }
        var lines = text.lines().map(TextEscaper::escapeLine).toList();
        streams.print(call.json(), List.of(FindingsJson.add(json, report)), lines);
    }
}
