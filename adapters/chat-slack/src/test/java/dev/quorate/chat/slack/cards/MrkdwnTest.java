package dev.quorate.chat.slack.cards;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class MrkdwnTest {
    @Test
    void a_notification_mentions_and_links_nothing() {
        assertThat(Mrkdwn.escape("<!here> @channel")).isEqualTo("&lt;!here&gt; (at)channel");
        assertThat(Mrkdwn.escape("http://a www.b mailto:c")).isEqualTo("http[:]//a www[.]b mailto[:]c");
        assertThat(Mrkdwn.escape("a & `b`")).isEqualTo("a &amp; 'b'");
    }
}
