package dev.quorate.http.page;

import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.chat.SignInLinks;
import dev.quorate.http.HttpCall;
import dev.quorate.http.HttpReply;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Authenticates requests, and turns a sign-in link into a session.
final class PageAuthenticator implements SignInLinks {

    static final String LOGIN_PATH = "/login";
    static final String TICKET_PARAM = "ticket";

    private static final Logger LOG = LoggerFactory.getLogger(PageAuthenticator.class);
    private static final Pattern TARGET_PATH = Pattern.compile("/(runs|clusters|incidents)/[\\w.-]{1,253}");

    private final WebSite.Settings settings;
    private final PageSessions sessions;
    private final boolean isHttps;
    private final String sessionCookie;
    private final String targetCookie;

    PageAuthenticator(WebSite.Settings settings, PageSessions sessions) {
        this.settings = settings;
        this.sessions = sessions;
        var address = URI.create(settings.address().base());
        isHttps = address.getScheme().equals("https");
        // Browsers share a host's cookies among its ports, and two bots may listen on one loopback.
        sessionCookie =
                (isHttps ? "__Host-quorate" : "quorate") + (address.getPort() < 0 ? "" : "-" + address.getPort());
        targetCookie = sessionCookie + "-wish";
        sessions.revokeUnknownAccounts(settings.people());
    }

    @Override
    public String createLink(People.Account account, String room) {
        var person = settings.people().findByAccount(account).orElseThrow().name();
        return settings.address().base() + LOGIN_PATH + "?" + TICKET_PARAM + "="
                + sessions.issueTicket(person, new PageSessions.Grant(account, room));
    }

    /// A login by the proxy takes precedence over any session cookie that the browser still has.
    Optional<Viewer> authenticate(HttpCall call) {
        var login = proxyLogin(call);
        if (login.isPresent()) {
            var proxy = settings.proxy().orElseThrow();
            return proxy.findPerson(login.get(), settings.people())
                    .map(person -> buildViewer(person.name(), proxy.roomsOf(person), false));
        }
        return sessionSecret(call)
                .flatMap(sessions::touchSession)
                .map(session -> buildViewer(session.person(), session.rooms(), true));
    }

    Optional<String> proxyLogin(HttpCall call) {
        return settings.proxy().flatMap(proxy -> proxy.readLogin(call));
    }

    /// Returns whose link this is, without using it up. Link previews get no further than this.
    Optional<String> findTicketHolder(String ticket) {
        return sessions.findTicket(ticket).map(PageSessions.Login::person);
    }

    /// Empty if the link is unknown, used or too old.
    Optional<HttpReply> signIn(HttpCall call, String ticket) {
        var person = findTicketHolder(ticket);
        return sessions.redeemTicket(ticket, sessionSecret(call)).map(secret -> {
            var address = call.peer().getHostAddress();
            LOG.info("{} signed in to the page from {}", person.orElse(""), address);
            var target = call.cookies(targetCookie).stream()
                    .filter(TARGET_PATH.asMatchPredicate())
                    .findFirst();
            return withCookie(
                    HttpReply.seeOther(target.orElse("/")), sessionCookie, secret, PageSessions.MAX_SESSION_AGE);
        });
    }

    HttpReply signOut(HttpCall call) {
        sessionSecret(call).ifPresent(sessions::endSession);
        return withCookie(HttpReply.seeOther("/"), sessionCookie, "", Duration.ZERO);
    }

    /// Lets the next sign-in lead to the page that was asked for, such as a card's run.
    HttpReply rememberRequestedPage(HttpCall call, HttpReply refusal) {
        return TARGET_PATH.matcher(call.path()).matches()
                ? withCookie(refusal, targetCookie, call.path(), SignInLinks.LINK_LIFETIME)
                : refusal;
    }

    /// Another site must not sign a visitor in as somebody else, or out.
    static boolean isFromOwnPage(HttpCall call) {
        return call.header("Sec-Fetch-Site").map("same-origin"::equals).orElse(true);
    }

    private Optional<String> sessionSecret(HttpCall call) {
        return call.cookies(sessionCookie).stream().findFirst();
    }

    private Viewer buildViewer(String name, Set<String> rooms, boolean hasSession) {
        var clusters = settings.clusters().stream()
                .filter(cluster -> !Collections.disjoint(cluster.rooms(), rooms))
                .collect(Collectors.toUnmodifiableMap(Inventory::name, cluster -> cluster));
        return new Viewer(name, clusters, rooms, hasSession);
    }

    /// `Lax`, because people follow links from their chat.
    private HttpReply withCookie(HttpReply reply, String name, String value, Duration life) {
        var cookie = name + "=" + value + "; Path=/; Max-Age=" + life.toSeconds() + "; HttpOnly; SameSite=Lax";
        return reply.withHeader("Set-Cookie", cookie + (isHttps ? "; Secure" : ""));
    }
}
