package dev.quorate.kubernetes.api.fake;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Serves `pods/exec` for the container `helper` with a process on this machine.
public final class FakeExec {
    public static final String PROTOCOL = "v5.channel.k8s.io";

    private FakeExec() {}

    public static void serve(FakeExchange exchange) throws IOException {
        if (!exchange.header("Sec-WebSocket-Protocol").contains(PROTOCOL)) {
            exchange.refuse(400, "Upgrade request required");
            return;
        }
        if (!query(exchange, "container").equals(List.of("helper"))) {
            exchange.refuse(400, "container " + query(exchange, "container").getFirst() + " is not valid for pod");
            return;
        }
        exchange.upgradeTo(PROTOCOL);
        exchange.send(1, new byte[0]);
        var process = new ProcessBuilder(query(exchange, "command")).start();
        try {
            if (query(exchange, "stdin").contains("true")) {
                Thread.ofPlatform().daemon().start(() -> passStdin(exchange, process));
            }
            pass(process.getInputStream(), 1, exchange);
            pass(process.getErrorStream(), 2, exchange);
            var code = process.onExit().join().exitValue();
            finish(exchange, code == 0 ? "{\"metadata\":{},\"status\":\"Success\"}" : """
                {"status": "Failure", "reason": "NonZeroExitCode", "message": "command terminated",
                 "details": {"causes": [{"reason": "ExitCode", "message": "%d"}]}}\
                """.formatted(code));
        } finally {
            process.destroyForcibly();
        }
    }

    public static void finish(FakeExchange exchange, String status) throws IOException {
        exchange.send(3, status.getBytes(StandardCharsets.UTF_8));
        exchange.finishForward();
    }

    static List<String> query(FakeExchange exchange, String name) {
        return Stream.of(exchange.target().split("[?&]", -1))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8))
                .toList();
    }

    private static void pass(InputStream from, int channel, FakeExchange exchange) throws IOException {
        var buffer = new byte[32 << 10];
        for (var count = from.read(buffer); count > 0; count = from.read(buffer)) {
            exchange.send(channel, Arrays.copyOf(buffer, count));
        }
    }

    private static void passStdin(FakeExchange exchange, Process process) {
        try {
            for (var message = exchange.receiveWithChannel();
                    !Arrays.equals(message, new byte[] {(byte) 255, 0});
                    message = exchange.receiveWithChannel()) {
                process.getOutputStream().write(message, 1, message.length - 1);
                process.getOutputStream().flush();
            }
            process.getOutputStream().close();
        } catch (IOException _) {
            process.destroyForcibly();
        }
    }
}
