package dev.quorate.deploy.lint;

import dev.quorate.core.settings.SettingNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/// The settings of a member on loopback with one or two changes, harmless or not. Nothing here knows which are.
final class RandomSettings {
    /// Per line: changes that go together, then after each `|` another last value. PEER, CLIENT and OTHER are URLs.
    private static final List<String> CHANGES = """
        heartbeat-interval=50|200|201|0|100ms|0x64|-1|1e2
        heartbeat-interval=500 election-timeout=2500|2499|50000|50001|5s
        election-timeout=499|500|5000
        snapshot-count=10000|10k|1_000|-5|99999999999999999999
        quota-backend-bytes=8589934592|8GB|8Gi|-1|8.5
        max-request-bytes=1572864|1.5M
        auto-compaction-retention=1|30m|1h30m|1d|0|hourly
        auto-compaction-retention=1000 auto-compaction-mode=periodic|revision|revisions|Periodic
        pre-vote=true|True|1|yes|on|false|F|no|enabled
        enable-pprof=true|false|0|off
        force-new-cluster=false|False|0|no
        grpc-keepalive-interval=2h|7200|0|2 h|1.5h|2H
        logger=zap log-level=info|debug|warning|verbose
        logger=zap|Zap|journal
        logger=zap log-outputs=stderr
        initial-cluster-state=new|New|create
        initial-cluster-token=prod|prod 1|123
        name=kv1|kv2|KV1|-
        snapshot-cuont=100
        snapshots-count=100
        initial-cluster=kv1=PEER|kv1=PEER,kv2=OTHER|kv1=PEER,=OTHER|kv1=PEER,kv2=PEER|kv1=PEER,|kv1=PEER/|PEER|kv1=OTHER|kv1=PEER;kv2=OTHER|kv1=PEER,kv2=127.0.0.1:1
        initial-advertise-peer-urls=PEER|OTHER|PEER,OTHER|PEER/|-
        listen-peer-urls=PEER|PEER,OTHER|PEER, OTHER|PEER,|PEER,CLIENT|PEER/raft|http://127.0.0.1|http://kv1.invalid:2380
        listen-client-urls=CLIENT,OTHER|CLIENT, OTHER|CLIENT OTHER|CLIENT,PEER|CLIENT,127.0.0.1:1|CLIENT,tcp://127.0.0.1:1|CLIENT,http://kv1.invalid:2379
        advertise-client-urls=CLIENT|OTHER|CLIENT,OTHER|CLIENT/|127.0.0.1:2379|-
        listen-client-urls=SECURE advertise-client-urls=SECURE auto-tls=true|1|false|-
        """.lines().toList();

    private final SplittableRandom random;
    private final Map<String, String> settings = new LinkedHashMap<>();

    /// `host` is an address of loopback that nobody else uses.
    RandomSettings(int seed, String host) {
        random = new SplittableRandom(seed);
        for (var setting : List.of(
                "name=kv1",
                "data-dir=data",
                "listen-peer-urls=PEER",
                "listen-client-urls=CLIENT",
                "initial-advertise-peer-urls=PEER",
                "advertise-client-urls=CLIENT",
                "initial-cluster=kv1=PEER")) {
            set(setting);
        }
        change(CHANGES.get(seed / 3 % CHANGES.size()));
        if (random.nextInt(4) == 0) {
            change(CHANGES.get(random.nextInt(CHANGES.size())));
        }
        settings.replaceAll((_, value) -> value.replace("PEER", "http://" + host + ":23800")
                .replace("CLIENT", "http://" + host + ":23790")
                .replace("SECURE", "https://" + host + ":23790")
                .replace("OTHER", "http://" + host + ":23810"));
    }

    private void change(String line) {
        var changes = List.of(line.split(" (?=[a-z-]+=)", -1));
        changes.subList(0, changes.size() - 1).forEach(this::set);
        var last = changes.getLast().split("=", 2);
        set(last[0] + "=" + pick(last[1].split("\\|", -1)));
    }

    /// A dash removes the setting.
    private void set(String setting) {
        var parts = setting.split("=", 2);
        settings.put(parts[0], parts[1]);
        settings.remove(parts[0], "-");
    }

    /// The name comes from the unit if the file has none, so this form always has one.
    String environmentFile() {
        settings.putIfAbsent("name", "kv1");
        return settings.entrySet().stream()
                .map(one -> pick("", "", "  ", "# why\n", "\n; why\n", "[member]\n")
                        + SettingNames.toVariable(one.getKey())
                        + pick("=", "=", " = ")
                        + quoted(one.getValue())
                        + pick("\n", " \n"))
                .collect(Collectors.joining())
                .replace("\n", pick("\n", "\r\n", "\r"));
    }

    List<String> arguments() {
        var arguments = new ArrayList<String>();
        settings.forEach((name, value) -> arguments.addAll(
                random.nextBoolean() ? List.of(pick("--", "-") + name + "=" + value) : List.of("--" + name, value)));
        return arguments;
    }

    String yaml() {
        return settings.entrySet().stream()
                .map(one -> (one.getKey().equals("auto-tls") ? pick("", "client-transport-security:\n  ") : "")
                        + one.getKey() + ": " + quoted(one.getValue()) + pick("\n", " # why\n"))
                .collect(Collectors.joining());
    }

    private String quoted(String value) {
        return pick(value, value, value, "'" + value + "'", "\"" + value + "\"");
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
