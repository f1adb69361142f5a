package dev.quorate.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.KeyValueWriter;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.GrpcDialer;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Sends the transactions that put keys back. They are flat, as those of Kubernetes are: older releases of etcd check
/// neither the quota nor the permissions of a nested one.
final class GrpcKeyValueWriter extends GrpcKeyValueReader implements KeyValueWriter {

    GrpcKeyValueWriter(Url endpoint, Duration deadline, GrpcDialer dialer, AuthTokens logins) throws IOException {
        super(endpoint, deadline, dialer, logins);
    }

    @Override
    public Result commit(List<Write> writes) {
        var request = TxnRequest.newBuilder();
        for (var write : writes) {
            request.addCompare(Compare.newBuilder()
                            .setKey(toBytes(write.key()))
                            .setTarget(Compare.CompareTarget.MOD)
                            .setResult(Compare.CompareResult.EQUAL)
                            .setModRevision(write.modRevision()))
                    .addSuccess(toOperation(write))
                    .addFailure(RequestOp.newBuilder().setRequestRange(withoutValue(write.key())));
        }
        return send(request.build());
    }

    private static RequestOp.Builder toOperation(Write write) {
        var key = toBytes(write.key());
        if (write.value().isEmpty()) {
            return RequestOp.newBuilder()
                    .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key));
        }
        var value = ByteString.copyFrom(write.value().get().duplicate());
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value));
    }

    private Result send(TxnRequest request) {
        try {
            var answer = newStub().txn(request);
            var revision = answer.getHeader().getRevision();
            var present = answer.getResponsesList().stream()
                    .flatMap(response -> response.getResponseRange().getKvsList().stream())
                    .map(GrpcKeyValueReader::toFields);
            return answer.getSucceeded() ? new Applied(revision) : new Conflict(revision, present.toList());
        } catch (StatusRuntimeException e) {
            var failure = CallFailure.of(e);
            return isTooLarge(failure) ? new TooLarge() : new Failed(toOutcome(failure));
        }
    }

    /// The answer has no value, so it is always smaller than the request.
    private static boolean isTooLarge(CallFailure failure) {
        return exceedsMessageSize(failure)
                || (failure.code() == Status.Code.INVALID_ARGUMENT
                        && (failure.mentions("too many operations") || failure.mentions("request is too large")));
    }

    private CallOutcome toOutcome(CallFailure failure) {
        if (failure.needsNewToken()) {
            return new CallOutcome.NotNow("My login at " + endpoint.brief() + " has expired.");
        }
        // etcd applies the write that crosses its quota, and then answers with the same error as to those it refuses.
        return failure.mentions("database space exceeded")
                ? new CallOutcome.Unknown("etcd has raised the alarm NOSPACE")
                : GrpcOutcomes.of(failure, "A transaction", endpoint, deadline);
    }
}
