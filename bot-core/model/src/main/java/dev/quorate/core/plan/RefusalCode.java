package dev.quorate.core.plan;

import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import java.util.Locale;

/// The kind of a [Refusal]. Scripts and tests go by it, so the refusal's words can be changed freely. An `id()` never
/// changes, and later versions may add codes.
public enum RefusalCode {
    /// The refusal was read from the store, which keeps only its words.
    UNSPECIFIED,

    // The message
    NOT_UNDERSTOOD,
    /// Several plans, clusters, members or incidents fit.
    AMBIGUOUS,
    /// A value in the command is not allowed.
    INVALID_ARGUMENT,
    UNKNOWN_CLUSTER,
    UNKNOWN_MEMBER,
    UNKNOWN_PLAN,
    /// What was asked for is so already, or there is nothing that it could apply to.
    NOTHING_TO_DO,

    // Who has sent it, and where
    UNKNOWN_ACCOUNT,
    /// The chat does not vouch for the account.
    ACCOUNT_NOT_TRUSTED,
    /// The command does not count in this room, thread or direct message.
    WRONG_ROOM,
    /// The person is not in a group that may do this.
    NOT_AUTHORIZED,

    // Votes and orders
    /// The sender asked for the plan, has voted already, or shares a login with such a person.
    SECOND_PERSON_NEEDED,
    PLAN_EXPIRED,
    /// Not all of the plan can be read in this chat.
    PLAN_NOT_SHOWN,
    REASON_NEEDED,
    CLUSTER_NAME_NEEDED,
    /// The plan or run is not in a state in which this command applies.
    WRONG_RUN_STATE,

    // The bot
    RATE_LIMITED,
    /// The bot is shutting down or on standby, was away for too long, or a service that it needs has failed.
    BOT_UNAVAILABLE,
    /// The chat gave no usable answer about an account or a room. That is neither a yes nor a no.
    CHAT_UNAVAILABLE,
    BOT_DISK_FULL,
    /// The bot's configuration lacks a host, an endpoint, a login or a feature, or does not fit the cluster.
    NOT_CONFIGURED,
    /// Another run holds the cluster.
    CLUSTER_BUSY,

    // The cluster
    /// The command needs a quorum, and the cluster has none.
    NO_QUORUM,
    /// The bot cannot connect or log in, so it does not know whether the cluster has a quorum.
    CLUSTER_UNREACHABLE,
    /// The command is only for a cluster without a quorum.
    HAS_QUORUM,
    /// The change would cost the quorum, or etcd would refuse it for that reason.
    QUORUM_AT_RISK,
    /// The endpoints or hosts belong to different clusters, or to another one than expected.
    CLUSTER_MISMATCH,
    /// This member or another one is down, behind, or has a fault that must be cured first.
    MEMBER_UNHEALTHY,
    /// The command is for a member that is down, and this one runs or may run.
    MEMBER_RUNNING,
    /// The command does not apply to a learner, a voter, the leader or a proxy.
    WRONG_MEMBER_ROLE,
    ALARM_RAISED,
    /// The change would fill a database up to its quota.
    QUOTA_EXCEEDED,
    UNSUPPORTED_VERSION,

    // Data
    /// The plan could lose or overwrite writes.
    DATA_AT_RISK,
    /// The members hold different data.
    DATA_DIFFERS,
    /// The data that the plan needs is missing, damaged or cannot be read.
    DATA_UNUSABLE,
    /// There is no such snapshot, or it is damaged or does not fit.
    SNAPSHOT_UNUSABLE,

    // Hosts
    HOST_UNREACHABLE,
    /// The host has a member, a running etcd or data already.
    HOST_IN_USE,
    /// A unit, a program, space, a setting or a certificate on the host must be put right first.
    HOST_NOT_READY,
    /// Another tool manages this etcd, or its settings cannot be overridden safely.
    UNSUPPORTED_INSTALLATION,
    PREFLIGHT_FAILED;

    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The code for a command that needs a quorum, when this observation shows none.
    public static RefusalCode withoutSeenQuorum(ClusterState seen) {
        var isDenied = seen.endpoints().stream().anyMatch(view -> view.isSilent(EndpointView.Silence.DENIED));
        return (isDenied || new ClientAccess(seen).isQuorumUnknown()) ? CLUSTER_UNREACHABLE : NO_QUORUM;
    }
}
