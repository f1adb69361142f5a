/// Mattermost: people type their commands, and the bot answers in Markdown.
@NullMarked
package dev.quorate.chat.mattermost;

import org.jspecify.annotations.NullMarked;
