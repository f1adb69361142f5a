package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.finding.Report;
import dev.quorate.core.layout.CardFooter;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The only ways in which a posted message may change, in any chat.
///
/// The channel is the incident's log, so an edit takes no fact away. It may put the present state on top, mark advice
/// as
/// outdated, and remove buttons. Only live progress is replaced. Each case therefore carries all that its message has
/// shown, and no sender can edit a message into a text of its own.

public sealed interface Edit<M> {

    /// Returns the whole new message. Returns empty if it would lose a fact, so that the message must stay as it is.
    Optional<M> render(ChatRenderer<M> renderer);

    /// Shows a card in a later state. [CardView] keeps in every state what it has shown for approval.
    record CardState<M>(Card card) implements Edit<M> {
        private static final Logger LOG = LoggerFactory.getLogger(Edit.class);

        @Override
        public Optional<M> render(ChatRenderer<M> renderer) {
            try {
                return Optional.of(renderer.renderCard(card));
            } catch (RuntimeException e) {
                LOG.error("the card of {} cannot be laid out", card.run(), e);
                return Optional.empty();
            }
        }
    }

    /// Shows the text of a card without its blocks and buttons, in a chat that refuses those.
    record PlainCardState<M>(Card card) implements Edit<M> {
        @Override
        public Optional<M> render(ChatRenderer<M> renderer) {
            var view = CardView.of(card, new CardView.SizeLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, Line::length));
            var lines = new ArrayList<>(List.of(Line.bold(view.title())));
            lines.addAll(view.summaryLines());
            lines.addAll(view.detailLines());
            lines.add(Line.of(CardFooter.of(card, false)));
            return renderer.tryRenderPlain(MessageLayout.of(lines));
        }
    }

    /// Puts rows on top of a message of the watch. If they would push one of its own rows out, it gets only `label`,
    /// for which every message has room.
    ///
    /// - `posted`: the message as it was posted, with the buttons that it keeps
    record StateOnTop<M>(List<Report.Row> state, String label, Notice.Incident posted) implements Edit<M> {
        @Override
        public Optional<M> render(ChatRenderer<M> renderer) {
            var report = posted.report();
            var rows = Stream.concat(state.stream(), report.rows().stream()).toList();
            var whole = renderer.renderNotice(posted.withReport(report.withRows(rows)));
            return whole.file().isEmpty()
                    ? Optional.of(whole.message())
                    : new Label<>(label, renderer.renderNotice(posted).message()).render(renderer);
        }
    }

    /// Puts a line of at most 50 characters on top of the message as it was posted.
    record Label<M>(String label, M posted) implements Edit<M> {
        @Override
        public Optional<M> render(ChatRenderer<M> renderer) {
            return Optional.of(renderer.addLabel(label, posted));
        }
    }

    /// Replaces the latest lines of a journal, until its step has ended.
    record LiveJournal<M>(M lines) implements Edit<M> {
        @Override
        public Optional<M> render(ChatRenderer<M> renderer) {
            return Optional.of(lines);
        }
    }
}
