package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.console.ListenException;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.deploy.cli.Cli;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.page.Visitor;
import dev.quorate.deploy.wiring.ClusterConnector;
import dev.quorate.deploy.wiring.SystemClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// From the configuration to the page, with the watch switched off.
@Tag("long")
@Tag("monitoring")
final class ServedPageTest {
    private final SystemClock clock = new SystemClock();
    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("lab"), 3, clock);
    private final WebServer web = ServeParts.web();
    private final List<LeadershipLoop> loops = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        loops.forEach(LeadershipLoop::stopForReload);
        web.close();
    }

    @Test
    void a_link_from_the_console_opens_the_page_and_only_a_removal_signs_out() throws IOException {
        cluster.wipeMemberData(2);
        var port = FreePorts.claim();
        var http = "http: {listen: " + port + "}\n";
        var browser = new Visitor("http://127.0.0.1:" + port);

        serve(ConfigurationFolder.CONSOLE_ONLY);
        assertThat(say("page")).contains("My web page is off");

        serve(ConfigurationFolder.CONSOLE_ONLY + http);
        assertThat(browser.get("/").statusCode()).isEqualTo(403);
        browser.signIn(say("page").replaceFirst("(?s).*(http://\\S+).*", "$1"));
        Await.until("the cause", () -> browser.get("/clusters/lab").body().contains("its data is gone"));
        assertThat(browser.get("/clusters/lab").body()).contains("degraded", "not posted in its rooms");

        serve(ConfigurationFolder.CONSOLE_ONLY + http);
        assertThat(browser.get("/").body()).contains("Signed in as alice");

        serve(ConfigurationFolder.CONSOLE_ONLY.replace("alice:", "carol:") + http);
        assertThat(browser.get("/").statusCode()).isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {listen: 1, proxy: {header: X, from: [127.0.0.1], rooms: {"console:ops": [etcd-oncall]}}} | needs the key url
        {listen: 1, url: "https://a.example", proxy: {header: X, rooms: {"console:ops": [etcd-oncall]}}} | from
        {listen: 1, url: "https://a.example", proxy: {header: X, from: [0.0.0.0], rooms: {"console:ops": [etcd-oncall]}}} | cannot be the source address
        {listen: 1, url: "https://a.example", proxy: {header: X, from: [127.0.0.1], rooms: {"console:ops": [none]}}} | nobody under people
        {listen: 1, url: "https://a.example", proxy: {header: X, from: [127.0.0.1], rooms: {"console:ops": [etcd-oncall]}, logins: {a: zoe}}} | no such person
        {listen: 1, url: "https://a.example", proxy: {header: X, from: [127.0.0.1], rooms: {"console:ops": [etcd-oncall]}, logins: {a@b.example: bob}}} | no complaint
        """)
    void a_proxys_login_is_checked(String http, String complaint) {
        assertThat(ConfigurationFolder.in(folder).complaint(ConfigurationFolder.CONSOLE_ONLY + "http: " + http + "\n"))
                .contains(complaint);
    }

    /// Takes over from the bot before, as a reload does.
    private void serve(String yaml) {
        loops.forEach(LeadershipLoop::stopForReload);
        var endpoints = "http://10.0.1.1:2379\", \"http://10.0.1.2:2379\", \"http://10.0.1.3:2379";
        var file = ConfigurationFolder.in(folder)
                .write(yaml.replace("unix: alice", "unix: " + System.getProperty("user.name"))
                        .replace("http://127.0.0.1:1", endpoints));
        var ready = new AtomicBoolean();
        var loop = new LeadershipLoop(
                ConfigurationFile.read(file),
                _ -> new ClusterConnector.OpenPorts(cluster, cluster, List.of()),
                clock,
                web,
                new ReloadTracker(clock),
                () -> ready.set(true));
        loops.add(loop);
        Thread.ofVirtual().start(() -> {
            try {
                loop.run();
            } catch (ListenException | InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        Await.until("the bot", ready::get);
    }

    private String say(String words) {
        var printed = new ByteArrayOutputStream();
        var stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        var _ = new Cli(stream, stream)
                .run(
                        "chat",
                        "--socket=" + folder.resolve("chat.sock"),
                        "--timeout=" + Await.DEADLINE.toSeconds(),
                        "-c",
                        words);
        return printed.toString(StandardCharsets.UTF_8);
    }
}
