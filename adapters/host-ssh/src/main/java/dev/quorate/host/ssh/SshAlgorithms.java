package dev.quorate.host.ssh;

import java.util.Comparator;
import java.util.List;
import net.schmizz.sshj.DefaultConfig;
import net.schmizz.sshj.SecurityProfile;
import net.schmizz.sshj.common.Factory;

/// The algorithms of the bot are sshj's defaults. No older one is added, because hosts with systemd 239 came with
/// OpenSSH 7.7 or newer, which needs none.
public final class SshAlgorithms {
    private static final SecurityProfile PROFILE = SecurityProfile.DEFAULT;

    private SshAlgorithms() {}

    /// Asks for certificates before plain keys, as OpenSSH does. Otherwise a host could pass with a key whose
    /// certificate shows a revoked authority.
    static DefaultConfig newConfig() {
        var config = new DefaultConfig(PROFILE);
        config.setKeyAlgorithms(PROFILE.getKeyAlgorithms().stream()
                .sorted(Comparator.comparing(algorithm -> !isCertificate(algorithm.getName())))
                .toList());
        return config;
    }

    /// Returns the algorithms of the host keys that can be pinned, best first. Those of security keys are left out,
    /// because `ssh` before 8.2 refuses a list that names them.
    public static List<String> listForPinning() {
        return listForSigning().stream().filter(name -> !name.startsWith("sk-")).toList();
    }

    static List<String> listForSigning() {
        return Factory.Named.Util.getNames(PROFILE.getKeyAlgorithms()).stream()
                .filter(name -> !isCertificate(name))
                .toList();
    }

    private static boolean isCertificate(String algorithm) {
        return algorithm.contains("-cert-");
    }
}
