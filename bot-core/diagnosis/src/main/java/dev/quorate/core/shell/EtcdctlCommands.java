package dev.quorate.core.shell;

import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.settings.ShellWords;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Builds etcdctl command lines for one endpoint, in the syntax of the members' generation.
record EtcdctlCommands(Url via, Generation generation) {
    private static final Pattern ENDPOINT = Pattern.compile("--endpoints=([^\\s)']+)");

    /// Returns the endpoints that these commands call.
    static List<Url> findEndpointsIn(Stream<String> commands) {
        return commands.flatMap(command -> ENDPOINT.matcher(command).results())
                .map(found -> found.group(1))
                .distinct()
                .sorted()
                .flatMap(url -> Url.parse(url).stream())
                .toList();
    }

    String command(String words) {
        return switch (generation) {
            case V2 -> "etcdctl --endpoint=" + via + " " + words;
            case V3 -> "etcdctl --endpoints=" + via + " " + words;
        };
    }

    String healthCommand() {
        return command(pickByApiVersion("cluster-health", "endpoint health --cluster"));
    }

    /// The command that shows which leader this member follows.
    String leaderCommand() {
        return command(pickByApiVersion("member list", "endpoint status -w fields"));
    }

    /// The command that asks this member alone.
    String ownHealthCommand() {
        return command(pickByApiVersion("cluster-health", "endpoint health"));
    }

    /// The command that shows whether the cluster takes writes. It changes no key.
    String writeCommand() {
        return command(pickByApiVersion("cluster-health", "lease grant 60"));
    }

    /// Returns a word that the shell replaces with the id of the member at this peer URL.
    String lookUpId(Url peerUrl) {
        return "\"$(" + memberListCommand() + " | grep -F " + ShellWords.quote(" " + peerUrl + ",")
                + " | cut -d, -f1)\"";
    }

    /// The command that shows the leader. The v2 member list shows it, the v3 list does not.
    String statusCommand() {
        return command(pickByApiVersion("member list", "endpoint status --cluster"));
    }

    /// The command that hashes each member's data. etcd 2 has none, so there it lists the keys.
    String hashCommand() {
        return command(pickByApiVersion("ls --recursive --sort /", "endpoint hashkv --cluster"));
    }

    String memberListCommand() {
        return command("member list");
    }

    /// The command that shows whether the endpoint answers at all.
    String pingCommand() {
        return command(pickByApiVersion("cluster-health", "endpoint status"));
    }

    String memberAddCommand(String name, Url peerUrl) {
        return command("member add " + name + pickByApiVersion(" ", " --peer-urls=") + peerUrl);
    }

    String memberUpdateCommand(MemberId member, Url peerUrl) {
        return command("member update " + member + pickByApiVersion(" ", " --peer-urls=") + peerUrl);
    }

    private String pickByApiVersion(String v2, String v3) {
        return switch (generation) {
            case V2 -> v2;
            case V3 -> v3;
        };
    }
}
