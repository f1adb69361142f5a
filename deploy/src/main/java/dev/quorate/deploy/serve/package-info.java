/// The running bot: the engine with its chats and its store, and the handover between leader and standby.
@NullMarked
package dev.quorate.deploy.serve;

import org.jspecify.annotations.NullMarked;
