package dev.quorate.etcd.snapshot;

import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.cluster.snapshots.SnapshotLogin.Cause;
import dev.quorate.core.database.FileByteSource;
import dev.quorate.core.database.StoredAuth;
import dev.quorate.core.text.Sha256;
import dev.quorate.etcd.connection.BotCertificateFiles;
import dev.quorate.etcd.connection.CredentialsUnavailableException;
import dev.quorate.etcd.connection.EtcdAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.crypto.bcrypt.BCrypt;

/// Checks the bot's present credentials against the users in its snapshots. Every observation lists all snapshots,
/// so each file is read once, and each hash is compared once with each password.
public final class SnapshotLoginVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotLoginVerifier.class);
    private static final Pattern BCRYPT = Pattern.compile("\\$2[aby]\\$(0[4-9]|[12]\\d|3[01])\\$[./A-Za-z0-9]{53}");

    /// The rounds of bcrypt for one listing, which take about a second. etcd's default cost needs 1024 for a hash, and
    /// a file can ask for days. What does not fit is left to the next listing.
    private static final long MAX_BCRYPT_ROUNDS = 1 << 14;

    private final EtcdAccess access;
    private final Map<String, StoredAuth> authByChecksum = new HashMap<>();
    private final Map<StoredAuth.User, Boolean> passwordMatches = new HashMap<>();
    private String lastUser = "";
    private String lastPasswordDigest = "";
    private long roundsLeft;

    public SnapshotLoginVerifier(EtcdAccess access) {
        this.access = access;
    }

    /// `hasToken` proves that the cluster has authentication enabled. A login by certificate gets no token, so the
    /// newest snapshot counts as evidence too.
    public synchronized List<Snapshot> addLoginResults(List<Snapshot> newestFirst, boolean hasToken) {
        if (newestFirst.isEmpty()) {
            return newestFirst;
        }
        try {
            return checkLogins(newestFirst, hasToken);
        } catch (CredentialsUnavailableException _) {
            return newestFirst.stream()
                    .map(snapshot -> snapshot.withLogin(new SnapshotLogin.Unchecked()))
                    .toList();
        }
    }

    private List<Snapshot> checkLogins(List<Snapshot> newestFirst, boolean hasToken) {
        var user = findUser(access).orElse("");
        var password = access.login().map(login -> login.password().get());
        evictAllBut(newestFirst, user, password.map(Sha256::of).orElse(""));
        roundsLeft = MAX_BCRYPT_ROUNDS;
        var neededNow = hasToken
                || findStoredAuth(newestFirst.getFirst(), user)
                        .filter(auth -> !(auth instanceof StoredAuth.Disabled))
                        .isPresent();
        return newestFirst.stream()
                .map(snapshot -> findStoredAuth(snapshot, user)
                        .map(auth -> snapshot.withLogin(checkLogin(auth, user, password, neededNow)))
                        .orElse(snapshot))
                .toList();
    }

    static Optional<String> findUser(EtcdAccess access) {
        return access.login().map(EtcdAccess.Login::user).or(() -> BotCertificateFiles.readCommonName(access));
    }

    private void evictAllBut(List<Snapshot> snapshots, String user, String passwordDigest) {
        if (!user.equals(lastUser) || !passwordDigest.equals(lastPasswordDigest)) {
            authByChecksum.clear();
            lastUser = user;
            lastPasswordDigest = passwordDigest;
        }
        authByChecksum
                .keySet()
                .retainAll(snapshots.stream().map(Snapshot::sha256).collect(Collectors.toSet()));
        passwordMatches.keySet().removeIf(known -> !authByChecksum.containsValue(known));
    }

    private Optional<StoredAuth> findStoredAuth(Snapshot snapshot, String user) {
        var auth = Optional.ofNullable(authByChecksum.get(snapshot.sha256())).or(() -> readStoredAuth(snapshot, user));
        auth.ifPresent(found -> authByChecksum.put(snapshot.sha256(), found));
        return auth;
    }

    private static Optional<StoredAuth> readStoredAuth(Snapshot snapshot, String user) {
        try (var file = new FileByteSource(Path.of(snapshot.path()))) {
            return Optional.of(StoredAuth.read(file, user));
        } catch (IOException e) {
            LOG.debug("the users in {} cannot be read", snapshot.path(), e);
            return Optional.empty();
        }
    }

    private SnapshotLogin checkLogin(StoredAuth auth, String user, Optional<String> password, boolean neededNow) {
        return switch (auth) {
            case StoredAuth.Disabled _ -> new SnapshotLogin.NotNeeded(neededNow);
            case StoredAuth.NoSuchUser _ ->
                new SnapshotLogin.Fails(user.isEmpty() ? Cause.NO_CREDENTIALS : Cause.NO_SUCH_USER, user);
            case StoredAuth.User known when !known.isRoot() -> new SnapshotLogin.Fails(Cause.NOT_ROOT, user);
            case StoredAuth.User known ->
                password.map(secret -> checkPassword(known, user, secret)).orElseGet(SnapshotLogin.Works::new);
        };
    }

    private SnapshotLogin checkPassword(StoredAuth.User known, String user, String password) {
        var hash = BCRYPT.matcher(known.bcryptHash());
        if (hash.matches() && !passwordMatches.containsKey(known)) {
            var rounds = 1L << Integer.parseInt(hash.group(1));
            if (rounds > roundsLeft) {
                return new SnapshotLogin.Unchecked();
            }
            roundsLeft -= rounds;
            passwordMatches.put(known, BCrypt.checkpw(password, known.bcryptHash()));
        }
        return passwordMatches.getOrDefault(known, false)
                ? new SnapshotLogin.Works()
                : new SnapshotLogin.Fails(Cause.OTHER_PASSWORD, user);
    }
}
