package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.RealCluster;
import dev.quorate.contract.SmallDisk;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a real etcd with a disk whose remaining space our record needs.
@Tag("programs")
final class FullDiskTest {
    private static final int MIB = 1 << 20;

    @TempDir
    private Path temporary;

    @Test
    void a_snapshot_that_would_fit_does_not_take_the_records_room() throws Exception {
        var clock = new WallClock();
        var directory = temporary.resolve("snapshots");
        var access = new EtcdAccess(
                Optional.empty(),
                Optional.empty(),
                directory,
                new SharedEventLoops(),
                Optional.empty(),
                Optional::empty);
        try (var disk = new SmallDisk(directory, 64);
                var cluster = RealCluster.start(1);
                var etcd = new GrpcEtcd(access, clock)) {
            assertThat(disk).isNotNull();
            var endpoint = cluster.endpoints().getFirst();
            Listening.await(endpoint);
            try (var client = Client.builder().endpoints(endpoint.toString()).build()) {
                for (var key : new String[] {"a", "b", "c"}) {
                    client.getKVClient()
                            .put(ByteSequence.from(key, StandardCharsets.UTF_8), ByteSequence.from(new byte[MIB]))
                            .get(Await.DEADLINE.toSeconds(), TimeUnit.SECONDS);
                }
            }
            var saved = etcd.call(new EtcdCall.Save("large.db"), endpoint, Await.DEADLINE);
            assertThat(saved)
                    .asString()
                    .contains(
                            SmallDisk.isRoot()
                                    ? "of 64 MiB are free in " + directory + ", and that space is reserved"
                                    : "saved large.db");
            assertThat(saved instanceof CallOutcome.Refused).isEqualTo(SmallDisk.isRoot());
        }
    }
}
