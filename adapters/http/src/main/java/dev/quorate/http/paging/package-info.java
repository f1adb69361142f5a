/// What the bot sends by itself: alerts to Alertmanager, and heartbeats to a dead man's switch.
@NullMarked
package dev.quorate.http.paging;

import org.jspecify.annotations.NullMarked;
