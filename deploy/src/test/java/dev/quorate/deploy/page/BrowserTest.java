package dev.quorate.deploy.page;

import static dev.quorate.deploy.page.PageStage.OPS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.approval.Person;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import dev.quorate.core.watch.ClusterStatus;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// The pages in a real Chromium. With -Dpictures=true it leaves their pictures in target/pictures/page.
@Tag("programs")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
@Tag("monitoring")
final class BrowserTest {

    private static final String HOSTILE = "\"'><img src=x id=hostile onerror=alert(1)><script"
            + " id=hostile>alert(1)</script></title></svg>{{frame}}&lt;\u202e"
            + "W".repeat(150);

    /// Names each text that is too faint against what lies behind it, by WCAG's formula.
    private static final String FAINT = """
        const light = color => color.match(/[\\d.]+/g).slice(0, 3).map(v => v / 255)
            .map(v => v <= 0.04045 ? v / 12.92 : ((v + 0.055) / 1.055) ** 2.4)
            .reduce((sum, v, i) => sum + v * [0.2126, 0.7152, 0.0722][i], 0.05);
        const ground = e => (c => c === 'rgba(0, 0, 0, 0)' ? ground(e.parentElement) : c)(getComputedStyle(e).backgroundColor);
        [...document.body.querySelectorAll(':not(svg *, option)')]
            .filter(e => [...e.childNodes].some(n => n.nodeType === 3 && n.data.trim()))
            .filter(e => (r => Math.max(r, 1 / r) < 4.5)(light(getComputedStyle(e).color) / light(ground(e))))
            .map(e => e.outerHTML).join()
        """;

    /// Names each text of a command in which a line ends between `--` and the option's name.
    private static final String WRAPPED_OPTIONS = """
        const wraps = (text, at) => {
          const range = document.createRange();
          range.setStart(text, at);
          range.setEnd(text, at + 3);
          return range.getClientRects().length > 1;
        };
        [...document.querySelectorAll('.commands *')].flatMap(e => [...e.childNodes]).filter(n => n.nodeType === 3)
          .filter(text => [...text.data.matchAll(/(?<!\\S)--\\w/g)].some(found => wraps(text, found.index)))
          .map(text => text.data).join()
        """;

    private Browser browser;

    @BeforeAll
    void start(@TempDir Path profile) throws IOException {
        browser = new Browser(profile);
    }

    @AfterAll
    void end() {
        browser.close();
    }

    @Test
    void every_page_fits_a_phone_and_a_desk_by_day_and_by_night() throws IOException {
        var night = Night.begun();
        try (var stage = night.stage()) {
            signIn(stage);
            var pages = Map.of(
                    "clusters",
                    "/",
                    "cluster",
                    "/clusters/prod-eu",
                    "outage",
                    "/clusters/k8s-lab",
                    "healthy",
                    "/clusters/registry",
                    "incident",
                    "/incidents/" + night.incident(),
                    "waiting",
                    "/runs/" + night.waiting(),
                    "running",
                    "/runs/" + night.running(),
                    "done",
                    "/runs/" + night.done(),
                    "quiet",
                    "/runs/" + night.quiet(),
                    "record",
                    "/record");
            for (var page : pages.entrySet()) {
                check(stage, page.getKey(), page.getValue() + "?paused=1");
            }
            browser.use(Browser.Screen.PHONE, false);
            browser.open(stage.base() + "/clusters/k8s-lab?paused=1");
            assertThat(browser.ask("document.body.scrollHeight").asInt()).isLessThan(2400);
            assertThat(browser.text()).doesNotContain("that call is critical");
            browser.open(stage.base() + "/clusters/prod-eu?paused=1");
            assertThat(browser.text()).contains("is a warning here", "that call is critical");

            checkWaitingPlan(stage.base() + "/runs/" + night.waiting() + "?paused=1");
            browser.use(Browser.Screen.MANUAL, false);
            browser.open(stage.base());
            keep("wall", 1.5);

            var healthy = stage.look("registry");
            IntStream.range(9, 1000).forEach(number -> stage.twin(healthy, "edge-" + number));
            stage.configure(PageStage.people("alice"), Optional.empty());
            check(stage, "thousand", "/?paused=1");
        }
    }

    @Test
    void hostile_text_stays_text_in_every_field() throws IOException {
        try (var stage = new PageStage(Map.of("prod", OPS))) {
            stage.cluster("prod").wipeMemberData(2);
            stage.show(hostile(stage.look("prod")));
            var real = stage.ask("prod", "replace member 10.0.1.2", HOSTILE);
            stage.decide("bob", real, "approve %s because " + HOSTILE);
            stage.await(real, RunState.DONE);
            var run = new RunId("hostile");
            stage.copy(real, run, BrowserTest::hostile);
            var incident = stage.openIncident("prod", OPS, HOSTILE, HOSTILE);
            stage.record(incident, new IncidentEvent.Acknowledged(HOSTILE, HOSTILE, HOSTILE));
            stage.recordPlan(incident, run);
            stage.configure(
                    new MemoryPeople(Map.of(People.Account.ofId("unix", "alice"), new Person(HOSTILE, Set.of()))),
                    Optional.empty());
            var typed = URLEncoder.encode(HOSTILE, StandardCharsets.UTF_8);
            check(
                    stage,
                    "hostile-login",
                    stage.link("alice", OPS).substring(stage.base().length()));
            browser.choose("Sign in");

            var pages = Map.of(
                    "clusters",
                    "/?",
                    "cluster",
                    "/clusters/prod?",
                    "run",
                    "/runs/" + run + "?",
                    "incident",
                    "/incidents/" + incident + "?",
                    "record",
                    "/record?",
                    "search",
                    "/record?q=" + typed + "&cluster=" + typed + "&state=" + typed + "&",
                    "find",
                    "/?q=" + typed + "&state=" + typed + "&");
            for (var page : pages.entrySet()) {
                check(stage, "hostile-" + page.getKey(), page.getValue() + "paused=1");
                assertThat(browser.text())
                        .contains("<script id=hostile>alert(1)</script></title></svg>{{frame}}&lt;\\u{202e}");
            }
        }
    }

    @Test
    void the_keyboard_reaches_a_run_which_refreshes_until_it_is_paused() {
        try (var stage = new PageStage(Map.of("prod", OPS))) {
            var run = stage.ask("prod", "save snapshot", "of a test");
            browser.use(Browser.Screen.PHONE, false);
            signIn(stage);
            browser.choose("Pause");
            assertThat(browser.ask("document.querySelectorAll('script, noscript').length")
                            .asInt())
                    .isZero();
            browser.choose("Audit record");
            browser.choose("Save");

            // A refresh keeps the place, the selection and what the reader has unfolded.
            browser.await("""
                scrollTo(0, 200), document.querySelector('details').open = true,
                getSelection().selectAllChildren(document.querySelector('.say code')), window.old = scrollY === 200
                """);
            var kept = "window.old && document.querySelector('details').open";
            stage.clock.advance(Duration.ofMinutes(1));
            browser.await("document.querySelector('.live').textContent.startsWith('03:05')");
            assertThat(browser.ask(kept + " && scrollY === 200 && String(getSelection()).startsWith('approve ')")
                            .asBoolean())
                    .isTrue();

            // A page that cannot be refreshed says so, and recovers.
            browser.setOffline(true);
            browser.await("!document.getElementById('offline').hidden");
            browser.setOffline(false);
            stage.decide("bob", run, "approve %s");
            stage.await(run, RunState.DONE);
            browser.await(kept + " && document.body.innerText.includes('The run took')");
            var patched = browser.ask("document.body.textContent").asText();
            assertThat(browser.text()).doesNotContain("out of date");
            browser.open(stage.base() + "/runs/" + run);
            assertThat(patched)
                    .isEqualTo(browser.ask("document.body.textContent").asText());

            browser.choose("Sign out");
            browser.await("document.body.innerText.includes('Sign in from your chat')");
        }
    }

    @Test
    void without_javascript_a_page_reloads() {
        try (var stage = new PageStage(Map.of("prod", OPS))) {
            var run = stage.ask("prod", "save snapshot", "of a test");
            signIn(stage);
            browser.allowScripts(false);
            browser.open(stage.base() + "/runs/" + run);

            browser.loading(() -> stage.clock.advance(Duration.ofMinutes(1)));

            browser.await("document.querySelector('.live').textContent.startsWith('03:05')");
        } finally {
            browser.allowScripts(true);
        }
    }

    /// A desk shows all commands. A phone shows those of the step with no way back, and wraps none after its `--`.
    private void checkWaitingPlan(String url) throws IOException {
        var shown = "[...document.querySelectorAll('.commands')].filter(list => list.checkVisibility()).length";
        browser.use(Browser.Screen.DESK, false);
        browser.open(url);
        assertThat(browser.ask(shown).asInt()).isGreaterThan(10);
        browser.use(Browser.Screen.PHONE, false);
        assertThat(browser.ask(shown).asInt()).isOne();
        assertThat(browser.ask("document.body.scrollHeight").asInt()).isLessThan(3200);
        browser.ask("document.querySelectorAll('details').forEach(step => step.open = true)");
        assertThat(browser.ask("{" + WRAPPED_OPTIONS + "}").asText()).isEmpty();
        assertThat(browser.ask("document.documentElement.scrollWidth").asInt()).isEqualTo(Browser.Screen.PHONE.width());
        keep("waiting-phone-unfolded", 1);
    }

    private void keep(String name, double scale) throws IOException {
        if (Boolean.getBoolean("pictures")) {
            Files.write(
                    Files.createDirectories(Path.of("target/pictures/page")).resolve(name + ".png"),
                    browser.picture(2600, scale));
        }
    }

    private void signIn(PageStage stage) {
        browser.open(stage.link("alice", OPS));
        browser.choose("Sign in");
    }

    private void check(PageStage stage, String name, String path) throws IOException {
        browser.complaints.clear();
        browser.requests.clear();
        browser.open(stage.base() + path);
        for (var screen : List.of(Browser.Screen.PHONE, Browser.Screen.DESK)) {
            for (var dark : List.of(false, true)) {
                var shown = name + "-" + screen.name() + (dark ? "-dark" : "");
                browser.use(screen, dark);
                keep(shown, 1);
                assertThat(browser.ask("document.documentElement.scrollWidth").asInt())
                        .as(shown)
                        .isEqualTo(screen.width());
                assertThat(browser.ask("{" + FAINT + "}").asText()).as(shown).isEmpty();
                assertThat(browser.ask("getComputedStyle(document.documentElement).backgroundColor")
                                .asText())
                        .as(shown)
                        .startsWith(dark ? "rgb(13," : "rgb(244,");
            }
        }
        assertThat(browser.ask("document.querySelectorAll('script:not([src^=\"/refresh.js\"]), #hostile,"
                                + " [onerror]').length")
                        .asInt())
                .as(name)
                .isZero();
        assertThat(browser.text()).as(name).doesNotContain("\u202e");
        assertThat(browser.complaints).as(name).isEmpty();
        assertThat(browser.requests).as(name).allMatch(url -> url.startsWith(stage.base() + "/"));
    }

    private static RunEvent hostile(RunEvent event) {
        return switch (event) {
            case RunEvent.Heard(var mark, var host, _) -> new RunEvent.Heard(mark, host, List.of(HOSTILE));
            case RunEvent.Acted(var mark, _) -> new RunEvent.Acted(mark, List.of(HOSTILE));
            case RunEvent.Closed(var state, _) -> new RunEvent.Closed(state, HOSTILE + "\n" + HOSTILE);
            default -> event;
        };
    }

    private static ClusterStatus hostile(ClusterStatus view) {
        var real = view.seen().orElseThrow();
        var at = real.at();
        var endpoints = real.endpoints().stream().map(BrowserTest::hostile).toList();
        var run = new OpenRun(
                HOSTILE, HOSTILE, OpenRun.State.HALTED, HOSTILE, at, Set.of(), HOSTILE, Set.of(), "", false);
        var seen = ClusterState.of(
                        real.name(), at, endpoints, real.hosts(), List.of(Snapshot.of(at, HOSTILE, 1, HOSTILE, 1)))
                .withExam(real.exam().withRuns(List.of(run)));
        var finding = new Code(HOSTILE, Layer.HOST, Severity.CRITICAL)
                .inCluster(HOSTILE + "`" + HOSTILE + "`")
                .shownBy(Clue.read(at, HOSTILE))
                .meaning(HOSTILE)
                .curedBy(
                        new Cure.Command(HOSTILE, new BotCommand(BotCommand.Verb.LOGS, HOSTILE, "")),
                        new Cure.ByHand(HOSTILE, HOSTILE));
        var points = List.of(new Past.Point(at.getEpochSecond(), true, true, Integer.MAX_VALUE, 0, Long.MAX_VALUE, 0));
        var past = Past.NONE
                .withMembers(Map.of(
                        new Address("w".repeat(60) + ".example"), new Past.Course(points, List.of(), Optional.empty())))
                .withEvents(List.of(new Past.Event(at, HOSTILE)));
        return new ClusterStatus(
                view.inventory(),
                true,
                Optional.of(seen),
                HOSTILE,
                new Advice(List.of(finding), Optional.of(finding), Optional.empty()),
                past,
                Optional.of(at.plusSeconds(7200)),
                Map.of());
    }

    private static EndpointView hostile(EndpointView view) {
        if (view instanceof EndpointView.Answered(var url, var evidence, var status, EndpointView.Current read)) {
            var members = read.members().stream()
                    .map(one -> one.withName(HOSTILE).withLearner(false))
                    .toList();
            return new EndpointView.Answered(
                    url, evidence, status, new EndpointView.Current(read.revision(), members, read.alarms()));
        }
        return EndpointView.Silent.of(view.endpoint(), view.evidence(), EndpointView.Silence.OTHER, HOSTILE);
    }
}
