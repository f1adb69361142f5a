package dev.quorate.deploy.lab;

import dev.quorate.core.settings.ShellWords;
import dev.quorate.runbooks.night.Cluster;
import dev.quorate.runbooks.night.Fault;
import dev.quorate.runbooks.night.Line;
import dev.quorate.runbooks.night.Night;
import dev.quorate.runbooks.night.Operation;
import dev.quorate.runbooks.night.Stage;
import dev.quorate.runbooks.night.Truth;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Plays a night on the lab's hosts, under the load of its clients.
final class LabStage implements Stage {
    /// The clients keep writing, so a quota that only fits the database of now would not last.
    private static final long USUAL_QUOTA = 2L << 30;

    private static final Duration CATCHING_UP = Duration.ofSeconds(30);

    private static final String RENEWAL_COMMAND = "openssl x509 -x509toreq -copy_extensions copy -in $ETCD_CERT_FILE"
            + " -signkey $ETCD_KEY_FILE | openssl x509 -req -copy_extensions copy -CA $ETCD_TRUSTED_CA_FILE"
            + " -CAkey /root/ca.key -days 3650 -out $ETCD_CERT_FILE.new";

    private final long began = System.nanoTime();
    private final Path log;
    private final Cluster cluster;
    private final LoggedWrites writes;
    private final NightBot bot;
    private final Impatience impatience = new Impatience();
    /// The hosts without power or network.
    private final Set<Integer> away = new HashSet<>();
    private final Set<Integer> copied = new HashSet<>();
    /// Stands for as long as neither the bot nor a fault has had its turn.
    private Optional<Truth> inspected = Optional.empty();

    private interface Work<T> {
        T get() throws IOException, InterruptedException;
    }

    private interface Chore {
        void run() throws IOException, InterruptedException;
    }

    private LabStage(Night night, Path log) throws IOException, InterruptedException {
        this.log = log;
        note(night.toString());
        cluster = night.cluster();
        writes = new LoggedWrites(cluster.spare());
        Lab.fetch(cluster.version());
        Lab.fetch(cluster.newerVersion());
        Lab.boot(cluster.spare(), choices());
        if (night.task().operation() == Operation.RENEW) {
            provideRenewalCommand();
        }
        bot = new NightBot();
    }

    /// The hosts have the library of openssl, and not its program.
    private void provideRenewalCommand() throws IOException {
        for (var host = 1; host <= cluster.spare(); host++) {
            var root = Lab.STATE.resolve("node" + host).resolve("root");
            Files.copy(
                    Path.of("/usr/bin/openssl"),
                    root.resolve("usr/local/bin/openssl"),
                    StandardCopyOption.COPY_ATTRIBUTES);
            Files.copy(Lab.STATE.resolve("ca.key"), root.resolve("root/ca.key"));
        }
        var configuration = Lab.STATE.resolve("quorate.yaml");
        Files.writeString(
                configuration,
                Files.readString(configuration)
                        .replace("\n    rooms:", "\n    renew-command: '" + RENEWAL_COMMAND + "'\n    rooms:"));
    }

    /// `log` gets what happens, at once and with its time.
    static Stage build(Night night, Path log) {
        return get(() -> new LabStage(night, log));
    }

    private void note(String text) {
        var line = String.format(Locale.ROOT, "%6.1f s  %s%n", (System.nanoTime() - began) / 1e9, text);
        run(() -> Files.writeString(log, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
    }

    private List<String> choices() {
        var choices = new ArrayList<>(List.of("--spare", "1", "--etcd", cluster.version(), "--load"));
        choices.add(cluster.usesDiscovery() ? "--discovery" : "--static");
        if (cluster.hasTls()) {
            choices.add("--tls");
        }
        if (cluster.hasPassword()) {
            choices.add("--auth");
        }
        return choices;
    }

    @Override
    public String clusterName() {
        return "lab";
    }

    @Override
    public String say(String person, String words) {
        inspected = Optional.empty();
        note(person + "> " + words);
        return get(() -> bot.say(person, words));
    }

    @Override
    public Optional<Line> hearUnread(Duration simulatedPause) {
        return hear(Duration.ZERO);
    }

    @Override
    public Optional<Line> hear(Duration patience) {
        inspected = Optional.empty();
        var left = patience;
        while (true) {
            impatience.takeStalledPlan().ifPresent(plan -> say("carol", "stop " + plan));
            var wait = impatience.limit(left);
            var since = System.nanoTime();
            var line = get(() -> bot.hear(wait));
            impatience.note(Duration.ofNanos(System.nanoTime() - since), line);
            line.ifPresent(heard -> note(heard.kind() + " " + heard.state() + ": " + heard.text()));
            left = left.minus(wait);
            if (line.isPresent() || !left.isPositive() || !impatience.isRunUnderWay()) {
                return line;
            }
        }
    }

    @Override
    public void copyDisks() {
        run(() -> {
            bot.pause();
            IntStream.rangeClosed(1, cluster.spare())
                    .filter(LoggedWrites::hasData)
                    .forEach(copied::add);
            Lab.run("copy-disks");
            Lab.run("settle");
        });
    }

    @Override
    public boolean inject(Fault fault) {
        if (!canHappen(fault)) {
            return false;
        }
        note("* " + fault);
        change(!fault.kind().hitsBot(), () -> strike(fault));
        return true;
    }

    private boolean canHappen(Fault fault) {
        var host = fault.host();
        var isUp = !away.contains(host);
        return switch (fault.kind()) {
            case PLAYBOOK -> true;
            case DAMAGE, REMOVE_MEMBER, EVICT, NEW_TEMPLATE, BAD_TEMPLATE, API_AWAY -> false;
            case BOT_RESTART, BOT_DISK_FULL -> !bot.isDiskFull();
            case STALE_DISK -> isUp && LoggedWrites.hasData(host) && copied.contains(host);
            case WIPE, LOSE_DISK, WRONG_OWNER, UNMOUNT_DISK -> isUp && LoggedWrites.hasData(host);
            case KILL -> isUp && (host != cluster.spare() || LoggedWrites.hasData(host));
            case NO_SPACE -> isUp && inspect().served().isPresent();
            case POWER_OFF, REBOOT, PARTITION, LOW_QUOTA, NEWER_ETCD -> isUp;
        };
    }

    private void strike(Fault fault) throws IOException, InterruptedException {
        var host = fault.host();
        switch (fault.kind()) {
            case KILL, REBOOT, WIPE, LOSE_DISK, STALE_DISK, WRONG_OWNER, UNMOUNT_DISK, LOW_QUOTA ->
                Lab.hurt(host, fault.kind().toString());
            case POWER_OFF, PARTITION -> {
                Lab.hurt(host, fault.kind().toString());
                away.add(host);
            }
            case NEWER_ETCD -> Lab.run("install", String.valueOf(host), cluster.newerVersion());
            case NO_SPACE -> Lab.hurt(host, "alarm-nospace");
            case PLAYBOOK -> runPlaybook();
            case DAMAGE, REMOVE_MEMBER, EVICT, NEW_TEMPLATE, BAD_TEMPLATE, API_AWAY ->
                throw new IllegalArgumentException("this stage has no pods");
            case BOT_RESTART -> bot.restart();
            case BOT_DISK_FULL -> bot.fillDisk();
        }
    }

    /// A masked unit refuses both commands.
    private void runPlaybook() throws IOException, InterruptedException {
        for (var host = 1; host <= cluster.spare(); host++) {
            if (!away.contains(host) && (host < cluster.spare() || LoggedWrites.hasData(host))) {
                Lab.on(host, "sudo systemctl enable etcd2; sudo systemctl start --no-block etcd2; true")
                        .requireSuccess();
            }
        }
    }

    @Override
    public void mend(Fault fault) {
        note("* " + fault + " ends");
        change(!fault.kind().hitsBot(), () -> {
            if (fault.kind().hitsBot()) {
                bot.freeDisk();
            } else {
                Lab.run("heal", String.valueOf(fault.host()), fault.kind().toString());
                away.remove(fault.host());
            }
        });
    }

    @Override
    public void runOn(int host, String line) {
        note("* on " + host + ": " + line);
        change(
                true,
                () -> Lab.on(host, "sudo sh -c " + ShellWords.quoteAlways(line)).requireSuccess());
    }

    /// The drop-in comes after that of the fault.
    @Override
    public void setQuota(int host, long bytes) {
        runOn(
                host,
                "printf '[Service]\\nEnvironment=ETCD_QUOTA_BACKEND_BYTES=" + Math.max(bytes, USUAL_QUOTA)
                        + "\\n' >/etc/systemd/system/etcd2.service.d/70-quota.conf");
    }

    @Override
    public void install(int host, String version) {
        note("* install " + version + " on " + host);
        change(true, () -> Lab.run("install", String.valueOf(host), version));
    }

    @Override
    public Set<Integer> hostsIfAllServe() {
        return get(writes::hostsIfAllServe);
    }

    @Override
    public boolean changesByItself() {
        inspected = Optional.empty();
        return get(() -> writes.doOthersServeWithin(CATCHING_UP));
    }

    private void change(boolean isOnHost, Chore change) {
        inspected = Optional.empty();
        run(() -> {
            bot.pause();
            change.run();
            if (isOnHost) {
                Lab.run("settle");
            }
        });
    }

    @Override
    public Truth inspect() {
        var truth = inspected.orElseGet(() -> get(() -> {
            bot.pause();
            var read = writes.inspect();
            note(read.toString());
            return read;
        }));
        inspected = Optional.of(truth);
        return truth;
    }

    @Override
    public void close() {
        try (bot) {
            note("the log of the last bot:\n" + String.join("\n", bot.log()));
        } finally {
            run(Lab::shut);
        }
    }

    private static void run(Chore chore) {
        var _ = get(() -> {
            chore.run();
            return true;
        });
    }

    private static <T> T get(Work<T> work) {
        try {
            return work.get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the night was called off", e);
        }
    }
}
