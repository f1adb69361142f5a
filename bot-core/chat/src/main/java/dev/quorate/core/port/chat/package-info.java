/// The interfaces of the chats and pagers, and of the people in them.
@NullMarked
package dev.quorate.core.port.chat;

import org.jspecify.annotations.NullMarked;
