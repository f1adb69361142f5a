package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.port.ChangeReplayer;
import dev.quorate.core.testing.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Random writes and faults on three real members. Each replay must give what a model has at that revision, and none
/// may go across a gap. `-Dquorate.seed=N -Dquorate.rounds=N` plays others.
@Tag("slow")
@Tag("adapters")
@Tag("programs")
final class RandomReplaysTest {
    private static final long SEED = Long.getLong("quorate.seed", 1);

    @TempDir
    Path home;

    private final Random random = new Random(SEED);
    private final List<Fault> faults = new ArrayList<>();

    /// The revisions that the bot has missed.
    private final Set<Long> missed = new HashSet<>();

    private long compacted;

    private enum Fault {
        COMPACTION,
        MEMBER_RESTART,
        ELECTION,
        BOT_RESTART,
        GAP
    }

    @Test
    void every_replay_equals_the_model() throws Exception {
        try (var cluster = RealCluster.start(3);
                var client = new ModelClient(cluster.endpoints().getFirst());
                var bot = new LoggingBot(home, cluster.endpoints())) {
            client.awaitQuorum();
            bot.start();
            var _ = bot.awaitLogged(client.revision());
            var rounds = Sample.size("quorate.rounds", Fault.values().length, 20);
            for (var round = 0; round < rounds; round++) {
                write(client);
                var span = bot.awaitLogged(client.revision());
                injectFault(cluster, client, bot);
                write(client);
                var _ = bot.awaitLogged(client.revision());
                compare(client, bot, random.nextLong(span.first().revision(), client.revision() + 1), round);
            }
            assertThat(bot.restoreKeys(bot.obtainReady("latest"), client.revision()))
                    .isEqualTo(client.keysAt(client.revision()));
            assertThat(bot.state().interruptions()).allMatch(one -> one.cause() == ChangeLogState.Cause.GAP);
            assertThat(bot.obtainRefusal(Collections.min(missed))).contains("does not reach it");
        }
    }

    private void compare(ModelClient client, LoggingBot bot, long revision, int round) throws IOException {
        var isRestorable = !bot.state()
                .findSpansWith(new RestorePoint.AtRevision(revision))
                .isEmpty();
        assertThat(isRestorable)
                .as("seed %d, round %d, revision %d", SEED, round, revision)
                .isEqualTo(!missed.contains(revision));
        if (isRestorable) {
            var ready = bot.obtainReady(revision);
            assertThat(ready.remarks()).noneMatch(Remark::isWarning);
            var restored = bot.restoreKeys(ready, revision);
            var expected = client.keysAt(revision);
            // A lease may have ended before the bot could ask for it.
            restored.replaceAll((key, found) -> withGuessAccepted(found, expected.getOrDefault(key, found), client));
            assertThat(restored)
                    .as("seed %d, round %d, revision %d", SEED, round, revision)
                    .isEqualTo(expected);
        }
    }

    private static ModelClient.Stored withGuessAccepted(
            ModelClient.Stored found, ModelClient.Stored expected, ModelClient client) {
        return found.ttl() == ChangeReplayer.DEFAULT_LEASE_SECONDS
                        && !client.leases().contains(found.lease())
                ? new ModelClient.Stored(
                        found.valueHash(),
                        found.created(),
                        found.modified(),
                        found.version(),
                        found.lease(),
                        expected.ttl())
                : found;
    }

    private void injectFault(RealCluster cluster, ModelClient client, LoggingBot bot) {
        if (faults.isEmpty()) {
            faults.addAll(List.of(Fault.values()));
            Collections.shuffle(faults, random);
        }
        switch (faults.removeFirst()) {
            case COMPACTION -> compact(client, random.nextLong(compacted + 1, client.revision() + 1));
            case MEMBER_RESTART -> restart(cluster, client, List.of(random.nextInt(3)));
            case ELECTION -> restart(cluster, client, List.of(0, 1, 2));
            case BOT_RESTART -> {
                bot.close();
                compact(client, client.revision());
                write(client);
                bot.start();
            }
            case GAP -> {
                bot.close();
                var last = client.revision();
                write(client);
                compact(client, random.nextLong(last + 2, client.revision() + 1));
                LongStream.range(last + 1, client.revision()).forEach(missed::add);
                bot.start();
                var _ = bot.awaitLogged(client.revision());
            }
        }
    }

    private static void restart(RealCluster cluster, ModelClient client, List<Integer> members) {
        members.forEach(cluster::killMember);
        members.forEach(cluster::startMember);
        // The old leader may be the one that was killed, so this also waits for an election.
        client.awaitQuorum();
    }

    private void compact(ModelClient client, long revision) {
        client.compact(revision);
        compacted = revision;
    }

    private void write(ModelClient client) {
        client.put("/first", "a");
        client.put("/first", "b");
        for (var left = random.nextInt(20, 120); left > 0; left--) {
            var leases = client.leases();
            var lease = leases.isEmpty() || random.nextInt(4) > 0 ? 0 : leases.get(random.nextInt(leases.size()));
            switch (random.nextInt(20)) {
                case 0 -> client.grant(random.nextLong(3600, 7200));
                case 1 -> leases.stream().skip(3).findFirst().ifPresent(client::revoke);
                case 2 -> client.write(Map.of(), 0, "/a" + random.nextInt(10));
                case 3 -> client.write(values("/b", 3), lease, "/a" + random.nextInt(10) + "/1");
                case 4 -> client.write(values("/a", 100), lease, "");
                case 5 -> client.put("/large", "x".repeat(random.nextInt(200_000)));
                default -> client.write(values("/a", 1), lease, "");
            }
        }
    }

    private Map<String, String> values(String prefix, int count) {
        var values = new TreeMap<String, String>();
        for (var at = 0; at < count; at++) {
            values.put(prefix + random.nextInt(10) + "/" + random.nextInt(200), "v".repeat(random.nextInt(300)));
        }
        return values;
    }
}
