package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.EtcdBinary;
import dev.quorate.contract.OneEtcd;
import dev.quorate.core.testing.Await;
import dev.quorate.snapshot.FolderFileStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// The bot writes a replayed snapshot itself, and each release of etcd must take it for one of its own.
@Tag("long")
@Tag("settings")
@ParameterizedClass
@ValueSource(strings = {"installed", "3.5.36", "3.6.17", "3.7.4"})
final class ReplayReleasesTest {
    @TempDir
    Path home;

    @Parameter
    String release = "";

    private Path findBinary() throws Exception {
        return release.equals("installed") ? EtcdBinary.path() : EtcdBinary.ofRelease(release);
    }

    @Test
    void a_bot_without_etcd_restores_keys_leases_and_users_up_to_a_deletion_at_the_last_revision() throws Exception {
        try (var etcd = OneEtcd.ofRelease(findBinary(), home.resolve("etcd"));
                var client = new ModelClient(etcd.url());
                var bot = new LoggingBot(home, List.of(etcd.url()))) {
            etcd.ctl("user", "add", "reader:pw");
            client.grant(3000);
            client.write(
                    Map.of("/leased", "a", "/old/1", "a", "/old/2", "a"),
                    client.leases().getFirst(),
                    "");
            client.put("/changed", "a");
            client.compact(client.revision());
            bot.programs = List.of();
            bot.start();
            var first = bot.awaitLogged(client.revision()).last().revision();
            client.put("/changed", "b");
            client.write(Map.of("/new", "a"), client.leases().getFirst(), "/old/1");
            client.put("/old/1", "again");
            client.write(Map.of(), 0, "/changed");
            client.write(Map.of(), 0, "/old/");
            var last = bot.awaitLogged(client.revision()).last().revision();

            for (var revision : List.of(first + 1, last - 2, last)) {
                var file =
                        bot.store.resolve(bot.obtainReady(revision).fileName().orElseThrow());
                try (var restored = etcd.startCopy(file, home.resolve("restored-" + revision))) {
                    assertThat(ModelClient.readKeys(restored.url(), revision)).isEqualTo(client.keysAt(revision));
                    assertThat(restored.ctl("get", "/leased", "-w", "fields"))
                            .contains("\"Revision\" : " + revision + "\n");
                    assertThat(restored.tried("get", "/leased", "--rev=" + (revision - 2)))
                            .isEmpty();
                    assertThat(restored.ctl("user", "list")).contains("reader");
                    restored.ctl("put", "/changed", "after the restore");
                    restored.ctl("compact", "--physical", Long.toString(revision + 1));
                    restored.ctl("defrag");
                }
            }
        }
    }

    @Test
    void a_replay_has_the_hash_of_a_member_that_has_compacted_at_a_deletion() throws Exception {
        var binary = findBinary();
        try (var etcd = OneEtcd.ofRelease(binary, home.resolve("etcd"));
                var client = new ModelClient(etcd.url())) {
            client.write(Map.of("/changed", "a", "/deleted", "a", "/same", "a"), 0, "");
            try (var bot = new LoggingBot(home, List.of(etcd.url()))) {
                bot.start();
                var _ = bot.awaitLogged(client.revision());
                client.put("/changed", "b");
                client.write(Map.of(), 0, "/deleted");
                client.put("/changed", "c");
                var _ = bot.awaitLogged(client.revision());
            }
            client.compact(client.revision() - 1);

            try (var bot = new LoggingBot(home, List.of(etcd.url()))) {
                bot.programs =
                        List.of(binary.resolveSibling(""), EtcdBinary.etcdctl().resolveSibling(""));
                bot.storage = folder -> new FolderFileStorage(bot.offSite, "second-" + folder);
                bot.every = Duration.ofSeconds(2);
                bot.start();

                Await.until(
                        "a replay has matched", () -> bot.state().lastProven().isPresent());
                assertThat(bot.state().interruptions()).isEmpty();
            }
        }
    }
}
