package dev.quorate.chat.mattermost;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.RenderingContract;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.finding.Report;
import dev.quorate.core.layout.Hostile;
import dev.quorate.core.layout.Scenes;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulations")
class MattermostRendererTest extends RenderingContract<MattermostMessage> {
    /// A fenced block, an escape that all clients know, an entity, or a span of code: whichever begins first.
    private static final Pattern LITERAL =
            Pattern.compile("(?ms)^```\n.*?^ {0,3}`{3,} *$|\\\\[`*_\\[\\]>#|~+.-]|&#\\d\\d;|`[^`\n]+`(?!`)");

    @Override
    protected ChatRenderer<MattermostMessage> rendering() {
        return new MattermostRenderer(Optional.empty());
    }

    @Override
    protected Supplier<String> hostile() {
        return new Hostile(20_261_122)::line;
    }

    @Override
    protected Plan plan(String reason) {
        return Scenes.replace(reason);
    }

    @Override
    protected void isSafe(MattermostMessage message) {
        assertThat(message.markdown()).hasSizeLessThan(14_400);
        var live = LITERAL.matcher(message.markdown()).replaceAll(" ");
        assertThat(live.replace("**", ""))
                .doesNotContainPattern("[@`*_\\[<>#|~$\\\\]|&\\w+;|://|www\\d{0,3}\\.|\\.\\p{L}{2,4}/");
    }

    @Test
    void the_shell_lines_of_a_refusal_stand_in_code_blocks_between_its_words() {
        var work = Remedy.of(
                List.of(new Cure.ByHand("Stop it:", "down &&", "ls $DATA"), new Cure.ByHand("Start it:", "up")));

        assertThat(rendering()
                        .renderNotice(new Notice.Refused(new Refusal(RefusalCode.UNSPECIFIED, "No.", "Why.", work)))
                        .message()
                        .markdown())
                .endsWith("Stop it:\n```\ndown &&\nls $DATA\n```\nStart it:\n```\nup\n```");
    }

    @Test
    void a_message_of_the_watch_links_to_its_cluster_below_the_command() {
        var report = Report.of(List.of(Report.Row.headline("prod is degraded."), Report.Row.command("diagnose")));
        var incident =
                new Notice.Incident("1", "prod", Notice.Incident.Stage.BEGUN, report, List.of(), Optional.empty());
        assertThat(new MattermostRenderer(Optional.of(new WebPageAddress("https://q.example")))
                        .renderNotice(incident)
                        .message()
                        .markdown())
                .endsWith("`diagnose`\n[Open the cluster's page](https://q.example/clusters/prod)");
    }

    @Test
    void a_link_can_be_copied_and_hides_nothing() {
        assertThat(rendering()
                        .renderText("\"https://www.t.example:8443/a_b?c=1&d=2#e\" [ticket](https://t.example/OPS-1).")
                        .markdown())
                .isEqualTo("\"`https://www.t.example:8443/a_b?c=1&d=2#e`\" \\[ticket\\](`https://t.example/OPS-1`).");
    }

    @Test
    void a_backslash_stands_only_before_signs_that_the_web_client_can_unescape() {
        assertThat(rendering()
                        .renderText("UUID=12-ab a<b R&D &lt; $HOME C:\\etc x:y 02:11 *b*")
                        .markdown())
                .isEqualTo("UUID=12-ab a&#60;b R&D &#38;lt; &#36;HOME C&#58;&#92;etc x&#58;y 02:11 \\*b\\*");
    }
}
