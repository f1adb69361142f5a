package dev.quorate.core.delivery;

import dev.quorate.core.delivery.ChatClient.Upload;
import dev.quorate.core.delivery.Dialect.Asked;
import dev.quorate.core.delivery.Sender.Stands;
import dev.quorate.core.layout.Document;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Outbox.Letter;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Letters that are messages of their own, in the order in which they were written. Where they come faster
/// than the chat takes messages, several go in one: a run of two seconds is not told for a minute.
final class Lines<M> {
    private static final Logger LOG = LoggerFactory.getLogger(Lines.class);

    /// What to remember with the letters, beyond what the lines themselves need.
    interface AlsoRemember {
        Map<String, String> with(Letter letter);
    }

    private final Sender<M> sender;
    private final Threads threads;
    private final Rendering<M> rendering;
    private final BacklogReport<M> late;
    private final String chat;
    private final AlsoRemember also;

    /// The first message stands, and its file does not yet.
    private Optional<Stands> standing = Optional.empty();

    /// Why the first message is not taken as it is.
    private Optional<Result.Refused<?>> refused = Optional.empty();

    /// It was refused together with others, of which any may be the reason.
    private boolean goesAlone;

    Lines(Sender<M> sender, Threads threads, DeliveryContext<M> context, BacklogReport<M> late, AlsoRemember also) {
        this.sender = sender;
        this.threads = threads;
        rendering = context.rendering();
        chat = context.dialect().name();
        this.late = late;
        this.also = also;
    }

    /// The first of these letters and those that go with it; they leave `waiting` when the chat has them.
    Instant turn(List<Letter> first, Settled settled) {
        var letter = first.getFirst();
        var asker = threads.asked(letter.outgoing().place())
                .filter(_ -> notice(letter).audience() == Notice.Audience.ASKER);
        return asker.isPresent() ? whispered(letter, asker.get(), settled) : said(letter, first, settled);
    }

    /// Tells who keeps the letters that these are delivered.
    interface Settled {
        void letters(List<Letter> letters);
    }

    private Instant whispered(Letter letter, Asked asked, Settled settled) {
        var message = refused.map(why -> plain(letter, why))
                .orElseGet(() -> rendered(letter).message());
        return switch (sender.ephemeral(asked.user(), asked.cardIn(), message, letter.at())) {
            case Go.Got<Boolean> _ -> done(List.of(letter), Optional.empty(), settled);
            case Go.NotYet<Boolean>(var until) -> until;
            case Go.Never<Boolean>(var no)
            when no.reach() == Result.Reach.UNCLEAR && refused.isEmpty() -> {
                refused = Optional.of(no);
                yield sender.now();
            }
            case Go.Never<Boolean>(var no) -> {
                LOG.error(
                        "letter {} is set aside, nobody was told it: {}. {}",
                        letter.number(),
                        no.error(),
                        no.whatToDo());
                yield done(List.of(letter), Optional.empty(), settled);
            }
        };
    }

    private Instant said(Letter letter, List<Letter> first, Settled settled) {
        var thread = threads.thread(letter.outgoing().place(), notice(letter));
        var rendered = rendered(letter);
        if (standing.isEmpty()) {
            var until = refused.isPresent()
                    ? plainly(letter, thread)
                    : posted(
                            letter,
                            first,
                            rendered.message(),
                            thread,
                            rendered.file().isEmpty());
            if (until.isPresent()) {
                return until.get();
            }
        }
        if (rendered.file().isPresent() && refused.isEmpty()) {
            var until = attached(letter, rendered.file().get(), thread);
            if (until.isPresent()) {
                return until.get();
            }
        }
        var carried = standing.map(stands -> stands.key().with()).orElse(List.of());
        return done(
                first.stream()
                        .filter(one -> one.number() == letter.number() || carried.contains(one.number()))
                        .toList(),
                thread,
                settled);
    }

    /// Empty when it stands.
    private Optional<Instant> posted(
            Letter letter, List<Letter> first, M message, Optional<String> thread, boolean mayShare) {
        var together = mayShare && !goesAlone && late.isBehind(letter.at())
                ? Together.of(first, one -> shared(one, thread), rendering::joined, message)
                : Together.alone(letter, message);
        return switch (sender.post(thread, false, together::message, together.key(), letter.at())) {
            case Go.Got<Stands>(var stands) -> {
                standing = Optional.of(stands);
                yield Optional.empty();
            }
            case Go.NotYet<Stands>(var until) -> Optional.of(until);
            case Go.Never<Stands> _
            when !together.key().with().isEmpty() -> {
                goesAlone = true;
                yield Optional.of(sender.now());
            }
            case Go.Never<Stands>(var no) -> {
                LOG.error("{} refused letter {}: {}. {}", chat, letter.number(), no.error(), no.whatToDo());
                refused = Optional.of(no);
                yield Optional.of(sender.now());
            }
        };
    }

    /// The message of a letter that may share one with others in that thread.
    private Optional<M> shared(Letter letter, Optional<String> thread) {
        var notice = notice(letter);
        if (notice.audience() == Notice.Audience.ASKER
                || !threads.thread(letter.outgoing().place(), notice).equals(thread)) {
            return Optional.empty();
        }
        var rendered = rendered(letter);
        return rendered.file().isEmpty() ? Optional.of(rendered.message()) : Optional.empty();
    }

    /// Empty when there is nothing left to wait for.
    private Optional<Instant> attached(Letter letter, Document file, Optional<String> thread) {
        var root = thread.or(() -> standing.map(Stands::id));
        var upload = new Upload(
                sender.channel(), root, file.fileName(), file.title() + " (" + letter.number() + ")", "", "");
        return switch (sender.upload(upload, Body.of(file.text()), Key.of(letter.number(), "file"), letter.at())) {
            case Go.Got<String> _ -> Optional.empty();
            case Go.NotYet<String>(var until) -> Optional.of(until);
            case Go.Never<String>(var no) -> {
                LOG.error("{} refused file {} of letter {}: {}", chat, file.fileName(), letter.number(), no.error());
                yield Optional.empty();
            }
        };
    }

    /// What the chat will not take as it is goes as a plain sentence; where not even that goes, it is given up, so
    /// that it holds up nobody. Empty when that is settled.
    private Optional<Instant> plainly(Letter letter, Optional<String> thread) {
        var why = refused.orElseThrow();
        var isThreadGone = why.reach() == Result.Reach.THREAD;
        var plain = plain(letter, why);
        var key = Key.of(letter.number(), "plain");
        return switch (sender.post(isThreadGone ? Optional.empty() : thread, false, () -> plain, key, letter.at())) {
            case Go.Got<Stands> _ -> Optional.empty();
            case Go.NotYet<Stands>(var until) -> Optional.of(until);
            case Go.Never<Stands>(var no) -> {
                var until = sender.mayPass(no, letter.at());
                if (until.isPresent()) {
                    refused = Optional.empty();
                } else {
                    LOG.error(
                            "letter {} is set aside, {}; it said: {}",
                            letter.number(),
                            no.error(),
                            notice(letter).text());
                }
                yield until;
            }
        };
    }

    /// Where it is not clear what the chat has against it, it may be any word of it.
    private M plain(Letter letter, Result.Refused<?> why) {
        var notice = notice(letter);
        var words = why.reach() == Result.Reach.UNCLEAR ? FallbackText.gist(notice) : FallbackText.first(notice.text());
        return rendering.words(
                words + " (" + chat + " refused the whole of it, " + why.error() + "; it is in the record.)");
    }

    private Instant done(List<Letter> letters, Optional<String> thread, Settled settled) {
        var memos = new HashMap<String, String>();
        letters.forEach(letter -> {
            memos.putAll(also.with(letter));
            memos.putAll(late.count(letter.at(), letter.number(), 1, thread));
        });
        var numbers = letters.stream().map(Letter::number).toList();
        threads.delivered(numbers, memos);
        standing = Optional.empty();
        refused = Optional.empty();
        goesAlone = false;
        settled.letters(letters);
        return sender.now();
    }

    private Rendered<M> rendered(Letter letter) {
        try {
            return rendering.line(notice(letter));
        } catch (RuntimeException e) {
            LOG.error("letter {} cannot be laid out", letter.number(), e);
            return new Rendered<>(
                    rendering.words(FallbackText.first(notice(letter).text())), Optional.empty());
        }
    }

    private static Notice notice(Letter letter) {
        return letter.outgoing().notice();
    }
}
