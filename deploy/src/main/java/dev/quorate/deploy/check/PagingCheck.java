package dev.quorate.deploy.check;

import dev.quorate.core.network.ConnectionBlocked;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.wiring.PagingWiring;
import dev.quorate.http.paging.AlertmanagerClient;
import dev.quorate.http.paging.HeartbeatUrl;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/// Tests the way to each Alertmanager and to the dead man's switch. It pages nobody, and sends no heartbeat.
final class PagingCheck implements AutoCloseable {
    private final Configuration configuration;
    private final PagingWiring wiring;

    PagingCheck(Configuration configuration) throws ConnectionBlocked {
        this.configuration = configuration;
        wiring = new PagingWiring(configuration.paging());
    }

    /// They can run at the same time, so that a server that hangs hides no other.
    List<Callable<List<CheckLine>>> checks() {
        var checks = new ArrayList<Callable<List<CheckLine>>>();
        wiring.alertmanagers().forEach(one -> checks.add(() -> List.of(checkAlertmanager(one))));
        wiring.heartbeat().ifPresent(url -> checks.add(() -> List.of(checkHeartbeat(url))));
        if (!checks.isEmpty()) {
            checks.add(this::checkSettings);
        }
        return checks;
    }

    private static CheckLine checkAlertmanager(AlertmanagerClient alertmanager) throws InterruptedException {
        try {
            alertmanager.send(List.of());
            return CheckLine.ok(
                    "alertmanager: " + alertmanager.server() + " accepts alerts (tested with an empty list)");
        } catch (IOException e) {
            return CheckLine.fail(
                    "alertmanager: " + e.getMessage(), "check that it runs, and the keys under `alertmanager`");
        }
    }

    private static CheckLine checkHeartbeat(HeartbeatUrl heartbeat) {
        try {
            return CheckLine.ok(
                    "heartbeat: " + heartbeat.testConnection() + " accepts connections (no heartbeat was sent)");
        } catch (ConnectionBlocked e) {
            return CheckLine.fail("heartbeat: " + e.getMessage(), e.advice());
        } catch (IOException e) {
            return CheckLine.fail("heartbeat: " + e.getMessage(), "check its URL and the network");
        }
    }

    private List<CheckLine> checkSettings() {
        var lines = new ArrayList<CheckLine>();
        if (configuration.watch().onCall().isEmpty()) {
            lines.add(CheckLine.fail(
                    "paging: no cluster is watched, so I send no alert and no heartbeat",
                    "write watch: true under defaults"));
        }
        if (!wiring.alertmanagers().isEmpty() && configuration.page().isEmpty()) {
            lines.add(CheckLine.warn(
                    "alertmanager: my alerts have no link, because the web page is off",
                    "write http: {listen: 9390, url: https://quorate.example.com}"));
        }
        return lines;
    }

    @Override
    public void close() {
        wiring.close();
    }
}
