package dev.quorate.core.port.store;

import dev.quorate.core.incident.IncidentEntry;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.run.RunId;
import java.time.Instant;
import java.util.List;

/// The incidents in the durable record. Their events are sealed in one chain with those of the runs. Every call can
/// throw StoreException.
public interface IncidentRecord {

    /// For a store that keeps no incidents.
    IncidentRecord NONE = new IncidentRecord() {
        @Override
        public void append(IncidentEntry entry) {}

        @Override
        public List<IncidentEntry> entries(IncidentId incident) {
            return List.of();
        }

        @Override
        public List<IncidentId> all() {
            return List.of();
        }

        @Override
        public List<IncidentId> ofCluster(String cluster) {
            return List.of();
        }

        @Override
        public List<IncidentId> openDuring(RunId run) {
            return List.of();
        }

        @Override
        public List<IncidentId> activeSince(Instant time) {
            return List.of();
        }
    };

    /// Throws unless the entry is the next one of its incident.
    void append(IncidentEntry entry);

    /// The events in order; empty for an incident that is not known.
    List<IncidentEntry> entries(IncidentId incident);

    /// The newest first.
    List<IncidentId> all();

    /// The incidents of one cluster, the newest first. An empty name gives those of the bot's own network.
    List<IncidentId> ofCluster(String cluster);

    /// The incidents during which this run was open, the oldest first.
    List<IncidentId> openDuring(RunId run);

    /// The incidents that are open, or whose end was recorded after this time. The oldest first.
    List<IncidentId> activeSince(Instant time);
}
