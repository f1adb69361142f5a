package dev.quorate.chat.slack.api;

import static dev.quorate.core.delivery.chat.AccountRefusals.refuse;

import com.slack.api.model.Conversation;
import com.slack.api.model.User;
import dev.quorate.core.delivery.chat.AccountRefusals;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Pure checks that refuse accounts and rooms that may not decide, with advice. Refuses a room that other
/// organizations can see or soon may. In an Enterprise Grid the whole organization counts as ours: the configuration
/// names approvers by an id that is the same in all workspaces.
final class SlackEligibility {
    private static final String ACCOUNT_ADVICE = "Let a full member of this workspace do it.";
    private static final String ROOM_ADVICE =
            "Ask and decide in a channel of this workspace alone, which the configuration names under rooms.";

    static final AccountRefusals REFUSALS = new AccountRefusals("Slack", ROOM_ADVICE);

    private SlackEligibility() {}

    static Optional<Refusal> checkUser(User user, SlackDirectory.Workspace workspace) {
        if (user.isDeleted()) {
            return refuse(RefusalCode.ACCOUNT_NOT_TRUSTED, "This Slack account is deactivated.", ACCOUNT_ADVICE);
        }
        if (user.isBot() || user.isWorkflowBot() || user.isConnectorBot() || isSlackbot(user)) {
            return refuse(RefusalCode.ACCOUNT_NOT_TRUSTED, "This Slack account is a program.", ACCOUNT_ADVICE);
        }
        if (user.isStranger()
                || !(workspace.team().equals(user.getTeamId()) || isInOurEnterprise(user, workspace))
                || isOtherEnterprise(enterpriseOf(user), workspace)) {
            return refuse(
                    RefusalCode.ACCOUNT_NOT_TRUSTED,
                    "This Slack account belongs to another workspace.",
                    ACCOUNT_ADVICE);
        }
        if (user.isRestricted() || user.isUltraRestricted()) {
            return refuse(RefusalCode.ACCOUNT_NOT_TRUSTED, "This Slack account is a guest.", ACCOUNT_ADVICE);
        }
        if (user.isInvitedUser()) {
            return refuse(
                    RefusalCode.ACCOUNT_NOT_TRUSTED,
                    "This Slack account was invited and has not joined yet.",
                    ACCOUNT_ADVICE);
        }
        return Optional.empty();
    }

    static Optional<Refusal> checkRoom(Conversation room, SlackDirectory.Workspace workspace) {
        if (room.isIm() || room.isMpim() || room.getId().startsWith("D")) {
            return REFUSALS.inDirectMessage();
        }
        if (room.isArchived()) {
            return refuse(RefusalCode.WRONG_ROOM, "This channel is archived.", ROOM_ADVICE);
        }
        if (room.isExtShared() || room.isPendingExtShared() || hasTeams(room.getPendingShared())) {
            return refuse(
                    RefusalCode.WRONG_ROOM,
                    "This channel is shared with another organization, or about to be.",
                    ROOM_ADVICE);
        }
        var ofOurGrid = room.isOrgShared() && !workspace.enterprise().isEmpty();
        if (!ofOurGrid && (room.isShared() || room.isOrgShared() || room.isGlobalShared() || room.isOrgDefault())) {
            return refuse(RefusalCode.WRONG_ROOM, "This channel is shared with other workspaces.", ROOM_ADVICE);
        }
        if (isOtherEnterprise(Objects.requireNonNullElse(room.getEnterpriseId(), ""), workspace)
                || (!ofOurGrid && isOtherTeam(room.getContextTeamId(), workspace))) {
            return refuse(RefusalCode.WRONG_ROOM, "This channel belongs to another workspace.", ROOM_ADVICE);
        }
        if (!room.isMember()) {
            return refuse(RefusalCode.WRONG_ROOM, "I am not in this channel.", "Invite me there, and decide again.");
        }
        return Optional.empty();
    }

    static Optional<Refusal> refuseUnknownUser() {
        return refuse(
                RefusalCode.ACCOUNT_NOT_TRUSTED, "Slack knows no such account in this workspace.", ACCOUNT_ADVICE);
    }

    static Optional<Refusal> refuseUnseenRoom() {
        return refuse(
                RefusalCode.WRONG_ROOM,
                "I cannot see this channel.",
                "Invite me there, or correct its id in the configuration.");
    }

    /// A colleague is in our organization, and still in one of its workspaces.
    private static boolean isInOurEnterprise(User user, SlackDirectory.Workspace workspace) {
        var grid = user.getEnterpriseUser();
        return grid != null
                && !workspace.enterprise().isEmpty()
                && workspace.enterprise().equals(grid.getEnterpriseId())
                && hasTeams(grid.getTeams());
    }

    private static boolean isSlackbot(User user) {
        return "USLACKBOT".equals(user.getId());
    }

    private static String enterpriseOf(User user) {
        var enterprise = user.getEnterpriseUser();
        return enterprise == null || enterprise.getEnterpriseId() == null
                ? Objects.requireNonNullElse(user.getEnterpriseId(), "")
                : enterprise.getEnterpriseId();
    }

    private static boolean isOtherEnterprise(String enterprise, SlackDirectory.Workspace workspace) {
        return !enterprise.isEmpty() && !enterprise.equals(workspace.enterprise());
    }

    /// In an Enterprise Grid, Slack may name the organization instead of a workspace.
    private static boolean isOtherTeam(@Nullable String team, SlackDirectory.Workspace workspace) {
        return team != null
                && !team.isEmpty()
                && !team.equals(workspace.team())
                && !team.equals(workspace.enterprise());
    }

    private static boolean hasTeams(@Nullable List<String> teams) {
        return teams != null && !teams.isEmpty();
    }
}
