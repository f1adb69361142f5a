package dev.quorate.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.testing.RealDeadlines;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PodLogReaderTest {
    private static final String CURRENT = "pods/etcd-1/log?container=etcd&timestamps=true&tailLines=2000";
    private static final String PREVIOUS = CURRENT + "&previous=true";

    private final InMemoryKubernetes api = new InMemoryKubernetes();

    PodLogReaderTest() {
        api.putPod(InMemoryKubernetes.CRASHING);
    }

    @Test
    void mergesBothRunsAndTheEventsByTime() {
        api.put(PREVIOUS, log("10:01", List.of("old start", "old end")));
        api.put(CURRENT, log("10:03", List.of("new start")));
        api.putEvents(
                "pod-uid",
                "{type:'Warning', reason:'BackOff', message:'restarting', count:3,"
                        + " lastTimestamp:'2026-03-01T10:02:00Z'}");

        assertThat(read())
                .extracting(LogLine::source, LogLine::text)
                .containsExactly(
                        tuple(LogLine.Source.ETCD, "old start"),
                        tuple(LogLine.Source.ETCD, "old end"),
                        tuple(LogLine.Source.KUBELET, "BackOff: restarting (3 times)"),
                        tuple(LogLine.Source.ETCD, "new start"));
    }

    @Test
    void addsTheLogOfARepairsLastStartIfThatHasFailed() {
        api.put(CURRENT, log("10:01", List.of("stopped by the hold")));
        api.put(CURRENT.replace("=etcd", "=join-1"), log("10:02", List.of("panic: bad page")));

        putPodWithJoin(2);
        assertThat(texts()).containsExactly("stopped by the hold", "panic: bad page");

        putPodWithJoin(0);
        assertThat(texts()).containsExactly("stopped by the hold");
    }

    @Test
    void theWarningsOfTheHourComeFromBothRunsAndReachBeyondTheEndOfTheLog() {
        var lines = new ArrayList<>(List.of("{\"level\":\"warn\",\"msg\":\"early\"}"));
        lines.addAll(Collections.nCopies(500, "{\"level\":\"info\",\"msg\":\"compacted\"}"));
        api.put(PREVIOUS, log("10:01", List.of("panic: old end")));
        api.put(CURRENT + "&sinceSeconds=3600", log("10:03", lines));

        var warnings = api.hosts()
                .readWarnings((HostView.Reached) api.observe(), InMemoryKubernetes.DEADLINE)
                .orElseThrow();

        assertThat(warnings.samples())
                .extracting(sample -> sample.line().message())
                .containsExactly("panic: old end", "early");
        assertThat(warnings.isWhole()).isTrue();
    }

    private void putPodWithJoin(int exitCode) {
        api.put("pods/etcd-1", """
            {metadata:{name:'etcd-1', uid:'pod-uid', creationTimestamp:'2026-03-01T10:00:00Z'},
             spec:{nodeName:'node2', containers:[%s], ephemeralContainers:[{name:'join-1'}]},
             status:{ephemeralContainerStatuses:[{name:'join-1', state:{terminated:{exitCode:%d,
              startedAt:'2026-03-01T10:02:00Z', finishedAt:'2026-03-01T10:02:01Z'}}}]}}\
            """.formatted(InMemoryKubernetes.PLAIN, exitCode));
    }

    @Test
    void showsARunOnceThatIsBothThePreviousAndTheCurrentOne() {
        var run = log("10:01", List.of("again", "again", "end"));
        api.put(PREVIOUS, run);
        api.put(CURRENT, run);

        assertThat(texts()).containsExactly("again", "again", "end");
    }

    @Test
    void keepsThePanicAndTheFrameOfTheDatabaseLibrary() {
        var lines = new ArrayList<>(
                List.of("panic: bad page", "", "goroutine 1 [running]:", "go.etcd.io/bbolt.(*Tx).page(0x1)"));
        for (var count = 0; count < 300; count++) {
            lines.addAll(List.of(
                    "go.etcd.io/bbolt.(*DB).Open(0x2, {0x3, 0x4})", "\tbbolt/db.go:12 +0x1d", "created by main.run"));
        }
        api.put(CURRENT, log("10:01", lines));

        assertThat(texts()).containsExactly("panic: bad page", "go.etcd.io/bbolt.(*Tx).page(0x1)");
    }

    @Test
    void keepsTheEndAndTheLineWithWhichEtcdEndedUnlessItHasRecovered() {
        var lines = new ArrayList<>(List.of("the member has been permanently removed from the cluster"));
        IntStream.range(0, 500).forEach(at -> lines.add("stopping " + at));
        api.put(CURRENT, log("10:01", lines));
        assertThat(texts())
                .hasSize(201)
                .startsWith(lines.getFirst(), "stopping 300")
                .endsWith("stopping 499");

        lines.add(1, "ready to serve client requests");
        api.put(CURRENT, log("10:01", lines));
        assertThat(texts()).startsWith("stopping 300");
    }

    @Test
    void boundsLongLinesAndTheirSum() {
        api.put(
                CURRENT,
                log(
                        "10:01",
                        IntStream.range(0, 200)
                                .mapToObj(at -> at + " word".repeat(1000))
                                .toList()));

        var texts = texts();

        assertThat(String.join("", texts)).hasSizeBetween(140_000, 152_000);
        assertThat(texts.getLast()).startsWith("199 ").endsWith(" word ");
    }

    @Test
    void dropsColorsHidesSecretsAndShowsControlCharacters() {
        api.put(
                CURRENT,
                log(
                        "10:01",
                        List.of(
                                "\u001b[38;5;6metcd \u001b[38;5;5m10:01:00.12 \u001b[0m\u001b[38;5;2mINFO \u001b[0m"
                                        + " ==> Detected data",
                                "password=sesame",
                                "one\rtwo\u001b[2J")));

        var texts = texts();

        assertThat(texts).startsWith("etcd 10:01:00.12 INFO  ==> Detected data").endsWith("one\\u{d}two\\u{1b}[2J");
        assertThat(texts.get(1)).startsWith("password=[redacted");
    }

    @Test
    void saysOnceWhyTheLogCannotBeRead() {
        api.fail(CURRENT, Kind.FORBIDDEN);
        api.fail(PREVIOUS, Kind.FORBIDDEN);
        assertThat(read())
                .extracting(LogLine::source, LogLine::text)
                .containsExactly(
                        tuple(LogLine.Source.KUBELET, "The log of etcd-1 cannot be read: FORBIDDEN for pods."));

        api.put(CURRENT, "unable to retrieve container logs for containerd://e104");
        assertThat(texts()).containsExactly("The log of etcd-1 cannot be read: kubelet no longer has it.");
    }

    @Test
    void asksForNoLogOfAPodThatIsNotScheduled() {
        api.putPod(InMemoryKubernetes.PLAIN, "", "conditions:[]");

        assertThat(texts()).containsExactly("The log of etcd-1 cannot be read: the pod is not scheduled.");
        assertThat(api.asked).doesNotContain(CURRENT);
    }

    @Test
    @RealDeadlines
    void waitsOnlyBrieflyForALostNode() {
        api.putPod("conditions:[{type:'Ready', status:'False'}, {type:'ContainersReady', status:'True'}]");
        api.answer(CURRENT, deadline -> {
            if (deadline.toMillis() > 500) {
                return log("10:01", List.of("waited too long"));
            }
            throw new KubernetesException(Kind.UNAVAILABLE, "the API server did not answer", "");
        });

        assertThat(texts()).containsExactly("The log of etcd-1 cannot be read: its node node2 does not answer.");
    }

    private static String log(String minute, List<String> lines) {
        var start = Instant.parse("2026-03-01T" + minute + ":00Z");
        return IntStream.range(0, lines.size())
                .mapToObj(at -> start.plusNanos(at) + " " + lines.get(at) + "\n")
                .collect(Collectors.joining());
    }

    private List<LogLine> read() {
        return api.hosts()
                .readDiagnostics((HostView.Reached) api.observe(), InMemoryKubernetes.DEADLINE)
                .orElseThrow()
                .log();
    }

    private List<String> texts() {
        return read().stream().map(LogLine::text).toList();
    }
}
