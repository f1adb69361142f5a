package dev.quorate.deploy.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/// A script that has ended: its exit code, and what it said on both streams.
record ScriptResult(int code, String said) {
    static ScriptResult of(ProcessBuilder script) throws IOException, InterruptedException {
        var process = script.redirectErrorStream(true).start();
        process.getOutputStream().close();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        return new ScriptResult(process.exitValue(), said);
    }
}
