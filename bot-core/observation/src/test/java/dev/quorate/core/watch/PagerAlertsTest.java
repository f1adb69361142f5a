package dev.quorate.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.incident.Urgency;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PagerAlertsTest {
    private static final Instant NOW = Instant.parse("2026-11-22T02:00:00Z");

    @Test
    void a_password_in_a_stored_diagnosis_does_not_reach_the_pager() {
        var cause = "The unit's hook failed: etcdctl --user app:hunter2";
        var opened = new IncidentEvent.Opened("prod", "members", List.of("console:ops"), NOW);
        var incident = Incident.of(new IncidentId("20261122-020000-7f3a91c2"), NOW, opened)
                .append(NOW, new IncidentEvent.Diagnosed("prod is down", cause, "", cause))
                .append(NOW, new IncidentEvent.Called("1", Urgency.OUTAGE, List.of("alice")));

        var alerts = PagerAlerts.toAlerts(List.of(incident), Optional.empty(), NOW.plusSeconds(60));

        assertThat(alerts.toString()).contains("--user app:[redacted]").doesNotContain("hunter2");
    }
}
