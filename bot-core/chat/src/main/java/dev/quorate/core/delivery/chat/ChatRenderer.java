package dev.quorate.core.delivery.chat;

import dev.quorate.core.layout.HostJournal;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.layout.TextAttachment;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Renders notices for one chat. Pure. All output is within the chat's limits, and all text from people or hosts is
/// escaped.
public interface ChatRenderer<M> {
    M renderCard(Card card);

    /// Checks whether the card shows every step and every note of the plan.
    boolean showsWholePlan(Card card);

    /// A notice as a message of its own, and a file where that cannot hold everything.
    RenderedNotice<M> renderNotice(Notice notice);

    /// Renders a notice for a run's thread, with its time and the people to mention.
    RenderedNotice<M> renderNotice(Notice notice, Instant at, List<String> mentions);

    /// Renders the answer to a repeated request for a plan, with a link to the card at `url`.
    RenderedNotice<M> renderCardLink(Notice.AlreadyAsked asked, String url);

    /// Combines two messages, each keeping its own lines; empty if the result would be too long.
    Optional<M> tryJoin(M first, M next);

    /// Puts a line of our own above a message. Every message has room for 50 characters without markup.
    M addLabel(String label, M message);

    /// A host's journal while the step runs; `about` names where it is from.
    M renderLiveLog(Notice.HostLines about, List<String> last, long total);

    /// Renders the excerpt that stays in the thread. `some` holds the first and last of `total` lines, or all.
    M renderExcerpt(Notice.HostLines about, List<String> some, long total);

    /// Renders a run's late journals, in order: a file with all of them, and a message with its head and tail.
    RenderedNotice<M> renderLateLogs(List<HostJournal> journals);

    /// Describes the file with the whole journal: its name, its title, and as its text the footer below the lines.
    ///
    /// - `sha256`: of everything above the footer
    TextAttachment describeLogFile(Notice.HostLines about, long lines, String sha256);

    /// Mentions these users, who may approve.
    M renderMention(Card card, List<String> users);

    M renderReminder(Card card, List<String> users);

    /// A sentence of our own.
    M renderText(String text);

    /// A sentence of our own, and a link of our own.
    M renderText(String text, MessageLayout.Link link);

    /// The same for a sentence with times in it, which a chat may show in the reader's own zone.
    M renderText(Line line);

    /// Renders the lines, columns and mentions in the chat's simplest kind of message, which has no blocks or
    /// components. Returns empty if they do not fit.
    Optional<M> tryRenderPlain(MessageLayout layout);

    /// Like `tryRenderPlain`, for one line. It is cut until it fits.
    default M renderPlain(Line line, List<String> mentions) {
        return tryRenderPlain(MessageLayout.of(List.of(line)).withMentions(mentions))
                .orElseGet(() -> renderPlain(line.truncate(line.length() / 2), mentions));
    }

    default M renderPlain(String text) {
        return renderPlain(Line.fromProse(text), List.of());
    }
}
