package dev.quorate.core.database;

import dev.quorate.core.keyvalue.ProtobufFields;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// What a database of etcd says about one user. The bucket `auth` has the switch, and `authUsers` has an
/// `authpb.User{password=2, roles=3}` under each name.
public sealed interface StoredAuth {
    record Disabled() implements StoredAuth {}

    record NoSuchUser() implements StoredAuth {}

    /// `bcryptHash` is empty for a user who can only log in by certificate.
    record User(String bcryptHash, boolean isRoot) implements StoredAuth {
        private static final int MAX_BYTES = 64 << 10;

        @Override
        public String toString() {
            return "a user of etcd";
        }
    }

    /// Throws for a damaged file as for an unreadable one.
    static StoredAuth read(ByteSource file, String user) throws IOException {
        var bolt = BoltFile.open(file);
        if (!EtcdDatabase.requiresLogin(bolt)) {
            return new Disabled();
        }
        return readValue(bolt, "authUsers", user).map(StoredAuth::parseUser).orElseGet(NoSuchUser::new);
    }

    private static StoredAuth parseUser(ByteBuffer stored) {
        var roles = ProtobufFields.readRepeated(stored, 3).stream().map(StoredAuth::decodeUtf8);
        return new User(decodeUtf8(ProtobufFields.of(stored).bytes(2)), roles.anyMatch("root"::equals));
    }

    private static Optional<ByteBuffer> readValue(BoltFile bolt, String bucketName, String key) throws IOException {
        var entry = bolt.findEntry(bucketName, key);
        return entry.isPresent() ? Optional.of(entry.get().readValue(User.MAX_BYTES)) : Optional.empty();
    }

    private static String decodeUtf8(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes).toString();
    }
}
