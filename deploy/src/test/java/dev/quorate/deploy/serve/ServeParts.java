package dev.quorate.deploy.serve;

import dev.quorate.core.port.Clock;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.deploy.store.OpenStore;
import dev.quorate.deploy.wiring.ClusterConnector;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.store.SqliteAuditRecord;

/// The parts of `quorate serve`, with defaults for what a test does not care about.
final class ServeParts {
    private ServeParts() {}

    static WebServer web() {
        return new WebServer("unpackaged", new SystemClock());
    }

    static OpenStore openSqlite(Configuration configuration) {
        var store = (StoreSettings.Sqlite) configuration.store();
        return OpenStore.forSingleBot(store, SqliteAuditRecord.open(store.file()));
    }

    static Bot bot(Configuration configuration, OpenStore store, ClusterConnector clusterConnector, Clock clock) {
        return new Bot(configuration, store, clusterConnector, clock, web(), new ReloadTracker(clock));
    }

    static LeadershipLoop loop(
            Configuration configuration, ClusterConnector clusterConnector, Clock clock, Runnable ready) {
        return new LeadershipLoop(configuration, clusterConnector, clock, web(), new ReloadTracker(clock), ready);
    }
}
