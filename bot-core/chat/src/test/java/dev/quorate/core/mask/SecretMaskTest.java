package dev.quorate.core.mask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.TextAttachment;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.testing.ProcessorTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SecretMaskTest {
    /// What stands between `«` and `»` is the secret.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "etcdctl --user app:«hunter2» get x",
                "etcdctl --user=app:«hun:ter,2» get x",
                "etcdctl --user \"app:«hunter two»\" get x",
                "etcdctl --user app:'«hunter two»' get x",
                "etcdctl \u2014user app:«hunter2» get x",
                "curl -u app:«hunter2» https://10.0.1.1:2379",
                "+ etcdctl user add app:«hunter2»",
                "ETCDCTL_USER=root:«hunter2» etcdctl get x",
                "etcdctl --password «hunter2» get x",
                "etcdctl --password\u00a0«hunter2» get x",
                "etcdctl --password \\\n  «hunter2» get x",
                "etcdctl --password \u201c«hunter two»\u201d get x",
                "etcd -discovery-password=«a,b;c&d)e» --name a",
                "[\"etcd\",\"--password\",\"«hunter2»\",\"--name=a\"]",
                "[\"etcd\",\"--password=«hunter two»\",\"--name=a\"]",
                "docker run -e ETCD_ROOT_PASSWORD=«correct-horse-4711» image",
                "docker run --env=DB_PASS=«/hunter2» image",
                "BACKUP_S3_KEY=«hunter2» /opt/backup",
                "Environment=\"ROOT_PASSWORD=«hunter two»\" A=b",
                "ROOT_PASSWORD=«hunter\\ two» A=b",
                "ROOT_PASSWORD=\"«hunter \\\" two»\" A=b",
                "ROOT_PASSWORD=«$ecret» A=b",
                "Run `etcdctl --password=«hunter2»`.",
                "root-password: «hunter2»",
                "the token: «abc123def456» is new",
                "{\"token\": \"«hunter2»\"}",
                "- name: DB_PASSWORD\n  value: «hunter2»",
                "{\"variable-name\":\"ETCD_DISCOVERY_PASSWORD\",\"variable-value\":\"«hunter2»\"}",
                "{\"msg\":\"unrecognized environment variable\",\"environment-variable\":\"ETCD_MINE=«hunter two»\"}",
                "pkg/flags: unrecognized environment variable ETCD_MINE=«hunter2»",
                "{\"discovery-url\":\"https://disco.example/«hunter2»\",\"a\":1}",
                "HTTPS_PROXY=http://«app:p@ss#1»@proxy:3128 is set",
                "postgres://«app:hunter2»@db/quorate",
                "https://example.com/x?access_token=«hunter2»&page=2",
                "GET /x?password=«hunter2» failed",
                "etcdctl --user root:«\u043f\u0430\u0440\u043e\u043b\u044c» get x",
                "etcdctl --password '«!@#$%^&*»' get x",
                "etcdctl --user $USER:«hunter2» get x",
                "etcdctl --user j\u00fcrgen+ci:«hunter2» get x",
                "etcdctl --user \"root\":\"«hunter2»\" get x",
                "etcdctl --password '«--hunter2»' get x",
                "etcdctl --password «-hunter2» get x",
                "etcdctl --password='«a'\"'\"'hunter2»' get x",
                "etcdctl --password=«hun\"ter2» get x",
                "{\"msg\":\"ran --password=«hunter2»\",\"took\":\"1ms\"}",
                "DBPASS=«hunter2» /opt/backup",
                "DSN=root:«hunter2@tcp(db)/x» /opt/backup",
                "https://«root:hun/ter2»@host:2379/health",
            })
    void a_secret_is_hidden_as_a_whole_and_nothing_else_is(String marked) {
        var text = marked.replaceAll("[«»]", "");
        var masked = marked.replaceAll("«.*»", SecretMask.MARKER);

        assertThat(SecretMask.apply(text)).isEqualTo(masked);
        assertThat(SecretMask.apply(masked)).isEqualTo(masked);
        assertThat(new Redactor().redact(text).replaceAll("\\[redacted:\\w+:\\w+]", SecretMask.MARKER))
                .as("in text from a host")
                .isEqualTo(masked);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TICKET=OPS-4711 approved by the change board",
                "because CHANGE=42 and BYPASS=yes; the token: expired",
                "vault-secrets: 3 of 3 members are up",
                "vault-token: healthy",
                "JIRA_KEY=OPS-4711, authorization: CHG0012345, basic OPS-4711",
                "--volume=/etc/etcd/secret:/etc/etcd3/secret:ro",
                "# without --discovery-token and --discovery-password\nUnsetEnvironment=ETCD_DISCOVERY",
                "restore keys /users/42:password:hash, or \"/api/webhooks/customer-1234\"",
                "http://10.0.1.1:2379,http://10.0.1.2:2379/a@b and http://10.0.1.1:2379/a@b",
                "etcdctl --endpoints=https://secret-store-1:2379,https://etcd-token:2379 member list",
                "--env=ETCD_INITIAL_CLUSTER=token-0=http://10.0.1.1:2380,token-1=http://10.0.1.2:2380",
                "--initial-cluster-token=etcd-cluster-7 --key=client.key --key-file /etc/etcd/key.pem",
                "ETCDCTL_KEY=/etc/etcd/client-key.pem",
                "restore keys /app/password=old/ from latest",
                "revert keys /api/webhooks/payments/",
                "/registry/secrets/prod: 200 keys",
                "docker run --user 65534:65534 -e ROOT_PASSWORD=${ROOT_PASSWORD} -e TOKEN=$TOKEN image",
                "journalctl -u etcd.service; etcdctl --user root get x",
                "read -rs -p 'Password: ' answer; login=${ETCDCTL_USER:-}",
                "password= name=a",
                ".env += [{name: \"ETCD_ROOT_PASSWORD\", value: \"\"}]",
                "Write `--user NAME:PASSWORD`, or http://USER:PASSWORD@HOST:PORT.",
                "quorate init --statefulset etcd --tls-secret etcd-client",
                "Copy it from Basic Information.",
                "postgresql://quorate@db/quorate",
                "sha256 of the file: ada39267f9372b24a6bc3908143517b5ff3b9cfc619d1193f6ee3d33bac8f5c2",
            })
    void sentences_names_and_scripts_stay_whole(String text) {
        assertThat(SecretMask.apply(text)).isEqualTo(text);
    }

    @Test
    void lines_and_files_for_a_chat_are_masked_even_if_a_backtick_or_a_color_splits_the_secret() {
        assertThat(Line.fromProse("It ran --password=hun`ter`2 twice.").toPlainText())
                .isEqualTo("It ran --password=[redacted] twice.");
        assertThat(Line.inBlock("\u001b[1mpassword\u001b[0m=hunter2").toPlainText())
                .isEqualTo("password=[redacted]");
        assertThat(new TextAttachment("a.txt", "A", "a\n--user app:hunter2\nb\n").text())
                .isEqualTo("a\n--user app:[redacted]\nb\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"A_USER=", "--user ", "A_KEY=/", "discovery=", "x://", "TOKEN=${", "a, ", "-", " \\", "\"A="})
    void hostile_text_costs_no_more_than_its_length(String unit) {
        var text = unit.repeat(200_000 / unit.length());

        var took = ProcessorTime.of(() -> assertThat(SecretMask.apply(text)).isNotNull());

        assertThat(took).isLessThan(Duration.ofSeconds(3));
    }
}
