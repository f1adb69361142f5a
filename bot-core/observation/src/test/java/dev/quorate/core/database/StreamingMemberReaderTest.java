package dev.quorate.core.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.members.MemberId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// On a snapshot of etcd 3.5.16. One member founded the cluster; two joined as learners and were promoted with
/// `etcdctl member promote`, so that `etcdctl member list` had three voters; then `etcdctl snapshot save` of the
/// first.
final class StreamingMemberReaderTest {
    private static final StoredMembers THREE = new StoredMembers.Listed(List.of(
            new StoredMembers.One(id("1f6d785e33262f79"), true, "http://127.0.0.1:2328"),
            new StoredMembers.One(id("25932b2ba539ab64"), true, "http://127.0.0.1:2338"),
            new StoredMembers.One(id("d55d41a8611c8309"), false, "http://127.0.0.1:2318")));

    private static MemberId id(String hex) {
        return MemberId.parse(hex).orElseThrow();
    }

    private static byte[] snapshot() {
        try (var in = StreamingMemberReaderTest.class.getResourceAsStream("/etcd/promoted-on-3.5.16.db")) {
            return Objects.requireNonNull(in).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static StoredMembers passing(byte[] bytes, int piece) throws IOException {
        var database = new StreamingMemberReader();
        for (var at = 0; at < bytes.length; at += piece) {
            if (database.consume(bytes, at, Math.min(piece, bytes.length - at))) {
                break;
            }
        }
        return database.members();
    }

    @ParameterizedTest(name = "in pieces of {0} bytes")
    @ValueSource(ints = {1, 1000, 4096, 32 * 1024})
    void etcd_3_5_16_has_promoted_members_as_learners_in_its_database(int piece) throws IOException {
        assertThat(passing(snapshot(), piece)).isEqualTo(THREE);
    }

    @Test
    void the_database_of_a_big_endian_machine_is_read_alike() throws IOException {
        var turned = BigEndianCopy.of(snapshot());
        assertThat(passing(turned, 4096)).isEqualTo(THREE);
        assertThat(end(turned)).isInstanceOf(EtcdDatabase.Found.class).isEqualTo(end(snapshot()));
    }

    private static EtcdDatabase.Result end(byte[] file) throws IOException {
        return EtcdDatabase.readLatestState(new ByteSource() {
            @Override
            public long size() {
                return file.length;
            }

            @Override
            public ByteBuffer read(long offset, int length) {
                return ByteBuffer.wrap(file).slice((int) offset, length);
            }
        });
    }

    @Test
    void what_ends_before_the_members_come_tells_none() throws IOException {
        assertThat(passing(Arrays.copyOf(snapshot(), 8192), 4096)).isInstanceOf(StoredMembers.Unread.class);
        assertThat(passing(new byte[0], 4096)).isInstanceOf(StoredMembers.Unread.class);
    }

    @Test
    void what_is_no_database_is_damage() {
        assertThatThrownBy(() -> passing(new byte[8192], 4096))
                .isInstanceOf(CorruptFileException.class)
                .hasMessage("its first page says that pages have 0 bytes");
    }

    /// Both of its first pages have another magic number.
    @Test
    void a_database_without_a_valid_first_page_tells_none() throws IOException {
        var bytes = snapshot();
        bytes[16]++;
        bytes[4096 + 16]++;
        assertThat(passing(bytes, 4096)).isEqualTo(new StoredMembers.Unread("its database has no member list"));
    }
}
