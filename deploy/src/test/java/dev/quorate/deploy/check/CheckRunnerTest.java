package dev.quorate.deploy.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Answered;
import dev.quorate.core.cluster.endpoints.EndpointView.NotCurrent;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.endpoints.EndpointView.Silent;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.observe.access.KnownMembers;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.RealDeadlines;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.wiring.ConnectedCluster;
import dev.quorate.store.SqliteAuditRecord;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CheckRunnerTest {
    private static final Address HOST = new Address("10.0.1.2");

    @TempDir
    Path temporary;

    private final ScriptedPorts ports = new ScriptedPorts(1);
    private ConfigurationFolder folder;

    @BeforeEach
    void a_folder() {
        folder = ConfigurationFolder.in(temporary);
        folder.write(ConfigurationFolder.CONSOLE_ONLY);
    }

    @Test
    void each_alertmanager_is_tried_with_its_login_and_no_heartbeat_is_sent() throws IOException, InterruptedException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var paths = new CopyOnWriteArrayList<String>();
        server.createContext("/", call -> {
            try (call) {
                paths.add(call.getRequestURI().getPath());
                var isRight = "Basic bWU6cHc=".equals(call.getRequestHeaders().getFirst("Authorization"));
                call.sendResponseHeaders(
                        !isRight ? 401 : call.getRequestURI().getPath().startsWith("/api/") ? 200 : 404, -1);
            }
        });
        server.start();
        var url = "http://127.0.0.1:" + server.getAddress().getPort();
        try {
            folder.put("pw", "pw\n", "rw-------");
            folder.write(ConfigurationFolder.CONSOLE_ONLY + """
                alertmanager: {url: ["URL", "URL/wrong"], username: me, password-file: pw}
                heartbeat: {url: "URL/ping"}
                """.replace("URL", url));
            assertThat(String.join("\n", lines()))
                    .containsSubsequence(
                            "ok    alertmanager: " + url + " accepts alerts",
                            "fail  alertmanager: " + url + " answers HTTP 404",
                            "ok    heartbeat: " + url + " accepts connections",
                            "fail  paging: no cluster is watched",
                            "warn  alertmanager: my alerts have no link");
            assertThat(paths).containsExactlyInAnyOrder("/api/v2/alerts", "/wrong/api/v2/alerts");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void without_a_diagnosis_a_member_that_no_endpoint_names_is_still_a_warning() throws InterruptedException {
        for (var member = 1; member <= 3; member++) {
            ports.put(ScriptedPorts.answered(
                    ScriptedPorts.endpoint(member), new ClusterId(0xcdf8), new MemberId(member), 4));
        }

        assertThat(lines())
                .filteredOn(line -> line.contains("10.0.1.4"))
                .singleElement()
                .asString()
                .startsWith("warn ")
                .contains("add its client URL to clusters.prod-eu.endpoints");
    }

    @Test
    void without_a_diagnosis_a_release_that_spoils_a_repair_is_still_a_warning() throws InterruptedException {
        ports.put(ScriptedPorts.running(2, new Version(3, 5, 16)));

        assertThat(lines()).anyMatch(line -> line.startsWith("warn  cluster prod-eu: etcd 3.5.16 leaves a promoted"));
    }

    private Configuration configuration() {
        return ConfigurationFile.read(folder.file());
    }

    private List<String> lines() throws InterruptedException {
        return lines(ports, Await.DEADLINE);
    }

    private List<String> lines(ScriptedPorts scripted, Duration deadline) throws InterruptedException {
        return new CheckRunner(configuration(), List.of(scripted.watch()), deadline, new WallClock())
                .run(_ -> {}, Optional.empty()).stream()
                        .map(CheckLine::format)
                        .map(line -> line.replace(folder.folder().toString(), "FOLDER"))
                        .toList();
    }

    @Test
    void a_healthy_cluster_is_ok_line_by_line() throws InterruptedException {
        assertThat(lines())
                .filteredOn(line -> line.contains("prod-eu"))
                .containsExactly(
                        "ok    endpoint http://10.0.1.1:2379 of prod-eu: member 1, etcd 3.4.23, revision 100, 3"
                                + " members, 12 ms",
                        "ok    endpoint http://10.0.1.2:2379 of prod-eu: member 2, etcd 3.4.23, revision 100, 3"
                                + " members, 12 ms",
                        "ok    endpoint http://10.0.1.3:2379 of prod-eu: member 3, etcd 3.4.23, revision 100, 3"
                                + " members, 12 ms",
                        "ok    cluster prod-eu: id cdf8 at every endpoint that answers",
                        "ok    host 10.0.1.1 of prod-eu: login and sudo work, etcd2.service is active (running), data"
                                + " in /var/lib/etcd2, 9.0 GiB free, 12 ms",
                        "ok    host 10.0.1.2 of prod-eu: login and sudo work, etcd2.service is active (running), data"
                                + " in /var/lib/etcd2, 9.0 GiB free, 12 ms",
                        "ok    host 10.0.1.3 of prod-eu: login and sudo work, etcd2.service is active (running), data"
                                + " in /var/lib/etcd2, 9.0 GiB free, 12 ms");
    }

    /// The six looks wait for each other. If the checkup made them one by one, each would hit its deadline.
    @Test
    void everything_is_looked_at_at_once() throws InterruptedException {
        assertThat(lines(new ScriptedPorts(6), Await.DEADLINE))
                .filteredOn(line -> line.contains("prod-eu"))
                .hasSize(7)
                .allMatch(line -> line.startsWith("ok "));
    }

    @Test
    @RealDeadlines
    void a_look_that_never_ends_is_a_failure_within_the_deadline() throws InterruptedException {
        assertThat(lines(new ScriptedPorts(100), Duration.ofMillis(1)))
                .filteredOn(line -> line.startsWith("fail"))
                .contains(
                        "fail  host 10.0.1.1: no answer within 2 s  - check the network, then run the check" + " again",
                        "fail  endpoints of prod-eu: no answer within 2 s  - check the network, then run"
                                + " the check again");
    }

    /// The looks go on only when the checkup has missed its deadline and asks the clock why.
    @Test
    @RealDeadlines
    void a_machine_that_is_short_of_cpu_waits_longer_and_says_so() throws InterruptedException {
        var held = new ScriptedPorts(7);
        var starved = new Clock() {
            @Override
            public Instant now() {
                return Instant.EPOCH;
            }

            @Override
            public Duration recentStall() {
                held.countLook();
                return Duration.ofSeconds(20);
            }

            @Override
            public void pause(Duration time) {}
        };

        var lines = new CheckRunner(configuration(), List.of(held.watch()), Duration.ofMillis(1), starved)
                .run(_ -> {}, Optional.empty());

        assertThat(lines).noneMatch(CheckLine::isFailure);
        assertThat(lines.getLast().format()).startsWith("warn  bot: My own machine is short of CPU");
    }

    @Test
    void each_kind_of_silence_fails_and_leads_to_diagnose() throws InterruptedException {
        var endpoint = ScriptedPorts.endpoint(2);
        for (var kind : Silence.values()) {
            ports.put(Silent.of(endpoint, ScriptedPorts.evidence(endpoint.toString()), kind, "it was silent"));
            assertThat(lines())
                    .filteredOn(line -> line.startsWith("fail"))
                    .singleElement()
                    .asString()
                    .isEqualTo("fail  endpoint http://10.0.1.2:2379 of prod-eu: it was silent  - run `quorate diagnose`"
                            + " to find the cause");
        }
    }

    @Test
    void an_endpoint_of_another_cluster_fails_the_check() throws InterruptedException {
        ports.put(ScriptedPorts.answered(ScriptedPorts.endpoint(3), new ClusterId(0xbad), new MemberId(3), 3));
        assertThat(lines())
                .contains("fail  cluster prod-eu: its endpoints belong to different clusters:"
                        + " {bad=[http://10.0.1.3:2379], cdf8=[http://10.0.1.1:2379, http://10.0.1.2:2379]}  -"
                        + " name the endpoints of one cluster only");
    }

    @Test
    void a_cluster_with_another_id_than_the_pinned_one_fails_the_check() throws InterruptedException {
        var seen = ports.watch();
        var inventory = new Inventory(
                seen.inventory().name(),
                seen.inventory().endpoints(),
                List.of(),
                List.of("console:ops"),
                Optional.of(new ClusterId(0xfeed)),
                Optional.empty(),
                Optional.empty(),
                false);
        var connected = ConnectedCluster.of(inventory, seen.etcd(), seen.hosts());
        assertThat(new CheckRunner(configuration(), List.of(connected), Await.DEADLINE, new WallClock())
                        .run(_ -> {}, Optional.empty()).stream().map(CheckLine::format))
                .contains(
                        "fail  cluster prod-eu: its cluster ID is cdf8, but `cluster-id` in the configuration is feed "
                                + " - correct the endpoints; if the cluster was rebuilt, change `cluster-id`");
    }

    @Test
    void an_id_from_before_a_restore_may_stay_pinned_and_is_a_warning_when_it_answers() {
        var watched = ports.watch();
        var views = watched.inventory().endpoints().stream()
                .map(url -> watched.etcd().observe(url, Duration.ofSeconds(1)))
                .toList();
        var answers = new ClusterId(0xcdf8);
        var other = new ClusterId(0xfeed);
        var restored = Lineage.UNKNOWN.withHad(List.of(other, answers)).withOwn(Set.of(other, answers));
        var back = Lineage.UNKNOWN.withHad(List.of(answers, other)).withOwn(Set.of(other, answers));
        var name = watched.inventory().name();

        assertThat(new EndpointCheck(name, Optional.of(other), restored).run(views))
                .noneMatch(CheckLine::isFailure);
        assertThat(new EndpointCheck(name, Optional.of(answers), back).run(views))
                .anyMatch(one -> one.format().contains("although a restore changed the ID to feed"));
    }

    @Test
    void two_endpoints_of_one_member_are_a_warning() throws InterruptedException {
        ports.put(ScriptedPorts.answered(ScriptedPorts.endpoint(3), new ClusterId(0xcdf8), new MemberId(2), 2));
        assertThat(lines())
                .contains(
                        "warn  cluster prod-eu: http://10.0.1.2:2379 and http://10.0.1.3:2379 are the same member 2  -"
                                + " name each member by one endpoint");
    }

    @Test
    void a_member_without_quorum_behind_it_fails_the_check() throws InterruptedException {
        var endpoint = ScriptedPorts.endpoint(1);
        var fine = ScriptedPorts.answered(endpoint, new ClusterId(0xcdf8), new MemberId(1), 3);
        EndpointView lost =
                new Answered(endpoint, fine.evidence(), fine.status(), NotCurrent.of("no leader answers it"));
        ports.put(lost);
        assertThat(lines())
                .contains(
                        "fail  endpoint http://10.0.1.1:2379 of prod-eu: member 1, etcd 3.4.23: no leader answers it  -"
                                + " run `quorate diagnose` to find the cause");
    }

    @Test
    void a_host_that_cannot_be_reached_says_why_and_what_to_do() throws InterruptedException {
        ports.put(new HostView.Unreached(
                HOST,
                ScriptedPorts.evidence("10.0.1.2"),
                HostView.Obstacle.HOST_KEY,
                "its host key is not the pinned one",
                "compare it and change known_hosts"));
        assertThat(lines())
                .contains("fail  host 10.0.1.2 of prod-eu: its host key is not the pinned one  - compare it and change"
                        + " known_hosts");
    }

    @Test
    void a_host_where_somebody_else_runs_etcd_is_a_warning() throws InterruptedException {
        ports.put(ScriptedPorts.reached(HOST, Duration.ZERO, new HostView.Foreign("kubelet", Optional.empty())));
        assertThat(lines())
                .contains("warn  host 10.0.1.2 of prod-eu: login and sudo work, but kubelet manages this etcd and would"
                        + " undo a repair  - replace members of this cluster with the tools of kubelet");
    }

    @Test
    void two_people_can_approve_every_plan_by_default() throws InterruptedException {
        assertThat(lines())
                .contains(
                        "ok    policy changing: needs 1 approval from etcd-oncall, which has 2 people",
                        "ok    policy disaster: needs 1 approval from etcd-oncall, which has 2 people; it needs 2 if"
                                + " two people besides the asker can approve");
    }

    @Test
    void a_store_is_made_at_the_first_start_and_later_says_what_is_in_it() throws InterruptedException {
        assertThat(lines()).contains("ok    store FOLDER/quorate.db: will be created at the first start");
        try (var _ = SqliteAuditRecord.open(temporary.resolve("quorate.db"))) {
            assertThat(lines()).contains("ok    store FOLDER/quorate.db: can be opened, 0 runs on record, 0 open");
        }
    }

    @Test
    void a_disk_that_is_nearly_full_fails_the_check() {
        assertThat(StoreCheck.checkSpace(new Disk.Space("/var/lib/quorate", 511L << 20, 10L << 30))
                        .format())
                .isEqualTo("fail  store: 511 MiB of 10.0 GiB are free in /var/lib/quorate  - free some space; no run"
                        + " starts unless 512 MiB are free");
        assertThat(StoreCheck.checkSpace(new Disk.Space("/var/lib/quorate", 1L << 30, 10L << 30))
                        .level())
                .isEqualTo(CheckLine.Level.WARN);
        assertThat(StoreCheck.checkSpace(new Disk.Space("/var/lib/quorate", 4L << 30, 10L << 30))
                        .format())
                .isEqualTo("ok    store: 4.0 GiB of 10.0 GiB are free in /var/lib/quorate");
    }

    @Test
    void a_store_that_is_something_else_fails_the_check() throws InterruptedException, IOException {
        Files.writeString(temporary.resolve("quorate.db"), "not a database at all, just words".repeat(100));
        assertThat(lines()).anyMatch(line -> line.startsWith("fail  store FOLDER/quorate.db: "));
    }

    @Test
    void the_console_says_whether_a_bot_listens_and_to_whom() throws InterruptedException, IOException {
        var group = Files.readAttributes(temporary, PosixFileAttributes.class).group();
        assertThat(lines())
                .contains("ok    console FOLDER/chat.sock: no bot is listening yet; open to the group "
                        + group.getName());
    }

    @Test
    void a_folder_of_the_console_that_is_not_there_would_be_closed_to_the_people() throws InterruptedException {
        folder.write(ConfigurationFolder.CONSOLE_ONLY.replace("{socket: chat.sock}", "{socket: run/chat.sock}"));
        assertThat(lines())
                .anyMatch(line -> line.startsWith("warn  console FOLDER/run/chat.sock: FOLDER/run does not exist. ")
                        && line.endsWith("`install -d -m 0750 -g GROUP FOLDER/run`"));
    }

    @Test
    void speaking_as_others_and_a_console_that_nobody_may_use_are_warnings() throws InterruptedException {
        folder.write(ConfigurationFolder.CONSOLE_ONLY
                .replace("{socket: chat.sock}", "{socket: chat.sock, allow-as: true}")
                .replace("unix: alice", "slack: U024BE7LH")
                .replace("unix: bob", "slack: U024BE7LJ"));
        assertThat(lines())
                .contains(
                        "warn  console: nobody under `people` has a unix account  - add unix: LOGIN to each person who"
                                + " should use the console",
                        "warn  console: allow-as lets root speak as anybody, so root can approve its own plans  -"
                                + " remove allow-as, unless this bot is only for practice");
    }

    @Test
    void a_postgresql_that_is_not_there_fails_the_check() throws InterruptedException {
        folder.write(ConfigurationFolder.CONSOLE_ONLY.replace("store: sqlite:quorate.db", """
            store: postgresql://quorate@127.0.0.1:1/quorate
            store-password-file: etcd-password
            store-key-file: store-key\
            """));
        assertThat(lines())
                .contains(
                        "fail  store: the store postgresql://quorate@127.0.0.1:1/quorate cannot be reached: the server"
                            + " does not accept connections, or is stopping or starting  - check the database server;"
                            + " if the database is new, the first start of the bot creates its tables");
    }

    @Test
    void the_rehearsal_cluster_is_healthy_and_a_killed_member_is_found() throws InterruptedException {
        var cluster = new SimulatedCluster(
                new ClusterName("rehearsal"), 3, new SettableClock(Instant.parse("2026-11-22T02:11:42Z")));
        assertThat(rehearsed(cluster)).filteredOn(CheckLine::isFailure).isEmpty();
        cluster.kill(2);
        assertThat(rehearsed(cluster))
                .filteredOn(CheckLine::isFailure)
                .extracting(CheckLine::what)
                .singleElement()
                .asString()
                .startsWith("endpoint http://10.0.1.2:2379 of rehearsal: ");
    }

    @Test
    void a_retired_host_that_is_off_fails_no_check() throws InterruptedException {
        var cluster = new SimulatedCluster(
                new ClusterName("rehearsal"),
                new SimulatedCluster.Size(3, 0, 1),
                new SettableClock(Instant.parse("2026-11-22T02:11:42Z")));
        cluster.powerOff(4);
        var members = cluster.inventory(List.of("console:ops"));
        var retired = new Url("http", "10.0.1.4", 2379);
        var configured = members.withEndpoints(List.of(members.endpoints().getFirst(), retired));
        var changes = Map.of(
                retired,
                KnownMembers.Standing.RETIRED,
                members.endpoints().get(1),
                KnownMembers.Standing.MEMBER,
                members.endpoints().get(2),
                KnownMembers.Standing.MEMBER);
        var connected = new ConnectedCluster(
                configured, new KnownMembers(configured.endpoints(), 3, changes), cluster, cluster);

        var lines = new CheckRunner(configuration(), List.of(connected), Await.DEADLINE, new WallClock())
                .run(_ -> {}, Optional.empty());

        assertThat(lines).noneMatch(CheckLine::isFailure);
        assertThat(lines)
                .extracting(CheckLine::what)
                .anyMatch(what -> what.startsWith("endpoint http://10.0.1.3:2379 "))
                .anyMatch(what -> what.startsWith("host 10.0.1.4 of rehearsal: it has left the cluster"));
    }

    private List<CheckLine> rehearsed(SimulatedCluster cluster) throws InterruptedException {
        var connected = ConnectedCluster.of(cluster.inventory(List.of("console:ops")), cluster, cluster);
        return new CheckRunner(configuration(), List.of(connected), Await.DEADLINE, new WallClock())
                .run(_ -> {}, Optional.empty());
    }

    @Test
    void a_finding_is_one_object_with_its_time() {
        assertThat(CheckLine.warn("odd", "look")
                        .toJson(Instant.parse("2026-11-22T02:11:42Z"))
                        .toString())
                .isEqualTo("{\"at\":\"2026-11-22T02:11:42Z\",\"kind\":\"finding\",\"state\":\"warn\",\"text\":\"odd\","
                        + "\"instead\":\"look\",\"findings\":[]}");
    }
}
