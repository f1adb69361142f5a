package dev.quorate.store.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.store.json.StrictJson;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JsonUpgradesTest {
    private static final BotCommand START = BotCommand.start(new Address("10.0.1.2"));

    private static <T> T read(Class<T> type, String body) {
        return new StrictJson<>(JsonUpgrades.MAPPER, type, "the value").read("here", body.replace('\'', '"'));
    }

    @Test
    void a_refusal_whose_remedy_is_a_text() {
        assertThat(read(Refusal.class, "{'what':'A.','why':'B.','instead':'C.'}"))
                .isEqualTo(new Refusal(RefusalCode.UNSPECIFIED, "A.", "B.", Remedy.byHand("C.")));
    }

    @Test
    void a_refusal_keeps_its_cures() {
        var body = "{'what':'A.','why':'B.','instead':{'use':'before-asking-again','caution':'D.','cures':"
                + "[{'kind':'command','words':'C.','command':'start member 10.0.1.2','turn':'next'}]}}";

        assertThat(read(Refusal.class, body).remedy())
                .isEqualTo(Remedy.ofCommand("C.", START).thenAskAgain().withCaution("D."));
    }

    @ParameterizedTest
    @ValueSource(strings = {"start member 10.0.1.2", "recover cluster from a lost b,c", "check upgrade 3.6"})
    void a_cure_keeps_its_command(String typed) {
        var cure = read(Cure.class, "{'kind':'command','words':'A.','command':'" + typed + "'}");

        assertThat(cure.lines()).containsExactly(typed);
        assertThat(cure.isCommand(START)).isEqualTo(typed.equals(START.typed()));
    }

    @Test
    void what_is_left_to_do_gets_a_line_of_its_own() {
        var result = "save snapshot of prod-eu; 3 voters. Approval to here: 0.00 s (1: 0.00 s).";
        var closed = "{'kind':'closed','state':'done','summary':'%s'}";

        assertThat(read(RunEvent.class, closed.formatted(result)))
                .isEqualTo(new RunEvent.Closed(RunState.DONE, result));
        assertThat(read(RunEvent.class, closed.formatted(result + " Update the endpoints.")))
                .isEqualTo(new RunEvent.Closed(RunState.DONE, result + "\nUpdate the endpoints."));
    }

    @Test
    void the_note_about_data_that_is_set_aside_gets_todays_words() throws Exception {
        var stored = new RunEvent.Acted(Mark.forward(4), List.of("renamed", "it goes up to revision 41"));

        assertThat(read(
                        RunEvent.class,
                        StoredJson.MAPPER.writerFor(RunEvent.class).writeValueAsString(stored)))
                .isEqualTo(new RunEvent.Acted(Mark.forward(4), List.of("renamed", "the old data ends at revision 41")));
    }

    @Test
    void a_code_loses_its_sentences() {
        var body = "{'id':'disk-full','layer':'host','severity':'warning','symptom':'A.','cause':'B.','cure':'C.'}";

        assertThat(read(Code.class, body)).isEqualTo(new Code("disk-full", Layer.HOST, Severity.WARNING));
    }

    @Test
    void remarks_are_texts_or_objects() {
        var body = "['Cause: A.',{'kind':'loses-writes','label':'WARNING: ','words':'B.','host':'h'}]";

        assertThat(read(Remarks.class, body).all())
                .containsExactly(
                        Remark.of(Remark.Kind.CAUSE, "A."), Remark.aboutHost("h", Remark.Kind.LOSES_WRITES, "B."));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[null]", "[7]", "[{}]", "{}"})
    void damaged_remarks_are_refused(String body) {
        assertThatThrownBy(() -> read(Remarks.class, body)).isInstanceOf(StoreException.class);
    }
}
