package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.OneEtcd;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.wiring.ClusterConnector;
import dev.quorate.deploy.wiring.ClusterWiring;
import dev.quorate.deploy.wiring.SystemClock;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/// A real etcd, and a served bot that has only its API. The tests of the commands for keys type at that bot.
abstract class ServedKeysFixture {

    static final String SECRET = "hunter2-";
    private static final String WITH_LOG = "snapshots: {every: 6h, change-log: true}";

    @TempDir
    Path home;

    final List<AutoCloseable> open = new ArrayList<>();
    final StringBuilder heard = new StringBuilder();
    final AtomicInteger passes = new AtomicInteger(Integer.MAX_VALUE);
    OneEtcd etcd;
    ModelClient client;
    ServedBot bot;

    void startEtcd(String... flags) throws IOException {
        etcd = new OneEtcd(home.resolve("etcd"), flags);
        client = new ModelClient(etcd.url());
        open.addAll(List.of(etcd, client));
    }

    void startBot(String settings) {
        startBot(settings, UnaryOperator.identity());
    }

    /// `edit` changes the text of the configuration.
    private void startBot(String settings, UnaryOperator<String> edit) {
        var folder = ServedBot.folder(home.resolve("bot"));
        var file = folder.write(edit.apply("""
            store: sqlite:quorate.db
            clusters:
              lab:
                endpoints: ["%s"]
                rooms: ["console:ops"]
                %s
            people:
              alice: {unix: alice, groups: [etcd-oncall]}
              bob: {unix: bob, groups: [etcd-oncall]}
            chats:
              console: {socket: chat.sock, allow-as: true}
            """.formatted(etcd.url(), settings)));
        var wiring = ClusterWiring.of(ConfigurationFile.read(file), new SystemClock());
        bot = new ServedBot(folder, cluster -> {
            var ports = wiring.connect(cluster);
            var gated = new LeaderOnlyEtcd(ports.etcd(), () -> {
                Await.until("the test lets a transaction pass", () -> passes.get() > 0);
                return passes.getAndDecrement() > 0;
            });
            return new ClusterConnector.OpenPorts(gated, ports.hosts(), ports.open());
        });
        open.add(bot);
        Await.until("the console", bot::hasConsole);
    }

    void startBotWithLog() {
        startBotWithLog(UnaryOperator.identity());
    }

    void startBotWithLog(UnaryOperator<String> edit) {
        startBot(WITH_LOG, edit);
        Await.until(
                "the first snapshot", () -> !listFiles("snapshots/lab", ".db").isEmpty());
    }

    @AfterEach
    void stop() throws Exception {
        for (var part : open.reversed()) {
            part.close();
        }
    }

    List<Path> listFiles(String folder, String suffix) {
        return walk(home.resolve("bot").toFile())
                .map(File::toPath)
                .filter(file -> file.resolveSibling("").endsWith(folder)
                        && file.toString().endsWith(suffix))
                .toList();
    }

    /// Skips a file that vanishes meanwhile, because the running bot renames its partial files. `Files.walk` fails.
    private static Stream<File> walk(File file) {
        var children = Stream.ofNullable(file.listFiles()).flatMap(Stream::of);
        return Stream.concat(Stream.of(file), children.flatMap(ServedKeysFixture::walk));
    }

    String say(String person, String words) {
        var said = words.matches("approve .*|abort|resume")
                ? bot.says(person, words)
                : bot.says(person, words, "--no-wait");
        said.awaits("the end of `" + words + "`", said::hasEnded);
        heard.append(said.text());
        return said.text().replaceAll("\\s+", " ");
    }

    String approve(String card) {
        var id = Pattern.compile("approve ([0-9a-f]{8})").matcher(card);
        assertThat(id.find()).as(card).isTrue();
        return say("bob", "approve " + id.group(1));
    }

    long put(String prefix, int count) {
        IntStream.range(0, count).forEach(number -> client.put(prefix + number, SECRET + number));
        return client.revision();
    }

    void delete(String prefix) {
        client.write(Map.of(), 0, prefix);
    }

    /// The compaction waits for the change log, as one that comes minutes later would.
    void compactAfterLog() {
        client.put("/other", "");
        var question = "preview restore keys /other from " + client.revision();
        Await.until("the change log", () -> say("alice", question).contains("in my change log"));
        client.compact(client.revision());
    }

    Map<String, String> read(String prefix) throws IOException {
        var lines = etcd.ctl("get", "--prefix", prefix).lines().toList();
        return IntStream.range(0, lines.size() / 2)
                .boxed()
                .collect(Collectors.toMap(at -> lines.get(2 * at), at -> lines.get(2 * at + 1)));
    }
}
