/// Makes the clients for Alertmanager and the heartbeat from the configuration.
@NullMarked
package dev.quorate.deploy.paging;

import org.jspecify.annotations.NullMarked;
