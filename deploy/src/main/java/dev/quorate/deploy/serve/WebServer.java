package dev.quorate.deploy.serve;

import dev.quorate.core.port.Clock;
import dev.quorate.deploy.config.HttpSettings;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.http.AllowedHostNames;
import dev.quorate.http.HttpListener;
import dev.quorate.http.Routes;
import dev.quorate.http.monitoring.BearerToken;
import dev.quorate.http.monitoring.MonitoringRoutes;
import dev.quorate.http.monitoring.ProcessHealth;
import dev.quorate.http.page.PageSessions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// The HTTP listener of the process. It outlives reloads and turns as leader; only its routes change.
public final class WebServer implements AutoCloseable {

    private final AtomicReference<Routes> leaderRoutes = new AtomicReference<>(Routes.NONE);
    private Optional<PageSessions> sessions = Optional.empty();
    private volatile Routes commonRoutes = Routes.NONE;
    private volatile AllowedHostNames names = new AllowedHostNames(List.of());

    private Optional<HttpSettings> settings = Optional.empty();
    private Optional<HttpListener> listener = Optional.empty();

    private final ProcessHealth processHealth;
    private final MonitoringRoutes monitoring;

    public WebServer(String version, Clock clock) {
        processHealth = new ProcessHealth(clock);
        monitoring = new MonitoringRoutes(processHealth, version, clock);
    }

    /// The liveness of the process. systemd's watchdog needs it even without a listener.
    public ProcessHealth processHealth() {
        return processHealth;
    }

    /// Opens, moves or closes the listener. One that keeps its address stays open.
    ///
    /// - `routes`: answered also while the bot starts, reloads or stands by
    synchronized void configure(Optional<HttpSettings> newSettings, Routes routes) {
        var all = newSettings
                .map(http -> monitoring.routes(accessRules(http)).and(routes))
                .orElse(routes);
        var moves = !newSettings.map(HttpSettings::listen).equals(settings.map(HttpSettings::listen));
        // The old address must not answer by the rules for the new one.
        if (moves) {
            close();
        }
        commonRoutes = all;
        newSettings.ifPresent(http -> names = http.ownHostNames());
        if (moves) {
            listener = newSettings.map(this::openListener);
        }
        settings = newSettings;
    }

    /// Answers these routes before the others, until the result is closed.
    AutoCloseable addLeaderRoutes(Routes routes) {
        leaderRoutes.set(routes);
        return () -> leaderRoutes.compareAndSet(routes, Routes.NONE);
    }

    /// Who is signed in to the page. A reload signs nobody out.
    synchronized PageSessions sessions(Clock clock) {
        sessions = sessions.or(() -> Optional.of(new PageSessions(clock)));
        return sessions.orElseThrow();
    }

    private static MonitoringRoutes.AccessRules accessRules(HttpSettings http) {
        return new MonitoringRoutes.AccessRules(
                http.listen().getAddress().isLoopbackAddress() && http.url().isEmpty(),
                http.tokens().metrics().map(WebServer::readToken),
                http.tokens().alerts().map(WebServer::readToken));
    }

    private static BearerToken readToken(SecretFile file) {
        try {
            return file.readAs(BearerToken::new);
        } catch (IOException e) {
            throw new StartupException(e.getMessage() + "; write it again", e);
        }
    }

    private HttpListener openListener(HttpSettings http) {
        try {
            return HttpListener.open(
                    http.listen(),
                    () -> names,
                    () -> leaderRoutes.get().and(commonRoutes),
                    HttpListener.Limits.STANDARD);
        } catch (IOException e) {
            throw new StartupException(
                    "cannot listen at " + http.formatAddress() + ": " + e.getMessage()
                            + ". Free that port, or change `http.listen`.",
                    e);
        }
    }

    @Override
    public synchronized void close() {
        listener.ifPresent(HttpListener::close);
        listener = Optional.empty();
        settings = Optional.empty();
    }
}
