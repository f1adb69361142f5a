package dev.quorate.deploy.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// A headless Chromium, driven over its DevTools protocol. It resolves no name, so it reaches only loopback's address.
final class Browser implements WebSocket.Listener, AutoCloseable {
    record Screen(String name, int width, int height) {
        static final Screen PHONE = new Screen("phone", 360, 740);
        static final Screen DESK = new Screen("desk", 1280, 800);

        /// So narrow that its picture can be read at the width of the README.
        static final Screen MANUAL = new Screen("manual", 860, 800);
    }

    private static final ObjectMapper JSON = new ObjectMapper();

    /// What the browser has objected to, such as a breach of the content security policy.
    final List<String> complaints = new CopyOnWriteArrayList<>();

    /// Every address that a page has asked for.
    final List<String> requests = new CopyOnWriteArrayList<>();

    final AtomicInteger loads = new AtomicInteger();

    private final Map<Integer, JsonNode> answers = new ConcurrentHashMap<>();
    private final StringBuilder arriving = new StringBuilder();
    private final Process process;
    private final WebSocket socket;
    private int calls;
    private String session = "";

    Browser(Path profile) throws IOException {
        var command = new ArrayList<>(List.of(
                System.getenv().getOrDefault("QUORATE_CHROMIUM", "chromium"),
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--no-proxy-server",
                "--hide-scrollbars",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile));
        // Chromium does not start its sandbox as root.
        if (System.getProperty("user.name").equals("root")) {
            command.add("--no-sandbox");
        }
        command.add("about:blank");
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            var ready = profile.resolve("DevToolsActivePort");
            Await.until("Chromium", () -> ready.toFile().length() > 40);
            socket = HttpClient.newBuilder()
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .build()
                    .newWebSocketBuilder()
                    .connectTimeout(Await.DEADLINE)
                    .buildAsync(URI.create("ws://127.0.0.1:" + String.join("", Files.readAllLines(ready))), this)
                    .join();
            var tab = call("Target.createTarget", Map.of("url", "about:blank"))
                    .path("targetId")
                    .asText();
            session = call("Target.attachToTarget", Map.of("targetId", tab, "flatten", true))
                    .path("sessionId")
                    .asText();
            Stream.of("Page", "Log", "Network").forEach(domain -> call(domain + ".enable", Map.of()));
            call("Emulation.setFocusEmulationEnabled", Map.of("enabled", true));
        } catch (IOException | RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    void use(Screen screen, boolean dark) {
        call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", screen.width(), "height", screen.height(), "deviceScaleFactor", 1, "mobile", false));
        call(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
    }

    void setOffline(boolean offline) {
        call(
                "Network.emulateNetworkConditions",
                Map.of("offline", offline, "latency", 0, "downloadThroughput", -1, "uploadThroughput", -1));
    }

    void allowScripts(boolean allowed) {
        call("Emulation.setScriptExecutionDisabled", Map.of("value", !allowed));
    }

    void open(String url) {
        loading(() -> call("Page.navigate", Map.of("url", url)));
    }

    /// Presses Tab until the focus is on something whose text begins like this, and then Enter.
    void choose(String text) {
        var focused = "(document.activeElement === document.body ? '' : document.activeElement.innerText)";
        for (var presses = 0; !ask(focused).asText().startsWith(text); presses++) {
            if (presses > 60) {
                throw new AssertionError("the keyboard does not reach " + text);
            }
            press("Tab", 9, "");
        }
        loading(() -> press("Enter", 13, "\r"));
    }

    /// Evaluates a script of the test.
    JsonNode ask(String script) {
        var answer = call("Runtime.evaluate", Map.of("expression", script, "returnByValue", true));
        if (answer.has("exceptionDetails")) {
            throw new AssertionError(answer.toString());
        }
        return answer.at("/result/value");
    }

    String text() {
        return ask("document.body.innerText").asText();
    }

    /// Waits until the script gives true. A page that is just refreshing fails it, which counts as "not yet".
    void await(String script) {
        Await.until(
                script,
                () -> send("Runtime.evaluate", Map.of("expression", script, "returnByValue", true))
                        .at("/result/result/value")
                        .asBoolean());
    }

    /// The whole page, as far as `most` pixels go.
    byte[] picture(int most, double scale) {
        var clip = Map.of(
                "x",
                0,
                "y",
                0,
                "scale",
                scale,
                "width",
                ask("innerWidth").asInt(),
                "height",
                Math.min(most, ask("document.body.scrollHeight").asInt()));
        return Base64.getDecoder()
                .decode(call("Page.captureScreenshot", Map.of("captureBeyondViewport", true, "clip", clip))
                        .path("data")
                        .asText());
    }

    void loading(Runnable cause) {
        var before = loads.get();
        cause.run();
        Await.until("a page", () -> loads.get() > before);
    }

    private void press(String key, int code, String text) {
        call(
                "Input.dispatchKeyEvent",
                Map.of("type", "keyDown", "key", key, "windowsVirtualKeyCode", code, "text", text));
        call("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", key, "windowsVirtualKeyCode", code));
    }

    private JsonNode call(String method, Map<String, ?> parameters) {
        var answer = send(method, parameters);
        if (answer.has("error")) {
            throw new AssertionError(method + ": " + answer);
        }
        return answer.path("result");
    }

    private JsonNode send(String method, Map<String, ?> parameters) {
        var id = ++calls;
        var call = JSON.createObjectNode().put("id", id).put("method", method);
        call.set("params", JSON.valueToTree(parameters));
        socket.sendText((session.isEmpty() ? call : call.put("sessionId", session)).toString(), true)
                .join();
        Await.until("an answer to " + method, () -> answers.containsKey(id));
        return Objects.requireNonNull(answers.remove(id));
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
        arriving.append(part);
        if (last) {
            try {
                take(JSON.readTree(arriving.toString()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            arriving.setLength(0);
        }
        from.request(1);
        return CompletableFuture.completedFuture(true);
    }

    private void take(JsonNode message) {
        switch (message.path("method").asText()) {
            case "" -> answers.put(message.path("id").asInt(), message);
            case "Page.loadEventFired" -> loads.incrementAndGet();
            case "Log.entryAdded" ->
                complaints.add(message.at("/params/entry/text").asText());
            case "Network.requestWillBeSent" ->
                requests.add(message.at("/params/request/url").asText());
            default -> {}
        }
    }

    /// Waits for all its processes, because they write to the profile until they end.
    @Override
    public void close() {
        var all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        Await.until(
                "the end of Chromium",
                () -> all.stream()
                        .noneMatch(one -> one.isAlive() && one.info().command().isPresent()));
    }
}
