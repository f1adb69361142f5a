package dev.quorate.deploy.page;

import static dev.quorate.deploy.page.PageStage.OPS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import dev.quorate.core.watch.ClusterStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class PageContentTest {

    private final PageStage stage = new PageStage(Map.of("prod", OPS, "west", OPS, "zulu", OPS));
    private final Visitor alice = stage.signedIn("alice", OPS);

    @AfterEach
    void close() {
        stage.close();
    }

    @Test
    void of_a_thousand_clusters_the_worst_come_first_and_each_is_on_one_page() {
        stage.cluster("west").kill(2);
        stage.cluster("zulu").kill(1);
        stage.cluster("zulu").kill(2);
        Stream.of("west", "zulu").forEach(stage::look);
        var healthy = stage.look("prod");
        IntStream.range(0, 997).forEach(number -> stage.twin(healthy, "edge-" + number));
        stage.configure(PageStage.people("alice"), Optional.empty());

        var pages = IntStream.rangeClosed(1, 5)
                .mapToObj(page -> alice.get("/?page=" + page).body())
                .toList();

        assertThat(pages.getFirst())
                .contains("2 of 1,000 clusters need attention")
                .hasSizeLessThan(150_000);
        assertThat(pages.stream().flatMap(page -> links(page, "/clusters/").stream()))
                .startsWith("zulu", "west", "edge-0", "edge-1", "edge-2")
                .hasSize(1000)
                .doesNotHaveDuplicates();
        assertThat(links(alice.get("/?state=degraded").body(), "/clusters/")).containsExactly("west");
        assertThat(links(alice.get("/?q=EDGE-996").body(), "/clusters/")).containsExactly("edge-996");
        assertThat(alice.get("/?page=-1&q=%00%22%3E&state=%3C").statusCode()).isEqualTo(200);
    }

    @Test
    void an_old_look_is_not_passed_off_as_a_new_one() {
        assertThat(alice.get("/").body() + alice.get("/clusters/prod").body())
                .doesNotContain("behind", "may be out of date");

        stage.clock.advance(Duration.ofMinutes(3));
        stage.lag = Duration.ofMinutes(3);

        assertThat(alice.get("/").body()).contains("3 minutes behind schedule");
        assertThat(alice.get("/clusters/prod").body()).contains("This state may be out of date");
    }

    @Test
    void the_history_calls_no_member_down_that_may_only_have_shut_the_bot_out() {
        var view = stage.look("prod");
        var second = stage.clock.now().getEpochSecond();
        var none = Past.Point.NOT_READ;
        var points = List.of(
                new Past.Point(second - 120, true, false, 5, 5, 100, 100),
                new Past.Point(second - 60, false, false, none, none, none, none));
        var past = Past.NONE.withMembers(
                Map.of(new Address("10.0.1.1"), new Past.Course(points, List.of(), Optional.empty())));
        stage.show(new ClusterStatus(
                view.inventory(),
                true,
                view.seen(),
                view.headline(),
                new Advice(List.of(), Optional.empty(), Optional.empty()),
                past,
                Optional.empty(),
                Map.of()));

        assertThat(alice.get("/clusters/prod").body())
                .contains("no answer from")
                .doesNotContain(">down");
    }

    @Test
    void snapshots_that_are_off_site_held_or_misdated_are_shown_as_such() {
        var view = stage.look("prod");
        var now = stage.clock.now();
        var copies = new ArrayList<Snapshot>();
        for (var days = -1; days < 8; days++) {
            copies.add(Snapshot.of(now.minus(Duration.ofDays(days)), days + ".db", 1, "", 20 - days));
        }
        copies.add(Snapshot.of(now.minus(Duration.ofDays(9)), "good.db", 1, "", 5)
                .withProvenance(
                        Provenance.OF_A_PLAN.withKeyCount(KeyCount.of(5, 1200)).heldBecause("most keys were deleted")));
        var schedule = SnapshotScheduleState.UNKNOWN.withOffSite(
                Optional.of(new SnapshotScheduleState.OffSiteListing("/mnt", now, copies)));
        stage.show(new ClusterStatus(
                view.inventory(),
                false,
                view.seen().map(seen -> seen.withSchedule(schedule)),
                view.headline(),
                view.advice(),
                Past.NONE,
                Optional.empty(),
                Map.of()));

        assertThat(alice.get("/clusters/prod").body())
                .contains(
                        "Dated in the future",
                        "good.db",
                        "1,200 keys, only off-site",
                        "most keys were deleted",
                        "3 older snapshots");
    }

    @Test
    void a_cluster_that_was_not_looked_at_yet_has_a_page() {
        stage.show(new ClusterStatus(
                stage.look("prod").inventory(),
                false,
                Optional.empty(),
                "Not seen yet.",
                new Advice(List.of(), Optional.empty(), Optional.empty()),
                Past.NONE,
                Optional.empty(),
                Map.of()));

        assertThat(alice.get("/clusters/prod").body())
                .contains("unknown", "Not seen yet.")
                .doesNotContain("no snapshot");
    }

    @Test
    void a_lost_quorum_leads_both_pages_and_has_a_row_in_the_history() {
        stage.cluster("prod").kill(2);
        stage.look("prod");
        stage.cluster("zulu").kill(1);
        stage.cluster("zulu").kill(2);
        var view = stage.showWithPast(stage.look("zulu"), Night.outage(stage.clock.now()));

        for (var path : List.of("/", "/clusters/zulu")) {
            assertThat(alice.get(path).body())
                    .as(path)
                    .containsOnlyOnce("<h1>")
                    .containsSubsequence("<h1>" + view.headline(), "Next step");
        }
        var page = alice.get("/clusters/zulu").body();
        assertThat(page)
                .containsSubsequence(
                        "<span>Quorum</span>",
                        "<title>has quorum<",
                        "<title>no quorum from 02:59:00",
                        "<span>10.0.1.2</span>",
                        "<title>up, no quorum from 02:59:00");
        assertThat(Pattern.compile("class=\"finding[^>]*>\\s*<summary>.*?title=\"([^\"]+)")
                        .matcher(page)
                        .results()
                        .map(found -> found.group(1)))
                .startsWith("no-quorum");
    }

    @Test
    void a_range_limits_the_history_and_an_axis_has_round_values() {
        var now = stage.clock.now().getEpochSecond();
        var points = List.of(
                new Past.Point(now - 1800, true, true, 900, 5, 1_400_000, 0),
                new Past.Point(now, true, true, 7, 5, 1_400_000, 0));
        stage.showWithPast(
                stage.look("prod"),
                Past.NONE.withMembers(
                        Map.of(new Address("10.0.1.1"), new Past.Course(points, List.of(), Optional.empty()))));

        assertThat(alice.get("/clusters/prod?range=odd").body())
                .contains("peak 900 ms", "<span>2 MiB</span><span>1 MiB</span>");
        assertThat(alice.get("/clusters/prod?range=10m").body())
                .contains("peak 7 ms", "paused&#x3D;1&amp;range&#x3D;10m");
    }

    @Test
    void the_commands_of_a_run_do_not_point_at_the_member_that_it_replaces() {
        stage.cluster("prod").wipeMemberData(1);
        stage.look("prod");

        var run = stage.ask("prod", "replace member 10.0.1.1", "its disk was wiped");

        assertThat(readRunPage(run)).contains("10.0.1.2:2379 member remove");
    }

    @Test
    void while_a_plan_is_open_it_is_the_next_step() {
        stage.cluster("prod").wipeMemberData(2);
        stage.look("prod");
        var advice = "<code>replace member 10.0.1.2 on prod";
        var other = stage.ask("prod", "save snapshot", "of a test");
        assertThat(alice.get("/").body())
                .containsSubsequence("Review the plan", "not the step that I recommend", advice);
        stage.decide("bob", other, "deny %s because no");
        stage.await(other, RunState.DENIED);

        var run = stage.ask("prod", "replace member 10.0.1.2", "its disk was wiped");
        for (var path : List.of("/", "/clusters/prod", "/runs/" + run)) {
            assertThat(alice.get(path).body())
                    .as(path)
                    .contains("/runs/" + run, "bob (group etcd-oncall) can approve it until 03:19")
                    .doesNotContain(advice);
        }
        assertThat(readRunPage(run))
                .contains(
                        "<code>approve " + stage.progress(run).digest().brief(),
                        "member remove",
                        "systemctl stop",
                        "[Service]",
                        "ETCD_INITIAL_CLUSTER");

        stage.held("prod").holdAfterFirstChange();
        stage.decide("bob", run, "approve %s");
        stage.await(() -> !stage.cluster("prod").acts().isEmpty());
        assertThat(alice.get("/clusters/prod").body())
                .contains("Follow the run")
                .doesNotContain(advice, "Review the plan");

        stage.decide("bob", run, "stop %s");
        stage.await(() -> stage.progress(run).stopAsked());
        stage.held("prod").release();
        stage.await(run, RunState.STOPPED);
        assertThat(alice.get("/clusters/prod").body())
                .contains("is not finished", "Open the run")
                .doesNotContain(advice);
    }

    @Test
    void a_warning_about_the_next_step_is_not_folded_away() {
        stage.cluster("prod").wipeMemberData(2);
        var view = stage.look("prod");
        var finding = view.advice().first().orElseThrow().meaning("Copy the disk first.");
        stage.show(new ClusterStatus(
                view.inventory(),
                true,
                view.seen(),
                view.headline(),
                new Advice(List.of(finding), Optional.of(finding), Optional.empty()),
                Past.NONE,
                Optional.empty(),
                Map.of()));

        assertThat(alice.get("/").body())
                .containsSubsequence("Copy the disk first.", "Next step", "<code>replace member");
    }

    @Test
    void a_waiting_run_shows_its_warnings_under_risk() {
        stage.cluster("prod").databases().fill(300L << 20, 0, 400L << 20, 2L << 30);
        var run = stage.ask("prod", "defragment cluster", "of its size");
        var warnings = stage.progress(run).plan().remarks().all().stream().filter(Remark::isWarning);

        var facts = alice.get("/runs/" + run).body().split("</dl>", 2)[0];
        assertThat(warnings.map(warning -> warning.words().split("[`'\"=]", 2)[0]))
                .isNotEmpty()
                .allMatch(facts::contains);
        assertThat(facts).containsOnlyOnce("<dt>Risk</dt>").doesNotContain("<dt>Warning");
    }

    @Test
    void a_disasters_approval_names_the_cluster() {
        stage.cluster("prod").wipeMemberData(2);
        stage.cluster("prod").wipeMemberData(3);
        var run = stage.ask("prod", "recover cluster from 10.0.1.1", "two disks failed");

        assertThat(alice.get("/runs/" + run).body())
                .contains("<code>approve " + stage.progress(run).digest().brief() + " on prod</code>");
    }

    @Test
    void the_verdict_is_shown_while_the_store_is_down() {
        stage.cluster("prod").kill(2);
        var view = stage.look("prod");
        stage.cutOffStore();

        assertThat(alice.get("/").body()).contains(view.headline());
        assertThat(alice.get("/clusters/prod").body()).contains(view.headline(), "I cannot read my audit record");
        assertThat(alice.get("/record").statusCode()).isEqualTo(503);
    }

    @Test
    void a_run_is_followed_from_its_plan_to_its_end() {
        stage.cluster("prod").wipeMemberData(2);
        stage.look("prod");
        assertThat(alice.get("/clusters/prod").body()).contains("<code>replace member 10.0.1.2 on prod");

        var run = stage.ask("prod", "replace member 10.0.1.2", "its disk was wiped");
        assertThat(alice.get("/runs/" + run).body())
                .contains("Needs 1 approval", "no way back", "http-equiv=\"refresh\"")
                .doesNotContain("class=\"lanes\"");
        assertThat(alice.get("/runs/" + run + "?paused=1").body())
                .contains("Resume")
                .doesNotContain("http-equiv");

        stage.held("prod").holdAfterFirstChange();
        stage.decide("bob", run, "approve %s");
        stage.await(() -> stage.progress(run).verified() > 0);
        assertThat(alice.get("/runs/" + run).body()).contains("Running step", "class=\"lanes\"", "approved by bob");
        assertThat(alice.get("/record?state=running").body()).contains(run.value());

        stage.held("prod").release();
        stage.await(run, RunState.DONE);
        assertThat(alice.get("/runs/" + run).body())
                .contains("steps are done", "can lose 1")
                .containsPattern("<dt>Why</dt><dd>[^<]*10.0.1.2[^<]*its disk was wiped")
                .containsPattern("(?s)<details id=\"step-1\" class=\"good\">((?!</details>).)*<ul class=\"log\">")
                .doesNotContainPattern(">\\d+-\\d+<")
                .doesNotContain("http-equiv");
        assertThat(alice.get("/record?state=done").body()).contains(run.value());
    }

    @Test
    void the_page_of_a_run_lists_the_old_data_as_its_post_mortem_does() {
        stage.cluster("prod").kill(2);
        var run = stage.ask("prod", "replace member 10.0.1.2", "it is down");
        stage.decide("bob", run, "approve %s");
        stage.await(run, RunState.DONE);

        assertThat(alice.get("/runs/" + run).body()).containsPattern("<dt>Left to do</dt><dd>10.0.1.2 keeps ");
    }

    @Test
    void neither_a_page_nor_an_export_nor_a_search_tells_a_secret() {
        stage.cluster("prod").wipeMemberData(2);
        var real = stage.ask(
                "prod", "replace member 10.0.1.2", "I typed " + PageStage.SECRET + " for TICKET=OPS-4711 today");
        stage.decide("bob", real, "approve %s");
        stage.await(real, RunState.DONE);
        var logged = List.of(
                "unrecognized environment variable ETCD_MINE=hush",
                "{\"msg\":\"recognized and used environment"
                        + " variable\",\"variable-name\":\"ETCD_DISCOVERY_PASSWORD\",\"variable-value\":\"hush\"}",
                "Environment={https_proxy=http://me:hush@proxy}",
                "subject CN=etcd-ca is kept");
        var run = new RunId("with-a-journal");
        stage.copy(
                real,
                run,
                event -> event instanceof RunEvent.Heard(var mark, var host, _)
                        ? new RunEvent.Heard(mark, host, logged)
                        : event);
        assertThat(stage.store.auditRecord().entries(run).toString())
                .contains("hush", PageStage.SECRET, "ETCD_INITIAL_CLUSTER=");

        for (var path : List.of(
                "/runs/" + run,
                "/runs/" + run + "?export=md",
                "/runs/" + run + "?export=html",
                "/runs/" + run + "?export=json")) {
            assertThat(alice.get(path).body())
                    .as(path)
                    .contains("etcd-ca is kept", "OPS-4711 today")
                    .doesNotContain("hush", PageStage.SECRET, "ETCD_INITIAL_CLUSTER", "[Service]");
        }
        for (var path : List.of("/record", "/record.csv", "/clusters/prod")) {
            assertThat(alice.get(path).body())
                    .as(path)
                    .contains("I typed", "OPS-4711 today")
                    .doesNotContain(PageStage.SECRET);
        }
        assertThat(links(alice.get("/record?q=marmalade").body(), "/runs/")).isEmpty();
    }

    @Test
    void a_quiet_is_shown_without_steps_or_votes() {
        var run = stage.ask("prod", "quiet 2h", "the rack is moved");
        stage.await(run, RunState.DONE);

        assertThat(alice.get("/record").body())
                .contains("Mute calls about prod until 2026-11-22 05:04", "noted", "the rack is moved");
        assertThat(alice.get("/runs/" + run).body())
                .contains("Mute calls about prod", "alice at 2026-11-22", "the rack is moved")
                .doesNotContain("step", "Steps", "http-equiv");
    }

    @Test
    void the_record_is_paged_searched_and_exported() {
        var first = stage.ask("west", "save snapshot", "=HYPERLINK(\"x\");@INC-7");
        stage.decide("bob", first, "approve %s");
        stage.await(first, RunState.DONE);
        var denied = stage.ask("prod", "save snapshot", "of routine");
        stage.decide("bob", denied, "deny %s because no");
        stage.await(denied, RunState.DENIED);
        IntStream.range(0, 60).forEach(number -> stage.copy(denied, new RunId("copy-" + number), same -> same));

        var newest = alice.get("/record").body();
        stage.copy(denied, new RunId("meanwhile"), same -> same);
        var older = alice.get("/record?" + links(newest, "/record?").getFirst().replace("&#x3D;", "="))
                .body();

        assertThat(links(newest, "/runs/")).hasSize(50).startsWith("copy-59").endsWith("copy-10");
        assertThat(links(older, "/runs/")).hasSize(12).startsWith("copy-9").endsWith(first.value());
        for (var search : List.of(
                "q=inc-7",
                "q=bob+WEST",
                "cluster=west",
                "state=done",
                "q=" + stage.progress(first).digest().brief())) {
            assertThat(links(alice.get("/record?" + search).body(), "/runs/"))
                    .as(search)
                    .containsExactly(first.value());
        }
        assertThat(alice.get("/record.csv").body().lines()).hasSize(64);
        assertThat(alice.get("/record.csv?cluster=west").body())
                .endsWith("\"alice\",\"bob\",\"'=HYPERLINK(\"\"x\"\");'@INC-7\"\r\n");
    }

    /// What follows the prefix in each link that has it.
    private static List<String> links(String page, String prefix) {
        return Pattern.compile("href=\"" + Pattern.quote(prefix) + "([^\"]+)")
                .matcher(page)
                .results()
                .map(link -> link.group(1))
                .toList();
    }

    /// Joins the words of its commands again.
    private String readRunPage(RunId run) {
        return alice.get("/runs/" + run).body().replace("</span> <span>", " ");
    }
}
