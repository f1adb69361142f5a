package dev.quorate.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogLine.Source;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.loss.DataLossDetector;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A cluster in which etcd crash-loops on one host, with a log that a test writes. All detectors look at it.
public final class BrokenHost {
    public static final String STARTING = "Starting etcd2.service - etcd...";
    public static final String EXITED = "etcd2.service: Main process exited, code=exited, status=1/FAILURE";

    public final Scene scene;
    final Address address;
    private final int number;
    private final List<LogLine> log = new ArrayList<>();
    private UnaryOperator<HostExam> exam = same -> same;

    BrokenHost(Scene scene, int number) {
        this.scene = scene.silent(number).host(number, host -> {
            host.crashLoops();
            host.holds(40, 50, Shared.YES);
        });
        this.number = number;
        this.address = Scene.address(number);
    }

    /// The second of three members.
    public static BrokenHost ofThree() {
        return new BrokenHost(Scene.of(3), 2);
    }

    public static BrokenHost failingWith(String line) {
        return ofThree().logs(STARTING, line, EXITED);
    }

    /// A line of etcd 3.5 and later.
    public static String fatal(String message, String error) {
        return "{\"level\":\"fatal\",\"ts\":\"2026-11-22T02:11:31.2Z\",\"caller\":\"etcdmain/etcd.go:204\",\"msg\":\""
                + message + "\",\"error\":\"" + error
                + "\",\"stacktrace\":\"go.etcd.io/etcd/server/v3/etcdmain.Main\"}";
    }

    public BrokenHost logs(String... lines) {
        return logs(Source.ETCD, Duration.ofSeconds(5), lines);
    }

    public BrokenHost logs(Source source, Duration ago, String... lines) {
        Stream.of(lines).forEach(line -> log.add(LogLine.parse(Scene.AT.minus(ago), source, line)));
        return this;
    }

    public BrokenHost where(Consumer<SceneHost> bend) {
        scene.host(number, bend);
        return this;
    }

    /// Makes the unit stay down, with this result of systemd.
    public BrokenHost ended(String state, String result) {
        return where(host -> {
            host.activeState = state;
            host.subState = "dead";
            host.symptoms = Symptoms.NONE.withResult(result).withStartSeconds(90);
        });
    }

    public BrokenHost examined(UnaryOperator<HostExam> bend) {
        exam = bend;
        return this;
    }

    public BrokenHost addressed(String... addresses) {
        return examined(found -> withAddresses(found, addresses));
    }

    public static HostExam withAddresses(HostExam exam, String... addresses) {
        return HostExam.ofLog(exam.log()).withAddresses(List.of(addresses));
    }

    public ClusterState seen() {
        return scene.state().withExam(Examination.NONE.withHosts(Map.of(address, exam.apply(HostExam.ofLog(log)))));
    }

    /// Returns all commands that a person is given, after the findings were weighed against each other.
    public List<String> advice() {
        return Findings.detect(seen()).stream()
                .flatMap(finding -> commands(finding).stream())
                .toList();
    }

    public List<Finding> findings() {
        return Detectors.runAll(seen()).stream()
                .filter(finding -> finding.isOn(address) && !finding.code().equals(DataLossDetector.DATA_AHEAD))
                .toList();
    }

    /// Returns the only cause that is found on the host.
    public Finding finding(String code) {
        assertThat(findings()).extracting(finding -> finding.code().id()).containsExactly(code);
        return findings().getFirst();
    }

    public static List<String> commands(Finding finding) {
        return finding.cures().stream().flatMap(cure -> cure.lines().stream()).toList();
    }

    public static List<String> evidence(Finding finding) {
        return finding.evidence().stream().map(Clue::text).toList();
    }
}
