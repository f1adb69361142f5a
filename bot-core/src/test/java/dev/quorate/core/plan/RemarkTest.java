package dev.quorate.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.json.StoredJson;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RemarkTest {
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
        var remark = Remark.parse(text);

        assertThat(remark.kind()).isEqualTo(kind);
        assertThat(remark.host().orElse("")).isEqualTo(host);
        assertThat(remark.text()).isEqualTo(text);
    }

    @ParameterizedTest
    @EnumSource
    void only_its_kind_lets_a_start_end_an_upgrade(Remark.Kind kind) {
        assertThat(List.of("In other words.", "This plan ends an upgrade. For good."))
                .allSatisfy(words ->
                        assertThat(noting(kind, words).finishesUpgrade()).isEqualTo(kind == Remark.Kind.FINAL_UPGRADE));
    }

    @Test
    void a_vote_covers_the_kind() {
        var warned = noting(Remark.Kind.WARNING, "Take care.");
        var allowed = noting(Remark.Kind.FINAL_UPGRADE, "Take care.");

        assertThat(allowed.remarks()).isEqualTo(warned.remarks());
        assertThat(StoredJson.digestOfNew(allowed)).isNotEqualTo(StoredJson.digestOfNew(warned));
    }

    private static Plan noting(Remark.Kind kind, String words) {
        return Plans.replace().withMoreRemarks(List.of(Remark.of(kind, words)));
    }
}
