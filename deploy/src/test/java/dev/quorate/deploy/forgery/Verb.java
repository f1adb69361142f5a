package dev.quorate.deploy.forgery;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The commands for a plan or its run.
public enum Verb {
    APPROVE,
    DENY,
    RECHECK,
    STOP,
    RESUME,
    RETRY,
    ABORT;

    private static final int WHOLE = 64;

    /// Returns all verbs except `APPROVE`.
    static List<Verb> others() {
        return Arrays.stream(values()).filter(one -> one != APPROVE).toList();
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns the command as it is typed. A denial has a reason, an approval may have one.
    public String of(String plan) {
        var reason = switch (this) {
            case APPROVE -> plan.length() == WHOLE ? "" : " because it is fine";
            case DENY -> " because it is not fine";
            case RECHECK, STOP, RESUME, RETRY, ABORT -> "";
        };
        return word() + " " + plan + reason;
    }

    /// Returns whether a refusal of this verb is recorded, rather than only answered.
    boolean isVote() {
        return this == APPROVE || this == DENY;
    }

    /// Returns why this speaker's command is refused on a plan in the right state; empty if it is accepted.
    /// Anybody in the room may recheck a plan. A known user may stop a run even if the account is in doubt,
    /// because a stop must be quick and does no harm.
    Optional<String> objection(Speaker who, OpenPlan plan) {
        return switch (this) {
            case APPROVE -> who.objection(plan);
            case DENY -> who.doubtful(plan).or(() -> unless(who, who.person() + " is not in etcd-oncall."));
            case RECHECK -> Optional.empty();
            case STOP -> who.unknown().or(() -> unless(who, bystander(who)));
            case RESUME, RETRY, ABORT -> unless(who, bystander(who)).or(() -> who.doubtful(plan));
        };
    }

    private static Optional<String> unless(Speaker who, String why) {
        return who.mayApprove() ? Optional.empty() : Optional.of(why);
    }

    private static String bystander(Speaker who) {
        return who.person() + " did not ask for this run, and is not one of its approvers.";
    }

    /// Returns the bot's response for a plan that is not open in the room.
    String notHere(String plan) {
        var shown = plan.length() == 64 ? plan.substring(0, 8) : plan;
        return this == DENY || this == RECHECK
                ? "No open plan in this room begins with " + shown + "."
                : "No run of plan " + shown + " is under way here.";
    }
}
