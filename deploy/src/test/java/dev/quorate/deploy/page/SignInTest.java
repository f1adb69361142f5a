package dev.quorate.deploy.page;

import static dev.quorate.deploy.page.PageStage.LAB;
import static dev.quorate.deploy.page.PageStage.OPS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.config.HttpSettings;
import dev.quorate.http.page.ProxyLogin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SignInTest {
    private final PageStage stage = new PageStage(Map.of("prod", OPS, "hidden", LAB));
    private final Visitor visitor = new Visitor(stage.base());

    @AfterEach
    void close() {
        stage.close();
    }

    @Test
    void a_stranger_sees_nothing_and_cannot_tell_what_exists() {
        var run = stage.ask("prod", "save snapshot", "of a test");
        var paths = List.of(
                "/",
                "/clusters/prod",
                "/clusters/none",
                "/runs/" + run,
                "/runs/" + run + "?export=md",
                "/record",
                "/record.csv");

        assertThat(paths.stream().map(visitor::get)).allSatisfy(answer -> {
            assertThat(answer.statusCode()).isEqualTo(403);
            assertThat(answer.body()).isEqualTo(visitor.get("/").body()).contains("Sign in from your chat");
        });
    }

    @Test
    void a_link_works_once_however_often_a_preview_fetches_it() {
        var link = stage.link("alice", OPS);
        var preview = new Visitor(stage.base());

        assertThat(preview.get(link).headers().map())
                .doesNotContainKey("set-cookie")
                .containsEntry("referrer-policy", List.of("no-referrer"));
        assertThat(preview.get(link).body()).contains("Sign in as alice").doesNotContain("prod");
        assertThat(preview.get("/").statusCode()).isEqualTo(403);
        assertThat(visitor.signIn(link).headers().firstValue("Set-Cookie").orElseThrow())
                .contains("HttpOnly", "SameSite=Lax")
                .doesNotContain(link.substring(link.indexOf('=') + 1));
        assertThat(visitor.get("/").body()).contains("prod");
        assertThat(preview.signIn(link).body()).contains("does not work any more");
    }

    @Test
    void behind_tls_the_cookie_is_bound_to_it() {
        stage.configure(PageStage.people("alice"), Optional.empty(), "https://quorate.example");

        assertThat(visitor.signIn(stage.link("alice", OPS))
                        .headers()
                        .firstValue("Set-Cookie")
                        .orElseThrow())
                .startsWith("__Host-quorate=")
                .endsWith("; Secure");
    }

    @Test
    void links_and_sessions_end() {
        var link = stage.link("alice", OPS);
        var wall = stage.signedIn("alice", OPS);
        var idle = stage.signedIn("alice", OPS);

        stage.clock.advance(Duration.ofMinutes(5));
        assertThat(visitor.signIn(link).statusCode()).isEqualTo(403);
        for (var hours = 6; hours < 7 * 24; hours += 6) {
            stage.clock.advance(Duration.ofHours(6));
            assertThat(wall.get("/").statusCode()).isEqualTo(200);
            if (hours == 12) {
                assertThat(idle.get("/").statusCode()).isEqualTo(403);
            }
        }
        stage.clock.advance(Duration.ofHours(6));
        assertThat(wall.get("/").statusCode()).isEqualTo(403);
    }

    @Test
    void a_person_has_twenty_links_and_takes_none_from_others() {
        var bobs = stage.link("bob", OPS);
        var alices = Stream.generate(() -> stage.link("alice", OPS)).limit(21).toList();

        assertThat(Stream.of(alices.getFirst(), alices.get(1), bobs)
                        .map(link -> visitor.get(link).statusCode()))
                .containsExactly(403, 200, 200);
    }

    @Test
    void signing_out_ends_the_session_for_a_copied_cookie_too() {
        var alice = stage.signedIn("alice", OPS);
        var copy = alice.copy();

        alice.post("/logout", "");

        assertThat(copy.get("/").statusCode()).isEqualTo(403);
    }

    @Test
    void another_site_signs_nobody_in_or_out() {
        var link = stage.link("bob", OPS);
        var alice = stage.signedIn("alice", OPS);

        alice.post("/login", URI.create(link).getQuery(), "Sec-Fetch-Site", "cross-site");
        alice.post("/logout", "", "Sec-Fetch-Site", "same-site");

        assertThat(alice.get("/").body()).contains("Signed in as alice");
    }

    @Test
    void signing_in_leads_to_the_page_that_was_refused() {
        visitor.get("/clusters/prod");

        assertThat(visitor.signIn(stage.link("alice", OPS)).headers().firstValue("Location"))
                .contains("/clusters/prod");
    }

    @Test
    void whoever_is_removed_is_out_and_stays_out() {
        var alice = stage.signedIn("alice", OPS);
        var bob = stage.signedIn("bob", OPS);
        var unused = stage.link("alice", OPS);

        stage.configure(PageStage.people("bob"), Optional.empty());
        assertThat(alice.get("/").statusCode()).isEqualTo(403);
        assertThat(bob.get("/").statusCode()).isEqualTo(200);

        stage.configure(PageStage.people("alice", "bob"), Optional.empty());
        assertThat(alice.get("/").statusCode()).isEqualTo(403);
        assertThat(visitor.signIn(unused).statusCode()).isEqualTo(403);
    }

    @Test
    void another_rooms_cluster_is_on_no_page_in_no_search_and_in_no_export() {
        var run = stage.ask("hidden", "save snapshot", "of a merger");
        var alice = stage.signedIn("alice", OPS);

        for (var path : List.of(
                "/",
                "/?q=10.0",
                "/?state=healthy",
                "/record",
                "/record?q=snapshot",
                "/record?state=waiting",
                "/record.csv",
                "/record.csv?cluster=hidden",
                "/record.csv?q=merger")) {
            assertThat(alice.get(path).body())
                    .as(path)
                    .doesNotContain("/clusters/hidden", "merger", run.value(), "2 clusters");
        }
        assertThat(alice.get("/clusters/hidden").body())
                .isEqualTo(alice.get("/clusters/none").body());
        for (var export : List.of("", "?export=md", "?export=html")) {
            assertThat(alice.get("/runs/" + run + export).statusCode()).isEqualTo(404);
            assertThat(alice.get("/runs/" + run + export).body())
                    .isEqualTo(alice.get("/runs/none").body());
        }

        alice.signIn(stage.link("alice", LAB));
        assertThat(alice.get("/").body()).contains("/clusters/hidden", "/clusters/prod");
        assertThat(alice.get("/record.csv").body()).contains("merger");

        alice.signIn(stage.link("bob", OPS));
        assertThat(alice.get("/").body()).contains("Signed in as bob").doesNotContain("hidden<");
    }

    @Test
    void a_proxy_is_believed_only_from_its_own_address() {
        stage.configure(PageStage.people("alice", "bob"), proxy("127.0.0.2", Map.of()));
        assertThat(visitor.get("/", "X-User", "alice").statusCode()).isEqualTo(403);
        assertThat(visitor.get("/", "X-User", "alice", "X-Forwarded-For", "127.0.0.2", "Forwarded", "for=127.0.0.2")
                        .statusCode())
                .isEqualTo(403);

        stage.configure(PageStage.people("alice", "bob"), proxy("127.0.0.1", Map.of()));
        assertThat(visitor.get("/", "X-User", "alice").body())
                .contains("/clusters/prod")
                .doesNotContain("/clusters/hidden", "Sign out");
        assertThat(visitor.get("/", "X-User", "bob").body()).contains("/clusters/prod", "/clusters/hidden");
        assertThat(visitor.get("/", "X-User", "mallory").body()).contains("I do not know you");
        assertThat(visitor.get("/", "X-User", "bob", "X-User", "alice").statusCode())
                .isEqualTo(403);
    }

    @Test
    void with_logins_a_persons_name_is_no_login() {
        stage.configure(PageStage.people("alice", "bob"), proxy("127.0.0.1", Map.of("a@example.com", "alice")));

        assertThat(visitor.get("/", "X-User", "a@example.com").body()).contains("Signed in as alice");
        assertThat(visitor.get("/", "X-User", "bob").statusCode()).isEqualTo(403);
    }

    /// With its defaults, oauth2-proxy sends the claim `sub` as the user, and the address in a header of its own.
    @Test
    void the_manuals_example_signs_in_a_person_as_oauth2_proxy_names_them(@TempDir Path folder) throws IOException {
        var example = Pattern.compile("(?s)```yaml\n([^`]*proxy:[^`]*)```")
                .matcher(Files.readString(Path.of("../docs/operating/page.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        var file = ConfigurationFolder.in(folder).write(ConfigurationFolder.WHOLE + example);
        var proxy = ConfigurationFile.read(file).http().flatMap(HttpSettings::proxy);
        try (var inSlack = new PageStage(Map.of("prod", "slack:C024BE91L"))) {
            inSlack.configure(PageStage.people("alice", "bob"), proxy);
            var browser = new Visitor(inSlack.base());
            var subject = "00u1a2b3c4d5e6f7g8h9";

            assertThat(browser.get("/", "X-Forwarded-User", subject, "X-Forwarded-Email", "alice@example.com")
                            .body())
                    .contains("Signed in as alice", "/clusters/prod");
            assertThat(browser.get("/", "X-Forwarded-User", "alice", "X-Forwarded-Email", "eve@example.com")
                            .statusCode())
                    .isEqualTo(403);
        }
    }

    @Test
    void a_name_that_the_listener_lets_pass_is_not_the_pages_name() throws IOException {
        stage.configure(PageStage.people("alice"), proxy("127.0.0.1", Map.of()));
        try (var socket = new Socket(
                InetAddress.getLoopbackAddress(), URI.create(stage.base()).getPort())) {
            socket.setSoTimeout((int) Await.DEADLINE.toMillis());
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: scraped.example\r\nX-User: alice\r\n\r\n"
                            .getBytes(StandardCharsets.UTF_8));

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 421");
        }
    }

    @Test
    void a_standby_shows_nothing_and_lets_the_browser_try_again() {
        var alice = stage.signedIn("alice", OPS);
        stage.standBy();

        assertThat(alice.get("/clusters/prod").statusCode()).isEqualTo(503);
        assertThat(alice.get("/").body())
                .contains("not the active one", "http-equiv=\"refresh\"")
                .doesNotContain("prod");
    }

    private static Optional<ProxyLogin> proxy(String address, Map<String, String> logins) {
        return Optional.of(new ProxyLogin(
                "X-User",
                Set.of(InetAddress.ofLiteral(address)),
                logins,
                Map.of(OPS, Set.of("etcd-oncall"), LAB, Set.of("only-bob"))));
    }
}
