package dev.quorate.core.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class WebProxySelectorTest {
    private static Optional<WebProxy> to(String url, Map<String, String> environment) throws ConnectionBlocked {
        return WebProxySelector.of(environment).proxyFor(Destination.of(URI.create(url)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        *                       | https://slack.com            | true
        a.test, *               | https://10.1.2.3             | true
        corp.test               | https://corp.test            | true
        corp.test               | wss://chat.eu.corp.test/x    | true
        .corp.test              | https://corp.test            | true
        *.CORP.test.            | https://Chat.corp.test.      | true
        a.test b.test,,c.test   | https://b.test               | true
        corp.test               | https://my_chat.corp.test:81 | true
        corp.test               | https://notcorp.test         | false
        corp.test               | https://corp.test.evil.test  | false
        corp.test:443           | https://chat.corp.test       | true
        corp.test:8065          | https://chat.corp.test       | false
        10.1.2.3                | https://10.1.2.3:8065        | true
        10.1.2.3:8065           | https://10.1.2.3:8065        | true
        2.3                     | https://10.1.2.3             | false
        10.0.0.0/8              | https://10.255.2.3           | true
        172.16.0.0/12           | https://172.31.255.255       | true
        172.16.0.0/12           | https://172.32.0.0           | false
        0.0.0.0/0               | https://slack.com            | false
        0.0.0.0/0               | https://[fd00::1]            | false
        10.0.0.0/33, /, :, ., [ | https://10.0.0.0             | false
        fd00::/8                | https://[fd12::1]:8065       | true
        fd00:0::1               | https://[FD00::1]            | true
        [fd00::1]:443           | https://[fd00::1]            | true
        [fd00::1]:444           | https://[fd00::1]            | false
        """)
    void no_proxy_exempts_names_addresses_ranges_and_ports(String entries, String url, boolean isDirect)
            throws ConnectionBlocked {
        for (var spelling : new String[] {"NO_PROXY", "no_proxy"}) {
            assertThat(to(url, Map.of("HTTPS_PROXY", "proxy:3128", spelling, entries))
                            .isEmpty())
                    .isEqualTo(isDirect);
        }
    }

    @Test
    void the_scheme_picks_the_variable_and_the_lower_case_wins_unless_it_is_empty() throws ConnectionBlocked {
        var environment = Map.of("https_proxy", "a:1", "HTTPS_PROXY", "b:2", "http_proxy", "", "HTTP_PROXY", "c:3");

        assertThat(to("wss://chat.test", environment).orElseThrow()).hasToString("the proxy a:1 (https_proxy)");
        assertThat(to("ws://chat.test", environment).orElseThrow()).hasToString("the proxy c:3 (HTTP_PROXY)");
        assertThat(to("https://chat.test", Map.of("HTTP_PROXY", "c:3"))).isEmpty();
    }

    /// `ALL_PROXY` often names a SOCKS proxy, which must not keep the bot from starting.
    @Test
    void as_in_go_the_default_port_is_80_and_all_proxy_is_ignored() throws ConnectionBlocked {
        assertThat(to("https://chat.test", Map.of("HTTPS_PROXY", "p")).orElseThrow())
                .hasToString("the proxy p:80 (HTTPS_PROXY)");
        assertThat(to("https://chat.test", Map.of("ALL_PROXY", "socks5://p"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost:8065", "http://127.0.0.2", "http://[::1]"})
    void loopback_goes_only_through_a_proxy_on_this_machine(String url) throws ConnectionBlocked {
        assertThat(to(url, Map.of("HTTP_PROXY", "proxy.test:3128"))).isEmpty();
        assertThat(to(url, Map.of("HTTP_PROXY", "127.0.0.1:3128"))).isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        http://bot:p%40ss+1@web_proxy:8080/ | web_proxy | 8080 | bot      | p@ss+1
        CORP%5Cbot:a@b:100%@[fd00::1]:3128  | fd00::1   | 3128 | CORP\\bot | a@b:100%
        HTTP://bot@proxy                    | proxy     | 80   | bot      | ''
        """)
    void a_login_is_decoded_and_never_printed(String value, String host, int port, String user, String password)
            throws ConnectionBlocked {
        var proxy = WebProxy.parse("HTTPS_PROXY", value);

        assertThat(proxy)
                .isEqualTo(new WebProxy(host, port, Optional.of(new WebProxy.Login(user, password)), "HTTPS_PROXY"));
        assertThat(proxy + " " + proxy.login()).doesNotContain("bot");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "socks5://bot:secret@p:1080",
                "https://bot:secret@p",
                "bot:secret@p:70000",
                "bot:secret",
                "http://secret/x.pac"
            })
    void a_value_that_cannot_be_used_is_refused_without_being_shown(String value) {
        assertThatThrownBy(() -> WebProxySelector.of(Map.of("HTTPS_PROXY", value)))
                .isInstanceOf(ConnectionBlocked.class)
                .hasMessageStartingWith("HTTPS_PROXY ")
                .hasMessageNotContaining("secret");
    }
}
