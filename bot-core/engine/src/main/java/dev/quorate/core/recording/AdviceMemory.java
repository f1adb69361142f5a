package dev.quorate.core.recording;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.AdviceOrder;
import dev.quorate.core.detect.FailedCure;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Remembers the next step that each cluster's rooms were last told, for as long as its finding lasts. It is not
/// stored: after a restart of the bot, the advice is given once more as it was.
public final class AdviceMemory {
    private static final Logger LOG = LoggerFactory.getLogger(AdviceMemory.class);
    private static final Duration LIFETIME = Duration.ofHours(2);

    private final RunRecorder recorder;
    private final Map<String, Past.GivenAdvice> byCluster = new ConcurrentHashMap<>();

    public AdviceMemory(RunRecorder recorder) {
        this.recorder = recorder;
    }

    /// Advice that is given again keeps its first time. A report that does not judge the cluster changes nothing.
    public void remember(String cluster, Report report, Instant now) {
        if (report.verdict() == Report.Verdict.NONE) {
            return;
        }
        var next = AdviceOrder.findFirstToCure(
                report.findings(), finding -> !finding.cures().isEmpty(), _ -> true);
        if (next.isEmpty()) {
            byCluster.remove(cluster);
        } else if (!isAboutPlan(next.get())) {
            byCluster.merge(
                    cluster,
                    toAdvice(next.get(), now),
                    (known, fresh) ->
                            isRecent(known, now) && FailedCure.isRepeatedBy(known, next.get()) ? known : fresh);
        }
    }

    public ClusterState addTo(ClusterState seen) {
        var advice = byCluster.get(seen.name().value());
        if (advice == null || !isRecent(advice, seen.at())) {
            return seen;
        }
        var done = advice.cure() instanceof Cure.Command
                ? listDoneSince(seen.name(), advice.at())
                : Map.<String, Instant>of();
        var known = new Past.GivenAdvice(advice.code(), advice.subject(), advice.cure(), advice.at(), done);
        return seen.withExam(seen.exam().withPast(seen.exam().past().withAdvice(Optional.of(known))));
    }

    /// An answer must not depend on the store.
    private Map<String, Instant> listDoneSince(ClusterName cluster, Instant since) {
        var done = new HashMap<String, Instant>();
        try {
            recorder.listProposedSince(cluster, since).stream()
                    .map(proposed -> recorder.progress(proposed.run()))
                    .filter(run -> run.state() == RunState.DONE)
                    .forEach(run -> done.putIfAbsent(run.plan().title(), run.updated()));
        } catch (AuditRecord.StoreException e) {
            LOG.warn("cannot tell whether my advice for {} was followed: {}", cluster, e.toString());
        }
        return done;
    }

    /// While a plan waits or runs, it is the next step, and the advice that has led to it still stands.
    private static boolean isAboutPlan(Finding finding) {
        return Findings.isAboutOpenRun(finding)
                || (finding.cures().getFirst() instanceof Cure.Command command
                        && command.request().verb() == BotCommand.Verb.EXPLAIN);
    }

    private static boolean isRecent(Past.GivenAdvice advice, Instant now) {
        return now.isBefore(advice.at().plus(LIFETIME));
    }

    private static Past.GivenAdvice toAdvice(Finding finding, Instant now) {
        return new Past.GivenAdvice(
                finding.code().id(), finding.subject().word(), finding.cures().getFirst(), now, Map.of());
    }
}
