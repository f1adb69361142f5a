package dev.quorate.http.page;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.network.FormData;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.chat.SignInLinks;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.recording.EndpointChooser;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.watch.ClusterStatus;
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
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The routes of the page. Each one that shows data requires a login.
public final class WebSite {
    private static final Logger LOG = LoggerFactory.getLogger(WebSite.class);
    private static final Duration PAGE_REFRESH = Duration.ofSeconds(10);
    private static final Duration RUN_PAGE_REFRESH = Duration.ofSeconds(3);
    private static final int MAX_RECENT_RUNS = 5;
    private static final int MAX_RECENT_INCIDENTS = 3;
    private static final String ID_PATTERN = "[A-Za-z0-9-]{1,64}";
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
            WatchStatus watch, AuditRecord auditRecord, RecordReader texts, Redactor redaction, Clock clock) {}

    /// A page that only says something.
    record MessagePage(String title, List<RichText> lines) {}

    private interface PageHandler {
        HttpReply render(HttpCall call, Viewer viewer);
    }

    private final Sources sources;
    private final AllowedHostNames names;
    private final PageAuthenticator pageAuthenticator;
    private final UnaryOperator<String> secretMask;
    private final PageTemplates templates;
    private final People people;
    private final RunIndex index;
    private final IncidentIndex incidents;
    private final Semaphore slots = new Semaphore(MAX_CONCURRENT, true);

    /// Ends the sessions of people whom these settings do not have any more.
    public WebSite(Settings settings, Sources sources, PageSessions sessions) {
        this.sources = sources;
        names = new AllowedHostNames(
                List.of(URI.create(settings.address().base()).getHost()));
        pageAuthenticator = new PageAuthenticator(settings, sessions);
        secretMask = sources.redaction()::mask;
        templates = new PageTemplates(secretMask, PodNames.ofClusters(settings.clusters().stream()));
        index = new RunIndex(sources.auditRecord(), secretMask, sources.clock());
        incidents = new IncidentIndex(sources.texts().incidents(), secretMask, sources.clock());
        people = settings.people();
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
                .get(SiteLink.INCIDENTS_PATH + "*", requireLogin(this::serveIncident))
                .get(SiteLink.RECORD_PATH, requireLogin(this::serveAuditRecord))
                .get(AuditRecordPage.CSV_PATH, requireLogin(this::serveCsv))
                .get(PageAuthenticator.LOGIN_PATH, requireHostName(this::serveLogin))
                .post(PageAuthenticator.LOGIN_PATH, requireHostName(this::signIn))
                .post("/logout", requireHostName(this::signOut));
    }

    /// For a bot that does not lead. Its page keeps refreshing, so that an unattended display recovers.
    public static Routes standbyRoutes() {
        var templates = new PageTemplates(new Redactor()::mask, PodNames.NONE);
        Routes.Handler away = call -> retryReply(
                templates,
                call,
                "This bot is not the active one",
                "This bot is starting, reloading or on standby. Only the active bot shows the clusters.");
        return Stream.of(
                        "/",
                        SiteLink.CLUSTERS_PATH + "*",
                        WebPageAddress.RUNS_PATH + "*",
                        SiteLink.INCIDENTS_PATH + "*",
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
            if (slots.tryAcquire(NetworkDeadline.of(MAX_WAIT).toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    return page.render(call, viewer);
                } finally {
                    slots.release();
                }
            }
        } catch (AuditRecord.StoreException e) {
            LOG.warn("a page could not read the audit record: {}", e.getMessage());
            var why = "Quorate's own database has failed, which does not affect etcd. Quorate's log has the error.";
            return retryReply(templates, call, "I cannot read the audit record", why);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return retryReply(templates, call, "I am busy", "Too many pages were requested at the same time. Try again.");
    }

    private HttpReply signInPrompt(HttpCall call) {
        var login = pageAuthenticator.proxyLogin(call);
        if (login.isPresent()) {
            var why = "Your proxy has signed you in as " + login.get() + ", but my configuration has no such person.";
            return messageReply(
                    403,
                    "I do not know you",
                    why,
                    "Ask Quorate's administrator to add this login to `http.proxy.logins`, and you to `people`.");
        }
        var how = "Say `page` to me in your cluster's chat room. I answer with a sign-in link that only you can see.";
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
                "A sign-in link works only once, and expires after " + SignInLinks.LINK_LIFETIME.toMinutes()
                        + " minutes.",
                "For a new link, say `page` in your cluster's chat room.");
    }

    private HttpReply crossSiteReply() {
        return messageReply(
                403, "Request refused", "The request came from another web site, so I did not sign you in or out.");
    }

    /// Somebody who has only one cluster gets that cluster's page.
    private HttpReply serveOverview(HttpCall call, Viewer viewer) {
        var isSearch = call.query("q").or(() -> call.query("state")).isPresent();
        var only = viewer.clusters().size() == 1 && !isSearch
                ? viewer.clusters().keySet().stream().findFirst().flatMap(sources.watch()::cluster)
                : Optional.<ClusterStatus>empty();
        if (only.isPresent()) {
            return renderCluster(only.get(), call, viewer);
        }
        var now = sources.clock().now();
        var page = OverviewPage.of(sources.watch(), listOpenRuns(), people, viewer, call, now);
        var frame = PageFrame.of(page.title(), viewer, now).withAutoRefresh(PAGE_REFRESH, page.self(), call);
        return templates.render(200, "overview", frame, page);
    }

    /// The state of the clusters is still worth showing while the store is down.
    private Map<ClusterName, List<RunProgress>> listOpenRuns() {
        try {
            return index.listOpen();
        } catch (AuditRecord.StoreException e) {
            LOG.warn(
                    "the overview leaves out the open plans, because the audit record cannot be read: {}",
                    e.getMessage());
            return Map.of();
        }
    }

    private HttpReply serveCluster(HttpCall call, Viewer viewer) {
        return viewer.findCluster(call.lastPathSegment())
                .flatMap(sources.watch()::cluster)
                .map(view -> renderCluster(view, call, viewer))
                .orElseGet(() -> notFoundReply("cluster", viewer));
    }

    private HttpReply renderCluster(ClusterStatus view, HttpCall call, Viewer viewer) {
        var name = view.inventory().name();
        var range = HistoryRange.of(call);
        var now = sources.clock().now();
        var frame = PageFrame.of(name + ": " + view.state().word(), viewer, now)
                .withAutoRefresh(PAGE_REFRESH, range.addTo(SiteLink.to(SiteLink.to(name))), call);
        var page = ClusterPage.of(view, readActivity(name, viewer), people, range, now);
        return templates.render(200, "cluster", frame, page);
    }

    private ClusterPage.Activity readActivity(ClusterName name, Viewer viewer) {
        try {
            return new ClusterPage.Activity(
                    index.listOpen().getOrDefault(name, List.of()),
                    index.find(index.listIds(Optional.of(name)), _ -> true, MAX_RECENT_RUNS, MAX_WAIT)
                            .runs(),
                    listIncidents(incidents.listIds(Optional.of(name)), viewer),
                    false);
        } catch (AuditRecord.StoreException e) {
            LOG.warn("the page of {} could not read the audit record: {}", name, e.getMessage());
            return new ClusterPage.Activity(List.of(), List.of(), List.of(), true);
        }
    }

    private List<IncidentIndex.IncidentRow> listIncidents(List<IncidentId> ids, Viewer viewer) {
        return incidents
                .find(ids, viewer, new SearchQuery(""), MAX_RECENT_INCIDENTS)
                .rows();
    }

    private HttpReply serveIncident(HttpCall call, Viewer viewer) {
        var found = Optional.of(call.lastPathSegment())
                .filter(id -> id.startsWith(IncidentId.PREFIX) && id.matches(ID_PATTERN))
                .flatMap(id -> incidents.read(new IncidentId(id), viewer));
        if (found.isEmpty()) {
            return notFoundReply("incident", viewer);
        }
        var incident = found.get();
        var file = "postmortem-" + incident.id().shortId();
        return switch (call.query("export").orElse("")) {
            case "md" ->
                downloadReply(file + ".md", "text/markdown", sources.texts().toMarkdown(incident.id(), secretMask));
            case "html" ->
                downloadReply(file + ".html", "text/html", sources.texts().toHtml(incident.id(), secretMask));
            default -> showIncident(incident, call, viewer);
        };
    }

    private HttpReply showIncident(Incident incident, HttpCall call, Viewer viewer) {
        var ids = incident.requestedPlans().reversed().stream()
                .map(IncidentEvent.PlanAsked::run)
                .toList();
        var runs = index.find(ids, run -> viewer.canSee(run.cluster()), IncidentPage.MAX_RUNS, MAX_WAIT);
        var page = IncidentPage.of(sources.texts().describeIncident(incident.id()), incidents, runs.runs());
        var frame = frameFor("Incident " + page.id(), viewer);
        var shown = page.open()
                ? frame.withAutoRefresh(PAGE_REFRESH, SiteLink.to(page.row().href()), call)
                : frame;
        return templates.render(200, "incident", shown, page);
    }

    private HttpReply serveRun(HttpCall call, Viewer viewer) {
        var entries = call.lastPathSegment().matches(ID_PATTERN)
                        && !call.lastPathSegment().startsWith(IncidentId.PREFIX)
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
                var progress = RunProgress.of(entries);
                var card = Card.of(progress, new EndpointChooser(List.of(cluster)).chooseEndpoint(progress));
                var steps = new RunSteps(card, sources.texts().describeEvents(entries), secretMask);
                var during = listIncidents(
                        incidents.incidents().openDuring(card.run()).reversed(), viewer);
                var page = RunPage.of(entries, card, steps, people, during);
                var frame = frameFor(CardHeadline.capitalize(page.badge().label()) + ": " + page.title(), viewer);
                var shown =
                        page.over() ? frame : frame.withAutoRefresh(RUN_PAGE_REFRESH, SiteLink.to(page.href()), call);
                yield templates.render(200, "run", shown, page);
            }
        };
    }

    private HttpReply serveAuditRecord(HttpCall call, Viewer viewer) {
        return templates.render(
                200, "record", frameFor("Audit record", viewer), AuditRecordPage.of(index, incidents, viewer, call));
    }

    private HttpReply serveCsv(HttpCall call, Viewer viewer) {
        return AuditRecordPage.toCsv(index, viewer, call)
                .map(table -> downloadReply("record.csv", "text/csv", table))
                .orElseGet(() -> messageReply(
                                503,
                                "The export is not ready yet",
                                "I have not read the whole audit record yet. This page reloads until the download"
                                        + " begins.")
                        .withHeader("Refresh", "1"));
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
                ? "If it belongs to another chat room, say `page` there and open the link in this browser."
                : "If it belongs to another chat room, ask Quorate's administrator for access to that room.";
        var message =
                new MessagePage("There is no such " + thing + " in your chat rooms", List.of(RichText.of(advice)));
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
