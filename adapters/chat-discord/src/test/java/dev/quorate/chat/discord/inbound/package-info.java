/// Tests of the way in, against a Discord on loopback.
@NullMarked
package dev.quorate.chat.discord.inbound;

import org.jspecify.annotations.NullMarked;
