package dev.quorate.core.detect.certificates;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.hosts.TlsFiles.Use;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.ShellWords;
import java.util.Optional;

/// The commands with which a person gets the bot a new client certificate. Each key stays where it is.
public final class BotCertificateRenewal {
    private static final String PLAIN_PATH = "[\\w./:@+-]+";

    private BotCertificateRenewal() {}

    public static Cure advise(Credentials.Identity own, ClusterState seen) {
        var file = own.certificate().path();
        var path = ShellWords.quote(file);
        var request = "openssl x509 -x509toreq -in " + path + " -signkey " + ShellWords.quote(own.keyPath());
        var signing = seen.hosts().stream()
                .flatMap(host -> signCommand(host, seen).stream())
                .findFirst();
        // A file that holds the key too must not be written over.
        if (signing.isPresent() && !own.keyPath().equals(file)) {
            return new Cure.ByHand(
                    "Have etcd's CA sign a new certificate. You do not need to restart me. Run this on my"
                            + " machine, as a user who can read my key and use SSH:",
                    "new=$(" + request + " | " + signing.get() + ") && echo \"$new\" >" + path);
        }
        return new Cure.ByHand(
                "Have etcd's CA sign a new certificate with the usage clientAuth, and use it to replace"
                        + " the certificate in " + file
                        + ". You do not need to restart me. On my machine, this prints the signing request:",
                request);
    }

    /// Returns the command that signs a request on this host, if the CA's key is known to be there, or kubeadm would
    /// have put it there.
    private static Optional<String> signCommand(HostView host, ClusterState seen) {
        var files = host.unit().map(TlsFiles::new).orElse(null);
        if (files == null) {
            return Optional.empty();
        }
        var certificates = seen.exam().certificates().findOnHost(host.address());
        return certificates
                .map(HostCertificates::authorityKey)
                .orElseGet(() -> files.kubeadmFolder().map(folder -> folder + "/etcd/ca.key"))
                .filter(key -> key.matches(PLAIN_PATH))
                .flatMap(key -> files.findCaFile(Use.CLIENT)
                        .filter(ca -> ca.matches(PLAIN_PATH))
                        .map(ca -> "ssh " + host.address() + " \"sudo bash -c "
                                + ShellWords.quote("openssl x509 -req -days 365 -CA " + ca + " -CAkey " + key
                                        + " -set_serial " + seen.at().toEpochMilli()
                                        + " -extfile <(echo extendedKeyUsage=clientAuth)")
                                + "\""));
    }
}
