package dev.quorate.etcd;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.network.HttpClients;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.CallOutcome.Done;
import dev.quorate.core.port.CallOutcome.Refused;
import dev.quorate.core.port.CallOutcome.Unknown;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.EtcdHttpResponse;
import dev.quorate.etcd.connection.NoAnswerCause;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;

/// Maps the status of a changing v2 request to its outcome. A 500 never counts as a refusal, because etcd sends it
/// both when its own check refuses and when it loses track of a decision (etcdserver/etcdhttp/client.go and http.go of
/// etcd 2).
final class V2Outcomes {
    private V2Outcomes() {}

    static CallOutcome of(EtcdHttpResponse answer, EtcdCall call) {
        return switch (answer.status()) {
            case 200, 201, 204 -> new Done(List.of(describeSuccess(answer, call)));
            case 400, 405, 415 ->
                new Refused("etcd does not accept " + GrpcOutcomes.describeCallTarget(call) + quoteMessage(answer)
                        + "; nothing was changed.");
            case 401, 403 -> new Refused("etcd refused it, " + describeDenial(answer) + "; nothing was changed.");
            case 404 ->
                new Refused(GrpcOutcomes.describeCallTarget(call)
                        + " is not in the cluster: the id is wrong, or it has left. Ask `members`.");
            case 409 ->
                new Refused(GrpcOutcomes.describeCallTarget(call)
                        + " is already in the cluster. Ask `members` to see whether it is the right one.");
            case 410 ->
                new Refused(GrpcOutcomes.describeCallTarget(call)
                        + " was removed before, and etcd never reuses a member id.");
            default ->
                new Unknown("etcd answered with status " + answer.status() + quoteMessage(answer)
                        + ", so the change may or may not have been applied");
        };
    }

    /// A tunnel may report a refusal only at the first read, when the request seems to be on its way.
    static CallOutcome fromException(IOException thrown, Url via, Duration within) {
        var failure = CallFailure.of(thrown);
        if (failure.isNeverSent()
                || failure.findCause(HttpClients.NotSentException.class).isPresent()) {
            return GrpcOutcomes.notSent(NoAnswerCause.ofHttpFailure(thrown, within), via);
        }
        return thrown instanceof InterruptedIOException
                ? GrpcOutcomes.timedOut(within)
                : new Unknown("the connection broke before an answer came");
    }

    /// Refuses a call that the v2 API does not have.
    static CallOutcome refuseUnsupported(Url via, String what) {
        return new Refused("The etcd at " + via + " has the v2 API only, and " + what + "; nothing was sent.");
    }

    static String describeDenial(EtcdHttpResponse answer) {
        return answer.status() == 401
                ? "permission denied: the configured user and password are not those of a user with the role root"
                : "permission denied: the configured user needs the role root";
    }

    private static String describeSuccess(EtcdHttpResponse answer, EtcdCall call) {
        return call instanceof EtcdCall.Add(var peerUrl, _)
                ? "added voter " + answer.json().path("id").asText() + " at " + peerUrl
                : GrpcOutcomes.describeCallTarget(call) + ": done, status " + answer.status();
    }

    private static String quoteMessage(EtcdHttpResponse answer) {
        return answer.errorMessage().isEmpty() ? "" : " (\"" + answer.errorMessage() + "\")";
    }
}
