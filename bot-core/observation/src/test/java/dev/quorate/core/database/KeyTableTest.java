package dev.quorate.core.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.keyvalue.KeyNameSet;
import java.io.IOException;
import java.util.HashMap;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class KeyTableTest {
    private final KeyTable table = new KeyTable();
    private final Random random = new Random(1);

    @Test
    void it_answers_like_a_map() throws IOException {
        var names = random.longs(3000).toArray();
        var model = new HashMap<Long, Long>();
        for (var step = 1L; step < 20_000; step++) {
            var name = names[random.nextInt(names.length)];
            assertThat(table.get(name)).isEqualTo(model.getOrDefault(name, 0L));
            if (random.nextInt(3) == 0) {
                assertThat(table.remove(name)).isEqualTo(Objects.requireNonNullElse(model.remove(name), 0L));
            } else {
                table.put(name, step);
                model.put(name, step);
            }
            assertThat(table.size()).isEqualTo(model.size());
        }
    }

    @Test
    void it_refuses_the_first_key_beyond_the_limit() throws IOException {
        for (var count = 0; count < KeyNameSet.MAX_KEYS; count++) {
            table.put(random.nextLong(), 1);
        }

        assertThatThrownBy(() -> table.put(random.nextLong(), 1)).isInstanceOf(KeyNameSet.TooManyKeys.class);
    }
}
