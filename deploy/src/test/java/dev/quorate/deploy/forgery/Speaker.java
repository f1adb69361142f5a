package dev.quorate.deploy.forgery;

import java.util.Optional;

/// An account of a chat, who the configuration takes it for, and what the chat says of it.
public interface Speaker {
    /// Returns the account with its chat, as the record stores it.
    String account();

    /// Returns the person's name, or empty if the configuration does not know the account.
    String person();

    /// Returns whether the configuration lets this account approve.
    boolean mayApprove();

    /// Whether the bot listens to it at all.
    boolean isHeard();

    /// Returns why the chat's data on this account or this channel bars it from deciding there.
    Optional<String> refusalFor(String channel);

    default Optional<String> unknown() {
        return person().isEmpty() ? Optional.of("I do not know who " + account() + " is.") : Optional.empty();
    }

    /// Returns why this account cannot decide anything about the plan.
    default Optional<String> doubtful(OpenPlan plan) {
        return unknown().or(() -> refusalFor(plan.channel()));
    }

    /// Returns why this account's approval of the plan is not counted; empty if it would be.
    default Optional<String> objection(OpenPlan plan) {
        return doubtful(plan).or(() -> {
            if (person().equals(plan.asker())) {
                return Optional.of(person() + " asked for this plan, and nobody can approve their own plan.");
            }
            return mayApprove() ? Optional.empty() : Optional.of(person() + " is not in etcd-oncall.");
        });
    }
}
