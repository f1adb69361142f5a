package dev.quorate.host.wal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.host.Fixtures;
import dev.quorate.host.reading.ScriptOutput;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class WalHeaderTest {
    @Test
    void a_real_log_names_its_member_and_its_cluster() {
        assertThat(WalHeader.readIdentity(realHead())).hasValueSatisfying(identity -> {
            assertThat(identity.member().hex()).isEqualTo("6f9b8372faf6e161");
            assertThat(identity.cluster().hex()).isEqualTo("f317d51bc56a836a");
        });
    }

    @Test
    void a_log_cut_off_before_its_metadata_names_nobody() {
        for (var length = 0; length < 56; length++) {
            assertThat(WalHeader.readIdentity(Arrays.copyOf(realHead(), length)))
                    .isEmpty();
        }
    }

    @Test
    void zeros_and_noise_are_no_log_and_no_error() {
        assertThat(WalHeader.readIdentity(new byte[256])).isEmpty();
        var random = new Random(1);
        for (var seed = 0; seed < 2000; seed++) {
            var noise = new byte[256];
            random.nextBytes(noise);
            var broken = realHead();
            broken[seed % 60] = noise[0];
            assertThat(WalHeader.readIdentity(noise)).isEmpty();
            assertThat(WalHeader.readIdentity(broken)).isNotNull();
        }
    }

    private static byte[] realHead() {
        return Base64.getMimeDecoder()
                .decode(ScriptOutput.parse(Fixtures.text("look-running.out")).text("wal"));
    }
}
