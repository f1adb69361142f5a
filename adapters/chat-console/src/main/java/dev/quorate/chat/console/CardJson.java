package dev.quorate.chat.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.layout.CardButtons;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.PlanPhase;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.MemberNames;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.Forecast;
import dev.quorate.core.plan.Step;
import dev.quorate.core.run.RunState;
import dev.quorate.core.shell.Commands;
import dev.quorate.core.text.Utc;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/// A card as JSON. A room first gets the whole card as `plan`, and after that only the changes as `card`.
record CardJson(Card card, Digest digest, NoticeJson line) {
    CardJson(Card card, NoticeJson line) {
        this(card, card.digest(), line);
    }

    ObjectNode toJson(boolean isFirst) {
        return isFirst ? toPlanJson() : toUpdateJson();
    }

    ObjectNode toPlanJson() {
        return toPlanJson(this::cardText);
    }

    ObjectNode toPlanJson(Function<CardView, String> toText) {
        var fields = commonFields("plan", toText.apply(CardView.unabridged(card)));
        return addMemberNames(addRequestFields(addPlanFields(fields)).node(), toText);
    }

    /// Puts the members' names into the text for people.
    private ObjectNode addMemberNames(ObjectNode json, Function<CardView, String> toText) {
        var names = MemberNames.of(card.plan());
        return names.equals(MemberNames.NONE)
                ? json
                : json.put(ConsoleProtocol.BRIEF_FIELD, toText.apply(CardView.unabridged(card, names)));
    }

    /// Returns only the plan. A preview has no run and needs no approval, so the request's fields are null.
    ObjectNode toPreviewJson(String text) {
        Function<CardView, String> toText = view -> view.asPreview().toPlainText() + "\n\n" + text;
        var preview = toText.apply(CardView.unabridged(card));
        var fields = addPlanFields(line.commonFields("plan", digest.hex(), "", 0, "", preview));
        return addMemberNames(fields.with("expires", "").with("needs", "").node(), toText);
    }

    /// The card ends with what to type, because a terminal has no buttons.
    private String cardText(CardView view) {
        var plan = card.request().plan();
        var brief = digest.brief();
        var choices = card.state() == RunState.WAITING
                ? "Say: " + ApprovalDecision.approveCommand(card.request(), card.votes()) + " | deny " + brief
                        + " because ... | withdraw " + brief
                : CardButtons.asTypedCommands(card).toPlainText();
        var made = "plan " + brief + " was made from the cluster as it was at " + Utc.clock(plan.observedAt()) + ".\n";
        var link =
                line.page().map(page -> "Its page: " + page.linkTo(card.run()).url() + "\n");
        return (view.toPlainText() + "\n\n" + made + link.orElse("") + choices).stripTrailing();
    }

    private JsonBuilder addPlanFields(JsonBuilder jsonBuilder) {
        var plan = card.request().plan();
        return jsonBuilder
                .with("digest", digest.hex())
                .with("cluster", plan.ask().cluster().value())
                .with("title", plan.title())
                .with("risk", plan.risk().word())
                .with("observed", plan.observedAt().toString())
                .with("asker", plan.ask().asker())
                .with("reason", plan.ask().reason().orElse(""))
                .withTexts(
                        "remarks",
                        plan.remarkTexts().stream().map(this::shorten).toList())
                .with("window", shorten(plan.forecast().window().orElse("")))
                .withObjects("steps", stepsJson());
    }

    private JsonBuilder addRequestFields(JsonBuilder jsonBuilder) {
        return jsonBuilder
                .with("expires", card.request().expires().toString())
                .with("needs", card.request().describeNeededVotes())
                .withObjects("votes", votesJson())
                .with("missing", card.request().countMissingVotes(card.votes()));
    }

    ObjectNode toUpdateJson() {
        return commonFields("card", describeState())
                .with("verified", card.verified())
                .with("updated", card.updated().toString())
                .withObjects("votes", votesJson())
                .with("missing", card.request().countMissingVotes(card.votes()))
                .node();
    }

    private JsonBuilder commonFields(String kind, String text) {
        var plan = card.request().plan();
        var step = Math.clamp(card.mark().step(), 0, plan.steps().size());
        var begun = card.state().isUnderWay() ? step : 0;
        return line.commonFields(
                kind, digest.hex(), card.run().value(), begun, card.state().label(), text);
    }

    private String describeState() {
        return "plan " + digest.brief() + " is " + card.stateLabel()
                + (card.last().isEmpty() ? "" : ": " + card.last());
    }

    private List<ObjectNode> stepsJson() {
        var plan = card.request().plan();
        var forecast = plan.forecast();
        return PlanPhase.of(plan).stream()
                .flatMap(phase -> IntStream.rangeClosed(phase.first(), phase.last())
                        .mapToObj(number -> stepJson(plan.step(number), forecast.row(number))
                                .put("phase", shorten(phase.title()))))
                .toList();
    }

    private ObjectNode stepJson(Step step, Forecast.Row row) {
        return new JsonBuilder(ConsoleProtocol.newObject())
                .with("number", row.step())
                .with("title", step.title())
                .with("risk", step.risk().word())
                .with("target", step.target())
                .with("quorum", quorumJson(row))
                .with("undo", shorten(step.undo().words()))
                .with("pointOfNoReturn", step.pointOfNoReturn())
                .withTexts("commands", Commands.of(card.request().plan(), step, card.via()))
                .node();
    }

    private String shorten(String text) {
        return PodNames.of(card.plan()).shorten(text);
    }

    private static ObjectNode quorumJson(Forecast.Row row) {
        return new JsonBuilder(ConsoleProtocol.newObject())
                .with("before", row.before().toString())
                .with("during", row.during().toString())
                .with("after", row.after().toString())
                .node();
    }

    private List<ObjectNode> votesJson() {
        return card.votes().stream().map(CardJson::voteJson).toList();
    }

    private static ObjectNode voteJson(Vote vote) {
        var reason = switch (vote) {
            case Vote.Yes yes -> yes.reason().orElse("");
            case Vote.No no -> no.reason();
        };
        return new JsonBuilder(ConsoleProtocol.newObject())
                .with("person", vote.person())
                .with("yes", vote instanceof Vote.Yes)
                .with("at", vote.at().toString())
                .with("reason", reason)
                .node();
    }
}
