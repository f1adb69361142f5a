/// Tests of the engine with a chat that can be away: outbox, inbox, message filter, and who may still decide.
@NullMarked
package dev.quorate.runbooks.engine;

import org.jspecify.annotations.NullMarked;
