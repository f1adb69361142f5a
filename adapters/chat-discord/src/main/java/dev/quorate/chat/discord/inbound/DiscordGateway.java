package dev.quorate.chat.discord.inbound;

import com.neovisionaries.ws.client.WebSocketFactory;
import dev.quorate.chat.discord.api.CircuitBreaker;
import dev.quorate.chat.discord.api.DiscordRest;
import dev.quorate.chat.discord.api.DiscordToken;
import dev.quorate.chat.discord.api.SessionStartLimit;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.delivery.chat.Reconnector;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.network.HttpClients;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.NetworkDeadline;
import java.net.URI;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import net.dv8tion.jda.api.JDA;
import net.dv8tion.jda.api.JDABuilder;
import net.dv8tion.jda.api.entities.Message;
import net.dv8tion.jda.api.events.GenericEvent;
import net.dv8tion.jda.api.events.session.ReadyEvent;
import net.dv8tion.jda.api.events.session.SessionDisconnectEvent;
import net.dv8tion.jda.api.events.session.SessionRecreateEvent;
import net.dv8tion.jda.api.events.session.SessionResumeEvent;
import net.dv8tion.jda.api.events.session.ShutdownEvent;
import net.dv8tion.jda.api.exceptions.InvalidTokenException;
import net.dv8tion.jda.api.hooks.EventListener;
import net.dv8tion.jda.api.requests.GatewayIntent;
import net.dv8tion.jda.api.requests.RestConfig;
import net.dv8tion.jda.api.utils.Compression;
import net.dv8tion.jda.api.utils.cache.CacheFlag;
import net.dv8tion.jda.api.utils.messages.MessageRequest;
import okhttp3.ConnectionPool;
import okhttp3.OkHttpClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the inbound connection from Discord alive. A running JDA resumes and reconnects; one that has ended is
/// rebuilt. Gives up only on errors that waiting cannot fix.
public final class DiscordGateway implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiscordGateway.class);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(1);

    /// Discord's URLs and the bot's token.
    ///
    /// - `apiUrl`: the base of the REST API with its slash
    /// - `gatewayUrl`: replaces Discord's own gateway URL
    public record Address(String apiUrl, Optional<String> gatewayUrl, DiscordToken token, Network network) {
        public static final String DEFAULT_URL = "wss://gateway.discord.gg/";

        String gateway() {
            return gatewayUrl.orElse(DEFAULT_URL);
        }
    }

    private final Address address;
    private final CircuitBreaker breaker;
    private final LimitedSessionController sessions;
    private final EventListener router;
    private final Clock clock;
    private final Reconnector reconnector;

    /// JDA leaves the idle connections of its HTTP client open when it ends.
    private final ConnectionPool connections = new ConnectionPool();

    /// Receives the close code of the latest JDA. Each JDA has its own queue, because one that failed to log in may
    /// report its end when the next is already running.
    private BlockingQueue<Integer> closeCodes = new ArrayBlockingQueue<>(1);

    DiscordGateway(Address address, DiscordRest rest, CircuitBreaker breaker, EventListener router, Clock clock) {
        this.address = address;
        this.breaker = breaker;
        this.router = router;
        this.clock = clock;
        sessions = new LimitedSessionController(
                address.gateway(), new SessionStartLimiter(() -> SessionStartLimit.fetch(rest), clock), clock);
        reconnector = new Reconnector("Discord", clock);
    }

    /// Returns immediately, since Discord may be unreachable.
    public void start() {
        reconnector.start("discord-gateway", this::reconnectLoop);
    }

    public ConnectionState connectionState() {
        return reconnector.state();
    }

    /// Closes the gateway. A login in progress cannot be canceled; if it finishes later, its session is ended then.
    @Override
    public void close() {
        reconnector.stop(CLOSE_TIMEOUT.plusSeconds(1));
        connections.evictAll();
    }

    private static void shutDown(JDA jda) {
        jda.shutdown();
        try {
            if (!jda.awaitShutdown(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                jda.shutdownNow();
            }
        } catch (InterruptedException _) {
            jda.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    private void reconnectLoop() throws InterruptedException {
        var tries = 0;
        while (!reconnector.isStopped()) {
            reconnector.backOff(tries);
            var since = clock.elapsed();
            var session = reconnector.retryUntilAnswered(this::logIn);
            if (session.isEmpty()) {
                return;
            }
            var code = awaitCloseCode(session.get());
            var advice = GatewayAdvice.forCloseCode(code);
            if (advice.isPresent()) {
                reconnector.setState(new ConnectionState.Refused(advice.get()));
                LOG.error("Discord: {}", advice.get());
                return;
            }
            reconnector.setState(new ConnectionState.Connecting("the session ended with " + code));
            LOG.warn("Discord ended the session with {}; beginning another", code);
            tries = Reconnector.countFailedTries(tries, clock.elapsed().minus(since));
        }
    }

    /// Waits for the session's close code. Ends the session if this gateway is closed, so that it answers nobody.
    private int awaitCloseCode(JDA session) throws InterruptedException {
        try {
            if (reconnector.isStopped()) {
                throw new InterruptedException("closed while logging in");
            }
            return closeCodes.take();
        } catch (InterruptedException e) {
            shutDown(session);
            throw e;
        }
    }

    private Result<JDA> logIn() {
        closeCodes = new ArrayBlockingQueue<>(1);
        try {
            return new Result.Done<>(jdaBuilder(closeCodes).build());
        } catch (InvalidTokenException _) {
            return new Result.Refused<>("invalid token", GatewayAdvice.BAD_TOKEN_ADVICE, Result.Scope.ACCOUNT);
        } catch (RuntimeException e) {
            var cause = e.getCause() == null ? e : e.getCause();
            return new Result.Unreached<>(String.valueOf(cause.getMessage()));
        }
    }

    private JDABuilder jdaBuilder(BlockingQueue<Integer> closeCodes) {
        MessageRequest.setDefaultMentions(EnumSet.noneOf(Message.MentionType.class));
        Message.suppressContentIntentWarning();
        return JDABuilder.createLight(
                        address.token().secret(),
                        EnumSet.of(GatewayIntent.GUILD_MESSAGES, GatewayIntent.DIRECT_MESSAGES))
                .setRestConfig(new RestConfig().setBaseUrl(address.apiUrl()))
                .setHttpClientBuilder(HttpClients.routeThrough(new OkHttpClient.Builder(), address.network())
                        .connectionPool(connections)
                        .addInterceptor(breaker))
                .setSessionController(sessions)
                .setWebsocketFactory(socketFactory())
                .enableCache(CacheFlag.ROLE_TAGS)
                .setRawEventsEnabled(true)
                .setCompression(Compression.NONE)
                .setRequestTimeoutRetry(false)
                .setMaxReconnectDelay((int) MAX_RETRY_DELAY.toSeconds())
                .setEnableShutdownHook(false)
                .addEventListeners((EventListener) event -> trackConnection(event, closeCodes), (EventListener)
                        this::dispatchAsync);
    }

    /// JDA takes one factory for all of its sockets, so a resumed session goes the way of the first.
    private WebSocketFactory socketFactory() {
        var sockets = new WebSocketFactory()
                .setConnectionTimeout((int) NetworkDeadline.of(CONNECT_TIMEOUT).toMillis())
                .setSSLContext(address.network().sslContext());
        address.network().proxyFor(URI.create(address.gateway())).ifPresent(proxy -> {
            var settings = sockets.getProxySettings().setHost(proxy.host()).setPort(proxy.port());
            proxy.authorization().ifPresent(login -> settings.addHeader("Proxy-Authorization", login));
        });
        return sockets;
    }

    /// Gives each event its own thread, because the reception may wait for the store or for Discord.
    private void dispatchAsync(GenericEvent event) {
        Thread.ofVirtual()
                .name("discord-event")
                .uncaughtExceptionHandler((_, fault) -> LOG.error("Discord: an event was not handled", fault))
                .start(() -> router.onEvent(event));
    }

    /// Runs on JDA's own threads, so it sees losses and resumes in their order. An event pool would mix them up.
    private void trackConnection(GenericEvent event, BlockingQueue<Integer> closeCodes) {
        switch (event) {
            case ReadyEvent _ -> markReady("connected to the gateway");
            case SessionRecreateEvent _ -> markReady("connected to the gateway, with a new session");
            case SessionResumeEvent _ -> markReady("connected to the gateway, where it was left");
            case SessionDisconnectEvent _ -> {
                reconnector.setState(new ConnectionState.Connecting("the connection was lost"));
                LOG.info("Discord: the connection was lost; connecting again");
            }
            case ShutdownEvent last -> {
                var _ = closeCodes.offer(last.getCode());
            }
            default -> {}
        }
    }

    private void markReady(String text) {
        reconnector.setState(new ConnectionState.Ready(text));
        LOG.info("Discord: {}", text);
    }
}
