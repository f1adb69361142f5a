package dev.quorate.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView.Status;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.EtcdHttpClient;
import dev.quorate.etcd.connection.GrpcDeadlines;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/// The status of a member, from what it tells without a login. Since 3.4.42, 3.5.28 and 3.6 Status needs a token, and
/// without a quorum nobody gets one. The ids, the term and the revision are in the header with which etcd refuses a
/// watch; the rest is in `/metrics`. Neither names the leader.
record AnonymousStatusReader(EtcdHttpClient client) {
    private static final Pattern VERSION =
            Pattern.compile("^etcd_server_version\\{server_version=\"([^\"]+)\"", Pattern.MULTILINE);

    /// Empty if a part is missing, as on a port that serves only gRPC.
    Optional<Status> readStatus(Channel channel, Url endpoint, Deadline deadline) {
        try (var http = client.open(endpoint, Optional.empty(), GrpcDeadlines.remaining(deadline))) {
            var header = readWatchHeader(channel, deadline);
            return readStatus(header, http.get("/metrics").body());
        } catch (IOException | StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    private static Optional<Status> readStatus(ResponseHeader header, String metrics) {
        var version = findFirstGroup(VERSION, metrics).flatMap(Version::parse);
        var committed = parseGauge("etcd_server_proposals_committed_total", metrics);
        var applied = parseGauge("etcd_server_proposals_applied_total", metrics);
        var bytes = parseGauge("etcd_mvcc_db_total_size_in_bytes", metrics);
        var inUse = parseGauge("etcd_mvcc_db_total_size_in_use_in_bytes", metrics);
        if (version.isEmpty() || committed.isEmpty() || applied.isEmpty() || bytes.isEmpty() || inUse.isEmpty()) {
            return Optional.empty();
        }
        // A learner serves no watch, so this is a voter.
        return Optional.of(new Status(
                new ClusterId(header.getClusterId()),
                new MemberId(header.getMemberId()),
                version.get(),
                MemberId.NOBODY,
                header.getRaftTerm(),
                committed.get(),
                applied.get(),
                bytes.get(),
                inUse.get(),
                false,
                header.getRevision(),
                V2Store.OFF));
    }

    private static Optional<Long> parseGauge(String name, String metrics) {
        var gauge = Pattern.compile("^" + name + " (\\d+(?:\\.\\d+)?(?:e\\+\\d+)?)$", Pattern.MULTILINE);
        return findFirstGroup(gauge, metrics).map(number -> Math.round(Double.parseDouble(number)));
    }

    private static Optional<String> findFirstGroup(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().map(found -> found.group(1));
    }

    private static ResponseHeader readWatchHeader(Channel channel, Deadline deadline) {
        var header = new CompletableFuture<ResponseHeader>();
        var requests = WatchGrpc.newStub(channel).withDeadline(deadline).watch(new StreamObserver<>() {
            @Override
            public void onNext(WatchResponse answer) {
                header.complete(answer.getHeader());
            }

            @Override
            public void onError(Throwable thrown) {
                header.completeExceptionally(thrown);
            }

            @Override
            public void onCompleted() {
                header.completeExceptionally(io.grpc.Status.UNAVAILABLE.asRuntimeException());
            }
        });
        var watch = WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(AuthTokens.PROBE_KEY));
        requests.onNext(WatchRequest.newBuilder().setCreateRequest(watch).build());
        return GrpcDeadlines.await(header, deadline);
    }
}
