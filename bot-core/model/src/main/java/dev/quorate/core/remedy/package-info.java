/// What a finding or a refusal tells people to do: a command for the bot, or work by hand.
@NullMarked
package dev.quorate.core.remedy;

import org.jspecify.annotations.NullMarked;
