package dev.quorate.chat.slack.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SlackTextTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '"',
            value = {
                "<@U0BOT> health~health",
                "<@U0BOT|quorate>: health~health",
                "please <@U0BOT> health~please   health",
                "<@U0BOT> replace member <http://10.0.1.2|10.0.1.2>~replace member 10.0.1.2",
                "<@U0BOT> health <http://node2.example.com|node2.example.com>~health node2.example.com",
                "replace member <https://hosts.example/17|10.0.1.2>~replace member 10.0.1.2",
                "changes <http://example.com/config|example.com/config>~changes example.com/config",
                "see <http://example.com>~see http://example.com",
                "<mailto:a@example.com|a@example.com>~a@example.com",
                "deny ab12 because <@U2> said <#C1|ops> <!here>~deny ab12 because @U2 said #ops @here",
                "<!subteam^S1|@oncall>~@oncall",
                "a &lt;b&gt; &amp;lt; c~a <b> &lt; c",
                "`health`~health",
                "a < b~a < b",
                "a > b~a > b",
                "<~<",
            })
    void a_text_of_slack_is_what_was_typed(String slackText, String typed) {
        assertThat(SlackText.toPlainText(slackText, "U0BOT")).isEqualTo(typed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
        <https://t.example/a/b/123/overview|t.example/a/…/overview> ~ https://t.example/a/b/123/overview
        <http://t.example/a/b/123|http://t.example/a/…>             ~ http://t.example/a/b/123
        <https://www.t.example/a/b/123|t.example/a/…>               ~ https://www.t.example/a/b/123
        <https://t.example/OPS-1|t.example/OPS-1>                   ~ https://t.example/OPS-1
        <https://t.example/?a=1&amp;b=2|t.example/?a=1&amp;b=2>     ~ https://t.example/?a=1&b=2
        <https://t.example/?a=1&amp;b=2>                            ~ https://t.example/?a=1&b=2
        <http://t.example/a|t.example/a>                            ~ http://t.example/a
        <http://t.example/a|http://t.example/a>                     ~ http://t.example/a
        <https://t.example/OPS-1|the ticket>                        ~ the ticket (https://t.example/OPS-1)
        <https://t.example/OPS-1|as I said…>                        ~ as I said... (https://t.example/OPS-1)
        <https://other.example/|https://t.example/>                 ~ https://t.example/ (https://other.example/)
        <http://etcd1.example.com|etcd1.example.com>                ~ etcd1.example.com
        <http://etcd1.example.com/|Etcd1.example.com>               ~ Etcd1.example.com
        <mailto:a@example.com|a@example.com>                        ~ a@example.com
        """)
    void a_link_in_a_reason_arrives_whole(String link, String typed) {
        assertThat(SlackText.toPlainText("<@U0BOT> ack Because " + link, "U0BOT"))
                .isEqualTo("ack Because " + typed);
    }
}
