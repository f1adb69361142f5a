/// Takes in commands from the chats: parses, limits and routes them, and handles questions, requests and votes.
@NullMarked
package dev.quorate.core.intake;

import org.jspecify.annotations.NullMarked;
