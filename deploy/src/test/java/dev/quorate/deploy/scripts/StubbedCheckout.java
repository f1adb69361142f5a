package dev.quorate.deploy.scripts;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A separate checkout with the real `deploy/demo` and `deploy/test`. The lab, the bot, Maven and apt are stubs that
/// print how they were called, and every user is root.
record StubbedCheckout(Path root) {
    static final Path SCRIPTS = Path.of(System.getProperty("basedir", "."));
    static final String MAVEN_PASSES = "echo mvn \"$@\"; echo '[INFO] Tests run: 1'; echo '[INFO] BUILD SUCCESS'";

    static StubbedCheckout in(Path root) throws IOException {
        var checkout = new StubbedCheckout(root);
        checkout.copy(
                "demo",
                "test",
                "testbed/story.bash",
                "testbed/test.d/suites.txt",
                "../bot-core/model/src/test/java/dev/quorate/core/testing/Await.java");
        for (var name : List.of("prepare", "java", "download", "deadline")) {
            checkout.copy("tools/" + name + ".bash");
        }
        for (var name : List.of("parts", "fetch", "maven", "reports", "lint", "suites", "choice")) {
            checkout.copy("testbed/test.d/" + name + ".bash");
        }
        for (var name : List.of("etcd-binary", "backup-tool", "prometheus-binary")) {
            checkout.program("deploy/tools/" + name, "echo /bin/true");
        }
        for (var name : List.of("shellcheck", "actionlint", "jq", "tinyproxy", "busybox", "curl", "openssl", "ssh")) {
            checkout.program("bin/" + name, "exit 0");
        }
        checkout.write("deploy/target/lib/deploy-0.1.0.jar", "");
        checkout.program(
                "deploy/lab",
                "[ \"$3\" != timeout ] || { shift 2; exec \"$@\"; }; echo lab \"$@\"; mkdir -p \"$QUORATE_LAB_STATE\"");
        checkout.program(
                "deploy/quorate",
                "[ $1 = chat ] || { echo ' ready, ' >&2; exec tail -f /dev/null; }; echo replace member 10.0.1.2");
        checkout.program("deploy/testbed/as-shipped", "shift; exec \"$@\"");
        checkout.program("bin/id", "echo 0");
        checkout.program("bin/mvn", MAVEN_PASSES);
        checkout.program("bin/apt-get", "exit 1");
        return checkout;
    }

    /// Copies real files, named from `deploy`.
    void copy(String... names) throws IOException {
        for (var name : names) {
            Files.copy(SCRIPTS.resolve(name), write("deploy/" + name, ""), REPLACE_EXISTING);
        }
    }

    Path write(String name, String text) throws IOException {
        var file = root.resolve(name).normalize();
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    void program(String name, String does) throws IOException {
        assertThat(write(name, "#!/bin/sh\n" + does + "\n").toFile().setExecutable(true))
                .isTrue();
    }

    void commit() throws IOException, InterruptedException {
        program("commit", """
            cd "$(dirname "$0")" && git init -q && git add -A
            git -c user.name=a -c user.email=a@example.org -c commit.gpgsign=false commit -qm a --allow-empty
            """);
        assertThat(run("../commit").code()).isZero();
    }

    ScriptResult run(String script, String... arguments) throws IOException, InterruptedException {
        return runWithPath(System.getenv("PATH"), root.resolve("deploy/" + script), arguments);
    }

    ScriptResult runWithPath(String path, Path script, String... arguments) throws IOException, InterruptedException {
        var command = new ProcessBuilder(Stream.concat(Stream.of("bash", script.toString()), Stream.of(arguments))
                .toList());
        var environment = command.environment();
        environment.put("PATH", root.resolve("bin") + ":" + path);
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("XDG_CACHE_HOME", root.resolve("cache").toString());
        environment.put("QUORATE_LAB_STATE", root.resolve("lab").toString());
        environment.put("QUORATE_SSHD_ROOT", root.toString());
        environment.put("CI", "true");
        environment.remove("QUORATE_ETCD");
        return ScriptResult.of(command);
    }
}
