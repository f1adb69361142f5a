package dev.quorate.core.port.chat;

import dev.quorate.core.approval.PlanProof;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.notice.MemberNames;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import java.util.List;
import java.util.Optional;

/// The outgoing side of a chat. It handles its own markup, limits and retries, and never makes a run fail.
public interface ChatPort {
    /// Returns the prefix of this chat's room names, such as `console`.
    String chat();

    /// Whether accounts of this kind (`unix` of `unix:alice`) are looked up here.
    default boolean ownsAccounts(String accounts) {
        return accounts.equals(chat());
    }

    /// Returns why this account may not decide in this place at the moment. Checked again at each vote and before a
    /// run begins. An account or room that cannot be looked up is refused. May take seconds.
    default Optional<Refusal> refusalFor(People.Account account, Place place) {
        return Optional.empty();
    }

    /// Returns why this account may not ask for a plan in this place at the moment. The result is not cached for
    /// votes, which do their own lookup. May take seconds.
    default Optional<Refusal> refusalForAsker(People.Account account, Place place) {
        return refusalFor(account, place);
    }

    /// Returns why nobody gets plans or answers in this place at the moment: outsiders can read it. May take seconds.
    default Optional<Refusal> refusalFor(Place place) {
        return Optional.empty();
    }

    /// Returns what currently keeps the bot from receiving messages in this chat, for people who ask elsewhere.
    default Optional<String> receiveFailure() {
        return Optional.empty();
    }

    /// Shows a link to whoever spoke at this place and to nobody else, or does not show it. It never goes through the
    /// outbox. Returns what is left to tell at the place: where the link went, or why it did not. May take seconds.
    default Optional<Notice> sendPrivateLink(Place place, String words, MessageLayout.Link link) {
        return Optional.of(new Notice.Refused(new Refusal(
                RefusalCode.WRONG_ROOM,
                "I sent no link.",
                "This chat cannot show it to you alone.",
                "Say `page` in another chat.")));
    }

    /// Whether the whole plan has been posted in this chat's room for the run. Does not ask the chat.
    boolean showsWholePlan(RunId run);

    /// Establishes that the whole plan can be read there now. Called for each approval that would otherwise count,
    /// because messages get deleted. May take seconds, so callers must not hold a lock.
    ///
    /// - `isFromCard`: whether the approval came from a button of the plan's card
    default PlanCheck checkPlanShown(RunId run, boolean isFromCard) {
        return showsWholePlan(run)
                ? new PlanCheck.Shown(new PlanProof(chat(), PlanProof.Basis.DELIVERED, List.of()))
                : new PlanCheck.NotShown("its card is on its way, or shows only a part and the rest is on its way");
    }

    /// Returns this chat's current problems other than a `receiveFailure`, each with what to do.
    default List<String> listWarnings() {
        return List.of();
    }

    /// A chat that people watch live. It shows notices immediately and in full, and they end with the process. It
    /// knows each reader, so it gets reports whole and withholds from each reader what they may not see.
    interface Live extends ChatPort {
        void showNotice(Place place, Notice notice);

        /// A chat that both people and programs read shows `names` only to the people.
        default void showNotice(Place place, Notice notice, MemberNames names) {
            showNotice(place, notice);
        }

        @Override
        default boolean showsWholePlan(RunId run) {
            return true;
        }
    }

    /// A live chat whose users may also be connected to other bots on the same store. This bot shows each notice
    /// immediately and puts it into the Outbox for the others. They never mark it delivered, because each must read
    /// it.
    record Shared(Live here) implements Live {
        @Override
        public String chat() {
            return here.chat();
        }

        @Override
        public boolean ownsAccounts(String accounts) {
            return here.ownsAccounts(accounts);
        }

        @Override
        public Optional<Refusal> refusalFor(People.Account account, Place place) {
            return here.refusalFor(account, place);
        }

        @Override
        public Optional<Refusal> refusalFor(Place place) {
            return here.refusalFor(place);
        }

        @Override
        public boolean showsWholePlan(RunId run) {
            return here.showsWholePlan(run);
        }

        @Override
        public PlanCheck checkPlanShown(RunId run, boolean isFromCard) {
            return here.checkPlanShown(run, isFromCard);
        }

        @Override
        public Optional<Notice> sendPrivateLink(Place place, String words, MessageLayout.Link link) {
            return here.sendPrivateLink(place, words, link);
        }

        @Override
        public void showNotice(Place place, Notice notice) {
            here.showNotice(place, notice);
        }

        @Override
        public void showNotice(Place place, Notice notice, MemberNames names) {
            here.showNotice(place, notice, names);
        }
    }

    /// A chat that can be unreachable. Its notices wait in the Outbox, in order, until the chat has them.
    interface Queued extends ChatPort {
        /// Signals that outbox entries are waiting. Returns immediately.
        void wakeSender();

        /// Sends a notice that the outbox could not take. Returns immediately. The notice waits in memory, so it ends
        /// with the process.
        void tellUnstored(Place place, Notice notice);
    }
}
