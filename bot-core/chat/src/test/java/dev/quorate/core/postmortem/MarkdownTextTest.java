package dev.quorate.core.postmortem;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MarkdownTextTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.1.2 keeps the old data in `/var/lib/etcd/member.x_1`.",
                "alice asked for \"replace member 10.0.1.2\" (plan 7f3a91c2), because R & D set ETCD_DATA_DIR!"
            })
    void an_ordinary_sentence_stays_as_it_is(String sentence) {
        assertThat(MarkdownText.escape(sentence)).isEqualTo(sentence);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '%', textBlock = """
        <script>alert(1)</script> => \\<script>alert(1)\\</script>
        ![x](e) *a* _b_ ~c~ &lt; => !\\[x\\](e) \\*a\\* \\_b\\_ \\~c\\~ \\&lt;
        see http://e/x, www.e.org and @all. => see `http://e/x`, `www.e.org` and `@all`.
        a `<b> => a '\\<b>
        `a``<b>` => `a<b>`
        ``<b>`` => \\<b>
        \\`<b>` => \\\\`<b>`
        %# a% => \\# a
        > a => \\> a
        `` > a => \\> a
        - a => \\- a
        1. a => 1\\. a
        """)
    void markup_from_people_and_hosts_stays_text(String text, String markdown) {
        assertThat(MarkdownText.escape(text)).isEqualTo(markdown);
    }
}
