package dev.quorate.host.wal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.quorate.host.script.ScriptLineReader;
import dev.quorate.host.script.ScriptRequests;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RemoteFileTest {
    private final ScriptRequests requests = new ScriptRequests();

    @Test
    void neighboring_pages_cost_one_request() throws IOException {
        var file = file(32_774, "abcdef");

        assertThat(file.read(32_772, 2)).isEqualTo(bytes("ef"));
        assertThat(file.read(32_768, 3)).isEqualTo(bytes("abc"));
        assertThat(sent()).containsExactly("32768 6");
    }

    @Test
    void a_bad_sector_hides_only_its_own_bytes() throws IOException {
        var file = file(6, "ab", "ef", "");

        assertThat(file.read(4, 2)).isEqualTo(bytes("ef"));
        assertThatIOException().isThrownBy(() -> file.read(2, 2));
        assertThat(sent()).containsExactly("0 6", "4 2", "2 2");
    }

    @Test
    void bytes_across_two_blocks_are_fetched_as_they_are() throws IOException {
        assertThat(file(65_536, "abcd").read(32_766, 4)).isEqualTo(bytes("abcd"));
        assertThat(sent()).containsExactly("32766 4");
    }

    private RemoteFile file(long size, String... answers) {
        var lines = Stream.of(answers)
                .map(answer -> Base64.getEncoder().encodeToString(answer.getBytes(US_ASCII)) + "\n")
                .collect(Collectors.joining());
        return new RemoteFile(size, requests, new ScriptLineReader(new ByteArrayInputStream(lines.getBytes(US_ASCII))));
    }

    private List<String> sent() throws IOException {
        var stdin = new ByteArrayOutputStream();
        requests.end();
        requests.writeTo(stdin);
        return stdin.toString(US_ASCII).lines().toList();
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(US_ASCII));
    }
}
