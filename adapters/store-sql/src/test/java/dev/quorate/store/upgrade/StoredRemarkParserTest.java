package dev.quorate.store.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.plan.Remark;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredRemarkParserTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        WARNING: This plan ends an upgrade. For good.                       | FINAL_UPGRADE    | ''
        WARNING: This plan may end an upgrade. I cannot tell.               | UNKNOWN_VERSION  | ''
        WARNING: This plan destroys deleted keys. 30 keys.                  | DELETED_KEYS     | ''
        WARNING: Writes that only h2 has will be missing from the cluster.  | LOSES_WRITES     | h2
        Writes that never reached h1 will be lost. All writes on h1 are kept. | KEEPS_ALL_WRITES | h1
        Denied before: bob: "All writes on h1 are kept"                     | DENIED           | ''
        Last proven restore: never.                                         | PROVEN           | ''
        Warning: Something else.                                            | WARNING          | ''
        h1 says: WARNING: This plan ends an upgrade. Really.                | NOTE             | ''
        """)
    void a_remark_that_was_stored_as_text_keeps_its_meaning(String text, Remark.Kind kind, String host) {
        var remark = StoredRemarkParser.parse(text);

        assertThat(remark.kind()).isEqualTo(kind);
        assertThat(remark.host().orElse("")).isEqualTo(host);
        assertThat(remark.text()).isEqualTo(text);
    }
}
