package dev.quorate.http.page;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The incidents of the audit record, one row each. None is cached, because one that is over can return.
record IncidentIndex(IncidentRecord incidents, UnaryOperator<String> secretMask, Clock clock) {

    /// A long record is read in several requests, so that none outlasts its connection.
    private static final Duration READ_TIME_LIMIT = Duration.ofSeconds(2);

    /// Its texts are masked already. Otherwise a search could spell out what the page hides.
    record IncidentRow(
            String href, String cluster, String time, Badge badge, String title, String cause, String owner) {
        String searchText() {
            return String.join(" ", href, cluster, time, badge.label(), title, cause, owner);
        }
    }

    /// - `left`: how many of the oldest incidents were not read
    /// - `unreadable`: whether one was left out because it is damaged, or from a newer version
    record SearchResult(List<IncidentRow> rows, int left, boolean unreadable) {}

    /// The newest first.
    List<IncidentId> listIds(Optional<ClusterName> cluster) {
        return cluster.map(name -> incidents.ofCluster(name.value())).orElseGet(incidents::all);
    }

    /// Empty also if the viewer may not see it.
    Optional<Incident> read(IncidentId id, Viewer viewer) {
        return Optional.of(incidents.entries(id))
                .filter(entries -> !entries.isEmpty())
                .map(Incident::new)
                .filter(viewer::canSee);
    }

    /// Goes through `ids` until it has `maxRows` that match, or the time is over.
    @SuppressWarnings("ThreadPriorityCheck")
    SearchResult find(List<IncidentId> ids, Viewer viewer, SearchQuery search, int maxRows) {
        var deadline = clock.elapsed().plus(READ_TIME_LIMIT);
        var found = new ArrayList<IncidentRow>();
        var unreadable = false;
        var at = 0;
        for (; at < ids.size() && clock.elapsed().compareTo(deadline) <= 0; at++) {
            // A virtual thread keeps its core until it yields, and votes need the same cores.
            Thread.yield();
            try {
                var row = read(ids.get(at), viewer).map(this::toRow).filter(one -> search.matches(one.searchText()));
                if (row.isPresent() && found.size() == maxRows) {
                    break;
                }
                row.ifPresent(found::add);
            } catch (AuditRecord.StoreException _) {
                unreadable = true;
            }
        }
        return new SearchResult(found, ids.size() - at, unreadable);
    }

    IncidentRow toRow(Incident incident) {

        return new IncidentRow(
                SiteLink.to(incident.id()),
                incident.opened().cluster(),
                Utc.day(incident.opened().since()),
                Badge.of(new IncidentSummary(incident, List.of())),
                secretMask.apply(incident.title()),
                secretMask.apply(incident.cause().orElse("")),
                incident.lastAcknowledgement().map(ack -> ack.event().person()).orElse(""));
    }
}
