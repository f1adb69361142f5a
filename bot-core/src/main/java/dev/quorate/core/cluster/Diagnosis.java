package dev.quorate.core.cluster;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;

/// Why etcd does not start on a host, if the host shows a cause, and the least invasive fix. A new member on that host
/// would fail for the same reason, or intact data would be discarded needlessly.
///
/// - `why`: a whole sentence
/// - `cure`: what to do on that host as root, with the exact commands, as the second half of a sentence
public record Diagnosis(String why, String cure) {
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

    /// Returns the most basic problem of the host. A missing disk comes before everything else.
    public static Optional<Diagnosis> of(ClusterState seen, HostView.Reached host) {
        return host.unit()
                .flatMap(unit -> disk(host)
                        .or(() -> owner(host, unit))
                        .or(() -> betweenMembers(seen, host))
                        .or(() -> certificate(seen, host, unit))
                        .or(() -> new StartFailure(host, unit, seen.health() instanceof ClusterHealth.Clear)
                                .diagnosis()));
    }

    /// Diagnoses why the other members cannot talk to a member whose etcd may be running: a peer port is blocked, or
    /// its peer certificate has expired or is for another host.
    public static Optional<Diagnosis> betweenMembers(ClusterState seen, HostView.Reached host) {
        return host.facts().symptoms().blockedPorts().stream()
                .findFirst()
                .map(port -> new Diagnosis(port.words(), "check " + port.cure()))
                .or(() -> peerCertificate(seen, host));
    }

    private static Optional<Diagnosis> peerCertificate(ClusterState seen, HostView.Reached host) {
        return host.unit()
                .flatMap(unit -> host.facts()
                        .symptoms()
                        .certificate()
                        .flatMap(shown -> problem(seen, host, unit, shown)
                                .map(problem -> new Diagnosis(
                                        "The certificate that etcd on " + host.address() + " shows the other members, "
                                                + shown.path() + ", " + problem + ".",
                                        "put one in its place that is valid and is for " + host.address()
                                                + " (`openssl x509 -noout -enddate -ext subjectAltName -in "
                                                + shown.path() + "` shows both). etcd reads it without a restart."))));
    }

    private static Optional<String> problem(
            ClusterState seen, HostView.Reached host, HostView.UnitFacts unit, Symptoms.Certificate shown) {
        var told = unit.setting("ETCD_INITIAL_ADVERTISE_PEER_URLS").flatMap(urls -> Url.parse(urls.split(",", 2)[0]));
        if (told.filter(url -> url.scheme().equals("http")).isPresent()) {
            return Optional.empty();
        }
        if (shown.until().isBefore(seen.at())) {
            return Optional.of("expired on " + day(shown.until()));
        }
        if (shown.from().isAfter(seen.at())) {
            return Optional.of("is not valid before " + day(shown.from()));
        }
        var known = told.map(Url::host).orElse(host.address().value());
        // With DNS discovery the members check the domain instead, and an IPv6 address has many spellings.
        return shown.isFor(known) || unit.setting("ETCD_DISCOVERY_SRV").isPresent() || known.contains(":")
                ? Optional.empty()
                : Optional.of("is for " + String.join(", ", shown.names()) + " and not for " + known);
    }

    private static String day(Instant at) {
        return DAY.format(at.atOffset(ZoneOffset.UTC)) + " UTC";
    }

    /// Returns the full fix as sentences. It ends with starting etcd if the cluster is known to have all of the
    /// member's data. Otherwise a comparison must come first: an empty member with its old id, or one that is ahead
    /// of the others, would cause data loss. `ask` is the command to use then.
    public String instead(ClusterState seen, HostView.Reached host, String ask) {
        var unit = host.unit().orElseThrow();
        if (unit.running()) {
            return "On " + host.address() + ": " + cure + " If it is still down then, ask " + ask + ".";
        }
        if (isCovered(seen, host)) {
            return "On " + host.address() + ": " + cure + " Then `systemctl restart " + unit.name() + "`.";
        }
        return "On " + host.address() + ": "
                + (unit.stopped() ? "" : "first `" + unit.stopCommand() + "`, then ")
                + cure + " Then ask " + ask + " before you start it: I compare its data with that of the others.";
    }

    /// Checks that the host has data and that a healthy majority has all of it.
    private static boolean isCovered(ClusterState seen, HostView.Reached host) {
        return seen.health() instanceof ClusterHealth.Clear health
                && host.facts().data().flatMap(HostView.DataDirectory::end).isPresent()
                && new Copies(seen, health).standing(host.address()) instanceof Copies.Covered
                && !seen.holdsOutdatedLog(host.address());
    }

    /// The disk under the data directory is not mounted.
    private static Optional<Diagnosis> disk(HostView.Reached host) {
        return host.facts().symptoms().absentMounts().stream()
                .findFirst()
                .map(mount -> new Diagnosis(
                        "The disk for its data is not mounted on " + host.address() + ": " + mount.source() + " puts "
                                + mount.device() + " at " + mount.directory() + ".",
                        mount.present()
                                ? "`" + mount.command() + "`."
                                : "attach that device, which is not there, and mount it. If it is lost for good, put"
                                        + " its successor into " + mount.source() + ", or take " + mount.directory()
                                        + " out of there."));
    }

    /// The unit's user has no access to the data files. A unit without a user runs as root, who can read everything.
    private static Optional<Diagnosis> owner(HostView.Reached host, HostView.UnitFacts unit) {
        var user = unit.user();
        if (user.isEmpty() || user.equals("root") || user.chars().allMatch(Character::isDigit)) {
            return Optional.empty();
        }
        return host.facts()
                .data()
                .flatMap(data -> foreignOwners(host, data, user)
                        .map(strangers -> new Diagnosis(
                                data.path() + " on " + host.address() + " belongs to " + strangers + ", and "
                                        + unit.name() + " runs as " + user + ", who may not write there.",
                                "`chown -R " + user + ": " + data.path() + "`.")));
    }

    /// etcd runs, but its certificate is rejected. etcd reads a new one without a restart.
    private static Optional<Diagnosis> certificate(ClusterState seen, HostView.Reached host, HostView.UnitFacts unit) {
        return seen.endpoints().stream()
                .filter(view -> unit.running()
                        && view.endpoint().address().equals(host.address())
                        && view instanceof EndpointView.Silent silent
                        && silent.kind() == EndpointView.Silence.TLS)
                .findFirst()
                .map(view -> new Diagnosis(
                        "etcd runs on " + host.address() + ", and I cannot talk to it over TLS: "
                                + ((EndpointView.Silent) view).why() + ".",
                        newCertificate(host, unit)));
    }

    static String newCertificate(HostView.Reached host, HostView.UnitFacts unit) {
        var file = unit.setting("ETCD_PEER_CERT_FILE")
                .or(() -> unit.setting("ETCD_CERT_FILE"))
                .orElse("FILE");
        return "`openssl x509 -noout -enddate -ext subjectAltName -in " + file
                + "` shows until when its certificate is valid and for which addresses. Put one in its place that is"
                + " for "
                + host.address() + "; etcd reads it without a restart.";
    }

    private static Optional<String> foreignOwners(HostView.Reached host, HostView.DataDirectory data, String user) {
        var owners = new TreeSet<>(host.facts().symptoms().owners());
        if (data.exists() && isClosed(data.mode())) {
            owners.add(data.owner());
        }
        owners.remove(user);
        return owners.isEmpty() ? Optional.empty() : Optional.of(String.join(" and ", owners));
    }

    /// Neither the group nor others may write.
    private static boolean isClosed(String mode) {
        return mode.matches("[0-7]{1,4}") && (Integer.parseInt(mode, 8) & 022) == 0;
    }
}
