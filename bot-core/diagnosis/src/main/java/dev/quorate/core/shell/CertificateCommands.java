package dev.quorate.core.shell;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.HostShell;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// What a person would type for the actions on certificates; a part of [Commands].
final class CertificateCommands {
    private CertificateCommands() {}

    static List<String> of(Action.OnCertificates action) {
        var kept = "." + action.suffix();
        Stream<String> lines = switch (action) {
            case Action.RenewWithKubeadm(_, var files, _, var folder) -> kubeadmCommands(files, folder);
            case Action.RenewWithCommand(_, _, _, var own, var variables) -> {
                var settings = variables.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue());
                yield Stream.of(command(command("env", settings.toArray(String[]::new)) + " sh -c", own));
            }
            case Action.DiscardCertificates(_, var files, _) ->
                files.stream().map(file -> command("rm -f", file + TlsFiles.STAGED_SUFFIX));
            case Action.InstallCertificates(_, var files, _, _) ->
                Stream.concat(
                        files.stream().map(file -> command("cp -p", file, file + kept)),
                        files.stream().map(file -> command("cp", file + TlsFiles.STAGED_SUFFIX, file)));
            case Action.RestoreCertificates(_, var files, _) ->
                files.stream().map(file -> command("cp", file + kept, file));
        };
        return lines.map(line -> HostShell.sudo(action.host(), line)).toList();
    }

    private static Stream<String> kubeadmCommands(List<String> files, String folder) {
        var work = "/tmp/renewal";
        var lines = new ArrayList<>(List.of(
                command("mkdir -m 0700", work, work + "/etcd"),
                command("ln -s", folder + "/etcd/ca.crt", folder + "/etcd/ca.key", work + "/etcd/")));
        files.stream().filter(file -> file.endsWith(".crt")).forEach(file -> {
            var name = file.replace(folder + "/", "");
            lines.add(command("cp", file, work + "/" + name));
            lines.add(command("kubeadm certs renew", name.replace(".crt", "").replace('/', '-'), "--cert-dir", work));
        });
        files.forEach(file -> lines.add(command("mv", work + file.replace(folder, ""), file + TlsFiles.STAGED_SUFFIX)));
        lines.add(command("rm -r", work));
        return lines.stream();
    }
}
