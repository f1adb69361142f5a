package dev.quorate.core.changelog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UninterruptibleWriteTest {
    private final AtomicInteger attempts = new AtomicInteger();

    @TempDir
    Path folder;

    @AfterEach
    void clearInterrupt() {
        var _ = Thread.interrupted();
    }

    private void write(Path file, Runnable afterFirstOpen) throws IOException {
        var isFirst = attempts.incrementAndGet() == 1;
        try (var channel = FileChannel.open(file, CREATE, WRITE)) {
            if (isFirst) {
                afterFirstOpen.run();
            }
            var _ = channel.write(ByteBuffer.wrap("done".getBytes(UTF_8)));
        }
    }

    @Test
    void a_shutdown_that_comes_before_the_write_does_not_fail_it() throws IOException {
        var file = folder.resolve("note");
        Thread.currentThread().interrupt();

        UninterruptibleWrite.run(() -> write(file, () -> {}));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(file).hasContent("done");
    }

    @Test
    void a_shutdown_that_comes_during_the_write_does_not_fail_it() throws IOException {
        var file = folder.resolve("note");

        UninterruptibleWrite.run(() -> write(file, Thread.currentThread()::interrupt));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(file).hasContent("done");
    }

    @Test
    void another_failure_is_not_repeated() {
        var file = folder.resolve("missing/note");

        assertThatThrownBy(() -> UninterruptibleWrite.run(() -> write(file, () -> {})))
                .isInstanceOf(NoSuchFileException.class);

        assertThat(attempts).hasValue(1);
        assertThat(Thread.interrupted()).isFalse();
    }
}
