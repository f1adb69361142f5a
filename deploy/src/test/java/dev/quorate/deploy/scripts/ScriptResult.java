package dev.quorate.deploy.scripts;

import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// A script that has ended: its exit code, and what it said on both streams.
record ScriptResult(int code, String said) {
    static ScriptResult of(ProcessBuilder script) throws IOException, InterruptedException {
        var process = script.redirectErrorStream(true).start();
        process.getOutputStream().close();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new ScriptResult(Await.exitCode("the end of the script", process), said);
    }
}
