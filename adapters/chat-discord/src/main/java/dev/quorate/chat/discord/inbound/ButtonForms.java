package dev.quorate.chat.discord.inbound;

import dev.quorate.chat.discord.api.DiscordLocation;
import java.util.Optional;
import net.dv8tion.jda.api.modals.Modal;

/// Supplies what a button opens. The methods return immediately; empty for a plan that we never posted.
public interface ButtonForms {
    /// Returns the form that asks for what an approval of this plan must state.
    Optional<Modal> approvalForm(String digest);

    /// Returns the form that asks for the reason of a denial.
    Optional<Modal> denialForm(String digest);

    /// Returns the form that confirms aborting the run.
    Optional<Modal> abortForm(String digest);

    /// Posts the whole plan for everybody in the thread.
    void showPlan(String digest, DiscordLocation location);
}
