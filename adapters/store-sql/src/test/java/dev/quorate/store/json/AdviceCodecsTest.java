package dev.quorate.store.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AdviceCodecsTest {
    private static final BotCommand START = BotCommand.start(new Address("10.0.1.2"));

    private static <T> void assertStoredAs(Class<T> type, T value, String body) {
        var json = new StrictJson<>(type, "the value");
        assertThat(json.write("here", value)).isEqualTo(body.replace('\'', '"'));
        assertThat(json.read("here", body.replace('\'', '"'))).isEqualTo(value);
    }

    @Test
    void a_plain_refusal_has_the_form_of_all_releases() {
        assertStoredAs(
                Refusal.class,
                new Refusal(RefusalCode.UNSPECIFIED, "A.", "B.", "C."),
                "{'what':'A.','why':'B.','instead':'C.'}");
    }

    @Test
    void a_refusal_keeps_its_cures() {
        assertStoredAs(
                Refusal.class,
                new Refusal(
                        RefusalCode.UNSPECIFIED,
                        "A.",
                        "B.",
                        Remedy.ofCommand("C.", START).thenAskAgain().withCaution("D.")),
                "{'what':'A.','why':'B.','instead':{'use':'before-asking-again','caution':'D.','cures':"
                        + "[{'kind':'command','words':'C.','command':'start member 10.0.1.2','turn':'next'}]}}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"start member 10.0.1.2", "recover cluster from a lost b,c", "check upgrade 3.6"})
    void an_older_cure_keeps_its_command(String typed) {
        var cure = new StrictJson<>(Cure.class, "the cure")
                .read("here", "{\"kind\":\"command\",\"words\":\"A.\",\"command\":\"" + typed + "\"}");

        assertThat(cure.lines()).containsExactly(typed);
        assertThat(cure.isCommand(START)).isEqualTo(typed.equals(START.typed()));
    }

    @Test
    void a_command_keeps_parts_that_its_text_does_not_tell_apart() {
        assertStoredAs(
                BotCommand.class,
                BotCommand.add("etcd at home", new Address("10.0.1.4")),
                "{'verb':'add-member','object':'etcd at home','clause':'10.0.1.4'}");
    }

    @Test
    void a_remark_keeps_a_kind_that_its_text_does_not_tell() {
        assertStoredAs(
                Remarks.class,
                new Remarks(List.of(
                        Remark.of(Remark.Kind.CAUSE, "A."), Remark.aboutHost("h", Remark.Kind.LOSES_WRITES, "B."))),
                "['Cause: A.',{'kind':'loses-writes','label':'WARNING: ','words':'B.','host':'h'}]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[null]", "[7]", "[{}]", "{}"})
    void damaged_remarks_are_refused(String body) {
        assertThatThrownBy(() -> new StrictJson<>(Remarks.class, "the remarks").read("here", body))
                .isInstanceOf(StoreException.class);
    }
}
