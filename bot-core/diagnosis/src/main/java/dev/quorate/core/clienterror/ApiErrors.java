package dev.quorate.core.clienterror;

import static dev.quorate.core.clienterror.ClientError.Kind.OUTAGE;
import static dev.quorate.core.clienterror.ClientError.Kind.REQUEST;
import static dev.quorate.core.clienterror.ClientError.Kind.SPECIFIC;
import static dev.quorate.core.clienterror.ClientError.Kind.VAGUE;

import java.util.List;

/// The errors of etcd's own API: all of `api/v3rpc/rpctypes/error.go` from 3.4 to 3.7, and the common ones of v2.
final class ApiErrors {
    static final List<ClientError> ALL = List.of(
            // Alarms and limits.
            v3(
                            "mvcc: database space exceeded",
                            SPECIFIC,
                            "A member's database reached its quota, and etcd raised the alarm NOSPACE. While the alarm"
                                    + " is raised, etcd accepts only reads and deletions.",
                            "If the error is new, check that the client uses this cluster. `space` shows what fills"
                                    + " the database.")
                    .or("database space exceeded", "etcdserver: no space", "alarm:NOSPACE")
                    .withShownFacts(ClusterFact.NOSPACE_ALARM, SettingFact.QUOTA_BACKEND_BYTES)
                    .causedBy("quota-exceeded", "quota-near"),
            v3(
                            "corrupt cluster",
                            SPECIFIC,
                            "etcd found that its members hold different data, and raised the alarm CORRUPT. While the"
                                    + " alarm is raised, etcd refuses reads and writes.",
                            "If the error is new, check that the client uses this cluster. If somebody has only"
                                    + " disarmed the alarm, find out which member it named.")
                    .or("alarm:CORRUPT")
                    .withShownFacts(ClusterFact.CORRUPT_ALARM)
                    .causedBy("data-differs", "corrupt-alarm", "data-inconsistent"),
            v3(
                            "request is too large",
                            SPECIFIC,
                            "One write was larger than max-request-bytes, so etcd refused it. Nothing was written.",
                            "Make the value smaller, or split it over several keys.")
                    .withShownFacts(SettingFact.MAX_REQUEST_BYTES)
                    .orChange("If it must be that large, raise max-request-bytes on every member, to 10 MiB at most."
                            + " Large writes delay all others. Go clients have their own limit of 2 MiB, which"
                            + " kube-apiserver cannot raise."),
            v3(
                            "too many operations in txn request",
                            SPECIFIC,
                            "One transaction had more comparisons or operations than max-txn-ops allows. Nothing was"
                                    + " written.",
                            "Split the transaction, if its parts need not be atomic.")
                    .withShownFacts(SettingFact.MAX_TXN_OPS)
                    .orChange(
                            "Otherwise raise max-txn-ops on every member. Large transactions delay all other writes."),
            v3(
                            "too many requests",
                            OUTAGE,
                            "A member had more than 5,000 committed entries that it had not applied yet, so it refused"
                                    + " new writes. No setting changes that limit.",
                            "Have the clients write more slowly, and retry after a pause. Paste the error again while"
                                    + " it happens.")
                    .withShownFacts(ClusterFact.BACKLOG),
            // Revisions, watches and leases.
            v3(
                            "mvcc: required revision has been compacted",
                            SPECIFIC,
                            "The client asked for a revision that compaction has removed from the history, or"
                                    + " compacted it a second time. The current values of the keys are not affected.",
                            "The client must read the keys again, and watch from the revision of that read. Kubernetes"
                                    + " and Patroni do that by themselves.")
                    .or("required revision has been compacted", "CompactedException", "RevisionCompactedError")
                    .withShownFacts(ClusterFact.REVISIONS, SettingFact.AUTO_COMPACTION_RETENTION),
            v3(
                            "mvcc: required revision is a future revision",
                            SPECIFIC,
                            "The client asked for a revision that the member has not reached. That happens after a"
                                    + " restore, with a member that lags, or with a revision of another cluster.",
                            "If the cluster was restored, restart its clients, so that they forget the revisions that"
                                    + " they saw.")
                    .or("required revision is a future revision")
                    .withShownFacts(ClusterFact.REVISIONS)
                    .causedBy(
                            "revision-went-back",
                            "data-ahead",
                            "split-cluster",
                            "cluster-of-its-own",
                            "data-differs",
                            "follower-lagging"),
            v3(
                            "requested lease not found",
                            OUTAGE,
                            "The lease has expired or was revoked, and etcd has deleted its keys. A lease expires if"
                                    + " the client cannot renew it within its TTL.",
                            "The client must get a new lease, and write its keys again. If that happens often, look"
                                    + " for pauses of the client or its network, or use a longer TTL.")
                    .or("etcd3.LeaseNotFound", "Our lease disappeared from Etcd")
                    .withShownFacts(ClusterFact.LEADER),
            v3(
                    "lease already exists",
                    REQUEST,
                    "The client asked for a lease with an id that is in use.",
                    "Pass the id 0, so that etcd chooses one."),
            v3(
                    "too large lease TTL",
                    REQUEST,
                    "The TTL was above 9,000,000,000 seconds.",
                    "Give the TTL in seconds, and not in a smaller unit."),
            v3(
                            "watch canceled",
                            SPECIFIC,
                            "The stream of a watch was closed, usually because the client ended it or disconnected.",
                            "The client can watch again, from the revision after the last one that it saw.")
                    .or("Etcd3WatchCanceled"),
            // Malformed requests.
            v3(
                    "key is not provided",
                    REQUEST,
                    "The request had an empty key.",
                    "Look for an empty variable in the client. The JSON gateway needs the field `key`, in base64."),
            v3(
                    "key not found",
                    REQUEST,
                    "A put was to keep the value or the lease of a key that does not exist.",
                    "Create the key first, without ignore-value and ignore-lease."),
            v3(
                    "value is provided",
                    REQUEST,
                    "A put had both a value and the option ignore-value.",
                    "Leave out one of the two."),
            v3(
                    "lease is provided",
                    REQUEST,
                    "A put had both a lease and the option ignore-lease.",
                    "Leave out one of the two."),
            v3(
                    "duplicate key given in txn request",
                    REQUEST,
                    "One branch of a transaction changed the same key twice. Nothing was written.",
                    "Change each key only once in a transaction. A deleted range counts too."),
            v3(
                    "invalid sort option",
                    REQUEST,
                    "A read named a sort order or a sort target that does not exist.",
                    "Correct the sort options."),
            v3(
                    "invalid client api version",
                    REQUEST,
                    "The metadata `client-api-version` of the request was not valid UTF-8.",
                    "Correct the client, or the proxy in front of etcd."),
            // Members.
            v3(
                            "member ID already exist",
                            SPECIFIC,
                            "A member with the id of the new member is already in the member list.",
                            "Do not add it again. `members` shows the list.")
                    .withShownFacts(ClusterFact.MEMBERS),
            v3(
                            "Peer URLs already exists",
                            SPECIFIC,
                            "The member list already has a member with this peer URL, often from an earlier attempt or"
                                    + " an earlier life of the host.",
                            "Check the URL of the new member. Do not remove a healthy member to make room for it.")
                    .withShownFacts(ClusterFact.MEMBERS)
                    .causedBy("member-never-started", "member-left-over", "data-wiped"),
            v3(
                            "re-configuration failed due to not enough started members",
                            OUTAGE,
                            "etcd refused to add or remove a member, because too few started members would be left for"
                                    + " a quorum. Do not switch off strict-reconfig-check: it keeps such a change from"
                                    + " stopping the cluster.",
                            "Start every member that was added, then try again.")
                    .withShownFacts(ClusterFact.MEMBERS, SettingFact.STRICT_RECONFIG_CHECK)
                    .causedBy("member-never-started", "add-cost-the-quorum"),
            v3(
                            "unhealthy cluster",
                            OUTAGE,
                            "etcd refused to add or remove a member, because it had not been connected to enough"
                                + " voters for the last 5 seconds. Do not switch off strict-reconfig-check: it keeps"
                                + " such a change from stopping the cluster.",
                            "Wait until all members have been up for some seconds, then try again.")
                    .withShownFacts(SettingFact.STRICT_RECONFIG_CHECK)
                    .causedBy("member-never-started", "member-left-over"),
            v3(
                    "given member URLs are invalid",
                    REQUEST,
                    "A peer URL was malformed.",
                    "Give it with a scheme and a port, and without a path."),
            v3(
                            "member not found",
                            SPECIFIC,
                            "No member has the id in the request. It may have been removed already, and a replaced"
                                    + " member has a new id.",
                            "Check the id. etcdctl takes it in hexadecimal, but prints it in decimal with `-w json`.")
                    .withShownFacts(ClusterFact.MEMBERS),
            v3(
                            "can only promote a learner member",
                            SPECIFIC,
                            "The member that was to be promoted is a voter already.",
                            "Check the id. A voter needs no promotion.")
                    .withShownFacts(ClusterFact.LEARNERS),
            v3(
                            "can only promote a learner member which is in sync with leader",
                            SPECIFIC,
                            "The learner has less than 90% of the leader's log, so etcd did not promote it.",
                            "If the learner still exists, wait until it has caught up, and try again.")
                    .withShownFacts(ClusterFact.LEARNERS)
                    .causedBy("learner-not-in-sync", "learner-not-promoted", "member-never-started"),
            v3(
                            "too many learner members in cluster",
                            SPECIFIC,
                            "The cluster already had as many learners as it allows, so etcd added no other.",
                            "Add one member at a time, and promote each before you add the next.")
                    .withShownFacts(ClusterFact.LEARNERS, ClusterFact.LEARNER_LIMIT)
                    .causedBy("learner-not-promoted", "learner-not-in-sync", "member-never-started"),
            v3(
                            "rpc not supported for learner",
                            SPECIFIC,
                            "The client called a learner, which serves only its status and serializable reads.",
                            "Give the client only the endpoints of voters.")
                    .withShownFacts(ClusterFact.LEARNERS)
                    .causedBy("learner-not-promoted", "learner-not-in-sync"),
            v3(
                            "cluster ID mismatch",
                            SPECIFIC,
                            "A member was called by an etcd that belongs to another cluster, or that was started with"
                                + " other initial settings. Do not delete any data before you know which cluster has"
                                + " your keys.",
                            "Look for a former member that still runs with its old data.")
                    .or("cluster ID mismatch")
                    .withShownFacts(ClusterFact.MEMBERS)
                    .causedBy("cluster-id-mismatch", "cluster-of-its-own", "split-cluster", "data-before-restore"),
            v3(
                            "not leader",
                            SPECIFIC,
                            "The request went to a follower, and only the leader can serve it, as with `etcdctl"
                                    + " move-leader`.",
                            "Send the request to the leader.")
                    .withShownFacts(ClusterFact.LEADER),
            v3(
                            "bad leader transferee",
                            SPECIFIC,
                            "The member that was to become the leader is a learner, or is not in the member list.",
                            "Choose a voter, and check its id.")
                    .withShownFacts(ClusterFact.MEMBERS),
            // Authentication.
            v3(
                            "invalid auth token",
                            SPECIFIC,
                            "The member did not accept the client's token. A token expires, and a simple token can"
                                    + " also be lost when the member restarts.",
                            "The client must log in again when it gets this error. Restart or upgrade a client that"
                                    + " does not.")
                    .or("invalid auth token")
                    .withShownFacts(SettingFact.AUTH_TOKEN, SettingFact.AUTH_TOKEN_TTL),
            v3(
                            "revision of auth store is old",
                            SPECIFIC,
                            "A user, a role or a password has changed since the client got its token.",
                            "The client must log in again. Restart a client that does not, and look for a job that"
                                    + " changes users or roles again and again.")
                    .or(
                            "AuthOldRevision",
                            "auth: revision in header is old",
                            "Auth token is for old revision of auth store")
                    .withShownFacts(SettingFact.AUTH_TOKEN),
            v3(
                            "authentication failed, invalid user ID or password",
                            SPECIFIC,
                            "The user does not exist, or the password is wrong. A restore also brings back the"
                                    + " passwords of its snapshot.",
                            "Correct the client's user and password. Look for a line break at the end of the password.")
                    .or("etcd3.AuthFailed")
                    .withShownFacts(ClusterFact.USERS),
            v3(
                            "user name is empty",
                            SPECIFIC,
                            "Authentication is on, and the request had no user. A new user without a name gets this"
                                    + " error too.",
                            "Give the client a user and a password. With client-cert-auth, the common name of its"
                                    + " certificate is the user, but not through the JSON gateway.")
                    .or("etcd3.UserEmpty")
                    .withShownFacts(SettingFact.CLIENT_CERT_AUTH),
            v3(
                            "permission denied",
                            SPECIFIC,
                            "The client's user has no role that allows this request. Changes to members, users and"
                                    + " roles need the role root.",
                            "Compare `etcdctl user get` and `etcdctl role get` with the keys that the client uses. A"
                                    + " grant is for one key, and `*` is no wildcard: use `role grant-permission"
                                    + " --prefix`. Do not switch authentication off.")
                    .or("etcd3.PermissionDenied")
                    .withShownFacts(ClusterFact.USERS),
            v3(
                            "authentication is not enabled",
                            REQUEST,
                            "The client tried to log in, and authentication is off.",
                            "Remove the client's user and password. If authentication should be on, find out who"
                                    + " switched it off: anybody who can connect may read all keys.")
                    .or("AuthNotEnabled"),
            v3(
                    "root user does not exist",
                    REQUEST,
                    "Authentication cannot be switched on before the user root exists.",
                    "Add the user root first. Give every client its login before you switch authentication on,"
                            + " including me."),
            v3(
                    "root user does not have root role",
                    REQUEST,
                    "Authentication cannot be switched on before the user root has the role root. `etcdctl auth"
                            + " enable` logs this, grants the role, and tries again.",
                    "Check with `etcdctl user get root` whether the role is there now."),
            v3(
                    "user name already exists",
                    REQUEST,
                    "A user with this name exists already.",
                    "Use that user, or choose another name."),
            v3("user name not found", REQUEST, "No user has this name.", "Compare the name with `etcdctl user list`."),
            v3(
                    "role name already exists",
                    REQUEST,
                    "A role with this name exists already.",
                    "Use that role, or choose another name."),
            v3("role name not found", REQUEST, "No role has this name.", "Compare the name with `etcdctl role list`."),
            v3("role name is empty", REQUEST, "The new role had no name.", "Give it a name."),
            v3(
                    "permission not given",
                    REQUEST,
                    "The request to grant a permission contained none.",
                    "Give the type of the permission and its key."),
            v3(
                    "role is not granted to the user",
                    REQUEST,
                    "The user does not have the role that was to be revoked.",
                    "`etcdctl user get` shows the roles of a user."),
            v3(
                    "permission is not granted to the role",
                    REQUEST,
                    "The role does not have the permission that was to be revoked.",
                    "Give the key and the range exactly as `etcdctl role get` shows them."),
            v3(
                    "invalid auth management",
                    REQUEST,
                    "The request would have removed the user root or its role while authentication is on, or it"
                            + " granted an invalid range of keys.",
                    "Keep root as it is, and check the range."),
            // Versions.
            v3(
                            "not capable",
                            SPECIFIC,
                            "The member did not serve the v3 API yet, because the members had not agreed on a cluster"
                                    + " version.",
                            "Try again when all members have started.")
                    .withShownFacts(ClusterFact.VERSIONS)
                    .causedBy("no-quorum", "member-never-started"),
            v3(
                            "cluster version not found during downgrade",
                            SPECIFIC,
                            "The members had not agreed on a cluster version yet, so etcd could not check the"
                                    + " downgrade.",
                            "Try again when all members are up.")
                    .withShownFacts(ClusterFact.VERSIONS),
            v3(
                    "wrong downgrade target version format",
                    REQUEST,
                    "The target of the downgrade was not a version number.",
                    "Write it like 3.5."),
            v3(
                            "invalid downgrade target version",
                            SPECIFIC,
                            "etcd can be downgraded only to the minor version right below the cluster's.",
                            "Choose that version as the target, and take a snapshot before you downgrade.")
                    .withShownFacts(ClusterFact.VERSIONS),
            v3(
                            "cluster has a downgrade job in progress",
                            SPECIFIC,
                            "A downgrade was enabled earlier, and has not ended.",
                            "Ask whoever began it. It ends when every member runs the older version.")
                    .withShownFacts(ClusterFact.VERSIONS),
            v3("no inflight downgrade job", REQUEST, "There was no downgrade to cancel.", "Nothing needs to be done."),
            // Elections and timeouts.
            v3(
                            "no leader",
                            OUTAGE,
                            "The member that the client called knew no leader. An election was under way, or the"
                                    + " member could not reach a majority.",
                            "An election takes a few seconds, and the client can retry. If the error stays, check that"
                                    + " the client uses this cluster.")
                    .withShownFacts(ClusterFact.LEADER, SettingFact.ELECTION_TIMEOUT),
            v3(
                            "leader changed",
                            OUTAGE,
                            "A new leader was elected while a read was waiting.",
                            "The client can repeat the read. One election is normal when a member restarts. Frequent"
                                    + " ones come from a slow disk, CPU or network.")
                    .withShownFacts(ClusterFact.LEADER, SettingFact.HEARTBEAT_INTERVAL, SettingFact.ELECTION_TIMEOUT),
            v3(
                            "server stopped",
                            OUTAGE,
                            "The member was shutting down when the request arrived.",
                            "Give the client the endpoints of all members, so that it can use another one.")
                    .withShownFacts(ClusterFact.ENDPOINTS),
            v3(
                            "request timed out, possibly due to previous leader failure",
                            OUTAGE,
                            "The leader failed or changed while the request was waiting. A write may have been applied"
                                    + " all the same.",
                            "Read the key before you repeat a write.")
                    .withShownFacts(ClusterFact.LEADER, SettingFact.ELECTION_TIMEOUT),
            v3(
                            "request timed out, possibly due to connection lost",
                            OUTAGE,
                            "The member lost its connection to the leader, or to the majority, while the request was"
                                    + " waiting. A write may have been applied all the same.",
                            "Read the key before you repeat a write.")
                    .withShownFacts(ClusterFact.LEADER),
            v3(
                            "request timed out, waiting for the applied index took too long",
                            OUTAGE,
                            "The member was too far behind in applying its log to serve the request.",
                            "Repeat the request. If that happens often, paste the error again while it happens.")
                    .withShownFacts(ClusterFact.BACKLOG),
            v3(
                            "request timed out, leader transfer took too long",
                            OUTAGE,
                            "The chosen member did not become the leader in time.",
                            "Check which member leads before you try again.")
                    .withShownFacts(ClusterFact.LEADER),
            v3(
                            "request timed out",
                            OUTAGE,
                            "etcd did not finish the request within 5 seconds plus twice the election timeout. The"
                                + " usual causes are a slow disk and a lost quorum. A write may have been applied all"
                                + " the same.",
                            "Read the key before you repeat a write.")
                    .withShownFacts(ClusterFact.LEADER, SettingFact.ELECTION_TIMEOUT),
            v3(
                            "request canceled",
                            VAGUE,
                            "The client gave up or disconnected before etcd had answered. A write may have been"
                                    + " applied all the same.",
                            "Check the client's timeout.")
                    .or("etcdserver: request cancelled")
                    .withShownFacts(ClusterFact.LEADER),
            // The v2 API.
            v2(
                    100,
                    "Key not found",
                    "EtcdKeyNotFound",
                    REQUEST,
                    "The key does not exist in the v2 store, or its TTL has ended.",
                    "Check the path. Keys that were written with the v3 API are not visible in v2."),
            v2(
                    101,
                    "Compare failed",
                    "EtcdCompareFailed",
                    REQUEST,
                    "The key did not have the value or the index that the client expected, so nothing was written.",
                    "Read the key again, and retry. That is normal when clients compete for a lock."),
            v2(
                    102,
                    "Not a file",
                    "EtcdNotFile",
                    REQUEST,
                    "The path is a directory, and the request needs a key.",
                    "Check the path."),
            v2(
                    104,
                    "Not a directory",
                    "EtcdNotDir",
                    REQUEST,
                    "A part of the path is a key, and the request needs a directory.",
                    "Check the path."),
            v2(
                    105,
                    "Key already exists",
                    "EtcdAlreadyExist",
                    REQUEST,
                    "The client wanted to create a key that exists, so nothing was written.",
                    "That is normal when clients compete for a lock. Do not delete the key of a lock that is held."),
            v2(
                    107,
                    "Root is read only",
                    "EtcdRootReadOnly",
                    REQUEST,
                    "The client tried to change the directory `/` itself.",
                    "Look for an empty variable in the path."),
            v2(
                    108,
                    "Directory not empty",
                    "EtcdDirNotEmpty",
                    REQUEST,
                    "The directory that was to be deleted still has keys.",
                    "List them first: a recursive deletion removes them all."),
            v2(
                            110,
                            "The request requires user authentication",
                            "EtcdInsufficientPermissions",
                            SPECIFIC,
                            "The client has no login, or its user may not use this key.",
                            "Correct the client's login or its role. The v2 API has other users than v3.")
                    .withShownFacts(ClusterFact.USERS),
            v2(
                            300,
                            "Raft Internal Error",
                            "Raft Internal Error",
                            OUTAGE,
                            "The request did not get through Raft, usually because it timed out. A write may have been"
                                    + " applied all the same.",
                            "Read the key before you repeat a write.")
                    .withShownFacts(ClusterFact.LEADER),
            v2(
                            301,
                            "During Leader Election",
                            "EtcdLeaderElectionInProgress",
                            OUTAGE,
                            "The request arrived during an election.",
                            "Repeat the request.")
                    .withShownFacts(ClusterFact.LEADER),
            v2(
                    401,
                    "The event in requested index is outdated and cleared",
                    "EtcdEventIndexCleared",
                    REQUEST,
                    "The v2 API keeps only the last 1,000 events, and the watch asked for an older one.",
                    "Read the keys again, and watch from the index of that read."));

    private ApiErrors() {}

    /// People often leave out the prefix. Without it, a text of fewer than four words is ordinary English.
    private static ClientError v3(String text, ClientError.Kind kind, String meaning, String cure) {
        var error = ClientError.of("etcdserver: " + text, kind, meaning, cure);
        return text.split(" ", -1).length < 4 ? error : error.or(text);
    }

    /// `exception` is how python-etcd, which Patroni uses, names it.
    private static ClientError v2(
            int code, String text, String exception, ClientError.Kind kind, String meaning, String cure) {
        return ClientError.of(code + ": " + text, kind, meaning, cure)
                .or("errorCode: " + code + " & " + text, exception);
    }
}
