/// Makes the ports for snapshots from the configuration, for the bot and for `check`.
@NullMarked
package dev.quorate.deploy.backup;

import org.jspecify.annotations.NullMarked;
