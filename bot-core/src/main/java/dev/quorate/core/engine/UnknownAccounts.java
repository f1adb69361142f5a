package dev.quorate.core.engine;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.People;

/// The refusals for accounts that belong to no configured person.
final class UnknownAccounts {
    private UnknownAccounts() {}

    static Notice told(People.Account account) {
        return new Notice.Refused(refusal(account), Notice.Audience.ASKER);
    }

    static Refusal refusal(People.Account account) {
        return refusal("I did nothing.", account);
    }

    /// - `what`: what was not done
    static Refusal refusal(String what, People.Account account) {
        if (account.by().isPresent()) {
            return new Refusal(
                    what,
                    "You cannot speak as " + account.id()
                            + " here: `allow-as` is off, or that name is not under `people`.",
                    "Have them say it themselves.");
        }
        if (account.login().isPresent()) {
            return new Refusal(
                    what,
                    "You are logged in as " + account.login().get() + ", and I do not know you as " + account.id()
                            + ". One login is one person, also after `sudo` or `su`.",
                    "Say it from your own login. If " + account.id()
                            + " is yours, have it added to your `unix` under `people`.");
        }
        return new Refusal(
                what,
                "I do not know who " + account + " is.",
                "Have `" + account.chat() + ": " + account.id()
                        + "` added to a person under `people` in my configuration.");
    }
}
