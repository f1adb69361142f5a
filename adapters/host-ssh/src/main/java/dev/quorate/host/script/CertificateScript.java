package dev.quorate.host.script;

import dev.quorate.core.plan.Action;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The arguments of change-certificates.sh for each action on certificates.
public final class CertificateScript {
    private CertificateScript() {}

    /// Returns why the action must not be sent.
    public static Optional<String> validate(Action.OnCertificates action) {
        var fits = switch (action) {
            case Action.RenewWithKubeadm(_, var files, _, var folder) ->
                files.stream().allMatch(file -> file.startsWith(folder + "/"));
            case Action.RenewWithCommand(_, _, _, _, var variables) ->
                variables.entrySet().stream()
                        .allMatch(
                                one -> one.getKey().matches("ETCD_[A-Z_]+") && ScriptArguments.isPath(one.getValue()));
            case Action.DiscardCertificates _, Action.InstallCertificates _, Action.RestoreCertificates _ -> true;
        };
        var hasPaths = !action.files().isEmpty() && action.files().stream().allMatch(ScriptArguments::isPath);
        return fits && hasPaths && ScriptArguments.isNameSuffix(action.suffix())
                ? Optional.empty()
                : Optional.of("The path of a certificate contains characters that I do not allow in a command");
    }

    public static ScriptCommand buildCommand(Action.OnCertificates action) {
        return switch (action) {
            case Action.RenewWithKubeadm renew -> buildCommand(action, "kubeadm", renew.folder(), Map.of());
            case Action.RenewWithCommand renew -> buildCommand(action, "command", renew.command(), renew.variables());
            case Action.DiscardCertificates _ -> buildCommand(action, "discard", "", Map.of());
            case Action.InstallCertificates _ -> buildCommand(action, "install", "", Map.of());
            case Action.RestoreCertificates _ -> buildCommand(action, "restore", "", Map.of());
        };
    }

    private static ScriptCommand buildCommand(
            Action.OnCertificates action, String mode, String how, Map<String, String> variables) {
        var settings = variables.entrySet().stream()
                .map(one -> one.getKey() + "=" + one.getValue())
                .collect(Collectors.joining(" "));
        return ScriptCommand.of(
                HostScript.CHANGE_CERTIFICATES, mode, action.suffix(), how, settings, String.join(" ", action.files()));
    }
}
