package dev.quorate.host.reading;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The processes that listen on etcd's ports, and whether something other than a unit manages one of them.
record PortOwners(List<ListeningProcess> holders) {
    private static final String LOGIN_SESSION = "a person's login session";

    /// Maps parts of a control group's path to the program that makes such groups. The first match counts.
    /// Outer ones come first, because kubelet's pods are containerd's containers.
    private static final List<Map.Entry<String, String>> MANAGERS = List.of(
            Map.entry("kube", "kubelet (a static pod)"),
            Map.entry("k3s", "k3s"),
            Map.entry("rke2", "rke2"),
            Map.entry("k0s", "k0s"),
            Map.entry("docker", "docker"),
            Map.entry("libpod", "podman"),
            Map.entry("crio", "CRI-O"),
            Map.entry("containerd", "containerd"),
            Map.entry("/user.slice", LOGIN_SESSION),
            Map.entry("/machine.slice", "a container of systemd-machined"));

    /// Programs that are etcd, embed it or proxy it. Others, such as a web server on port 2379, prove nothing.
    private static final List<String> PROGRAMS = List.of("etcd", "docker-proxy", "rootlessport", "k3s", "rke2", "k0s");

    /// A unit such as kube-etcd.service is nobody else's. look.sh decides in the same way.
    private static final Pattern OWN_UNIT =
            Pattern.compile("(?m)^(?!/user\\.slice|/machine\\.slice).*/[^/\\n]*etcd[^/\\n]*\\.service$");

    PortOwners {
        holders = List.copyOf(holders);
    }

    /// `groups`: the paths of its control groups.
    record ListeningProcess(String pid, String program, String groups) {}

    /// Parses values that each have `PID NAME` on the first line, and below it one control group per line.
    static PortOwners parse(List<String> values) {
        return new PortOwners(values.stream().map(PortOwners::parseProcess).toList());
    }

    Optional<String> findForeignManager() {
        return holders.stream()
                .filter(process -> PROGRAMS.stream().anyMatch(process.program()::startsWith))
                .flatMap(process -> findManager(process).stream())
                .findFirst();
    }

    /// Returns the id of an etcd among `living` that no container engine runs, and nothing would start again.
    Optional<Long> findUnmanagedEtcd(List<String> living) {
        return holders.stream()
                .filter(process -> process.program().matches("etcd2?") && living.contains(process.pid()))
                .filter(process -> findManager(process).orElse(LOGIN_SESSION).equals(LOGIN_SESSION))
                .map(ListeningProcess::pid)
                .filter(pid -> pid.matches("[1-9]\\d{0,9}"))
                .map(Long::parseLong)
                .findFirst();
    }

    String describe() {
        var programs = holders.stream().map(ListeningProcess::program).distinct();
        return holders.isEmpty()
                ? "no process listens on port 2379 or 2380"
                : "ports 2379 and 2380 belong to " + programs.collect(Collectors.joining(", "));
    }

    private static Optional<String> findManager(ListeningProcess process) {
        if (OWN_UNIT.matcher(process.groups()).find()) {
            return Optional.empty();
        }
        var place = process.groups() + "\n" + process.program();
        return MANAGERS.stream()
                .filter(manager -> place.contains(manager.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static ListeningProcess parseProcess(String value) {
        var end = value.indexOf('\n') < 0 ? value.length() : value.indexOf('\n');
        var head = value.substring(0, end).split(" ", 2);
        return new ListeningProcess(head[0], head.length > 1 ? head[1] : "", value.substring(end));
    }
}
