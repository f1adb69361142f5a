package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.Launch;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Numbers the steps of a [ManualProcedure], and chooses their variant for this installation. If that is unknown, a
/// step that differs is printed once for each variant, under a label.
final class ManualSteps {
    private static final String USUAL_DATA_DIRECTORY = "/var/lib/etcd";

    private final Optional<Launch> launch;
    private final boolean tls;
    private final boolean sharesHosts;
    private final List<Function<Launch.Kind, List<Cure>>> steps = new ArrayList<>();

    ManualSteps(ClusterState seen) {
        launch = Launch.sharedBy(seen.exam().endpoints().values());
        sharesHosts = !seen.sharedHosts().isEmpty();
        tls = seen.endpoints().stream()
                .anyMatch(view -> view.endpoint().scheme().equals("https"));
    }

    /// `words` end with a colon.
    static Cure block(String words, List<String> commands) {
        return new Cure.ByHand(words, ManualShellCommands.chain(commands));
    }

    void add(String words) {
        addForEachKind(_ -> List.of(new Cure.ByHand(words)));
    }

    void add(Cure... parts) {
        addForEachKind(_ -> List.of(parts));
    }

    void addForEachKind(Function<Launch.Kind, List<Cure>> step) {
        steps.add(step);
    }

    boolean usesEtcdutl() {
        return listLines(Launch.Kind.UNIT).stream().anyMatch(line -> line.contains("etcdutl"));
    }

    String describeInstallation() {
        return launch.map(known -> switch (known.kind()) {
                    case KUBEADM ->
                        "The members' command lines show that etcd runs " + describe(known.kind())
                                + ", so the steps are for that.";
                    case UNIT ->
                        "I assume that etcd runs " + describe(known.kind())
                                + ". If it runs in a container or from a shell, stop and start it your own way.";
                })
                .orElse("I cannot tell how etcd is installed. Where a step has the variants a and b, follow only one."
                        + " A host with kubeadm has etcd.yaml in /etc/kubernetes/manifests or /etc/kubernetes.");
    }

    /// Returns all steps, after a first one with the definitions that they need.
    List<Cure> numbered() {
        var cures = new ArrayList<>(number(1, kind -> List.of(define(kind))));
        for (var at = 0; at < steps.size(); at++) {
            cures.addAll(number(at + 2, steps.get(at)));
        }
        return cures;
    }

    private List<Cure> number(int number, Function<Launch.Kind, List<Cure>> step) {
        var unit = step.apply(Launch.Kind.UNIT);
        var kubeadm = step.apply(Launch.Kind.KUBEADM);
        if (launch.isPresent() || unit.equals(kubeadm)) {
            return label(number + ". ", launch.map(Launch::kind).map(step).orElse(unit));
        }
        var both = label(number + "a. Only if etcd runs " + describe(Launch.Kind.UNIT) + ". ", unit);
        both.addAll(label(number + "b. Only if etcd runs " + describe(Launch.Kind.KUBEADM) + ". ", kubeadm));
        return both;
    }

    private static List<Cure> label(String label, List<Cure> parts) {
        var labeled = new ArrayList<>(parts);
        labeled.set(0, parts.getFirst().withPrefix(label));
        return labeled;
    }

    private static String describe(Launch.Kind kind) {
        return switch (kind) {
            case UNIT -> "as a systemd unit";
            case KUBEADM -> "as a static pod of kubeadm";
        };
    }

    private Cure define(Launch.Kind kind) {
        // On a shared host, any value would be that of one member, and fit the shell of another just as well.
        var data = sharesHosts && kind == Launch.Kind.UNIT
                ? Optional.<String>empty()
                : Optional.of(launch.flatMap(Launch::dataDirectory).orElse(USUAL_DATA_DIRECTORY));
        var lines = ManualShellCommands.define(kind, data, tls, listLines(kind));
        var values = new ArrayList<>(List.of("DATA"));
        if (lines.containsAll(ManualShellCommands.PEER_PLACEHOLDERS)) {
            values.addAll(List.of("PEER_SCHEME", "PEER_PORT"));
        }
        if (kind == Launch.Kind.UNIT) {
            values.add("UNIT");
        }
        if (lines.contains("KEY=FILE")) {
            values.add("each FILE");
        }
        var stopped = switch (kind) {
            case KUBEADM -> "kubelet";
            case UNIT -> "etcd";
        };
        return new Cure.ByHand(
                (sharesHosts
                                ? "Members share a host, so open a root shell for each member named below, and keep it."
                                : "On each host named below, open a root shell and keep it.")
                        + " This block defines what the later steps"
                        + " use, and lists the units that depend on " + stopped + ". Those after RequiredBy keep"
                        + " running. Those after BoundBy stop with " + stopped + ", so start them again once it runs."
                        + (data.isPresent() ? " Correct " : " Fill in ") + Amounts.list(values) + " for that "
                        + (sharesHosts ? "member" : "host")
                        + ", and paste the block:",
                lines);
    }

    private List<String> listLines(Launch.Kind kind) {
        return steps.stream()
                .flatMap(step -> step.apply(kind).stream())
                .flatMap(cure -> cure.lines().stream())
                .toList();
    }
}
