package dev.quorate.chat.slack.cards;

import dev.quorate.core.layout.MessageSizeLimits;

/// How much we put into one message, in UTF-16 characters; below Slack's limits, because the limit on the
/// sum of a message's blocks is undocumented (slackapi/bolt-js#2509).
final class SlackLimits {
    /// In bytes of UTF-8, because chat.update refuses a `text` of more than 4,000 bytes.
    static final int TEXT_BYTES = 3_500;

    /// The text of a message without blocks, which leaves room for a label.
    static final int PLAIN_BYTES = TEXT_BYTES - 100;

    static final int BLOCK_CHARS = 2_800;
    static final int MESSAGE_CHARS = 8_000;
    static final int HEADER_CHARS = 150;

    /// The size of a plan in a modal, in characters and in bytes of JSON; Slack takes 250,000 bytes of a view.
    static final int MODAL_CHARS = 60_000;

    static final int MODAL_BYTES = 200_000;

    /// The budget of messages other than cards.
    static final MessageSizeLimits LAYOUT_LIMITS = new MessageSizeLimits(MESSAGE_CHARS, 2_500, 5_200);

    private SlackLimits() {}
}
