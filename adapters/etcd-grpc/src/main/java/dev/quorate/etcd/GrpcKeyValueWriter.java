package dev.quorate.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.database.KeyValueFields;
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

/// Sends the transactions of `restore keys`. They are flat, as those of Kubernetes are: older releases of etcd check
/// neither the quota nor the permissions of a nested one.
final class GrpcKeyValueWriter extends GrpcKeyValueReader implements KeyValueWriter {

    GrpcKeyValueWriter(Url endpoint, Duration deadline, GrpcDialer dialer, AuthTokens logins) throws IOException {
        super(endpoint, deadline, dialer, logins);
    }

    @Override
    public Result putIfAbsent(List<KeyValueFields> keys) {
        var request = TxnRequest.newBuilder();
        for (var stored : keys) {
            var key = toBytes(stored.name());
            var put = PutRequest.newBuilder()
                    .setKey(key)
                    .setValue(ByteString.copyFrom(stored.value().duplicate()));
            addKey(request, stored.name(), 0, RequestOp.newBuilder().setRequestPut(put));
        }
        return send(request.build());
    }

    @Override
    public Result deleteIfUnchanged(List<String> keys, long modRevision) {
        var request = TxnRequest.newBuilder();
        for (var key : keys) {
            var delete = DeleteRangeRequest.newBuilder().setKey(toBytes(key));
            addKey(request, key, modRevision, RequestOp.newBuilder().setRequestDeleteRange(delete));
        }
        return send(request.build());
    }

    /// The revision of a key that is absent is 0.
    private static void addKey(TxnRequest.Builder request, String key, long modRevision, RequestOp.Builder change) {
        request.addCompare(Compare.newBuilder()
                        .setKey(toBytes(key))
                        .setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.EQUAL)
                        .setModRevision(modRevision))
                .addSuccess(change)
                .addFailure(RequestOp.newBuilder().setRequestRange(withoutValue(key)));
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
