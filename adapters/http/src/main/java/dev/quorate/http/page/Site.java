package dev.quorate.http.page;

import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.network.FormData;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.People;
import dev.quorate.core.port.SignInLinks;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.watch.WatchStatus;
import dev.quorate.http.AllowedHostNames;
import dev.quorate.http.HttpCall;
import dev.quorate.http.HttpReply;
import dev.quorate.http.Routes;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The routes of the page. Each one that shows data requires a login.
public final class Site {
    private static final Logger LOG = LoggerFactory.getLogger(Site.class);
    private static final Duration WATCH = Duration.ofSeconds(10);
    private static final Duration RUN = Duration.ofSeconds(3);
    private static final int RUNS_OF_A_CLUSTER = 5;
    private static final int LONGEST_FORM = 200;

    /// Pages share the store and the processor with the runs, which matter more.
    private static final int AT_ONCE = 4;

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(3);

    /// What the configuration says.
    public record Settings(
            WebPageAddress address, People people, List<Inventory> clusters, Optional<ProxyLogin> proxy) {
        public Settings {
            clusters = List.copyOf(clusters);
        }
    }

    /// What the pages are made from.
    public record Sources(WatchStatus board, AuditRecord journal, RunTexts texts, Redactor redaction, Clock clock) {}

    /// A page that only says something.
    record Message(String title, List<Words> lines) {}

    private interface Page {
        HttpReply of(HttpCall call, Viewer viewer);
    }

    private final Sources sources;
    private final AllowedHostNames names;
    private final Gate gate;
    private final Veil veil;
    private final Templates templates;
    private final RunIndex index;
    private final Semaphore places = new Semaphore(AT_ONCE, true);

    /// Ends the sessions of people whom these settings do not have any more.
    public Site(Settings settings, Sources sources, Sessions sessions) {
        this.sources = sources;
        names = new AllowedHostNames(
                List.of(URI.create(settings.address().base()).getHost()));
        gate = new Gate(settings, sessions);
        veil = new Veil(sources.redaction());
        templates = new Templates(veil);
        index = new RunIndex(sources.journal(), veil, sources.clock());
    }

    public SignInLinks entrance() {
        return gate;
    }

    public Routes routes() {
        return templates
                .files()
                .get("/", inside(this::overview))
                .get(Link.CLUSTERS + "*", inside(this::cluster))
                .get(WebPageAddress.RUNS + "*", inside(this::run))
                .get(Link.RECORD, inside(this::record))
                .get(RecordPage.CSV, inside(this::csv))
                .get(Gate.LOGIN, named(this::welcome))
                .post(Gate.LOGIN, named(this::signIn))
                .post("/logout", named(call -> Gate.isFromOwnPage(call) ? gate.signOut(call) : forged()));
    }

    /// For a bot that does not lead. Its page keeps refreshing, so that an unattended display recovers.
    public static Routes standingBy() {
        var templates = new Templates(new Veil(new Redactor()));
        Routes.Handler away = call -> retrying(
                templates,
                call,
                "This bot is not the active one",
                "It is starting, reloading or on standby. Only the active bot shows the clusters.");
        return Stream.of("/", Link.CLUSTERS + "*", WebPageAddress.RUNS + "*", Link.RECORD, RecordPage.CSV, Gate.LOGIN)
                .map(path -> Routes.NONE.get(path, away))
                .reduce(templates.files().post(Gate.LOGIN, away), Routes::and);
    }

    /// The listener checks the name only on loopback. Behind a proxy, DNS rebinding could also forge its header.
    private Routes.Handler named(Routes.Handler answer) {
        return call -> names.allows(call.host()) ? answer.handle(call) : AllowedHostNames.refusal();
    }

    private Routes.Handler inside(Page page) {
        return named(call ->
                gate.viewer(call).map(viewer -> inTurn(page, call, viewer)).orElseGet(() -> outside(call)));
    }

    private HttpReply inTurn(Page page, HttpCall call, Viewer viewer) {
        try {
            if (places.tryAcquire(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    return page.of(call, viewer);
                } finally {
                    places.release();
                }
            }
        } catch (AuditRecord.StoreException e) {
            LOG.warn("a page could not read the record: {}", e.getMessage());
            return retrying(
                    templates,
                    call,
                    "I cannot read my record",
                    "My own database (not etcd's) failed. My log says why.");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return retrying(templates, call, "I am busy", "Too many pages are being asked for at once.");
    }

    private HttpReply outside(HttpCall call) {
        return gate.proxyLogin(call)
                .map(login -> message(
                        403,
                        "I do not know you",
                        "Your proxy has signed you in as " + login + ". My configuration has no such person.",
                        "Ask whoever runs me to add you."))
                .orElseGet(() -> gate.remembering(
                        call,
                        message(
                                403,
                                "Sign in from your chat",
                                "Say `page` to me in your cluster's room. I answer with a link that only you see.")));
    }

    private HttpReply welcome(HttpCall call) {
        var ticket = call.query(Gate.TICKET).orElse("");
        return gate.holderOf(ticket)
                .map(person -> templates.render(
                        200, "login", Frame.outside("Sign in"), Map.of("person", person, "ticket", ticket)))
                .orElseGet(this::spent);
    }

    private HttpReply signIn(HttpCall call) throws IOException {
        if (!Gate.isFromOwnPage(call)) {
            return forged();
        }
        return call.readBody(LONGEST_FORM)
                .flatMap(form -> FormData.findField(new String(form, StandardCharsets.UTF_8), Gate.TICKET))
                .flatMap(ticket -> gate.signIn(call, ticket))
                .orElseGet(this::spent);
    }

    private HttpReply spent() {
        return message(
                403,
                "This link does not work any more",
                "A link works once, within " + SignInLinks.VALID.toMinutes() + " minutes.",
                "For a new one, say `page` in your cluster's room.");
    }

    private HttpReply forged() {
        return message(403, "I did nothing", "Another web site has sent you here.");
    }

    private HttpReply overview(HttpCall call, Viewer viewer) {
        var now = sources.clock().now();
        var page = OverviewPage.of(sources.board(), viewer, call, now);
        return templates.render(
                200, "overview", Frame.of(page.title(), viewer, now).live(WATCH, page.self(), call), page);
    }

    private HttpReply cluster(HttpCall call, Viewer viewer) {
        return viewer.cluster(call.lastSegment())
                .flatMap(sources.board()::cluster)
                .map(view -> {
                    var name = view.inventory().name();
                    var runs = index.find(index.ids(Optional.of(name)), _ -> true, RUNS_OF_A_CLUSTER, LONGEST_WAIT);
                    var now = sources.clock().now();
                    var frame = Frame.of(name + ": " + view.state().word(), viewer, now)
                            .live(WATCH, Link.to(Link.to(name)), call);
                    return templates.render(200, "cluster", frame, ClusterPage.of(view, runs.runs(), now));
                })
                .orElseGet(() -> missing("cluster", viewer));
    }

    private HttpReply run(HttpCall call, Viewer viewer) {
        var entries = call.lastSegment().matches("[A-Za-z0-9-]{1,64}")
                ? sources.journal().entries(new RunId(call.lastSegment()))
                : List.<RunEntry>of();
        if (entries.isEmpty()) {
            return missing("run", viewer);
        }
        var asked = RunProgress.of(entries.subList(0, 1));
        var cluster = viewer.clusters().get(asked.request().plan().ask().cluster());
        if (cluster == null) {
            return missing("run", viewer);
        }
        if (QuietPage.isFor(asked)) {
            var page = QuietPage.of(asked);
            return templates.render(200, "quiet", frameFor(page.title(), viewer), page);
        }
        var file = "run-" + call.lastSegment();
        return switch (call.query("export").orElse("")) {
            case "md" -> download(file + ".md", "text/markdown", sources.texts().toMarkdown(entries, veil));
            case "html" -> download(file + ".html", "text/html", sources.texts().toHtml(entries, veil));
            default -> {
                var page = RunPage.of(entries, cluster, sources.texts(), veil);
                var frame = frameFor(CardHeadline.capitalize(page.badge().label()) + ": " + page.title(), viewer);
                yield templates.render(
                        200, "run", page.over() ? frame : frame.live(RUN, Link.to(page.href()), call), page);
            }
        };
    }

    private HttpReply record(HttpCall call, Viewer viewer) {
        return templates.render(200, "record", frameFor("Record", viewer), RecordPage.of(index, viewer, call));
    }

    private HttpReply csv(HttpCall call, Viewer viewer) {
        return RecordPage.csv(index, viewer, call)
                .map(table -> download("record.csv", "text/csv", table))
                .orElseGet(() -> message(
                        503,
                        "The record is long",
                        "I have not read all of it yet. Load this page again, or export one cluster."));
    }

    private Frame frameFor(String title, Viewer viewer) {
        return Frame.of(title, viewer, sources.clock().now());
    }

    private static HttpReply download(String file, String type, String content) {
        return HttpReply.of(200, type, content)
                .withHeader("Content-Disposition", "attachment; filename=\"" + file + "\"");
    }

    /// The same answer whether it does not exist or is somebody else's.
    private HttpReply missing(String thing, Viewer viewer) {
        var message = new Message(
                "Your rooms have no such " + thing,
                List.of(Words.of(
                        viewer.hasSession()
                                ? "If it belongs to another room, say `page` there and open that link in this browser."
                                : "If it belongs to another room, ask whoever runs me for that room.")));
        return templates.render(404, "message", frameFor(message.title(), viewer), message);
    }

    private HttpReply message(int status, String title, String... lines) {
        return templates.render(
                status,
                "message",
                Frame.outside(title),
                new Message(title, Stream.of(lines).map(Words::of).toList()));
    }

    private static HttpReply retrying(Templates templates, HttpCall call, String title, String line) {
        return templates.render(
                503,
                "message",
                Frame.outside(title).live(WATCH, Link.to("/"), call),
                new Message(title, List.of(Words.of(line))));
    }
}
