package dev.quorate.core.shell;

import dev.quorate.core.cluster.endpoints.Launch;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.settings.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The facts that the bot lacks, as variables that a person sets before the script. Each begins with the best guess,
/// and the script tries them on the hosts before it changes anything.
///
/// - `members`: those that the script works on. A variable with a member's number, as in `DATA_2`, is for it alone
/// - `client`: the member on whose host etcdctl runs, if it does
record Blanks(SupposedHosts hosts, List<Address> members, Optional<Address> client) {
    private static final String USUAL_DATA_DIRECTORY = "/var/lib/etcd";

    /// Returns the sentences that explain the variables.
    String describe() {
        var lines = new ArrayList<>(List.of(
                "RUNS_AS says what runs etcd: unit (of systemd), kubeadm, docker, podman or other. With other, the"
                        + " script asks you to stop and start etcd.",
                "SERVICE is the name of the unit or container.",
                "DATA is etcd's data directory on the host."));
        if (needsCertificates()) {
            lines.add("CACERT, CERT and KEY are the files for etcdctl on " + client.orElseThrow()
                    + ". For kubeadm they can stay empty.");
        }
        if (!hosts.knowsMembers()) {
            lines.add("PEER_SCHEME (http or https) and PEER_PORT are those of listen-peer-urls in etcd's settings.");
        }
        if (members.size() > 1) {
            lines.add(members.stream()
                    .map(member -> "DATA_" + hosts.numberOf(member) + " for " + member)
                    .collect(Collectors.joining(", ", "If the members differ, add a number: ", ".")));
        }
        return String.join("\n", lines);
    }

    List<String> toLines() {
        var lines = new ArrayList<>(List.of(
                export("RUNS_AS", this::guessKind),
                export("SERVICE", member -> isShared(member) ? Optional.empty() : Optional.of(guessService(member))),
                export("DATA", member -> isShared(member) ? Optional.empty() : Optional.of(guessData(member)))));
        if (needsCertificates()) {
            lines.add("export CACERT='' CERT='' KEY=''");
        }
        if (!hosts.knowsMembers()) {
            lines.add("export PEER_SCHEME='' PEER_PORT=''");
        }
        return lines;
    }

    /// On a shared host, any value would be that of one member, and fit another just as well.
    private String export(String name, Function<Address, Optional<String>> guess) {
        var values = members.stream().map(guess).toList();
        var isCommon = values.getFirst().isPresent()
                || name.equals("RUNS_AS")
                || members.stream().noneMatch(this::isShared);
        if (isCommon && values.stream().distinct().count() == 1) {
            return "export " + name + "=" + ShellWords.quote(values.getFirst().orElse(""));
        }
        return members.stream()
                .map(member -> " " + name + "_" + hosts.numberOf(member) + "="
                        + ShellWords.quote(guess.apply(member).orElse("")))
                .collect(Collectors.joining("", "export " + name + "=''", ""));
    }

    private boolean needsCertificates() {
        return client.isPresent()
                && hosts.seen().endpoints().stream()
                        .anyMatch(view -> view.endpoint().scheme().equals("https"));
    }

    private boolean isShared(Address member) {
        return !hosts.seen().sharedHostsOf(member).isEmpty();
    }

    private Optional<String> guessKind(Address member) {
        return findOnHosts(
                        member,
                        host -> host.seen().flatMap(facts -> switch (facts.owner()) {
                            case HostView.Unit(var unit) ->
                                Optional.of(Container.isKubelet(unit.name()) ? "kubeadm" : "unit");
                            case HostView.Foreign(var name, _) ->
                                Optional.of(name.matches("docker|podman") ? name : "other");
                            case HostView.Nobody _, HostView.Pod _ -> Optional.empty();
                        }))
                .or(() -> findLaunch().map(launch -> launch.kind() == Launch.Kind.KUBEADM ? "kubeadm" : "unit"));
    }

    private String guessService(Address member) {
        return findOnHosts(member, host -> host.unit().map(HostView.UnitFacts::name))
                .orElse("etcd");
    }

    private String guessData(Address member) {
        return findOnHosts(member, host -> host.dataFolder().filter(path -> !path.isEmpty()))
                .or(() -> findLaunch().flatMap(Launch::dataDirectory))
                .orElse(USUAL_DATA_DIRECTORY);
    }

    /// A container that is down shows nothing of itself. It is then probably like the others.
    private Optional<String> findOnHosts(Address member, Function<HostView, Optional<String>> fact) {
        return hosts.findRealHost(member)
                .flatMap(fact)
                .or(() -> hosts.seen().hosts().stream()
                        .flatMap(host -> fact.apply(host).stream())
                        .findFirst());
    }

    private Optional<Launch> findLaunch() {
        return Launch.sharedBy(hosts.seen().exam().endpoints().values());
    }
}
