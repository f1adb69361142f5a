package dev.quorate.core.delivery.chat;

import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.Line.Span;
import dev.quorate.core.layout.Line.Style;
import java.util.ArrayList;
import java.util.regex.Pattern;

/// Keeps links whole in a chat that reads Markdown. In plain text they have to be broken up. As code they can be
/// copied, and can neither be clicked nor hide behind a label.
public final class CopyableLinks {
    /// It ends before the punctuation of the sentence around it.
    private static final Pattern LINK =
            Pattern.compile("https?://[\\w.-]{1,253}(?::\\d{1,5})?(?:[/?#][^\\s\"<>`]*)?(?<![.,;:!?')])");

    private CopyableLinks() {}

    /// An `@` is percent-encoded, because a server may detect a mention even in code.
    public static Line styleAsCode(Line line) {
        var spans = new ArrayList<Span>();
        for (var span : line.spans()) {
            if (span.style() != Style.PLAIN) {
                spans.add(span);
                continue;
            }
            var parts = LINK.splitWithDelimiters(span.text(), -1);
            for (var at = 0; at < parts.length; at++) {
                spans.add(
                        at % 2 == 1
                                ? new Span(parts[at].replace("@", "%40"), Style.CODE, 0)
                                : new Span(parts[at], Style.PLAIN, 0));
            }
        }
        return new Line(spans).withUrlsAsCode();
    }
}
