package dev.quorate.etcd;

import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.facts.SettingEdit;
import dev.quorate.core.testing.Await;
import dev.quorate.etcd.SettingReleases.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/// A real etcd whose settings are only what a person has copied from the bot's words.
final class EditedEtcd implements AutoCloseable {
    enum Syntax {
        FLAG("`(?<name>--[a-z-]+)=(?<value>[^`]*)`"),
        VARIABLE("`(?<name>ETCD_\\w+)=(?<value>[^`]*)`"),
        YAML("`(?<name>[a-z-]+): (?<value>[^`]*)`(?:(?:, indented,)? below `(?<block>[a-z-]+):`)?");

        private final String line;

        Syntax(String line) {
            this.line = line;
        }
    }

    private final Release release;
    private final Syntax syntax;
    private final Path file;
    private final Path log;
    private final SortedMap<String, String> written = new TreeMap<>();
    private final List<Process> processes = new ArrayList<>();

    EditedEtcd(Release release, Syntax syntax, Path directory) {
        this.release = release;
        this.syntax = syntax;
        file = directory.resolve("etcd.yml");
        log = directory.resolve("etcd.log");
    }

    /// Returns whether the advice had a line to copy.
    boolean follow(Function<HostSettings, SettingEdit> advice) {
        var lines = Pattern.compile(syntax.line)
                .matcher(advice.apply(settings()).describe())
                .results()
                .toList();
        for (var line : lines) {
            var block = syntax == Syntax.YAML && line.group("block") != null ? line.group("block") + "." : "";
            write(block + line.group("name"), line.group("value"));
        }
        return !lines.isEmpty();
    }

    void write(String name, String value) {
        written.put(name, value);
    }

    /// Returns whether etcd has come to serve clients. Otherwise it has exited.
    boolean start() throws IOException {
        close();
        var builder = new ProcessBuilder(release.program().toString());
        switch (syntax) {
            case FLAG -> written.forEach((flag, value) -> builder.command().add(flag + "=" + value));
            case VARIABLE -> builder.environment().putAll(written);
            case YAML -> builder.command().add("--config-file=" + Files.writeString(file, formatYaml()));
        }
        var process =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        processes.add(process);
        Await.until(
                "that etcd serves or exits",
                () -> !process.isAlive() || readLog().contains("serving client traffic"));
        return process.isAlive();
    }

    String readLog() throws IOException {
        return Files.readString(log);
    }

    private String formatYaml() {
        var text = new StringBuilder();
        var blocks = new TreeMap<String, String>();
        written.forEach((key, value) -> {
            var dot = key.indexOf('.');
            if (dot < 0) {
                text.append(key + ": " + value + "\n");
            } else {
                blocks.merge(
                        key.substring(0, dot), "  " + key.substring(dot + 1) + ": " + value + "\n", String::concat);
            }
        });
        blocks.forEach((block, lines) -> text.append(block + ":\n" + lines));
        return text.toString();
    }

    /// The bot advises flags where it sees no unit.
    HostSettings settings() {
        var address = new Address("127.0.0.1");
        var values = new TreeMap<>(written);
        values.replaceAll((_, value) -> value.replace("\"", ""));
        var config = Optional.of(new HostView.ConfigFile(file.toString(), "", values));
        var view = switch (syntax) {
            case FLAG -> Optional.<HostView>empty();
            case VARIABLE -> Optional.of(viewOf(address, values, Optional.empty()));
            case YAML -> Optional.of(viewOf(address, new TreeMap<>(), config));
        };
        return new HostSettings(address, view, Optional.of(release.version()), List.of(), false);
    }

    private static HostView viewOf(
            Address address, SortedMap<String, String> variables, Optional<HostView.ConfigFile> config) {
        var unit = new HostView.UnitFacts(
                "etcd.service",
                "/lib/systemd/system/etcd.service",
                "etcd",
                "loaded",
                "active",
                "running",
                "always",
                0,
                false,
                List.of(),
                List.of(),
                variables,
                List.of("/etc/default/etcd"),
                List.of("/usr/bin/etcd"),
                7,
                "enabled",
                config,
                List.of(),
                Optional.empty());
        var facts = new HostView.Facts(
                "machine",
                "boot",
                "node",
                Duration.ZERO,
                new HostView.Unit(unit),
                Optional.empty(),
                0,
                0,
                Optional.empty(),
                List.of(),
                Symptoms.NONE,
                Map.of(),
                DependentUnits.NONE);
        return new HostView.Reached(address, new Evidence(Instant.EPOCH, "ssh", Duration.ZERO), facts);
    }

    @Override
    public void close() {
        processes.forEach(process -> Await.exitCode("that etcd ends", process.destroyForcibly()));
    }
}
