package dev.quorate.core.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WholeFileTest {
    @TempDir
    private Path folder;

    @Test
    void a_text_saved_on_windows_loses_only_its_byte_order_mark() throws IOException {
        var file = Files.writeString(folder.resolve("token"), "\ufeffZ\u00fcrich\r\n");

        assertThat(WholeFile.readText(file, 100)).isEqualTo("Z\u00fcrich\r\n");
    }

    @ParameterizedTest
    @CsvSource({"UTF-16, secret", "UTF-16LE, secret", "ISO-8859-1, Z\u00fcrich"})
    void another_encoding_is_refused_with_the_name_of_the_file(Charset charset, String text) throws IOException {
        var file = Files.write(folder.resolve("token"), text.getBytes(charset));

        assertThatThrownBy(() -> WholeFile.readText(file, 100)).hasMessage(file + " is not UTF-8 text");
    }
}
