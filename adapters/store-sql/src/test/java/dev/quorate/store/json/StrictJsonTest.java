package dev.quorate.store.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.AuditRecord;
import org.junit.jupiter.api.Test;

final class StrictJsonTest {
    private final StrictJson<Notice> outboxEntries = new StrictJson<>(Notice.class, "the notice");

    @Test
    void a_fault_is_written_with_its_run() {
        var fault = new Notice.Broken("20261122-021140-7f3a91c2", "no disk");
        var body = outboxEntries.write("letter 1", fault);
        assertThat(body).isEqualTo("{\"kind\":\"broken\",\"run\":\"20261122-021140-7f3a91c2\",\"text\":\"no disk\"}");
        assertThat(outboxEntries.read("letter 1", body)).isEqualTo(fault);
    }

    @Test
    void what_else_is_missing_is_an_error() {
        assertThatThrownBy(() -> outboxEntries.read("letter 1", "{\"kind\":\"broken\",\"run\":\"\"}"))
                .isInstanceOf(AuditRecord.StoreException.class)
                .hasMessageContaining("letter 1");
    }
}
