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
public final class WebSite {
    private static final Logger LOG = LoggerFactory.getLogger(WebSite.class);
    private static final Duration PAGE_REFRESH = Duration.ofSeconds(10);
    private static final Duration RUN_PAGE_REFRESH = Duration.ofSeconds(3);
    private static final int MAX_RECENT_RUNS = 5;
    private static final int MAX_FORM_BYTES = 200;

    /// Pages share the store and the processor with the runs, which matter more.
    private static final int MAX_CONCURRENT = 4;

    private static final Duration MAX_WAIT = Duration.ofSeconds(3);

    /// What the configuration says.
    public record Settings(
            WebPageAddress address, People people, List<Inventory> clusters, Optional<ProxyLogin> proxy) {
        public Settings {
            clusters = List.copyOf(clusters);
        }
    }

    /// What the pages are made from.
    public record Sources(
            WatchStatus watch, AuditRecord auditRecord, RunFormatter texts, Redactor redaction, Clock clock) {}

    /// A page that only says something.
    record MessagePage(String title, List<RichText> lines) {}

    private interface PageHandler {
        HttpReply render(HttpCall call, Viewer viewer);
    }

    private final Sources sources;
    private final AllowedHostNames names;
    private final PageAuthenticator pageAuthenticator;
    private final SecretMask secretMask;
    private final PageTemplates templates;
    private final RunIndex index;
    private final Semaphore slots = new Semaphore(MAX_CONCURRENT, true);

    /// Ends the sessions of people whom these settings do not have any more.
    public WebSite(Settings settings, Sources sources, PageSessions sessions) {
        this.sources = sources;
        names = new AllowedHostNames(
                List.of(URI.create(settings.address().base()).getHost()));
        pageAuthenticator = new PageAuthenticator(settings, sessions);
        secretMask = new SecretMask(sources.redaction());
        templates = new PageTemplates(secretMask);
        index = new RunIndex(sources.auditRecord(), secretMask, sources.clock());
    }

    public SignInLinks signInLinks() {
        return pageAuthenticator;
    }

    public Routes routes() {
        return templates
                .staticFileRoutes()
                .get("/", requireLogin(this::serveOverview))
                .get(SiteLink.CLUSTERS_PATH + "*", requireLogin(this::serveCluster))
                .get(WebPageAddress.RUNS_PATH + "*", requireLogin(this::serveRun))
                .get(SiteLink.RECORD_PATH, requireLogin(this::serveAuditRecord))
                .get(AuditRecordPage.CSV_PATH, requireLogin(this::serveCsv))
                .get(PageAuthenticator.LOGIN_PATH, requireHostName(this::serveLogin))
                .post(PageAuthenticator.LOGIN_PATH, requireHostName(this::signIn))
                .post("/logout", requireHostName(this::signOut));
    }

    /// For a bot that does not lead. Its page keeps refreshing, so that an unattended display recovers.
    public static Routes standbyRoutes() {
        var templates = new PageTemplates(new SecretMask(new Redactor()));
        Routes.Handler away = call -> retryReply(
                templates,
                call,
                "This bot is not the active one",
                "It is starting, reloading or on standby. Only the active bot shows the clusters.");
        return Stream.of(
                        "/",
                        SiteLink.CLUSTERS_PATH + "*",
                        WebPageAddress.RUNS_PATH + "*",
                        SiteLink.RECORD_PATH,
                        AuditRecordPage.CSV_PATH,
                        PageAuthenticator.LOGIN_PATH)
                .map(path -> Routes.NONE.get(path, away))
                .reduce(templates.staticFileRoutes().post(PageAuthenticator.LOGIN_PATH, away), Routes::and);
    }

    /// The listener checks the name only on loopback. Behind a proxy, DNS rebinding could also forge its header.
    private Routes.Handler requireHostName(Routes.Handler answer) {
        return call -> names.allows(call.host()) ? answer.handle(call) : AllowedHostNames.refusal();
    }

    private Routes.Handler requireLogin(PageHandler page) {
        return requireHostName(call -> pageAuthenticator
                .authenticate(call)
                .map(viewer -> renderThrottled(page, call, viewer))
                .orElseGet(() -> signInPrompt(call)));
    }

    private HttpReply renderThrottled(PageHandler page, HttpCall call, Viewer viewer) {
        try {
            if (slots.tryAcquire(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    return page.render(call, viewer);
                } finally {
                    slots.release();
                }
            }
        } catch (AuditRecord.StoreException e) {
            LOG.warn("a page could not read the record: {}", e.getMessage());
            var why = "My own database (not etcd's) failed. My log says why.";
            return retryReply(templates, call, "I cannot read my record", why);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return retryReply(templates, call, "I am busy", "Too many pages are being asked for at once.");
    }

    private HttpReply signInPrompt(HttpCall call) {
        var login = pageAuthenticator.proxyLogin(call);
        if (login.isPresent()) {
            var why = "Your proxy has signed you in as " + login.get() + ". My configuration has no such person.";
            return messageReply(403, "I do not know you", why, "Ask whoever runs me to add you.");
        }
        var how = "Say `page` to me in your cluster's room. I answer with a link that only you see.";
        return pageAuthenticator.rememberRequestedPage(call, messageReply(403, "Sign in from your chat", how));
    }

    private HttpReply serveLogin(HttpCall call) {
        var ticket = call.query(PageAuthenticator.TICKET_PARAM).orElse("");
        return pageAuthenticator
                .findTicketHolder(ticket)
                .map(person -> templates.render(
                        200, "login", PageFrame.signedOut("Sign in"), Map.of("person", person, "ticket", ticket)))
                .orElseGet(this::expiredLinkReply);
    }

    private HttpReply signIn(HttpCall call) throws IOException {
        if (!PageAuthenticator.isFromOwnPage(call)) {
            return crossSiteReply();
        }
        return call.readBody(MAX_FORM_BYTES)
                .flatMap(form ->
                        FormData.findField(new String(form, StandardCharsets.UTF_8), PageAuthenticator.TICKET_PARAM))
                .flatMap(ticket -> pageAuthenticator.signIn(call, ticket))
                .orElseGet(this::expiredLinkReply);
    }

    private HttpReply signOut(HttpCall call) {
        return PageAuthenticator.isFromOwnPage(call) ? pageAuthenticator.signOut(call) : crossSiteReply();
    }

    private HttpReply expiredLinkReply() {
        return messageReply(
                403,
                "This link does not work any more",
                "A link works once, within " + SignInLinks.LINK_LIFETIME.toMinutes() + " minutes.",
                "For a new one, say `page` in your cluster's room.");
    }

    private HttpReply crossSiteReply() {
        return messageReply(403, "I did nothing", "Another web site has sent you here.");
    }

    private HttpReply serveOverview(HttpCall call, Viewer viewer) {
        var now = sources.clock().now();
        var page = OverviewPage.of(sources.watch(), viewer, call, now);
        var frame = PageFrame.of(page.title(), viewer, now).withAutoRefresh(PAGE_REFRESH, page.self(), call);
        return templates.render(200, "overview", frame, page);
    }

    private HttpReply serveCluster(HttpCall call, Viewer viewer) {
        var found = viewer.findCluster(call.lastPathSegment()).flatMap(sources.watch()::cluster);
        if (found.isEmpty()) {
            return notFoundReply("cluster", viewer);
        }
        var view = found.get();
        var name = view.inventory().name();
        var runs = index.find(index.listIds(Optional.of(name)), _ -> true, MAX_RECENT_RUNS, MAX_WAIT);
        var now = sources.clock().now();
        var frame = PageFrame.of(name + ": " + view.state().word(), viewer, now)
                .withAutoRefresh(PAGE_REFRESH, SiteLink.to(SiteLink.to(name)), call);
        return templates.render(200, "cluster", frame, ClusterPage.of(view, runs.runs(), now));
    }

    private HttpReply serveRun(HttpCall call, Viewer viewer) {
        var entries = call.lastPathSegment().matches("[A-Za-z0-9-]{1,64}")
                ? sources.auditRecord().entries(new RunId(call.lastPathSegment()))
                : List.<RunEntry>of();
        if (entries.isEmpty()) {
            return notFoundReply("run", viewer);
        }
        var asked = RunProgress.of(entries.subList(0, 1));
        var cluster = viewer.clusters().get(asked.request().plan().ask().cluster());
        if (cluster == null) {
            return notFoundReply("run", viewer);
        }
        if (QuietPeriodPage.isQuietPeriodRun(asked)) {
            var page = QuietPeriodPage.of(asked);
            return templates.render(200, "quiet", frameFor(page.title(), viewer), page);
        }
        var file = "run-" + call.lastPathSegment();
        return switch (call.query("export").orElse("")) {
            case "md" ->
                downloadReply(file + ".md", "text/markdown", sources.texts().toMarkdown(entries, secretMask));
            case "html" ->
                downloadReply(file + ".html", "text/html", sources.texts().toHtml(entries, secretMask));
            default -> {
                var page = RunPage.of(entries, cluster, sources.texts(), secretMask);
                var frame = frameFor(CardHeadline.capitalize(page.badge().label()) + ": " + page.title(), viewer);
                var shown =
                        page.over() ? frame : frame.withAutoRefresh(RUN_PAGE_REFRESH, SiteLink.to(page.href()), call);
                yield templates.render(200, "run", shown, page);
            }
        };
    }

    private HttpReply serveAuditRecord(HttpCall call, Viewer viewer) {
        return templates.render(200, "record", frameFor("Record", viewer), AuditRecordPage.of(index, viewer, call));
    }

    private HttpReply serveCsv(HttpCall call, Viewer viewer) {
        return AuditRecordPage.toCsv(index, viewer, call)
                .map(table -> downloadReply("record.csv", "text/csv", table))
                .orElseGet(() -> messageReply(
                        503,
                        "The record is long",
                        "I have not read all of it yet. Load this page again, or export one cluster."));
    }

    private PageFrame frameFor(String title, Viewer viewer) {
        return PageFrame.of(title, viewer, sources.clock().now());
    }

    private static HttpReply downloadReply(String file, String type, String content) {
        return HttpReply.of(200, type, content)
                .withHeader("Content-Disposition", "attachment; filename=\"" + file + "\"");
    }

    /// The same answer whether it does not exist or is somebody else's.
    private HttpReply notFoundReply(String thing, Viewer viewer) {
        var advice = viewer.hasSession()
                ? "If it belongs to another room, say `page` there and open that link in this browser."
                : "If it belongs to another room, ask whoever runs me for that room.";
        var message = new MessagePage("Your rooms have no such " + thing, List.of(RichText.of(advice)));
        return templates.render(404, "message", frameFor(message.title(), viewer), message);
    }

    private HttpReply messageReply(int status, String title, String... lines) {
        var message = new MessagePage(title, Stream.of(lines).map(RichText::of).toList());
        return templates.render(status, "message", PageFrame.signedOut(title), message);
    }

    private static HttpReply retryReply(PageTemplates templates, HttpCall call, String title, String line) {
        var frame = PageFrame.signedOut(title).withAutoRefresh(PAGE_REFRESH, SiteLink.to("/"), call);
        return templates.render(503, "message", frame, new MessagePage(title, List.of(RichText.of(line))));
    }
}
