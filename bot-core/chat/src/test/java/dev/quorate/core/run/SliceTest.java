package dev.quorate.core.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SliceTest {
    private static final String SUM = "5e".repeat(32);

    @Test
    void lines_that_are_all_kept_are_said_with_where_they_are() {
        var slice = new Slice("node2.log", 100, 164, 3, 0, SUM);
        assertThat(slice.length()).isEqualTo(64);
        assertThat(slice.receivedLines()).isEqualTo(3);
        assertThat(slice.describe())
                .isEqualTo("[3 lines are in the file node2.log of the bot's folder host-logs, from byte 100 to 164,"
                        + " SHA-256 " + SUM + "]");
    }

    @Test
    void lines_that_are_kept_in_part_are_said_with_how_many_are_not() {
        var slice = new Slice("node2.log", 100, 164, 3, 4, SUM);
        assertThat(slice.receivedLines()).isEqualTo(7);
        assertThat(slice.describe())
                .startsWith("[3 lines are in the file node2.log")
                .endsWith(SUM + "] [4 lines were dropped because there were too many; read the journal on the host]");
    }

    @Test
    void lines_that_are_not_kept_at_all_name_no_file() {
        var slice = new Slice("", 0, 0, 0, 4, "");
        assertThat(slice.describe())
                .isEqualTo("[4 lines were dropped because there were too many; read the journal on the host]")
                .isEqualTo(slice.describeDropped());
    }
}
