package dev.quorate.core.intake;

import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.chat.SignInLinks;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.runner.ApproverVerifier;
import java.util.Optional;

/// Answers `page`. Speaking in a room proves that it is the person's room, so the link opens that room's clusters.
public final class PageLinkHandler {

    private final RoomDirectory rooms;
    private final People people;
    private final ApproverVerifier verifier;
    private final Notifier notifier;
    private volatile Optional<SignInLinks> signInLinks = Optional.empty();

    public PageLinkHandler(RoomDirectory rooms, People people, ApproverVerifier verifier, Notifier notifier) {
        this.rooms = rooms;
        this.people = people;
        this.verifier = verifier;
        this.notifier = notifier;
    }

    public void enable(SignInLinks page) {
        signInLinks = Optional.of(page);
    }

    void answer(IncomingMessage incoming) {
        var reply = findRefusal(incoming).<Notice>map(Notice.Refused::new).or(() -> sendLink(incoming));
        reply.ifPresent(notice -> notifier.tell(incoming.place(), notice));
    }

    private Optional<Refusal> findRefusal(IncomingMessage incoming) {
        if (people.findByAccount(incoming.account()).isEmpty()) {
            return Optional.of(CommandRefusals.unknownAccount(incoming.account()));
        }
        if (signInLinks.isEmpty()) {
            return refusal(
                    RefusalCode.NOT_CONFIGURED,
                    "My web page is off.",
                    "To turn it on, set `http.listen` in my configuration. For an address other than loopback, also"
                            + " set `http.url`.");
        }
        if (rooms.queuesInRoom(incoming.place().room()).isEmpty()) {
            return refusal(
                    RefusalCode.WRONG_ROOM,
                    "A link opens the clusters of the room in which you ask for it. No cluster is bound to this room.",
                    "Say `page` in a cluster's room. Only you will see the link.");
        }
        return verifier.refusalForAsker(incoming.account(), incoming.place());
    }

    /// Returns what is left to say where the person asked.
    private Optional<Notice> sendLink(IncomingMessage incoming) {
        var url = signInLinks
                .orElseThrow()
                .createLink(incoming.account(), incoming.place().room());
        var words = "This link shows you the clusters of this room. It works once, within "
                + SignInLinks.LINK_LIFETIME.toMinutes() + " minutes. Do not share it.";
        return notifier.chatAt(incoming.place())
                .flatMap(chat ->
                        chat.sendPrivateLink(incoming.place(), words, new MessageLayout.Link("Open the page", url)));
    }

    private static Optional<Refusal> refusal(RefusalCode code, String why, String instead) {
        return Optional.of(new Refusal(code, "I made no link.", why, instead));
    }
}
