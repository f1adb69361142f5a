package dev.quorate.deploy.record;

import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.notice.PlanPlainText;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.notice.RunSummary;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.postmortem.Appendix;
import dev.quorate.core.postmortem.Postmortem;
import dev.quorate.core.postmortem.PostmortemMarkdown;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunId;
import dev.quorate.http.page.PostmortemPage;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.table.SealedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A post-mortem with its evidence: what the rooms read, and each plan with all its events.
public record PostmortemExport(Postmortem document, List<Appendix> appendices, PodNames names) {
    private static final Logger LOG = LoggerFactory.getLogger(PostmortemExport.class);

    /// `seals` may return nothing, and the export then names no hash.
    public record Source(AuditRecord runs, IncidentRecord incidents, Function<RunId, List<SealedEvent>> seals) {
        public static Source of(SqlAuditRecord audit) {
            return new Source(audit, audit.incidents(), audit::listSealedEvents);
        }

        IncidentSummary read(IncidentId id) {
            return IncidentHistory.read(id, incidents, runs).summary();
        }
    }

    public PostmortemExport {
        appendices = List.copyOf(appendices);
    }

    public static PostmortemExport ofIncident(IncidentId id, Source source) {
        var summary = source.read(id);
        var appendices = new ArrayList<>(List.of(describeMessages(summary)));
        summary.runs().forEach(run -> appendices.add(describeRun(run, source)));
        var names = summary.runs().stream()
                .map(run -> PodNames.of(run.run().plan()))
                .reduce(PodNames.NONE, PodNames::and);
        return new PostmortemExport(Postmortem.of(summary), appendices, names);
    }

    /// Tells the story of the run's incident, if it has one that can be read, with the evidence of this run only.
    public static PostmortemExport ofRun(List<RunEntry> entries, Source source) {
        var run = RunRecap.of(entries);
        var during = new ArrayList<IncidentSummary>();
        for (var id : source.incidents().openDuring(run.run().run())) {
            try {
                during.add(source.read(id));
            } catch (AuditRecord.StoreException e) {
                LOG.warn("{} is left out of the export: {}", id, e.getMessage());
            }
        }
        var appendices = new ArrayList<>(
                during.stream().map(PostmortemExport::describeMessages).toList());
        appendices.add(describeRun(run, source));
        var gravest = during.stream()
                .filter(one -> !one.incident().isAboutBackups())
                .max((one, other) -> Incident.BY_GRAVITY.compare(one.incident(), other.incident()));
        var document = gravest.map(Postmortem::of).orElseGet(() -> Postmortem.of(run));
        return new PostmortemExport(document, appendices, PodNames.of(run.run().plan()));
    }

    /// `mask` hides secrets.
    public List<String> toMarkdown(UnaryOperator<String> mask) {
        return PostmortemMarkdown.toLines(document, appendices, text -> names.shorten(mask.apply(text)));
    }

    public List<String> toHtml(UnaryOperator<String> mask) {
        return PostmortemPage.render(document, appendices, mask, names).lines().toList();
    }

    private static Appendix describeMessages(IncidentSummary summary) {
        var lines = new ArrayList<String>();
        for (var diagnosed : summary.incident().eventsOf(IncidentEvent.Diagnosed.class)) {
            lines.add(Timestamps.formatToSecond(diagnosed.at()));
            diagnosed.event().text().lines().forEach(line -> lines.add("  " + line));
        }
        var facts = new ArrayList<Appendix.Fact>();
        summary.facts().forEach((label, text) -> facts.add(new Appendix.Fact(label, text)));
        return new Appendix(
                "incident " + summary.shortId(),
                facts,
                List.of(new Appendix.Listing("Messages posted in the chat", lines)));
    }

    private static Appendix describeRun(RunRecap recap, Source source) {
        var run = recap.run();
        var plan = run.plan();
        var facts = new ArrayList<>(List.of(new Appendix.Fact("Run", run.run().value())));
        new RunSummary(run).facts().forEach((label, text) -> facts.add(new Appendix.Fact(label, text)));
        facts.addAll(List.of(
                new Appendix.Fact("State", run.stateLabel()),
                new Appendix.Fact("Plan", run.digest().hex()),
                new Appendix.Fact("Cluster", plan.ask().cluster() + ", id " + plan.clusterId()),
                new Appendix.Fact(
                        "Asked in",
                        run.place().room() + " at "
                                + Timestamps.formatToMilli(
                                        recap.entries().getFirst().at()))));
        var sealed = source.seals().apply(run.run());
        if (!sealed.isEmpty()) {
            facts.add(new Appendix.Fact(
                    "Record",
                    sealed.size() + " events at positions " + sealed.getFirst().position() + " to "
                            + sealed.getLast().position() + ", head "
                            + sealed.getLast().head()));
        }
        var phases = RunPhase.of(recap.entries(), plan).stream()
                .map(phase -> "%s %8s  %s".formatted(phase.formatStart(), phase.formatSeconds(), phase.what()));
        return new Appendix(
                "plan " + recap.shortId(),
                facts,
                List.of(
                        new Appendix.Listing("Phases (UTC)", phases.toList()),
                        new Appendix.Listing(
                                "The plan", PlanPlainText.of(plan).lines().toList()),
                        new Appendix.Listing(
                                "Every event, and the journal",
                                RunHistory.of(recap.entries()).eventLines())));
    }
}
