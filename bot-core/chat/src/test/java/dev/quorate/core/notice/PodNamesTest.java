package dev.quorate.core.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.finding.Report;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodNamesTest {
    private static final String POD = "etcd-1.etcd.store.svc.cluster.local";

    private final PodNames names = PodNames.of(Stream.of(new Address(POD)));

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        POD is down, and so is POD.;              etcd-1 is down, and so is etcd-1.
        Ask `replace members POD,POD`.;           Ask `replace members etcd-1,etcd-1`.
        Say `quiet member POD 1h`.;               Say `quiet member etcd-1 1h`.
        POD:12379 (POD);                          etcd-1:12379 (etcd-1)
        etcd-12.etcd.store.svc.cluster.local;     etcd-12
        etcd-2.etcd and etcd-2.etcd.store.svc;    etcd-2 and etcd-2
        """)
    void a_pod_gets_its_own_name(String text, String expected) {
        assertThat(names.shorten(text.replace("POD", POD))).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Its peer URL is https://POD:2380.",
                "Run `getent hosts POD`.",
                "--endpoints=POD:2379 /logs/POD",
                "I cannot resolve \"POD\".",
                "  | dial tcp: lookup POD: no such host",
                "etcd-1.etcd.other.svc.cluster.local etcd-1.etcd.example.com my-POD db-1.example.com"
            })
    void a_dns_name_stays_where_it_is_needed_or_is_no_pod_of_the_cluster(String template) {
        var text = template.replace("POD", POD);

        assertThat(names.shorten(text)).isEqualTo(text);
    }

    @Test
    void a_short_endpoint_stands_for_the_full_name_and_for_no_host_outside_of_kubernetes() {
        var brief = PodNames.of(Stream.of(new Address("etcd-0.etcd")));

        assertThat(brief.shorten("etcd-1.etcd " + POD + " etcd-1.etcd.example.com"))
                .isEqualTo("etcd-1 etcd-1 etcd-1.etcd.example.com");
    }

    @Test
    void a_table_stays_aligned() {
        var table = Report.of(Stream.of(POD, "my own")
                .map(who -> Report.Row.columns("%-35s  30 days".formatted(who)))
                .toList());

        assertThat(new PodNameShortener(names).shorten(table).rows())
                .extracting(Report.Row::text)
                .containsExactly("etcd-1  30 days", "my own  30 days");
    }

    @Test
    void a_chat_gets_the_pod_as_the_source_of_log_lines_that_stay_as_they_are() {
        var output = new Notice.HostLines(
                new RunId("run"), "plan", Mark.forward(1), new Address(POD), "etcd", List.of("lookup " + POD));

        assertThat(new PodNameShortener(names).shortenWithSource(output).text())
                .isEqualTo("etcd-1 etcd | lookup " + POD);
    }
}
