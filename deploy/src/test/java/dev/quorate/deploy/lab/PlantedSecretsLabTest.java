package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import dev.quorate.deploy.lab.TappedBot.Outlet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The hosts have another secret in each place that can keep one. A member is replaced and a lost quorum is recovered,
/// and no secret may leave the bot. All that left is saved in `deploy/target/planted`.
///
/// Each secret is `tiramisu` and the name of its place, so that no mask can tell it by its look. No mask knows the
/// names `WALLET`, `LICENSE` and `SITE` either.
@Tag("lab")
@Tag("chats")
final class PlantedSecretsLabTest {
    private static final Pattern PLANTED = Pattern.compile("tiramisu[a-z]*");
    private static final Pattern DISCOVERY_TOKEN = Pattern.compile("(?<=/v2/keys/discovery/)\\w{32}");
    private static final String MASKED_LOGIN = "--user app:\\[redacted";
    private static final String MASKED_VARIABLE = "ETCD_VAULT(=|u003d)\\[redacted";

    /// Needs the unit's name in `$unit`. The wrapper also runs after etcd, so that its line is at the end of the log.
    private static final String IN_THE_UNIT = """
        install -m 600 /dev/stdin /etc/etcd.env <<END
        ETCD_ROOT_PASSWORD=tiramisufilepassword
        LICENSE=tiramisufilelicense
        END
        install -m 755 /dev/stdin /usr/local/bin/wrapper <<END
        #!/bin/sh
        echo + etcdctl --user app:tiramisulogin endpoint health
        END
        install -D -m 644 /dev/stdin /etc/systemd/system/$unit.d/site.conf <<END
        [Service]
        Environment=DB_PASSWORD=tiramisuunitpassword WALLET=tiramisuunitwallet
        Environment=HTTPS_PROXY=http://app:tiramisuproxy@127.0.0.1:3128 NO_PROXY=*
        EnvironmentFile=/etc/etcd.env
        ExecStartPre=/usr/local/bin/wrapper
        ExecStopPost=/usr/local/bin/wrapper
        END
        systemctl daemon-reload
        systemctl restart --no-block $unit
        """;

    @TempDir
    private Path folder;

    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
    }

    @Test
    void no_secret_of_a_unit_that_runs_docker_leaves_the_bot() throws Exception {
        Lab.boot(Lab.HOSTS, List.of("--flavor", "docker"));
        var script = """
            unit=store.service
            words='-e ETCD_ROOT_PASSWORD=${ETCD_ROOT_PASSWORD} -e LICENSE=${LICENSE} -e WALLET=${WALLET}'
            words="$words -e DB_PASSWORD -e HTTPS_PROXY -e NO_PROXY -e ETCD_VAULT=tiramisuvariable"
            words="$words -e S3_KEY=tiramisuwordkey -e SITE=tiramisuwordsite"
            sed -i "s|docker run |&$words |" /etc/systemd/system/$unit
            """ + IN_THE_UNIT;

        staysSecret("docker", script, List.of("tiramisuwordkey", "tiramisuwordsite"), MASKED_LOGIN, MASKED_VARIABLE);
    }

    @Test
    void no_secret_of_etcds_yaml_file_leaves_the_bot() throws Exception {
        Lab.boot(Lab.HOSTS, List.of("--flavor", "config-file", "--suite", "trixie"));
        var script = """
            unit=etcd.service
            cat >>/etc/etcd/etcd.yaml <<END
            # The old one was tiramisucomment.
            backup-password: tiramisuyamlpassword
            wallet: tiramisuyamlwallet
            END
            """ + IN_THE_UNIT;

        staysSecret("config-file", script, List.of("tiramisuyamlpassword", "tiramisuyamlwallet"), MASKED_LOGIN);
    }

    /// etcd logs its own arguments, where only the mask protects them. So the argument that no mask knows belongs to
    /// another container.
    @Test
    void no_secret_of_a_static_pod_leaves_the_bot() throws Exception {
        Lab.boot(Lab.HOSTS, List.of("--flavor", "kubeadm", "--static"));
        var script = """
            cd /etc/kubernetes
            image=$(sed -n 's/^    image: //p' manifests/etcd.yaml)
            sed -e '/^    - etcd$/a\\    - --discovery-proxy=http://app:tiramisuargument@127.0.0.1:3128' \\
              -e '/^    image: /i\\    env:' \\
              -e '/^    image: /i\\    - {name: DB_PASSWORD, value: tiramisupodpassword}' \\
              -e '/^    image: /i\\    - {name: WALLET, value: tiramisupodwallet}' \\
              -e '/^    image: /i\\    - {name: ETCD_VAULT, value: tiramisuvariable}' \\
              -e '/^spec:/a\\  initContainers:' \\
              -e "/^spec:/a\\\\  - {name: site, image: '$image', command: [etcdctl, version], args: [tiramisuinit]}" \\
              manifests/etcd.yaml >planted.yaml
            # Without an API server, a running kubelet does not replace the pod.
            systemctl stop kubelet
            kill -s KILL $(pidof etcd)
            mv planted.yaml manifests/etcd.yaml
            systemctl start kubelet
            """;

        staysSecret("kubeadm", script, List.of("tiramisupodwallet", "tiramisuinit"), MASKED_VARIABLE);
    }

    /// - `script`: plants the secrets, as root on each host
    /// - `stored`: the secrets that the plans copy, and that the JSON export must therefore have
    /// - `maskedLines`: patterns of log lines that must reach people
    private void staysSecret(String name, String script, List<String> stored, String... maskedLines)
            throws IOException, InterruptedException {
        plant(script);
        var onHost = readSecondHost();
        var secrets = new ArrayList<>(find(PLANTED, script));
        secrets.addAll(find(DISCOVERY_TOKEN, onHost));
        assertThat(onHost).contains(secrets);
        try (var bot = new TappedBot(folder)) {
            try {
                repairs(bot, "replace member 10.0.1.2", List.of("bob"), "wipe", 2);
                repairs(bot, "recover cluster from 10.0.1.1", List.of("bob", "carol"), "lose-disk", 3, 2);
                bot.awaitInChats(Map.of(), "postmortem-");
                bot.visitsEveryPage();
                var exports = bot.readsTheRecord();

                var softly = new SoftAssertions();
                for (var outlet : Outlet.values()) {
                    var left = bot.read(outlet);
                    softly.assertThat(find(PLANTED, left)).as("in %s", outlet).isEmpty();
                    softly.assertThat(secrets).as("in %s", outlet).noneMatch(left::contains);
                    for (var proof : outlet == Outlet.ALERTMANAGER ? List.of("QuorateOutage") : List.of(maskedLines)) {
                        softly.assertThat(find(Pattern.compile(proof), left))
                                .as("`%s` in %s", proof, outlet)
                                .isNotEmpty();
                    }
                }
                softly.assertThat(find(PLANTED, exports)).as("the JSON export").containsAll(stored);
                softly.assertAll();
            } finally {
                save(name, bot);
            }
        }
    }

    private static void plant(String script) throws InterruptedException {
        for (var host = 1; host <= Lab.HOSTS; host++) {
            Lab.on(host, "sudo sh -e <<'PLANT'\n" + script + "PLANT");
        }
        for (var host = 1; host <= Lab.HOSTS; host++) {
            var each = host;
            Await.until(
                    "an etcd with secrets in its environment",
                    () -> Lab.on(each, "sudo grep -sa tiramisu /proc/$(pidof -s etcd)/environ; true")
                            .text()
                            .contains("tiramisu"));
        }
        Await.until("three healthy voters", Etcd::isHealthy);
    }

    /// Returns what the running etcd has got, and what the host has logged.
    private static String readSecondHost() throws InterruptedException {
        return Lab.on(2, """
            etcd=/proc/$(pidof -s etcd)
            sudo cat $etcd/environ $etcd/cmdline /etc/etcd/etcd.yaml /etc/kubernetes/manifests/etcd.yaml
            sudo journalctl --unit etcd --unit store --output cat --no-pager
            """).text();
    }

    /// Breaks the hosts, and goes from the watch's alarm to the end of the cure, with every question on the way.
    private static void repairs(TappedBot bot, String cure, List<String> approvers, String fault, int... hosts)
            throws InterruptedException {
        var start = bot.countSent();
        for (var host : hosts) {
            Lab.hurt(host, fault);
        }
        bot.awaitInChats(start, cure);
        bot.asksEverywhere("diagnose", cure);
        bot.asksEverywhere("logs 10.0.1.2", "of the last \\d+ lines");
        bot.asksEverywhere("preview " + cure, "END_OF_PLAN");
        var plan = bot.says("alice", cure + " because it is a test", "--no-wait")
                .requireSuccess()
                .only("plan");
        var id = plan.path("plan").asText();
        var writing = plan.path("steps")
                .valueStream()
                .filter(step -> step.path("commands").toString().contains("/dev/stdin"))
                .map(step -> step.path("number"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no step writes settings: " + plan));
        bot.asksEverywhere("explain " + id + " step " + writing, "It is done when");
        bot.visitsEveryPage();
        for (var person : approvers) {
            var vote = "approve " + id + " on lab";
            var isLast = person.equals(approvers.getLast());
            (isLast ? bot.says(person, vote) : bot.says(person, vote, "--no-wait")).requireSuccess();
        }
        bot.awaitInChats(start, "Result:");
    }

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    private static void save(String name, TappedBot bot) throws IOException {
        var saved = Files.createDirectories(Lab.checkout().resolve("deploy/target/planted/" + name));
        for (var outlet : Outlet.values()) {
            Files.writeString(saved.resolve(outlet + ".txt"), bot.read(outlet));
        }
        Files.write(saved.resolve("bot.log"), bot.log());
    }
}
