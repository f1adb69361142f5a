package dev.quorate.deploy.page;

import static dev.quorate.deploy.page.PageStage.LAB;
import static dev.quorate.deploy.page.PageStage.OPS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.incident.IncidentEvent;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class IncidentPageTest {
    private final PageStage stage = new PageStage(Map.of("prod", OPS, "hidden", LAB));
    private final Visitor alice = stage.signedIn("alice", OPS);

    @AfterEach
    void close() {
        stage.close();
    }

    @Test
    void an_incident_is_listed_beside_the_plans_and_shows_who_took_it_and_its_runs() {
        var id = stage.openIncident("prod", OPS, "prod is degraded.", "The disk is full. " + PageStage.SECRET);
        assertThat(alice.get("/incidents/" + id).body()).contains("<code>ack " + id.shortId(), "refresh.js");

        var run = stage.ask("prod", "save snapshot", "of a test");
        stage.record(id, new IncidentEvent.Acknowledged("bob", "unix:bob", "I am on it"));
        stage.recordPlan(id, run);
        stage.record(id, new IncidentEvent.Closed(stage.clock.now(), "prod is healthy."));

        for (var path : List.of("/clusters/prod", "/record", "/record?q=disk+bob", "/runs/" + run)) {
            assertThat(alice.get(path).body())
                    .as(path)
                    .contains("/incidents/" + id, "The disk is full.", "acknowledged by bob")
                    .doesNotContain(PageStage.SECRET);
        }
        assertThat(alice.get("/incidents/" + id).body())
                .contains("I am on it", "/runs/" + run, "of a test", "prod is healthy.")
                .doesNotContain("<code>ack ", "refresh.js", PageStage.SECRET);
        for (var export : List.of("?export=md", "?export=html")) {
            assertThat(alice.get("/incidents/" + id + export).body())
                    .contains("Post-mortem", "The disk is full.", "I am on it")
                    .doesNotContain(PageStage.SECRET);
        }
        assertThat(alice.get("/record?q=marmalade").body()).doesNotContain("/incidents/");
        assertThat(alice.get("/record.csv").body()).hasLineCount(2);
        assertThat(alice.get("/runs/" + id).statusCode()).isEqualTo(404);
        assertThat(alice.get("/incidents/" + run).statusCode()).isEqualTo(404);
    }

    @Test
    void another_rooms_incident_does_not_exist() {
        var ofCluster = stage.openIncident("hidden", LAB, "A merger is down.", "");
        var ofNetwork = stage.openIncident("", LAB, "I cannot reach the merger.", "");
        var own = stage.openIncident("", OPS, "I cannot reach prod.", "");

        for (var id : List.of(ofCluster, ofNetwork)) {
            assertThat(new Visitor(stage.base()).get("/incidents/" + id).statusCode())
                    .isEqualTo(403);
            assertThat(alice.get("/incidents/" + id).statusCode()).isEqualTo(404);
            assertThat(alice.get("/incidents/" + id + "?export=md").statusCode())
                    .isEqualTo(404);
            assertThat(alice.get("/incidents/" + id).body())
                    .isEqualTo(alice.get("/incidents/incident-none").body());
            assertThat(stage.signedIn("bob", LAB).get("/incidents/" + id).body())
                    .contains("merger");
        }
        for (var path : List.of("/", "/record", "/record?cluster=hidden", "/record?q=down")) {
            assertThat(alice.get(path).body()).as(path).doesNotContain("merger");
        }
        assertThat(alice.get("/incidents/" + own).statusCode()).isEqualTo(200);
    }

    @Test
    void older_incidents_are_on_a_further_page() {
        IntStream.rangeClosed(1, 12).forEach(number -> stage.openIncident("prod", OPS, "Fault " + number + ".", ""));

        assertThat(alice.get("/record").body())
                .contains("Fault 12.", "Fault 3.", "incidents&#x3D;2\"")
                .doesNotContain("Fault 2.");
        assertThat(alice.get("/record?incidents=2").body())
                .contains("Fault 2.", "Fault 1.")
                .doesNotContain("Fault 3.");
    }
}
