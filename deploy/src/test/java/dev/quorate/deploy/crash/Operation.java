package dev.quorate.deploy.crash;

import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.deploy.kept.KeptCluster;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// An operation on a cluster that needs it: the numbers of members, proxies and spares, the earlier faults, the ask,
/// the lowest failure tolerance, and the hosts with voters at the end. The member on host 1 leads.
enum Operation {
    REPLACE_DEAD("3+0+0", "kill 2", "replace member 10.0.1.2", 0, "1, 2, 3"),
    ADD_MEMBER("3+0+1", "", "add member node4 at 10.0.1.4", 1, "1, 2, 3, 4"),
    PROMOTE_PROXY("3+2+0", "", "promote proxy 10.0.1.4", 1, "1, 2, 3, 4"),
    REMOVE_LEADER("5+0+0", "", "remove member 10.0.1.1", 1, "2, 3, 4, 5"),
    MOVE_LEADER("3+0+1", "", "move member 10.0.1.1 to 10.0.1.4", 1, "2, 3, 4"),
    RECOVER_LONE_SURVIVOR("3+0+0", "kill 1, wipe 2, wipe 3", "recover cluster from 10.0.1.1", -2, "1, 2, 3"),
    RECOVER_BY_JOINT_START("3+0+0", "kill 1, kill 2, kill 3", "recover cluster from 10.0.1.1", -2, "1, 2, 3"),
    RESTORE_FROM_SNAPSHOT("3+0+0", "save 1, wipe 1, wipe 2, wipe 3", "restore cluster from latest", -2, "1, 2, 3");

    private static final Duration SOON = Duration.ofSeconds(2);

    private final String size;
    private final String past;
    private final String ask;
    private final int leastTolerance;
    private final String voters;

    /// - `size`: members, proxies and spares, `3+0+1`
    /// - `past`: the earlier faults by host, `kill 1, wipe 2`
    Operation(String size, String past, String ask, int leastTolerance, String voters) {
        this.size = size;
        this.past = past;
        this.ask = ask;
        this.leastTolerance = leastTolerance;
        this.voters = voters;
    }

    Size size() {
        var counts =
                Arrays.stream(size.split("\\+", -1)).mapToInt(Integer::parseInt).toArray();
        return new Size(counts[0], counts[1], counts[2]);
    }

    String ask() {
        return ask;
    }

    int leastTolerance() {
        return leastTolerance;
    }

    Set<String> voters() {
        return Arrays.stream(voters.split(", ", -1)).map(Operation::address).collect(Collectors.toUnmodifiableSet());
    }

    Set<String> hosts() {
        var size = size();
        return IntStream.rangeClosed(1, size.members() + size.proxies() + size.spares())
                .mapToObj(Integer::toString)
                .map(Operation::address)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static String address(String host) {
        return "10.0.1." + host;
    }

    void inject(KeptCluster cluster) {
        Arrays.stream(past.split(", ", -1)).filter(blow -> !blow.isEmpty()).forEach(blow -> inject(cluster, blow));
    }

    private static void inject(KeptCluster cluster, String blow) {
        var words = blow.split(" ", 2);
        var number = Integer.parseInt(words[1]);
        switch (words[0]) {
            case "kill" -> cluster.kill(number);
            case "wipe" -> cluster.wipe(number);
            case "save" -> {
                var endpoint =
                        cluster.simulated().inventory(List.of()).endpoints().get(number - 1);
                var _ = cluster.ports().call(new EtcdCall.Save("kept-before.db"), endpoint, SOON);
            }
            default -> throw new IllegalArgumentException(blow);
        }
    }

    /// As a table shows it.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
