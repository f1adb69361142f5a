package dev.quorate.chat.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.finding.Report;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.notice.MemberNames;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Renders a notice as the JSON objects of `--json`: first the common fields in a fixed order, then those of its kind.
/// A notice is one object, except that each line of a host's journal is its own object.
public record NoticeJson(Instant at, Place place, Optional<WebPageAddress> page) {
    /// Digests are shortened to their first characters, as people type them.
    private static final int SHORT_DIGEST_LENGTH = 8;

    /// `first`: the card of this run, or a finding of this incident, was not shown in this room before.
    public List<ObjectNode> render(Notice notice, boolean first) {
        return switch (notice) {
            case Notice.CardShown(var card) -> List.of(new CardJson(card, this).toJson(first));
            case Notice.PlanPreviewed preview ->
                List.of(new CardJson(preview.card(), this).toPreviewJson(preview.text()));
            case Notice.HostLines lines -> journalJson(lines);
            case Notice.HostSpill spill -> journalJson(spill.toHostLines());
            case Notice.Refused refused -> List.of(refusalJson(refused));
            case Notice.VoteCast vote -> List.of(voteJson(vote));
            case Notice.RunChanged(var run, var plan, var state, var text, var halt) ->
                List.of(commonFields("run", plan, run.value(), 0, state.label(), text)
                        .with("code", halt.map(HaltCode::id).orElse(""))
                        .node());
            case Notice.StepChanged step -> List.of(stepJson(step));
            case Notice.HealthSeen health -> List.of(healthJson(health));
            case Notice.Reported(var run, var report, _) ->
                List.of(FindingsJson.add(reportJson(run, report), report));
            case Notice.Incident incident -> List.of(incidentJson(incident, first));
            case Notice.Answered(var text, _) ->
                List.of(textFields("answer", text).node());
            case Notice.QuorumShown _, Notice.PlanAttached _ -> render(new Notice.Answered(notice.text()), first);
            case Notice.Offered(var text, _) -> render(new Notice.Answered(text), first);
            case Notice.Abridged(var whole, var brief) ->
                render(whole, first).stream()
                        .map(line -> line.put(ConsoleProtocol.BRIEF_FIELD, brief))
                        .toList();
            case Notice.Timed(var answer, _) -> render(answer, first);
            case Notice.AlreadyAsked(var card) -> List.of(new CardJson(card, this).toPlanJson(_ -> notice.text()));
            case Notice.Broken(var run, var text) ->
                List.of(commonFields("error", "", run, 0, "", text).node());
        };
    }

    /// Also puts the members' names into the text for people. The fields of `--json` stay as they are.
    List<ObjectNode> render(Notice notice, boolean first, MemberNames names) {
        var lines = render(notice, first);
        var named = names.addTo(notice);
        if (!named.equals(notice)) {
            var shown = render(named, first).getFirst();
            var field = shown.has(ConsoleProtocol.BRIEF_FIELD) ? ConsoleProtocol.BRIEF_FIELD : "text";
            lines.getFirst().set(ConsoleProtocol.BRIEF_FIELD, shown.get(field));
        }
        return lines;
    }

    ObjectNode errorJson(String text) {
        return textFields("error", text).node();
    }

    /// Returns the common fields of a line that belongs to no run.
    JsonBuilder textFields(String kind, String text) {
        return commonFields(kind, "", "", 0, "", text);
    }

    private ObjectNode refusalJson(Notice.Refused refused) {
        var refusal = refused.refusal();
        var instead = refusal.remedy().textWithBlocks();
        var fields = textFields("refusal", (refusal.what() + " " + refusal.why() + " " + instead).strip())
                .with("code", idOf(refusal.code()))
                .with("what", refusal.isHint() ? "I did nothing." : refusal.what())
                .with("why", refusal.why())
                .with("instead", instead);
        var node = refusal.isHint() ? fields.with("hint", true).node() : fields.node();
        return FindingsJson.add(node, refused.findings());
    }

    /// A terminal cannot edit, so a change is its first line only, unless it has a new finding.
    private ObjectNode incidentJson(Notice.Incident incident, boolean hasNewFinding) {
        var report = incident.report();
        var begins = incident.stage() == Notice.Incident.Stage.BEGUN;
        var calling =
                begins && !incident.calls().isEmpty() ? "\nCalling " + String.join(", ", incident.calls()) + "." : "";
        var link = page.filter(_ -> begins)
                .map(address -> "\nIts page: " + address.linkTo(incident).url())
                .orElse("");
        var stage = incident.stage().name().toLowerCase(Locale.ROOT);
        var line = commonFields("incident", "", "", 0, stage, report.text() + calling + link)
                .with("incident", incident.id())
                .with("cluster", incident.cluster())
                .node();
        switch (incident.stage()) {
            case BEGUN, OVER -> {}
            case CHANGED -> {
                if (!hasNewFinding) {
                    line.put(
                            ConsoleProtocol.BRIEF_FIELD,
                            report.rows().getFirst().text());
                }
            }
            case REPLACED -> line.put(ConsoleProtocol.BRIEF_FIELD, "");
        }
        return FindingsJson.add(line, report);
    }

    private ObjectNode voteJson(Notice.VoteCast vote) {
        return runFields("vote", vote.plan(), vote.run(), 0, vote.counted() ? "counted" : "not-counted", vote.text())
                .with("person", vote.person())
                .with("counted", vote.counted())
                .with("code", idOf(vote.code()))
                .node();
    }

    /// An empty text is written as null.
    private static String idOf(RefusalCode code) {
        return code == RefusalCode.UNSPECIFIED ? "" : code.id();
    }

    private ObjectNode stepJson(Notice.StepChanged step) {
        var mark = step.mark();
        return runFields(
                        "step",
                        step.plan(),
                        step.run(),
                        mark.step(),
                        step.state().label(),
                        step.text())
                .with("way", mark.way().name().toLowerCase(Locale.ROOT))
                .node();
    }

    private List<ObjectNode> journalJson(Notice.HostLines output) {
        var step = output.mark().step();
        return output.lines().stream()
                .map(line -> runFields("journal", output.plan(), output.run(), step, "", line)
                        .with("host", output.host().value())
                        .with("unit", output.unit())
                        .node())
                .toList();
    }

    private ObjectNode reportJson(String run, Report report) {
        return report.verdict() == Report.Verdict.NONE
                ? commonFields("answer", "", run, 0, "", report.text()).node()
                : healthJson(new Notice.HealthSeen(run, report.verdict() == Report.Verdict.HEALTHY, report.text()));
    }

    private ObjectNode healthJson(Notice.HealthSeen health) {
        return commonFields("health", "", health.run(), 0, health.healthy() ? "healthy" : "unhealthy", health.text())
                .with("healthy", health.healthy())
                .node();
    }

    private JsonBuilder runFields(String kind, String plan, RunId run, int step, String state, String text) {
        return commonFields(kind, plan, run.value(), step, state, text);
    }

    /// Returns the common fields. A field that a kind does not use is null, so all lines have the same shape.
    JsonBuilder commonFields(String kind, String plan, String run, int step, String state, String text) {
        return new JsonBuilder(ConsoleProtocol.newObject())
                .with("at", at.toString())
                .with("kind", kind)
                .with("room", place.room())
                .with("thread", place.thread())
                .with("plan", plan.substring(0, Math.min(SHORT_DIGEST_LENGTH, plan.length())))
                .with("run", run)
                .withStep(step)
                .with("state", state)
                .with("text", text);
    }
}
