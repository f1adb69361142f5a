package dev.quorate.etcd.snapshot;

import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.database.DatabaseEditor;
import dev.quorate.core.database.FileByteSource;
import dev.quorate.core.database.StoredAuth;
import dev.quorate.etcd.connection.CredentialsUnavailableException;
import dev.quorate.etcd.connection.EtcdAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.security.crypto.bcrypt.BCrypt;

/// Writes the copy of a snapshot that a restore sends in its place, where the snapshot itself would harm clients. It is
/// changed before any member has it, so the restored cluster never serves without the change.
public record RestoreCopyWriter(EtcdAccess access, SnapshotDirectory directory) {
    /// An earlier leader would promote itself as soon as it sees its name in `leader`. The other two keys limit the
    /// election to the nodes of that time. Without them, Patroni elects the node that has the most WAL.
    private static final List<String> PATRONI_ELECTION_KEYS = List.of("leader", "sync", "failover");

    /// Returns the snapshot itself if it needs no change.
    public Snapshot prepare(Snapshot snapshot, Clients clients) throws IOException {
        try (var bytes = new FileByteSource(Path.of(snapshot.path()))) {
            var addsLogin = clients.mustLogIn() && StoredAuth.read(bytes, "") instanceof StoredAuth.Disabled;
            var outdated = findOutdatedKeys(bytes, clients.patroni());
            if (!addsLogin && outdated.isEmpty()) {
                return snapshot;
            }
            // The copy gets a checksum of its own, which would hide any damage.
            if (!SnapshotChecksum.ofFile(Path.of(snapshot.path())).equals(Optional.of(snapshot.sha256()))) {
                throw new IOException("it does not match its checksum");
            }
            var space = directory.space();
            if (space.spareBytes() < snapshot.bytes()) {
                throw new IOException("only " + space.describeFree());
            }
            var file = Files.createTempDirectory(directory.path(), Snapshot.RESTORE_COPY_PREFIX)
                    .resolve(snapshot.fileName());
            try (var editor = new DatabaseEditor(bytes, file)) {
                if (addsLogin) {
                    requireLogin(editor);
                }
                editor.deleteKeys(outdated);
                editor.commit();
            }
            return snapshot.copiedTo(file.toString(), DatabaseEditor.appendChecksum(file, () -> {}));
        } catch (CredentialsUnavailableException e) {
            throw new IOException("I cannot read my etcd password", e);
        }
    }

    /// The snapshot may be older than all users. The bot's own then lets somebody in to add the others.
    private void requireLogin(DatabaseEditor editor) throws IOException {
        var user = SnapshotLoginVerifier.findUser(access)
                .orElseThrow(
                        () -> new IOException("my configuration has neither `auth` nor a certificate with a name"));
        editor.requireLogin(
                user, access.login().map(login -> BCrypt.hashpw(login.password().get(), BCrypt.gensalt())));
    }

    private static List<String> findOutdatedKeys(FileByteSource bytes, List<Clients.PatroniScope> scopes)
            throws IOException {
        var names = scopes.stream()
                .flatMap(scope -> PATRONI_ELECTION_KEYS.stream().map(scope::toKey))
                .collect(Collectors.toSet());
        var stored = names.isEmpty() ? Map.<String, String>of() : DatabaseEditor.readValues(bytes, names);
        return scopes.stream()
                .filter(scope -> !scope.isLedBy(stored.getOrDefault(scope.toKey("leader"), "")))
                .flatMap(scope -> PATRONI_ELECTION_KEYS.stream().map(scope::toKey))
                .filter(stored::containsKey)
                .distinct()
                .toList();
    }
}
