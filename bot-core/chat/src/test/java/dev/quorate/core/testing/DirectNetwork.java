package dev.quorate.core.testing;

import dev.quorate.core.network.ConnectionBlocked;
import dev.quorate.core.network.Network;
import java.util.Map;
import java.util.Optional;

/// The network of a bot that has no proxy and no authority of its own.
public final class DirectNetwork {
    /// Shared, because reading the machine's authorities takes time.
    public static final Network INSTANCE = create();

    private DirectNetwork() {}

    private static Network create() {
        try {
            return Network.of(Map.of(), Optional.empty());
        } catch (ConnectionBlocked e) {
            throw new IllegalStateException("there is no setting that could be wrong", e);
        }
    }
}
