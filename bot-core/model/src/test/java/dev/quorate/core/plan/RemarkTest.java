package dev.quorate.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.json.StoredJson;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RemarkTest {
    @Test
    void a_text_without_a_kind_is_a_note_whatever_it_says() {
        var plan = Plans.replace().withMoreNotes(List.of("WARNING: This plan ends an upgrade. For good."));

        assertThat(plan.remarks().all().getLast().kind()).isEqualTo(Remark.Kind.NOTE);
        assertThat(plan.finishesUpgrade()).isFalse();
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

        assertThat(allowed.remarkTexts()).isEqualTo(warned.remarkTexts());
        assertThat(StoredJson.digestOfNew(allowed)).isNotEqualTo(StoredJson.digestOfNew(warned));
    }

    private static Plan noting(Remark.Kind kind, String words) {
        return Plans.replace().withMoreRemarks(List.of(Remark.of(kind, words)));
    }
}
