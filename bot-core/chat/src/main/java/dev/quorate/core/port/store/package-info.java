/// The ports to the bot's own store: the audit record, the inbox, the outbox and the files beside them.
@NullMarked
package dev.quorate.core.port.store;

import org.jspecify.annotations.NullMarked;
