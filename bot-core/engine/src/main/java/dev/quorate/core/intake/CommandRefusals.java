package dev.quorate.core.intake;

import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.chat.People;

/// The refusals that several commands share.
final class CommandRefusals {
    private static final int DIGEST_LENGTH = 64;
    private static final int SHORT_DIGEST_LENGTH = 8;

    private CommandRefusals() {}

    static Refusal nothingDone(RefusalCode code, String why, String instead) {
        return new Refusal(code, "I did nothing.", why, instead);
    }

    /// For a digest that names no open plan, or several.
    static Refusal unknownPlan(String what, String digest, int found) {
        var none = "No open plan in this room begins with " + shortenDigest(digest) + ".";
        return found == 0
                ? new Refusal(RefusalCode.UNKNOWN_PLAN, what, none, "Ask `status` to see the open plans.")
                : new Refusal(
                        RefusalCode.AMBIGUOUS,
                        what,
                        "Several plans begin with " + digest + ".",
                        "Type more characters of the id.");
    }

    /// A button sends the whole digest. People know the plan by its beginning.
    static String shortenDigest(String digest) {
        return digest.length() == DIGEST_LENGTH ? digest.substring(0, SHORT_DIGEST_LENGTH) : digest;
    }

    static Refusal unknownAccount(People.Account account) {
        return unknownAccount("I did nothing.", account);
    }

    /// - `what`: what was not done
    static Refusal unknownAccount(String what, People.Account account) {
        if (account.by().isPresent()) {
            return new Refusal(
                    RefusalCode.UNKNOWN_ACCOUNT,
                    what,
                    "You cannot speak as " + account.id()
                            + " here: `allow-as` is off, or that name is not under `people`.",
                    "Ask that person to send the command.");
        }
        if (account.login().isPresent()) {
            return new Refusal(
                    RefusalCode.UNKNOWN_ACCOUNT,
                    what,
                    "You are logged in as " + account.login().get() + ", and I do not know you as " + account.id()
                            + ". I go by the original login, even after `sudo` or `su`.",
                    "Say it from your own login. If " + account.id()
                            + " is yours, have it added to your `unix` under `people`.");
        }
        return new Refusal(
                RefusalCode.UNKNOWN_ACCOUNT,
                what,
                "I do not know who " + account + " is.",
                "Have `" + account.chat() + ": " + account.id()
                        + "` added to a person under `people` in my configuration.");
    }
}
