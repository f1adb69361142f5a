package dev.quorate.core.shell;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.hosts.TlsFiles.KeyPairPaths;
import dev.quorate.core.cluster.hosts.TlsFiles.Use;
import dev.quorate.core.cluster.hosts.UnitCommands;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.ExecStartEdit;
import dev.quorate.core.plan.HostShell;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.SettingsCopy;
import dev.quorate.core.plan.SettingsRedactor;
import dev.quorate.core.plan.Step;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The script of a preview, for hosts whose units and settings the bot has read. Its commands are those of the full
/// plan. It runs etcdctl on a host, with the certificates of that host's etcd. If no host can, etcdctl runs on the
/// bot's machine with `bot`, which is what the bot shows to etcd.
public record SeenHostShell(Plan plan, ClusterState seen, Credentials bot) implements MemberShell {

    /// Where etcdctl works on a host, and so where it saves a snapshot.
    static final String DIRECTORY = "/root";

    private static final String READ_VARIABLES = "while IFS= read -r line; do export \"$line\"; done; ";

    /// Returns the script after some sentences about it. Empty if no script can do the plan.
    public Optional<String> writeScript(Digest digest) {
        return PlanScript.write(plan, digest, seen, this, bot.user())
                .map(lines -> introduce(digest, EtcdctlCommands.findEndpointsIn(lines.stream())) + "\n\n"
                        + String.join("\n", lines));
    }

    private String introduce(Digest digest, List<Url> endpoints) {
        var hosts = Stream.concat(
                        plan.steps().stream().flatMap(step -> step.effects().host().stream()),
                        endpoints.stream().flatMap(endpoint -> findHostFor(endpoint).stream()))
                .map(Address::value)
                .distinct()
                .sorted()
                .toList();
        var needsMyFiles = plan.actions(Action.SendSnapshot.class).findAny().isPresent()
                || endpoints.stream().map(this::findHostFor).anyMatch(Optional::isEmpty);
        var lines = new ArrayList<String>();
        lines.add("To do this by hand, paste everything from `bash` to the last line, " + PlanScript.lastLine(digest)
                + ", into a shell" + (needsMyFiles ? " on my machine, as a user who can read my files." : "."));
        if (!hosts.isEmpty()) {
            lines.add("It needs `ssh HOST sudo` to work without sudo's password for " + Amounts.list(hosts) + ".");
        }
        plan.actions(Action.SaveSnapshot.class)
                .map(save -> findHostFor(save.endpoint())
                        .map(host -> DIRECTORY + " on " + host)
                        .orElse("the current directory"))
                .forEach(place -> lines.add("It saves the snapshot in " + place + "."));
        lines.add("It stops at the first error, and undoes nothing. It does not compare the data on the hosts' disks.");
        lines.add("It is for the cluster as it was at " + Utc.clock(plan.observedAt())
                + ". If anything has changed since, ask for a new preview.");
        return String.join("\n", lines);
    }

    @Override
    public Outcome addAction(Step step, Action.OnHost action, ScriptLines script) {
        var unit = seen.unit(action.host());
        var edit = action.as(Action.WriteDropIn.class).flatMap(write -> ExecStartEdit.of(write, plan.steps()));
        script.requireFirst(HostShell.sudo(action.host(), "true"));
        return switch (action) {
            // Quorate takes back what the command writes in place, until it has checked that.
            case Action.RenewWithCommand _, PodAction _ -> Outcome.IMPOSSIBLE;
            // systemctl cannot do this for a quadlet.
            case Action.Disable _, Action.Enable _
            when unit.stream().anyMatch(one -> one.fragmentPath().startsWith("/run/systemd/generator")) ->
                Outcome.IMPOSSIBLE;
            case Action.WriteSettings write
            when !SettingsRedactor.showsAll(write.content()) ->
                addCopy(unit.flatMap(one -> SettingsCopy.of(write, one)), script);
            case Action.WriteDropIn _ when edit.isPresent() -> addCopy(unit.flatMap(edit.get()::toCopy), script);
            case Action.CommitLog(var host, _) -> {
                script.requireFirst(command(
                        "confirm",
                        "Only Quorate can do step " + (plan.steps().indexOf(step) + 1)
                                + ". Without it, the last writes that reached " + host
                                + " before the failure can be lost."));
                yield Outcome.SKIPPED;
            }
            case Action.OnHost _ -> {
                prepare(action, script);
                Commands.forHostAction(plan, step, action).forEach(script::run);
                yield Outcome.ADDED;
            }
        };
    }

    /// A text that nobody may be shown is made on the host, from the host's own.
    private static Outcome addCopy(Optional<SettingsCopy> copy, ScriptLines script) {
        if (copy.isEmpty()) {
            return Outcome.IMPOSSIBLE;
        }
        script.requireFirst(copy.get().precondition());
        script.run(copy.get().command());
        return copy.get().isExact() ? Outcome.ADDED : Outcome.UNCHECKED;
    }

    private void prepare(Action action, ScriptLines script) {
        switch (action) {
            case Action.SendSnapshot send -> script.requireFirst(command("head -c 0", send.fileName()));
            // Without its progress, as for another user, the script would overwrite the copy.
            case Action.CopyData(var host, var data, var suffix) ->
                script.requireFirst(HostShell.sudo(host, command("test ! -e", data + "/member." + suffix)));
            case Action.Fence(var host, var unit) -> stopContainer(host, unit, script);
            case Action.StopMember(var host, var unit, _) -> stopContainer(host, unit, script);
            case Action _ -> {}
        }
    }

    /// A masked unit has no ExecStop=, and a container outlives its client.
    private void stopContainer(Address host, String unit, ScriptLines script) {
        if (!Container.isKubelet(unit)
                && seen.unit(host).stream().anyMatch(facts -> facts.container().isPresent())) {
            HostShell.asRoot(host, UnitCommands.stop(unit)).forEach(script::run);
        }
    }

    @Override
    public void define(List<Url> endpoints, ScriptLines script) {
        var lines = new ArrayList<>(List.of("call() {", "  variables | case $1 in"));
        for (var endpoint : endpoints) {
            var call = findHostFor(endpoint).map(host -> callOn(host, endpoint)).orElseGet(() -> callHere(endpoint));
            var flag = ShellWords.quote("--endpoints=" + endpoint);
            lines.add("    " + flag + ") " + call + "\"$(printf ' %q' \"$@\")\" ;;");
            script.requireFirst("etcdctl " + flag + " version");
        }
        lines.addAll(List.of("  esac", "}"));
        script.include("ssh.bash");
        script.define(String.join("\n", lines));
    }

    /// Prefers the endpoint's own host. A masked unit does not show its certificates.
    private Optional<Address> findHostFor(Url endpoint) {
        return Stream.concat(
                        Stream.of(endpoint.address()), seen.hosts().stream().map(HostView::address))
                .filter(host -> findProgram(host).isPresent())
                .filter(host -> !usesTls(endpoint) || !listHostFiles(host).isEmpty())
                .findFirst();
    }

    private String callOn(Address host, Url endpoint) {
        var files = usesTls(endpoint) ? listHostFiles(host) : Map.<String, String>of();
        var program = findProgram(host).orElseThrow();
        var paths = Stream.concat(Stream.of(DIRECTORY), files.values().stream().distinct());
        var start = isInImage(program) ? "" : "cd " + DIRECTORY + " || exit; " + READ_VARIABLES;
        var tool = HostShell.tool(program, paths.toList(), true);
        return "ssh " + host + " " + ShellWords.quoteAlways(start + tool + toFlags(files));
    }

    private String callHere(Url endpoint) {
        var files = new LinkedHashMap<String, String>();
        if (usesTls(endpoint)) {
            bot.authority().ifPresent(ca -> files.put("cacert", ca.path()));
            bot.identity().ifPresent(own -> {
                files.put("cert", own.certificate().path());
                files.put("key", own.keyPath());
            });
        }
        return "timeout -k 5 \"$limit\" sh -c " + ShellWords.quoteAlways(READ_VARIABLES + "etcdctl" + toFlags(files));
    }

    /// An image that has etcdutl has etcdctl too. An old etcdctl knows no learners.
    private Optional<String> findProgram(Address host) {
        return seen.facts(host).stream()
                .flatMap(facts -> facts.tools().stream()
                        .filter(tool -> !facts.toolVersions().containsKey(tool)
                                || facts.toolVersions().get(tool).hasLearners()))
                .map(tool -> isInImage(tool) ? tool.replace("#etcdutl", "#etcdctl") : tool)
                .filter(tool -> tool.endsWith("etcdctl"))
                .findFirst();
    }

    /// Returns the files by etcdctl's flags.
    private Map<String, String> listHostFiles(Address host) {
        var files = new LinkedHashMap<String, String>();
        seen.unit(host)
                .map(TlsFiles::new)
                .ifPresent(tls -> tls.findCaFile(Use.CLIENT).ifPresent(ca -> {
                    files.put("cacert", ca);
                    chooseKeyPair(tls).ifPresent(pair -> {
                        files.put("cert", pair.certificate());
                        files.put("key", pair.key());
                    });
                }));
        return files;
    }

    /// A server's certificate need not be valid for a client. A peer's always is, but may come from another CA. A node
    /// of kubeadm need not have the files for clients, and there both CAs are the same.
    private static Optional<KeyPairPaths> chooseKeyPair(TlsFiles tls) {
        var uses = tls.findCaFile(Use.PEER).equals(tls.findCaFile(Use.CLIENT))
                ? Stream.of(Use.PEER_CLIENT, Use.PEER, Use.CLIENT, Use.SERVER)
                : Stream.of(Use.CLIENT, Use.SERVER);
        return uses.flatMap(use -> tls.listKeyPairs().stream().filter(pair -> pair.use() == use))
                .findFirst();
    }

    private static String toFlags(Map<String, String> files) {
        return files.entrySet().stream()
                .map(file -> " " + ShellWords.quote("--" + file.getKey() + "=" + file.getValue()))
                .collect(Collectors.joining());
    }

    private static boolean isInImage(String program) {
        return program.contains("#");
    }

    private static boolean usesTls(Url endpoint) {
        return endpoint.scheme().equals("https");
    }
}
