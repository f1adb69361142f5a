/// Slack as it is documented, strict: what it limits and what it refuses. For tests only.
@NullMarked
package dev.quorate.chat.slack.fake;

import org.jspecify.annotations.NullMarked;
