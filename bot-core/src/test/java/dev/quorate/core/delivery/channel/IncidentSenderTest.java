package dev.quorate.core.delivery.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.delivery.ScriptedClient;
import dev.quorate.core.delivery.VirtualDispatcher;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.Place;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class IncidentSenderTest {

    private static final Place ROOM = new Place("chat:C00000001", "");

    private final VirtualDispatcher post = new VirtualDispatcher();

    private void tells(int second, Notice.Incident.Stage stage, String text) {
        var report = Report.of(List.of(Report.Row.headline(text)));
        post.at(
                Duration.ofSeconds(second),
                ROOM,
                new Notice.Incident("prod/members/1", "prod", stage, report, List.of()));
    }

    private List<String> standing() {
        return post.chat.standing().stream().map(message -> message.text()).toList();
    }

    @ParameterizedTest
    @EnumSource(ScriptedClient.Fate.class)
    void it_is_one_message_whatever_happens_to_its_post(ScriptedClient.Fate fate) {
        var calls = new AtomicInteger();
        post.chat.script(_ -> calls.getAndIncrement() == 0 ? fate : ScriptedClient.Fate.WELL);
        tells(0, Notice.Incident.Stage.BEGUN, "down");
        tells(1, Notice.Incident.Stage.BEGUN, "down");
        tells(2, Notice.Incident.Stage.CHANGED, "being repaired");
        post.run(Duration.ofMinutes(2));
        assertThat(standing()).singleElement().asString().contains("being repaired");

        post.restart();
        tells(200, Notice.Incident.Stage.OVER, "over");
        post.run(Duration.ofMinutes(5));
        assertThat(standing()).singleElement().asString().contains("over");
        assertThat(post.outbox.pending("chat", 0, 10)).isEmpty();
    }

    @Test
    void a_chat_that_was_away_gets_no_alarm_for_what_is_over() {
        post.chat.script(_ -> ScriptedClient.Fate.UNREACHED);
        tells(0, Notice.Incident.Stage.BEGUN, "down");
        tells(60, Notice.Incident.Stage.OVER, "over");
        post.run(Duration.ofMinutes(2));
        post.chat.script(_ -> ScriptedClient.Fate.WELL);
        post.run(Duration.ofMinutes(10));

        assertThat(post.chat.standing())
                .singleElement()
                .satisfies(message ->
                        assertThat(message.texts).singleElement().asString().contains("over"));
    }
}
