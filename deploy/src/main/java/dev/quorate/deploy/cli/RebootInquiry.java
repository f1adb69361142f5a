package dev.quorate.deploy.cli;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.detect.facts.HostFinder;
import dev.quorate.core.detect.reboot.RebootGate;
import dev.quorate.core.detect.reboot.RebootReason;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.PodNameShortener;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Target;
import dev.quorate.core.planning.PlanFactory;
import dev.quorate.core.planning.TargetResolver;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.KeyWorkQueue;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.question.RebootQuestion;
import dev.quorate.core.question.RebootText;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.deploy.store.StoredPast;
import dev.quorate.deploy.wiring.ConnectedCluster;
import dev.quorate.deploy.wiring.SystemResolver;
import dev.quorate.runbooks.Runbooks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Asks every cluster that has a host whether it may be rebooted. A host can run members of several clusters, under
/// different names.
final class RebootInquiry {
    private record Observed(ReadOnlyCluster cluster, ClusterState seen, Target target) {
        List<Address> hostsNamed(Target word) {
            return HostFinder.findMeant(seen, word);
        }

        /// Other clusters share a pod's node. Its DNS name may mean a different pod there.
        Target toMachine(Address host) {
            return new Target(seen.hosts().stream()
                    .filter(view -> view.address().equals(host))
                    .flatMap(view -> view.pod().flatMap(PodFacts::status).flatMap(PodFacts.Status::node).stream())
                    .findFirst()
                    .orElse(host.value()));
        }
    }

    private final List<ReadOnlyCluster> clusters;
    private final Optional<StoreSettings> store;
    private final boolean allowsUnchecked;
    private final Clock clock;
    private final Observer observer;

    RebootInquiry(
            List<ConnectedCluster> connected, Optional<StoreSettings> store, boolean allowsUnchecked, Clock clock) {
        clusters =
                connected.stream().map(one -> one.toPorts(new SystemResolver())).toList();
        this.store = store;
        this.allowsUnchecked = allowsUnchecked;
        this.clock = clock;
        observer = new Observer(clock);
    }

    /// Returns at least one answer, those that say no first.
    List<RebootAnswer> ask(Target target) throws InterruptedException {
        var concerned = clusters.size() == 1 ? List.of(Map.entry(clusters.getFirst(), target)) : findConcerned(target);
        if (concerned.isEmpty()) {
            return List.of(new RebootAnswer.UnknownHost(RebootQuestion.reportUnknownHost(target, List.of())));
        }
        return BatchRunner.mapThrottled(concerned, one -> ask(one.getKey(), one.getValue())).stream()
                .sorted(Comparator.comparing(answer -> answer.report().verdict() == Report.Verdict.HEALTHY))
                .toList();
    }

    /// Returns each cluster that has the host, with its word for it. If none has, the host may still be in one that
    /// shows no member list.
    private List<Map.Entry<ReadOnlyCluster, Target>> findConcerned(Target target) throws InterruptedException {
        var all = BatchRunner.mapThrottled(clusters, cluster -> observe(cluster, target, Set.of()));
        var addresses = all.stream()
                .flatMap(one -> one.hostsNamed(one.target()).stream().map(one::toMachine))
                .toList();
        var concerned = new ArrayList<Map.Entry<ReadOnlyCluster, Target>>();
        for (var one : all) {
            var mayHaveIt = addresses.isEmpty() && !(ClusterHealth.of(one.seen()) instanceof ClusterHealth.Clear);
            Stream.concat(Stream.of(one.target()), addresses.stream())
                    .filter(word -> mayHaveIt || !one.hostsNamed(word).isEmpty())
                    .findFirst()
                    .ifPresent(word -> concerned.add(Map.entry(one.cluster(), word)));
        }
        return concerned;
    }

    private Observed observe(ReadOnlyCluster cluster, Target target, Set<Detail> details) throws InterruptedException {
        var seen = observer.observe(cluster, new Purpose.ForAnswer(List.of(), UnaryOperator.identity()), details);
        var meant = new TargetResolver(cluster.names(), seen).resolveForQuestion(Optional.of(target));
        return new Observed(cluster, seen, meant.orElseThrow());
    }

    private RebootAnswer ask(ReadOnlyCluster cluster, Target target) throws InterruptedException {
        var question = new RebootQuestion();
        var observed = observe(cluster, target, question.details());
        var host = RebootQuestion.findHost(observed.target(), observed.seen()).orElse(null);
        if (host == null) {
            return new RebootAnswer.UnknownHost(RebootQuestion.reportUnknownHost(target, List.of(observed.seen())));
        }
        // The store is read last, so that a plan that was approved meanwhile is seen.
        var seen = observed.seen();
        var doubt = Optional.<RebootReason>of(RebootReason.Plain.NO_STORE);
        if (store.filter(StoredPast::mayExist).isPresent()) {
            try {
                seen = new StoredPast(store.get(), clock).addTo(seen, cluster.inventory());
                doubt = Optional.empty();
            } catch (AuditRecord.StoreException e) {
                doubt = Optional.of(new RebootReason.StoreUnreadable(String.valueOf(e.getMessage())));
            }
        }
        var judged = RebootGate.judge(host, seen);
        var verdict = doubt.map(judged::withReason).orElse(judged);
        var text = new RebootText(allowsUnchecked ? verdict.allowingUnchecked() : verdict, seen);
        var planner =
                new PlanFactory(Runbooks.all(), new KeyWorkQueue(clock)).plannerForAnswer(cluster, clock, question);
        var names = PodNames.of(cluster.inventory());
        return new RebootAnswer.Judged(text, new PodNameShortener(names).shorten(text.toReport(planner)), names);
    }
}
