package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MessageSizeLimits;
import dev.quorate.core.layout.NoticeLayout;
import dev.quorate.core.layout.TextAttachment;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The commands for a pod are longer than some chats' messages, and are of use only as a whole.
@Tag("programs")
final class PrintedCommandsLayoutTest {
    private static final int SMALLEST_MESSAGE = 500;
    private static final int LARGEST_MESSAGE = 8000;

    @Test
    void showsTheCommandsOfADiagnosisWholeOrOnlyInTheFile() {
        var report = new RecordedCluster("stuck-rollout").ask("diagnose", Optional.empty());

        assertWholeAtEverySize(new Notice.Reported(report), Answer.of(report).shell());
    }

    @Test
    void showsTheCommandsOfARefusalWholeOrOnlyInTheFile() {
        var refusal = (Refusal) new RecordedCluster("healthy").plan("restart member etcd-1");

        assertWholeAtEverySize(new Notice.Refused(refusal), Answer.of(refusal).shell());
    }

    @Test
    void attachesTheScriptOfAPlanWholeAndDoesNotIndentItsLastLine() {
        var refusal = (Refusal) new RecordedCluster("damaged").plan("replace member etcd-1");
        var limits = new MessageSizeLimits(LARGEST_MESSAGE, LARGEST_MESSAGE / 3, LARGEST_MESSAGE);
        var file = NoticeLayout.of(new Notice.Refused(refusal), limits)
                .file()
                .orElseThrow()
                .text();

        assertThat(file.replace("\n  ", "\n")).contains(Answer.of(refusal).script());
        assertThat(file).containsPattern("\nEND_OF_PLAN_\\w+\n");
    }

    private static void assertWholeAtEverySize(Notice notice, List<String> commands) {
        var fits = new HashSet<Boolean>();
        for (var size = SMALLEST_MESSAGE; size <= LARGEST_MESSAGE; size += 100) {
            var layout = NoticeLayout.of(notice, new MessageSizeLimits(size, size / 3, size));
            var shown = layout.lines().stream().filter(Line::isInBlock).map(Line::toPlainText);
            var isShown = layout.lines().stream().anyMatch(Line::isInBlock);
            fits.add(isShown);
            var whole = isShown
                    ? shown
                    : layout.file().map(TextAttachment::text).orElse("").lines().map(String::strip);
            assertThat(whole).as("in %d characters", size).containsSequence(commands);
        }
        assertThat(fits).containsExactlyInAnyOrder(true, false);
    }
}
