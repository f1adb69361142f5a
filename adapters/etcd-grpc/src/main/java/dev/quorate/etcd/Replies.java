package dev.quorate.etcd;

import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.CallOutcome.NotNow;
import dev.quorate.core.port.CallOutcome.Refused;
import dev.quorate.core.port.CallOutcome.Unknown;
import dev.quorate.core.port.EtcdCall;
import java.time.Duration;
import java.util.Optional;

/// Maps a failed changing call to its outcome. Goes by gRPC's code, and by etcd's message where one code covers both a
/// definite refusal and an unknown outcome. The messages are from etcd's api/v3rpc/rpctypes/error.go, releases 3.4 to
/// 3.6. An unlisted message never makes an outcome more certain.
final class Replies {
    private Replies() {}

    static CallOutcome of(Failure failure, EtcdCall call, Url via, Duration within) {
        if (failure.isDenial()) {
            return denied(failure);
        }
        return switch (failure.code()) {
            case NOT_FOUND ->
                new Refused(subject(call)
                        + " is not in the cluster: it was removed before, or the id is wrong. Ask `members`.");
            case FAILED_PRECONDITION -> unable(failure, via).orElseGet(() -> precondition(failure, call, via));
            case UNAVAILABLE -> unable(failure, via).orElseGet(() -> unavailable(failure, via, within));
            case RESOURCE_EXHAUSTED -> exhausted(failure, via);
            case DATA_LOSS ->
                new Refused("etcd holds corrupt data and refuses changes; find the corrupt member first.");
            case INVALID_ARGUMENT, OUT_OF_RANGE ->
                new Refused("etcd does not accept " + subject(call) + " as an argument" + quoted(failure)
                        + "; nothing was changed.");
            case UNIMPLEMENTED -> new Refused("The etcd at " + via + " does not know this call; it is older than 3.4.");
            case DEADLINE_EXCEEDED -> late(within);
            case PERMISSION_DENIED, UNAUTHENTICATED -> denied(failure);
            case UNKNOWN -> isTooFewStarted(failure) ? tooFewStarted() : ended(failure);
            case OK, CANCELLED, ALREADY_EXISTS, ABORTED, INTERNAL -> ended(failure);
        };
    }

    /// Maps a failure while connecting or logging in. At most a login was sent, so the outcome is never unknown.
    static CallOutcome notSent(Throwable thrown, Url via, Duration within) {
        var why = SilenceCause.of(thrown, via, within);
        return switch (why.kind()) {
            case TLS, DENIED ->
                new Refused("I could not connect to " + via + ": " + why.clause() + "; nothing was sent.");
            case REFUSED, TIMEOUT, OTHER, TUNNEL, BOT_LATE ->
                new NotNow(via + ": " + why.clause() + "; nothing was sent.");
        };
    }

    static CallOutcome late(Duration within) {
        return new Unknown("no answer within " + within.toMillis() + " ms");
    }

    /// A definite refusal that etcd 3.4 to 3.6 send with the code UNKNOWN: server/etcdserver/api/v3rpc/util.go answers
    /// with the client's form of this one error, which carries no code over the wire.
    private static boolean isTooFewStarted(Failure failure) {
        return failure.isFromEtcd() && failure.says("not enough started members");
    }

    private static CallOutcome tooFewStarted() {
        return new Refused("Too few members have started for this change; start or remove those that were added"
                + " and never started.");
    }

    private static CallOutcome ended(Failure failure) {
        return new Unknown("the call ended with " + failure.code() + quoted(failure));
    }

    private static CallOutcome denied(Failure failure) {
        return new Refused("etcd refused it, " + SilenceCause.denial(failure) + "; nothing was changed.");
    }

    /// etcd 3.6 uses FAILED_PRECONDITION where 3.4 and 3.5 use UNAVAILABLE. Both codes also have other meanings, so
    /// the message decides.
    private static Optional<CallOutcome> unable(Failure failure, Url via) {
        if (failure.isNotCapable()) {
            return Optional.of(new NotNow(via + " has just started and does not know the cluster version yet."));
        }
        return failure.isFromLearner()
                ? Optional.of(new Refused(via + " is a learner and does not accept this call. Use a voter's endpoint."))
                : Optional.empty();
    }

    private static CallOutcome precondition(Failure failure, EtcdCall call, Url via) {
        if (failure.says("in sync with leader")) {
            return new NotNow(subject(call) + " is not in sync with the leader yet.");
        }
        if (failure.says("can only promote a learner")) {
            return new Refused(subject(call) + " is not a learner, so there is nothing to promote.");
        }
        if (failure.says("Peer URLs already exists") || failure.says("member ID already exist")) {
            return new Refused(
                    subject(call) + " is already in the cluster. Ask `members` to see whether it is the right one.");
        }
        if (failure.says("too many learner members")) {
            return new Refused("etcd allows no further learner. Promote or remove the existing one first.");
        }
        if (isTooFewStarted(failure)) {
            return tooFewStarted();
        }
        if (failure.says("not leader")) {
            return new Refused(via + " is not the leader; only the leader's own endpoint moves leadership.");
        }
        if (failure.says("bad leader transferee")) {
            return new Refused(subject(call) + " is not a voter of this cluster. Pick a healthy voter.");
        }
        return new Refused(
                "etcd says that the cluster is not ready for it" + quoted(failure) + "; nothing was changed.");
    }

    /// Clients usually retry on UNAVAILABLE, but etcd sends it both for refusals and for lost proposals.
    private static CallOutcome unavailable(Failure failure, Url via, Duration within) {
        if (failure.says("unhealthy cluster")) {
            return new NotNow("etcd counts the cluster as unhealthy: a voter is disconnected, or has been connected for"
                    + " less than five seconds.");
        }
        if (failure.isNeverSent()) {
            return notSent(failure.causes().getFirst(), via, within);
        }
        return new Unknown(undecided(failure));
    }

    private static String undecided(Failure failure) {
        if (failure.says("leader changed") || failure.says("leader failure")) {
            return "the leader changed while etcd was deciding";
        }
        if (failure.says("timed out")) {
            return "etcd timed out waiting for a quorum";
        }
        return failure.isFromEtcd()
                ? "etcd broke off the call" + quoted(failure)
                : "the connection broke before an answer came";
    }

    private static CallOutcome exhausted(Failure failure, Url via) {
        if (failure.says("too many requests")) {
            return new NotNow(via + " has too many requests at the moment.");
        }
        return failure.says("database space exceeded")
                ? new Refused("etcd's database is full (NOSPACE) and refuses changes; ask `free space` first.")
                : new Unknown("the answer was larger than this bot reads");
    }

    static String subject(EtcdCall call) {
        return switch (call) {
            case EtcdCall.MoveLeader(var to) -> "Member " + to.hex();
            case EtcdCall.Remove(var member) -> "Member " + member.hex();
            case EtcdCall.Update(var member, _) -> "Member " + member.hex();
            case EtcdCall.Promote(var member) -> "Member " + member.hex();
            case EtcdCall.TryWrite _ -> "A lease";
            case EtcdCall.Add(var peerUrl, _) -> "A member at " + peerUrl;
            case EtcdCall.DisarmNoSpace _ -> "The alarm NOSPACE";
            case EtcdCall.Compact(var revision) -> "Revision " + revision;
            case EtcdCall.Defragment _ -> "A defragmentation";
            case EtcdCall.DisarmAlarms _ -> "An alarm";
            case EtcdCall.DisarmCorrupt _ -> "The alarm CORRUPT";
            case EtcdCall.Save(var fileName) -> "A snapshot " + fileName;
        };
    }

    /// Quotes etcd's own message, for errors that this class does not know. Never quotes a library's message.
    private static String quoted(Failure failure) {
        return failure.isFromEtcd() ? " (\"" + failure.text() + "\")" : "";
    }
}
