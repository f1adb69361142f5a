package dev.quorate.core.clienterror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.DeclaredCodes;
import dev.quorate.core.finding.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which errors a message has.
final class ErrorPasteTest {
    private static List<String> namesIn(String message) {
        return ErrorPaste.of(message).errors().stream().map(ClientError::name).toList();
    }

    private static List<String> lines(String name) throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/dev/quorate/core/clienterror", name)).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TEXT",
                "Error from server: TEXT",
                "```\r\nrpc error: code = Unknown desc = TEXT\r\n```",
                "io.grpc.StatusRuntimeException: INVALID_ARGUMENT: TEXT\n\tat io.grpc.Status.asRuntimeException",
                "&lt;Unknown error: 'TEXT', code: 2&gt;",
                "why do we get \u201cTEXT\u201d?"
            })
    void every_error_of_the_api_has_its_own_row(String wrapper) throws IOException {
        var texts = lines("api-errors.txt");
        assertThat(texts).hasSizeGreaterThan(60);
        for (var text : texts) {
            var name = text.equals("etcdserver: context deadline exceeded") ? "context deadline exceeded" : text;
            var wrapped = text.substring(0, 15) + "\r\n&gt; " + text.substring(15);
            for (var form : List.of(text, text.toUpperCase(Locale.ROOT), wrapped)) {
                assertThat(namesIn(wrapper.replace("TEXT", form))).as(form).containsExactly(name);
            }
        }
    }

    @Test
    void an_error_is_found_in_what_real_programs_write() throws IOException {
        var lines = lines("wrapped-errors.txt");
        for (var at = 0; at < lines.size(); at += 2) {
            assertThat(String.join(" | ", namesIn(lines.get(at).replace("\\n", "\n"))))
                    .as(lines.get(at))
                    .isEqualTo(lines.get(at + 1).strip());
        }
    }

    @Test
    void no_sign_is_hidden_by_another_row() {
        for (var error : ErrorPaste.TABLE) {
            error.signs().forEach(sign -> assertThat(namesIn(sign)).as(sign).containsExactly(error.name()));
        }
    }

    @Test
    void every_finding_that_a_row_names_exists() {
        assertThat(ErrorPaste.TABLE.stream().flatMap(error -> error.codes().stream()))
                .isSubsetOf(DeclaredCodes.list().stream().map(Code::id).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "we have no leader",
                "is node2 not leader any more?",
                "the app makes too many requests",
                "bash: /var/lib/etcd: Permission denied",
                "we raised the istio timeout",
                "key not found in my notes",
                "127.0.0.1:2379 is healthy: successfully committed proposal: took = 2ms",
                "etcdserver: published {Name:node1} to cluster 1",
                "Error: etcdserver: something new",
                ""
            })
    void a_look_alike_is_no_known_error(String message) {
        assertThat(namesIn(message)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dial tcp 10.0.1.2:2379: connect: connection refused",
                "dial tcp <http://10.0.1.2:2379|10.0.1.2:2379>: connect: connection refused",
                "HTTPConnectionPool(host='10.0.1.2', port=2379)",
                "AnnotatedConnectException: Connection refused: node2/10.0.1.2:2379",
                "last error: UNKNOWN: ipv4:10.0.1.2:2379: Failed to connect to remote host",
                "curl: (7) Failed to connect to 10.0.1.2 port 2379 after 0 ms"
            })
    void the_address_that_was_called_is_read(String message) {
        assertThat(ErrorPaste.of(message).dialed()).containsExactly(new DialedAddress(new Address("10.0.1.2"), 2379));
    }
}
