package dev.quorate.core.intake;

import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Episode;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.postmortem.Postmortem;
import dev.quorate.core.postmortem.PostmortemMarkdown;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Answers `postmortem`, from the audit record alone.
public record PostmortemHandler(RoomDirectory rooms, IncidentLookup incidents, Notifier notifier) {

    void answer(IncomingMessage incoming, ParsedCommand.BotQuestion question) {
        var word = question.word();
        var cluster = rooms.findCluster(incoming, question.cluster());
        if (cluster instanceof RoomDirectory.NotFound(var refusal)
                && (word.isEmpty() || question.cluster().isPresent())) {
            notifier.tellWithButtons(
                    incoming.place(), new Notice.Refused(refusal), rooms.buttonsPerCluster(incoming, "postmortem"));
        } else if (!word.isEmpty()) {
            var unknown = "I know no incident or plan `" + word + "` in this room. `history` lists recent ones.";
            incidents
                    .findEpisode(incoming, word)
                    .ifPresentOrElse(found -> post(incoming, found), () -> notifier.answerInRoom(incoming, unknown));
        } else if (cluster instanceof RoomDirectory.Found(var queue)) {
            var none = "My record has no incident and no repair of " + queue.name()
                    + ", so there is no post-mortem. Say `diagnose` to check the cluster.";
            incidents
                    .findLatestEpisode(incoming, queue.name())
                    .ifPresentOrElse(found -> post(incoming, found), () -> notifier.answerInRoom(incoming, none));
        }
    }

    /// Answers `brief` for an incident.
    void brief(IncomingMessage incoming, Episode episode, List<String> more) {
        var command = "postmortem " + episode.shortId();
        var lines = episode.recapLines();
        var rows = new ArrayList<>(List.of(Report.Row.headline(lines.getFirst())));
        Stream.concat(lines.stream().skip(1), more.stream())
                .map(Report.Row::text)
                .forEach(rows::add);
        rows.add(Report.Row.text("For a document with the timeline, say `" + command + "`."));
        notifier.tell(incoming.place(), new Notice.Reported(Report.of(rows).offering(List.of(command))));
    }

    private void post(IncomingMessage incoming, Episode episode) {
        var place = incoming.place();
        var document = Postmortem.of(episode);
        var file = PostmortemMarkdown.toAttachment(document);
        if (notifier.isLive(place)) {
            notifier.answerInRoom(incoming, file.text());
            return;
        }
        var report = Report.of(List.of(
                Report.Row.headline(TextEscaper.escapeLine("Post-mortem: " + document.title())),
                Report.Row.text(episode.recapLines().getFirst()),
                Report.Row.text("The document is attached. For HTML with the journals, run this on my machine:"),
                Report.Row.command("quorate record export " + episode.shortId() + " --format html")));
        notifier.tell(place, new Notice.Reported(report.attaching(file)));
        document.pictured()
                .forEach(run ->
                        notifier.tell(place, new Notice.QuorumShown(run.run().run())));
    }
}
