package dev.quorate.store.upgrade;

import static dev.quorate.store.upgrade.JsonUpgrade.add;
import static dev.quorate.store.upgrade.JsonUpgrade.edit;
import static dev.quorate.store.upgrade.JsonUpgrade.parse;
import static dev.quorate.store.upgrade.JsonUpgrade.rename;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.core.approval.Origin;
import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.IncidentTurn;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.SetAsideDataText;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.run.RunEvent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Every difference between the JSON of earlier releases and today's. Whoever changes a stored record adds a line.
public final class JsonUpgrades {
    private static final List<JsonUpgrade> ALL = List.of(
            // Requests and their plans
            edit(Request.class, JsonUpgrades::addDigest),
            add(Request.class, "origin", Origin.UNKNOWN),
            add(Rule.class, "terminalApproval", false),
            add(Rule.class, "fitsTeam", false),
            new JsonUpgrade(Remarks.class, JsonUpgrades::wrapRemarks),
            parse(Remark.class, StoredRemarkParser::parse),
            add(HostFocus.class, "walDirectory", ""),
            add(PodAction.StartInPod.class, "command", List.of()),
            // Events
            add(RunEvent.Proposed.class, "mirrors", List.of()),
            add(RunEvent.Voted.class, "planProof", Optional.empty()),
            add(RunEvent.Verified.class, "checks", Optional.empty()),
            add(RunEvent.Checks.class, "loss", Optional.empty()),
            edit(RunEvent.Acted.class, JsonUpgrades::rewordDataExtent),
            edit(RunEvent.Closed.class, JsonUpgrades::splitSummary),
            add(RunEvent.StopAsked.class, "account", ""),
            add(RunEvent.Resumed.class, "account", ""),
            add(RunEvent.RetryAsked.class, "account", ""),
            add(RunEvent.AbortAsked.class, "account", ""),
            add(IncidentEvent.Assessed.class, "since", Optional.empty()),
            // Findings and refusals
            edit(Code.class, code -> code.remove(List.of("symptom", "cause", "cure"))),
            add(Finding.class, "keepStopped", List.of()),
            rename(Cure.Command.class, "command", "request"),
            add(Cure.Command.class, "turn", Cure.Turn.NEXT),
            add(Cure.ByHand.class, "podEffect", Optional.empty()),
            parse(BotCommand.class, BotCommand::parse),
            add(Refusal.class, "code", RefusalCode.UNSPECIFIED),
            rename(Refusal.class, "instead", "remedy"),
            parse(Remedy.class, Remedy::byHand),
            add(Remedy.class, "keepStopped", List.of()),
            // Waiting messages
            add(Card.class, "now", Card.Now.UNKNOWN),
            add(Card.Now.class, "loss", ""),
            add(Notice.PlanPreviewed.class, "script", ""),
            add(Notice.Refused.class, "findings", List.of()),
            add(Notice.VoteCast.class, "code", RefusalCode.UNSPECIFIED),
            add(Notice.RunChanged.class, "halt", Optional.empty()),
            add(Notice.Incident.class, "turn", Optional.empty()),
            add(Notice.Broken.class, "run", ""));

    /// Reads the JSON of every release, and writes today's.
    public static final ObjectMapper MAPPER = StoredJson.MAPPER.copy().registerModule(JsonUpgrade.toModule(ALL));

    private JsonUpgrades() {}

    /// Completes a waiting notice with what only its row tells. Today's `body` states a turn, also an empty one.
    public static Notice completeNotice(Notice notice, String body, long number, Instant at) {
        return notice instanceof Notice.Incident incident
                        && incident.turn().isEmpty()
                        && !body.contains("\"turn\":null")
                ? addTurn(incident, number, at)
                : notice;
    }

    /// Up to 0.7.0, a notice of the watch replaced the text of its message. It becomes a turn in that thread.
    private static Notice addTurn(Notice.Incident old, long number, Instant at) {
        var kind = switch (old.stage()) {
            case BEGUN -> IncidentTurn.Kind.ALARM;
            case CHANGED -> IncidentTurn.Kind.DETAIL;
            case REPLACED -> IncidentTurn.Kind.STATE;
            case OVER -> IncidentTurn.Kind.NEWS;
        };
        var headline = old.report().rows().getFirst().text();
        var turn = new IncidentTurn(old.id(), String.valueOf(number), kind, at, headline, headline);
        return new Notice.Incident(old.id(), old.cluster(), old.stage(), old.report(), old.calls(), Optional.of(turn));
    }

    /// The final message finds this note by its first words.
    private static void rewordDataExtent(ObjectNode acted) {
        if (acted.get("notes") instanceof ArrayNode notes) {
            for (var at = 0; at < notes.size(); at++) {
                if (notes.get(at).isTextual()) {
                    notes.set(
                            at, notes.get(at).asText().replaceFirst("^it goes up to ", SetAsideDataText.EXTENT_PREFIX));
                }
            }
        }
    }

    /// Up to 0.2.0 a summary was one line. What was left to do followed the step times, and now has its own line.
    private static void splitSummary(ObjectNode closed) {
        if (closed.get("summary") instanceof TextNode summary) {
            closed.put("summary", summary.asText().replaceFirst("( Approval to here: [^)]*\\)\\.) ", "$1\n"));
        }
    }

    private static void addDigest(ObjectNode request) {
        if (!request.has("digest")) {
            request.put("digest", PlanTextDigest.of(request.path("plan")).hex());
        }
    }

    private static JsonNode wrapRemarks(JsonNode remarks) {
        return remarks.isArray() ? StoredJson.MAPPER.createObjectNode().set("all", remarks) : remarks;
    }
}
