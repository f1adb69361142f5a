package dev.quorate.core.cluster.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeyPatternTest {

    @Test
    void every_key_is_read_back_from_a_word_that_is_only_text() {
        var random = new Random(1);
        var pieces = List.of(
                "/",
                "*",
                "\\x41",
                "\\",
                ".",
                "-",
                "`",
                "@here",
                "<!channel>",
                " ",
                "\n",
                "\0",
                "\u00ff",
                "a",
                "://",
                "discord.gg/x",
                "DiscordApp.com",
                "www.");

        for (var round = 0; round < 5000; round++) {
            var key = random.ints(1 + random.nextInt(5), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            var pattern = new KeyPattern(key, random.nextBoolean());

            assertThat(KeyPattern.parse(pattern.word())).contains(pattern);
            assertThat(pattern.word())
                    .matches("[\\w./:=+\\\\-]+\\*?")
                    .doesNotContain("://", "www.", "discord.", "DiscordApp.");
        }
    }

    @Test
    void a_typed_word_stands_for_its_bytes_in_utf8() {
        assertThat(KeyPattern.parse("/caf\u00e9/")).contains(new KeyPattern("/caf\u00c3\u00a9/", true));
        assertThat(KeyPattern.parse("*")).contains(KeyPattern.ALL);
    }

    @ParameterizedTest
    @CsvSource({
        "/registry/namespaces/shop, true",
        "/registry/configmaps/shop/app, true",
        "/registry/services/specs/shop/web, true",
        "/registry/example.com/widgets/shop/one, true",
        "/registry/namespaces/shop2, false",
        "/registry/configmaps/shop2/app, false",
        "/registry/configmaps/other/shop, false",
        "/registry/clusterroles/shop, false",
        "/registry/example.com/shop/one, false",
        "/other/configmaps/shop/app, false"
    })
    void a_namespace_covers_its_own_objects_only(String key, boolean isInside) {
        assertThat(KubernetesKeys.isInNamespace(key, "/registry/namespaces/shop"))
                .isEqualTo(isInside);
    }

    @Test
    void an_api_server_may_have_a_prefix_of_its_own() {
        assertThat(KubernetesKeys.isInNamespace("/tenant_a/secrets/default/db", "/tenant_a/namespaces/default"))
                .isTrue();
        assertThat(KubernetesKeys.findPrefixOfNamespace("/registry/configmaps/namespaces/app"))
                .isEmpty();
    }
}
