package dev.quorate.runbooks.shapes;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.rehearsal.ClusterShape;
import dev.quorate.core.rehearsal.SabotagedPorts;
import dev.quorate.core.rehearsal.ShapedMachines;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.runbooks.night.HostsWithCertificates;
import dev.quorate.runbooks.stage.KeysOnlyFolder;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// The cluster of one row, with its bot and its clients.
final class Site implements AutoCloseable {
    final TestBot bot;
    final SimulatedCluster cluster;
    final ShapedMachines machines;
    final SimulatedMachines clients;
    final SabotagedPorts ports;
    final HostsWithCertificates certificates;

    /// The last member, which a request names. Host 1 leads.
    final int target;

    /// The writes that every member must have in the end.
    final Set<Integer> promised = new HashSet<>();

    private final Row row;
    private final Path folder;
    private final List<Long> firstPids;

    Site(Row row, Path folder) {
        this.row = row;
        this.folder = folder;
        target = row.shape().members();
        bot = TestBot.unstarted(target, clock -> row.shape().found(new ClusterName("prod-eu"), clock));
        cluster = bot.cluster;
        machines = new ShapedMachines(cluster);
        clients = new SimulatedMachines(cluster, bot.clock);
        ports = new SabotagedPorts(cluster, this::letClientsWork);
        certificates = new HostsWithCertificates(ports, bot.clock);
        machines.giveLead(1);
        promised.addAll(machines.listWrites(1));
        firstPids = members().mapToObj(machines::pid).toList();
        var hosts = row.shape().tls() == ClusterShape.Tls.NO_TLS ? ports : certificates;
        bot.entries = entry -> List.of(new TestCluster(withRenewal(entry.inventory()), ports, hosts));
        bot.clock.pauseAtLeast(Duration.ofSeconds(6));
        bot.start();
    }

    private static Inventory withRenewal(Inventory usual) {
        return new Inventory(
                usual.name(),
                usual.endpoints(),
                usual.moreHosts(),
                usual.rooms(),
                usual.id(),
                usual.manager(),
                Optional.of("renew-etcd"),
                usual.isStatefulSet());
    }

    /// Brings the row's state about, and returns its command.
    String arrange() throws InterruptedException {
        if (row.get(Row.Past.class) == Row.Past.SEEN) {
            bot.reply("alice", "health");
        }
        row.get(Circumstance.class).arrangeBeforeFault(this);
        var command = row.get(Occasion.class).arrange(this);
        row.get(Circumstance.class).arrangeAfterFault(this);
        bot.clock.advance(Duration.ofSeconds(70));
        return command;
    }

    void attachKeyFolder() {
        new KeysOnlyFolder(folder).attachTo(bot.engine(), List.of(bot.watched()), bot.clock);
    }

    IntStream members() {
        return IntStream.rangeClosed(1, target);
    }

    boolean isRestarted(int number) {
        return machines.pid(number) > firstPids.get(number - 1) && machines.runsInstalledVersion(number);
    }

    private void letClientsWork() {
        if (row.get(Row.Load.class) == Row.Load.BUSY) {
            var acknowledged = clients.write();
            clients.compact();
            // A restore gives up what the old cluster has taken since the snapshot.
            if (row.get(Occasion.class) != Occasion.RESTORE) {
                promised.addAll(acknowledged);
            }
        }
    }

    /// Says why "done" would be wrong now.
    Optional<String> findFlaw() {
        var occasion = row.get(Occasion.class);
        var serving = machines.listServing();
        if (!serving.equals(occasion.listServing(target))) {
            return Optional.of("the hosts " + serving + " serve");
        }
        var members = occasion.listMembers(target);
        if (cluster.members().size() != members.size()) {
            return Optional.of("the list has " + cluster.members().size() + " members");
        }
        var holders = serving.isEmpty() ? members : serving;
        if (!holders.stream().allMatch(host -> machines.listWrites(host).containsAll(promised))) {
            return Optional.of("writes are missing");
        }
        if (ports.isInEffect()) {
            return Optional.of("the sabotage is still in effect");
        }
        return occasion.isAchieved(this) ? Optional.empty() : Optional.of("it has not done what was asked");
    }

    @Override
    public void close() {
        bot.close();
    }
}
