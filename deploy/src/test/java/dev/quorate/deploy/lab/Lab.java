package dev.quorate.deploy.lab;

import dev.quorate.core.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/// The lab as docs/development/lab.md describes it: hosts, three or as asked for, and `deploy/lab` to break and repair
/// them. Host K is 10.0.1.K.
final class Lab {
    static final int HOSTS = 3;

    /// What the lab made for a bot: key and known_hosts.
    static final Path STATE =
            Path.of(Objects.requireNonNullElse(System.getenv("QUORATE_LAB_STATE"), "/var/lib/quorate-lab"));

    private static final Duration BUILDING = Duration.ofMinutes(30);

    private Lab() {}

    /// The checkout, found from where the tests run.
    static Path checkout() {
        var at = Path.of("").toAbsolutePath();
        while (!Files.isExecutable(at.resolve("deploy/lab"))) {
            at = at.getParent();
            if (at == null) {
                throw new AssertionError("no checkout around " + Path.of("").toAbsolutePath());
            }
        }
        return at;
    }

    /// Starts three new hosts with a new cluster. That is cheaper and safer than repairing the last test's damage.
    static void renew() throws InterruptedException {
        boot(HOSTS, List.of());
        Await.until("three healthy voters", Etcd::isHealthy);
    }

    /// New hosts, with these choices of `deploy/lab up`. They meet by discovery unless one is `--static`.
    /// Some keys are written through each member, for [#checkWrites].
    static void boot(int hosts, List<String> choices) throws InterruptedException {
        run("down");
        var words = new ArrayList<>(List.of("up", String.valueOf(hosts), "--discovery"));
        words.addAll(choices);
        run(words.toArray(String[]::new));
        run("load", "burst", "20");
    }

    static boolean isUp() {
        return Files.exists(STATE.resolve("up"));
    }

    /// Fails if a member lacks an acknowledged write, or if all are down. Returns a line for each member.
    static String checkWrites() throws InterruptedException {
        return run("load", "check", "--skip-down").text();
    }

    static void shut() throws InterruptedException {
        run("down");
    }

    static void hurt(int host, String fault) throws InterruptedException {
        run("break", String.valueOf(host), fault);
    }

    /// Breaks all hosts at the same moment, as when a site loses power.
    static void hurtAll(String fault) throws InterruptedException {
        run("break", "all", fault);
    }

    /// SIGKILL for the etcd of host 2, which stays down; returns when the two others have a leader among them.
    static void killSecond() throws InterruptedException {
        hurt(2, "kill");
        awaitSurvivors();
    }

    /// Waits until host 1 or 3 leads, since host 2 may have been the leader.
    static void awaitSurvivors() throws InterruptedException {
        Await.until("a leader among the survivors", () -> Etcd.leads(1) || Etcd.leads(3));
    }

    static void heal() throws InterruptedException {
        run("heal");
    }

    static void put(String key, String value) throws InterruptedException {
        run("put", key, value);
    }

    static String get(String key) throws InterruptedException {
        return run("get", key).text();
    }

    /// Runs a shell line on a host, as user core.
    static Ended on(int host, String line) throws InterruptedException {
        return run("ssh", String.valueOf(host), line);
    }

    /// Returns what etcd on a host has logged since the lab came up.
    static List<String> journal(int host) throws InterruptedException {
        return on(host, "sudo journalctl --unit etcd2 --output cat --no-pager").out();
    }

    /// Returns this machine's path to a host's file, for things that user core may not do on the host.
    static Path file(int host, String path) {
        return STATE.resolve("node" + host).resolve("root").resolve(path);
    }

    /// Returns what a refusal must leave unchanged: members, unit files, drop-ins, data.
    static List<String> footprint() throws InterruptedException {
        var seen = new ArrayList<String>();
        for (var host : IntStream.rangeClosed(1, HOSTS).toArray()) {
            seen.add("members " + Etcd.members(host));
            seen.addAll(on(
                            host,
                            "systemctl show etcd2 -p LoadState,ActiveState,UnitFileState,DropInPaths,NeedDaemonReload;"
                                + " sudo find /var/lib/etcd2 -mindepth 1 -maxdepth 2 | sort; ls -A /run/systemd/system"
                                + " /run/systemd/system.control /run/systemd/system/etcd2.service.d 2>/dev/null; true")
                    .out());
        }
        return seen;
    }

    /// Builds this release of etcd unless it is cached.
    static void fetch(String version) throws InterruptedException {
        try (var program = start("fetch", "--etcd", version)) {
            program.end(BUILDING.plus(Await.DEADLINE)).requireSuccess();
        }
    }

    /// Runs a command of `deploy/lab`, which must succeed.
    static Ended run(String... words) throws InterruptedException {
        try (var program = start(words)) {
            return program.end().requireSuccess();
        }
    }

    private static Program start(String... words) {
        var call = new ArrayList<>(List.of(checkout().resolve("deploy/lab").toString()));
        call.addAll(Arrays.asList(words));
        return Program.start(Map.of(), call);
    }
}
