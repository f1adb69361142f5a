package dev.quorate.core.watch;

import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.port.chat.DeadMansSwitch;
import dev.quorate.core.port.chat.Pager;
import java.util.List;
import java.util.Optional;

/// How the watch reaches people outside the chats.
///
/// - `pagers`: each gets every alert, as the members of an Alertmanager cluster expect
/// - `webPage`: where an alert links to
public record PagingTargets(List<Pager> pagers, Optional<WebPageAddress> webPage, Optional<DeadMansSwitch> heartbeat) {

    public static final PagingTargets OFF = new PagingTargets(List.of(), Optional.empty(), Optional.empty());

    public PagingTargets {
        pagers = List.copyOf(pagers);
    }

    public PagingTargets withoutHeartbeat() {
        return new PagingTargets(pagers, webPage, Optional.empty());
    }
}
