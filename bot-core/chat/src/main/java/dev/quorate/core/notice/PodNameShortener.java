package dev.quorate.core.notice;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.List;

/// Applies [PodNames] to the bot's own words in a message. Subjects, quoted lines and lines for a shell stay.
public record PodNameShortener(PodNames names) {

    /// A card is left alone, because it takes the names from its plan.
    public Notice shorten(Notice notice) {
        if (names.examples().isEmpty()) {
            return notice;
        }
        return switch (notice) {
            case Notice.CardShown _, Notice.PlanPreviewed _, Notice.AlreadyAsked _, Notice.QuorumShown _ -> notice;
            case Notice.PlanAttached _, Notice.HostLines _, Notice.HostSpill _ -> notice;
            case Notice.Refused(var refusal, var audience, var findings) ->
                new Notice.Refused(shorten(refusal), audience, shorten(findings));
            case Notice.VoteCast(var run, var plan, var person, var counted, var text, var audience, var code) ->
                new Notice.VoteCast(run, plan, person, counted, names.shorten(text), audience, code);
            case Notice.RunChanged(var run, var plan, var state, var text, var halt) ->
                new Notice.RunChanged(run, plan, state, names.shorten(text), halt);
            case Notice.StepChanged(var run, var plan, var mark, var state, var text) ->
                new Notice.StepChanged(run, plan, mark, state, names.shorten(text));
            case Notice.HealthSeen(var run, var healthy, var text) ->
                new Notice.HealthSeen(run, healthy, names.shorten(text));
            case Notice.Reported(var run, var report, var audience) ->
                new Notice.Reported(run, shorten(report), audience);
            case Notice.Incident incident -> incident.withReport(shorten(incident.report()));
            case Notice.Answered(var text, var audience) -> new Notice.Answered(names.shorten(text), audience);
            case Notice.Offered(var text, var commands) ->
                new Notice.Offered(names.shorten(text), shortenCommands(commands));
            case Notice.Timed(var answer, var times) -> new Notice.Timed(shorten(answer), times);
            case Notice.Abridged(var whole, var brief) -> new Notice.Abridged(shorten(whole), names.shorten(brief));
            case Notice.Broken(var run, var text) -> new Notice.Broken(run, names.shorten(text));
        };
    }

    /// Also shortens the host that log lines come from. That is for a chat in which no program reads it.
    public Notice shortenWithSource(Notice notice) {
        if (notice instanceof Notice.HostSpill(var last, var slice)) {
            return new Notice.HostSpill(shortenSource(last), slice);
        }
        return notice instanceof Notice.HostLines output ? shortenSource(output) : shorten(notice);
    }

    private Notice.HostLines shortenSource(Notice.HostLines output) {
        var pod = new Address(names.shorten(output.host().value()));
        return new Notice.HostLines(output.run(), output.plan(), output.mark(), pod, output.unit(), output.lines());
    }

    public Report shorten(Report report) {
        var saved = report.rows().stream()
                .filter(row -> row.style() == Report.Style.COLUMNS)
                .mapToInt(row -> row.text().length() - names.shorten(row.text()).length())
                .filter(count -> count > 0)
                .min()
                .orElse(0);
        return new Report(
                report.verdict(),
                report.rows().stream().map(row -> shorten(row, saved)).toList(),
                shorten(report.findings()),
                shortenCommands(report.buttons()),
                report.file().map(file -> new Report.Attachment(file.name(), names.shorten(file.title()), file.text())),
                report.moreFollows());
    }

    /// A row of a table that names no pod gives up as much padding as its neighbors have `saved`.
    private Report.Row shorten(Report.Row row, int saved) {
        var text = row.text();
        return new Report.Row(
                row.style(),
                switch (row.style()) {
                    case HEADLINE, TEXT -> names.shorten(text);
                    case QUOTE -> text;
                    case COMMAND -> names.shortenCommand(text);
                    case COLUMNS ->
                        names.shorten(text).equals(text)
                                ? text.replaceFirst(" {" + saved + "}(?=  )", "")
                                : names.shorten(text);
                });
    }

    public List<Finding> shorten(List<Finding> findings) {
        return findings.stream()
                .map(finding -> finding.withSummary(names.shorten(finding.summary()))
                        .withEvidence(
                                finding.evidence().stream().map(this::shorten).toList())
                        .withMeaning(names.shorten(finding.meaning()))
                        .withCures(shortenCures(finding.cures())))
                .toList();
    }

    private Clue shorten(Clue clue) {
        return clue.quoted() ? clue : Clue.read(clue.at(), names.shorten(clue.text()));
    }

    private Refusal shorten(Refusal refusal) {
        var remedy = refusal.remedy();
        return new Refusal(
                refusal.code(),
                names.shorten(refusal.what()),
                names.shorten(refusal.why()),
                remedy.withCaution(names.shorten(remedy.caution())).withCures(shortenCures(remedy.cures())));
    }

    private List<Cure> shortenCures(List<Cure> cures) {
        return cures.stream().map(this::shorten).toList();
    }

    private Cure shorten(Cure cure) {
        var words = names.shorten(cure.words());
        return switch (cure) {
            case Cure.Command(_, BotCommand(var verb, var object, var clause), var turn) ->
                new Cure.Command(words, new BotCommand(verb, names.shorten(object), names.shorten(clause)), turn);
            case Cure.ByHand(_, var lines, var effect) -> new Cure.ByHand(words, lines, effect);
            case Cure.Choice(_, var yes, var no) -> new Cure.Choice(words, shortenCures(yes), shortenCures(no));
        };
    }

    private List<String> shortenCommands(List<String> commands) {
        return commands.stream().map(names::shorten).toList();
    }
}
