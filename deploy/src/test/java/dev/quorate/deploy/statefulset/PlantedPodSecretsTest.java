package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.layout.MessageSizeLimits;
import dev.quorate.core.layout.NoticeLayout;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Target;
import dev.quorate.runbooks.stage.PlanText;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The pods have another secret in each place that can keep one. Each is `tiramisu` and the name of its place, so that
/// no mask can tell it by its look. No mask knows the names `WALLET` and `--site` either.
@Tag("programs")
final class PlantedPodSecretsTest {
    private static final String PLANTED = "tiramisu";
    private static final String REPLACE = "replace member etcd-1";
    private static final String LOG = """
        2026-12-30T20:02:53.000000000Z + etcdctl --user app:tiramisulogin endpoint health
        2026-12-30T20:02:53.100000000Z {"level":"warn","msg":"unrecognized environment variable",\
        "environment-variable":"ETCD_VAULT=tiramisuvariable"}
        """;

    private final RecordedCluster cluster = plant(new RecordedCluster("damaged"));

    @Test
    void masksTheLog() {
        var logs = cluster.ask("logs", Optional.of(new Target(RecordedCluster.MIDDLE)));

        assertThat(show(new Notice.Reported(logs)))
                .contains("--user app:[redacted", "ETCD_VAULT=[redacted")
                .doesNotContain(PLANTED);
    }

    @Test
    void keepsThemOutOfADiagnosisAndThePrintedScript() {
        assertThat(cluster.observe().toString()).contains("tiramisuwallet", "tiramisusite");

        assertThat(show(new Notice.Reported(cluster.ask("diagnose", Optional.empty()))))
                .contains(REPLACE)
                .doesNotContain(PLANTED);
        assertThat(show(new Notice.Refused((Refusal) cluster.plan(REPLACE))))
                .contains("kubectl")
                .doesNotContain(PLANTED);
    }

    @Test
    void keepsThemOutOfAPlan() {
        var planned = cluster.allowRepairs().plan(REPLACE);

        assertThat(planned).isInstanceOf(Plan.class);
        assertThat(PlanText.of((Plan) planned)).contains("kubectl").doesNotContain(PLANTED);
    }

    private static RecordedCluster plant(RecordedCluster cluster) {
        for (var log : List.of("log-etcd-1", "previous-etcd-1")) {
            cluster.api.replace(log, cluster.api.read(log) + LOG);
        }
        return cluster.setVariable("DB_PASSWORD", "tiramisupassword")
                .setVariable("WALLET", "tiramisuwallet")
                .setVariable("HTTPS_PROXY", "http://app:tiramisuproxy@127.0.0.1:3128")
                .editContainers(etcd -> {
                    etcd.putArray("args")
                            .add("--discovery-password=tiramisuflag")
                            .add("--site=tiramisusite");
                    List.of("sh", "-c", "etcdctl --user app:tiramisuhook endpoint status; echo tiramisufarewell")
                            .forEach(etcd.withArray("/lifecycle/preStop/exec/command")::add);
                    etcd.withObject("/livenessProbe").remove("httpGet");
                    List.of("env", "WALLET=tiramisuprobewallet", "etcdctl", "--user", "app:tiramisuprobe", "get", "x")
                            .forEach(etcd.withArray("/livenessProbe/exec/command")::add);
                });
    }

    /// Returns the message and its file.
    private static String show(Notice notice) {
        return NoticeLayout.of(notice, new MessageSizeLimits(8000, 2000, 8000)).toString();
    }
}
