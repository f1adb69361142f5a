package dev.quorate.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PublishErrorAnnotatorTest {
    private static final String OLD = "etcdserver: publish error: etcdserver: request timed out";
    private static final String NEW =
            "{\"level\":\"warn\",\"msg\":\"failed to publish local member to cluster through raft\","
                    + "\"error\":\"etcdserver: request timed out\"}";

    @Test
    void a_member_that_waits_for_its_database_does_not_read_like_a_fault() {
        for (var line : List.of(OLD, NEW)) {
            assertThat(new PublishErrorAnnotator().annotate(List.of("Starting", line, "ready")))
                    .containsExactly("Starting", line, PublishErrorAnnotator.HARMLESS_REMARK, "ready");
        }
    }

    @Test
    void it_is_said_now_and_then_and_not_after_each() {
        var errors = new PublishErrorAnnotator();
        var all = errors.annotate(Collections.nCopies(15, OLD));
        assertThat(Collections.frequency(all, PublishErrorAnnotator.HARMLESS_REMARK))
                .isEqualTo(2);
        assertThat(errors.annotate(List.of(OLD))).containsExactly(OLD);
    }

    @Test
    void other_errors_stay_as_they_are() {
        var lines = List.of("publish error: etcdserver: server stopped", "health check timed out", "request timed out");
        assertThat(new PublishErrorAnnotator().annotate(lines)).isEqualTo(lines);
    }
}
