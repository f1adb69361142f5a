package dev.quorate.chat.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RoomLineTest {
    @Test
    void every_string_of_a_line_is_masked_however_deep_it_lies() {
        var line = ConsoleProtocol.newObject().put("text", "DB_PASS=hunter2");
        line.putArray("findings").addObject().put("text", "etcdctl --user app:hunter2");

        assertThat(RoomLine.write(7, line))
                .isEqualTo("{\"text\":\"DB_PASS=[redacted]\",\"findings\":[{\"text\":\"etcdctl --user"
                        + " app:[redacted]\"}],\"seq\":7}");
    }
}
