package dev.quorate.etcd;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.CallOutcome.NotNow;
import dev.quorate.core.port.CallOutcome.Refused;
import dev.quorate.core.port.CallOutcome.Unknown;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.text.Amounts;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.NoAnswerCause;
import java.time.Duration;
import java.util.Optional;

/// Maps a failed changing call to its outcome. Goes by gRPC's code, and by etcd's message where one code covers both a
/// definite refusal and an unknown outcome. The messages are from etcd's api/v3rpc/rpctypes/error.go, releases 3.4 to
/// 3.6. An unlisted message never makes an outcome more certain.
final class GrpcOutcomes {
    private GrpcOutcomes() {}

    static CallOutcome of(CallFailure failure, EtcdCall call, Url via, Duration within) {
        return of(failure, describeCallTarget(call), via, within);
    }

    /// `target` is what the call is about, as the subject of a sentence.
    static CallOutcome of(CallFailure failure, String target, Url via, Duration within) {
        if (failure.isDenial()) {
            return mapAccessDenied(failure);
        }
        return switch (failure.code()) {
            case NOT_FOUND ->
                new Refused(
                        target + " is not in the cluster: it was removed before, or the id is wrong. Ask `members`.");
            case FAILED_PRECONDITION ->
                mapNotCapable(failure, via).orElseGet(() -> mapPrecondition(failure, target, via));
            case UNAVAILABLE -> mapNotCapable(failure, via).orElseGet(() -> mapUnavailable(failure, via, within));
            case RESOURCE_EXHAUSTED -> mapExhausted(failure, via);
            case DATA_LOSS ->
                new Refused("etcd holds corrupt data and refuses changes; find the corrupt member first.");
            case INVALID_ARGUMENT, OUT_OF_RANGE ->
                new Refused("etcd does not accept " + target + " as an argument" + quoteMessage(failure)
                        + "; nothing was changed.");
            case UNIMPLEMENTED -> new Refused("The etcd at " + via + " is too old for this call.");
            case DEADLINE_EXCEEDED -> timedOut(within);
            case PERMISSION_DENIED, UNAUTHENTICATED -> mapAccessDenied(failure);
            case UNKNOWN -> lacksStartedMembers(failure) ? refuseTooFewMembers() : unknownOutcome(failure);
            case OK, CANCELLED, ALREADY_EXISTS, ABORTED, INTERNAL -> unknownOutcome(failure);
        };
    }

    /// Maps a failure while connecting or logging in. At most a login was sent, so the outcome is never unknown.
    static CallOutcome notSent(Throwable thrown, Url via, Duration within) {
        return notSent(NoAnswerCause.of(thrown, via, within), via);
    }

    static CallOutcome notSent(NoAnswerCause why, Url via) {
        return switch (why.kind()) {
            case TLS, DENIED ->
                new Refused("I could not connect to " + via + ": " + why.clause() + "; nothing was sent.");
            case REFUSED, TIMEOUT, OTHER, TUNNEL, BOT_LATE ->
                new NotNow(via + ": " + why.clause() + "; nothing was sent.");
        };
    }

    static CallOutcome timedOut(Duration within) {
        return new Unknown("no answer within " + Amounts.duration(within));
    }

    /// A definite refusal that etcd 3.4 to 3.6 send with the code UNKNOWN: server/etcdserver/api/v3rpc/util.go answers
    /// with the client's form of this one error, which carries no code over the wire.
    private static boolean lacksStartedMembers(CallFailure failure) {
        return failure.isFromEtcd() && failure.mentions("not enough started members");
    }

    private static CallOutcome refuseTooFewMembers() {
        return new Refused(
                "etcd refuses this change, because too few members have started. Start or remove the members that were"
                        + " added but never started.");
    }

    private static CallOutcome unknownOutcome(CallFailure failure) {
        return new Unknown("the call ended with " + failure.code() + quoteMessage(failure));
    }

    private static CallOutcome mapAccessDenied(CallFailure failure) {
        return new Refused("etcd refused it, " + NoAnswerCause.classifyDenial(failure) + "; nothing was changed.");
    }

    /// etcd 3.6 uses FAILED_PRECONDITION where 3.4 and 3.5 use UNAVAILABLE. Both codes also have other meanings, so
    /// the message decides.
    private static Optional<CallOutcome> mapNotCapable(CallFailure failure, Url via) {
        if (failure.isNotCapable()) {
            return Optional.of(new NotNow(via + " has just started and does not know the cluster version yet."));
        }
        return failure.isFromLearner()
                ? Optional.of(new Refused(via + " is a learner and does not accept this call. Use a voter's endpoint."))
                : Optional.empty();
    }

    private static CallOutcome mapPrecondition(CallFailure failure, String target, Url via) {
        if (failure.mentions("in sync with leader")) {
            return new NotNow(target + " is not in sync with the leader yet.");
        }
        if (failure.mentions("can only promote a learner")) {
            return new Refused(target + " is not a learner, so there is nothing to promote.");
        }
        if (failure.mentions("Peer URLs already exists") || failure.mentions("member ID already exist")) {
            return new Refused(
                    target + " is already in the cluster. Ask `members` to see whether it is the right one.");
        }
        if (failure.mentions("too many learner members")) {
            return new Refused("etcd allows no more learners. Promote or remove the existing one first.");
        }
        if (lacksStartedMembers(failure)) {
            return refuseTooFewMembers();
        }
        if (failure.mentions("not leader")) {
            return new Refused(via + " is not the leader; only the leader's own endpoint moves leadership.");
        }
        if (failure.mentions("bad leader transferee")) {
            return new Refused(target + " is not a voter of this cluster. Pick a healthy voter.");
        }
        return new Refused("etcd says that the cluster is not ready for this change" + quoteMessage(failure)
                + "; nothing was changed.");
    }

    /// Clients usually retry on UNAVAILABLE, but etcd sends it both for refusals and for lost proposals.
    private static CallOutcome mapUnavailable(CallFailure failure, Url via, Duration within) {
        if (failure.mentions("unhealthy cluster")) {
            return new NotNow("etcd counts the cluster as unhealthy: a voter is disconnected, or has been connected for"
                    + " less than five seconds.");
        }
        if (failure.isNeverSent()) {
            return notSent(failure.causes().getFirst(), via, within);
        }
        return new Unknown(explainUnknownOutcome(failure));
    }

    private static String explainUnknownOutcome(CallFailure failure) {
        if (failure.mentions("leader changed") || failure.mentions("leader failure")) {
            return "the leader changed while etcd was processing the request";
        }
        if (failure.mentions("timed out")) {
            return "etcd timed out waiting for a quorum";
        }
        return failure.isFromEtcd()
                ? "etcd aborted the call" + quoteMessage(failure)
                : "the connection broke before an answer came";
    }

    private static CallOutcome mapExhausted(CallFailure failure, Url via) {
        if (failure.mentions("too many requests")) {
            return new NotNow(via + " has too many requests at the moment.");
        }
        return failure.mentions("database space exceeded")
                ? new Refused("etcd's database is full (NOSPACE) and refuses changes; ask `free space` first.")
                : new Unknown("etcd's answer exceeded my size limit");
    }

    static String describeCallTarget(EtcdCall call) {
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
    private static String quoteMessage(CallFailure failure) {
        return failure.isFromEtcd() ? " (\"" + failure.text() + "\")" : "";
    }
}
