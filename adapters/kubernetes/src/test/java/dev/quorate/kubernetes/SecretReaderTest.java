package dev.quorate.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SecretReaderTest {
    private static final SecretKey PASSWORD = new SecretKey("login", "password");

    private final InMemoryKubernetes api = new InMemoryKubernetes();
    private final SecretReader secrets = new SecretReader(api, "store", api.clock);

    @Test
    void readsAgainAfterAMinute() throws KubernetesException {
        putPassword("old");
        assertThat(readPassword()).isEqualTo("old");

        putPassword("new");
        api.clock.advance(Duration.ofSeconds(59));
        assertThat(readPassword()).isEqualTo("old");
        api.clock.advance(Duration.ofSeconds(1));
        assertThat(readPassword()).isEqualTo("new");
    }

    @Test
    void keepsTheLastValueWhileKubernetesIsAway() throws KubernetesException {
        api.fail("secrets/login", Kind.UNAVAILABLE);
        assertThatThrownBy(this::readPassword).hasMessage("UNAVAILABLE for secrets");
        putPassword("old");
        assertThat(readPassword()).isEqualTo("old");

        api.fail("secrets/login", Kind.UNAVAILABLE);
        api.clock.advance(Duration.ofHours(1));
        api.asked.clear();

        assertThat(List.of(readPassword(), readPassword())).containsOnly("old");
        assertThat(api.asked).hasSize(1);
    }

    @Test
    void namesTheKeysThatAreThere() throws KubernetesException {
        api.put("secrets/login", "{data:{'tls.key':'', 'ca.crt':''}}");

        assertThatThrownBy(this::readPassword)
                .hasMessage("the Secret store/login has no key password (it has ca.crt and tls.key)");
        assertThat(secrets.listKeys("login")).containsExactly("ca.crt", "tls.key");
    }

    @Test
    void asksForNoSecretWithAnInvalidName() {
        assertThatThrownBy(() -> secrets.listKeys("../pods")).hasMessage("../pods is not a valid name for a Secret");
        assertThat(api.asked).isEmpty();
    }

    private void putPassword(String password) {
        api.put(
                "secrets/login",
                "{data:{password:'" + Base64.getEncoder().encodeToString(password.getBytes(StandardCharsets.UTF_8))
                        + "'}}");
    }

    private String readPassword() throws KubernetesException {
        return new String(secrets.read(PASSWORD), StandardCharsets.UTF_8);
    }
}
