/// Discord as it is documented, strict: what it limits and what it refuses. For tests only.
@NullMarked
package dev.quorate.chat.discord.fake;

import org.jspecify.annotations.NullMarked;
