package dev.quorate.deploy.wiring;

import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.snapshot.AwsEnvironment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// All of the bot's own credentials. They must never leave the bot, whichever text they appear in.
final class BotSecrets {
    private BotSecrets() {}

    /// Returns the files' current contents. Skips an unreadable file; the code that needs it reports the error.
    static List<String> readAll(Configuration configuration) {
        return Stream.concat(
                        secretFiles(configuration).stream().flatMap(BotSecrets::read),
                        new AwsEnvironment(System.getenv()).secrets().stream())
                .toList();
    }

    private static List<SecretFile> secretFiles(Configuration configuration) {
        var files = new ArrayList<SecretFile>();
        if (configuration.store() instanceof StoreSettings.Postgresql postgresql) {
            files.add(postgresql.password());
            files.add(postgresql.key());
        }
        configuration.http().ifPresent(http -> files.addAll(http.tokens().files()));
        files.addAll(configuration.paging().secrets());
        configuration.chats().services().forEach(service -> files.addAll(service.secrets()));
        configuration.clusters().forEach(cluster -> files.addAll(secretFiles(cluster)));
        return files;
    }

    private static List<SecretFile> secretFiles(ClusterSettings cluster) {
        var files = new ArrayList<SecretFile>();
        cluster.snapshots().ifPresent(snapshots -> files.addAll(snapshots.secrets()));
        cluster.auth().ifPresent(login -> files.add(login.password()));
        cluster.tls()
                .flatMap(ClusterSettings.Tls::client)
                .ifPresent(clientCertificate -> files.add(clientCertificate.key()));
        for (var keys : cluster.sshKeys()) {
            keys.key().ifPresent(files::add);
            keys.passphrase().ifPresent(files::add);
        }
        return files;
    }

    private static Stream<String> read(SecretFile file) {
        try {
            return Stream.of(file.read());
        } catch (IOException e) {
            return Stream.empty();
        }
    }
}
