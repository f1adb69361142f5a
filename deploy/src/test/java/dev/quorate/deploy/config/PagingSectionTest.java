package dev.quorate.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PagingSectionTest {
    private final ConfigurationFolder folder;

    PagingSectionTest(@TempDir Path temporary) {
        folder = ConfigurationFolder.in(temporary);
        folder.put("ping", "https://heartbeats.example.com/abc\r\n", "rw-------");
    }

    @Test
    void both_sections_are_read() {
        var read = ConfigurationFile.read(folder.write(ConfigurationFolder.CONSOLE_ONLY + """
            Alertmanager: {URL: ["http://am-1:9093", "http://[fd00::2]:9093"], labels: {Team: db}}
            heartbeat: {url-file: ping, every: 5m}
            """))
                .paging();
        var alertmanagers = read.alertmanagers().orElseThrow();
        assertThat(alertmanagers.urls())
                .containsExactly(URI.create("http://am-1:9093"), URI.create("http://[fd00::2]:9093"));
        assertThat(alertmanagers.labels()).isEqualTo(Map.of("Team", "db"));
        assertThat(read.heartbeat().orElseThrow().every()).isEqualTo(Duration.ofMinutes(5));
        assertThat(read.secrets()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        alertmanager: {labels: {a: b}}                                     | the key url is missing
        alertmanager: {url: 'am:9093'}                                     | not a valid URL
        alertmanager: {url: []}                                            | alertmanager.url
        alertmanager: {url: 'http://me:pw@am:9093'}                        | contains a login
        alertmanager: {url: 'http://am:9093', token-file: ping}            | http is for loopback only
        alertmanager: {url: 'https://am', username: me}                    | belong together
        alertmanager: {url: 'https://am', username: me, token-file: ping}  | two logins
        alertmanager: {url: 'https://am', labels: {origin: me}}            | sets this label itself
        alertmanager: {url: 'https://am', labels: {on-call: me}}           | not the name of a label
        heartbeat: {url: 'ftp://example.com/a'}                            | not a valid URL
        heartbeat: {url: 'https://example.com/a', url-file: ping}          | two URLs
        heartbeat: {url-file: etcd-password}                               | does not contain a valid URL
        heartbeat: {url: 'https://example.com/a', every: 1s}               | too short
        """)
    void a_mistake_is_refused_with_its_cause(String line, String cause) {
        assertThat(folder.complaint(ConfigurationFolder.CONSOLE_ONLY + line + "\n"))
                .contains(cause)
                .doesNotContain("pw@");
    }
}
