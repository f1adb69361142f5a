package dev.quorate.core.upgrade;

import static dev.quorate.core.upgrade.SecurityAdvisory.Exposure.AUTHENTICATION;
import static dev.quorate.core.upgrade.SecurityAdvisory.Exposure.REVOCATION_LIST;
import static dev.quorate.core.upgrade.SecurityAdvisory.Exposure.TLS;

import dev.quorate.core.cluster.versions.Version;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/// The releases of etcd that Quorate knows, with their support and their vulnerabilities. Their bugs are the
/// rows of `VersionEffect`. docs/reference/versions.md shows the same tables.
final class KnownReleases {
    /// The day up to which the releases and their bugs are known.
    static final LocalDate DATE = LocalDate.of(2026, 12, 16);

    /// The day up to which the advisories are known.
    static final LocalDate ADVISORIES_DATE = LocalDate.of(2026, 8, 21);

    /// A minor version. `endOfSupport` is empty until the etcd project announces it.
    record Line(Version newest, Optional<EndOfSupport> endOfSupport) {}

    record EndOfSupport(LocalDate day, String source) {}

    /// Oldest first.
    static final List<Line> LINES = List.of(
            new Line(
                    new Version(3, 4, 45),
                    Optional.of(new EndOfSupport(LocalDate.of(2026, 6, 1), "etcd.io/blog/2026/june-patch-release"))),
            // One year after the release of 3.7.0.
            new Line(
                    new Version(3, 5, 37),
                    Optional.of(new EndOfSupport(LocalDate.of(2027, 7, 8), "etcd.io/blog/2026/etcd-370-beta"))),
            new Line(new Version(3, 6, 18), Optional.empty()),
            new Line(new Version(3, 7, 5), Optional.empty()));

    private static final String ADVISORY = "https://github.com/etcd-io/etcd/security/advisories/";

    /// Those that etcd has fixed since 2023, newest first.
    static final List<SecurityAdvisory> ADVISORIES = List.of(
            new SecurityAdvisory(
                    "CVE-2026-73500",
                    ADVISORY + "GHSA-6vch-q96h-7gc3",
                    TLS,
                    "anybody who reaches a port can exhaust etcd's memory",
                    "3.5.33",
                    "3.6.14",
                    "3.7.1"),
            new SecurityAdvisory(
                    "CVE-2026-73499",
                    ADVISORY + "GHSA-xg4h-6gfc-h4m8",
                    AUTHENTICATION,
                    "a user who may read one key can watch all keys after it",
                    "3.5.33",
                    "3.6.14",
                    "3.7.1"),
            new SecurityAdvisory(
                    "CVE-2026-59818",
                    ADVISORY + "GHSA-3wh4-j44w-pg92",
                    REVOCATION_LIST,
                    "a revoked certificate still works over gRPC",
                    "3.5.32",
                    "3.6.13"),
            new SecurityAdvisory(
                    "CVE-2026-44283",
                    ADVISORY + "GHSA-x35m-3gp4-4fh5",
                    AUTHENTICATION,
                    "a write in a transaction can read a value or use a lease without permission",
                    "3.4.44",
                    "3.5.30",
                    "3.6.11"),
            new SecurityAdvisory(
                    "CVE-2026-33413",
                    ADVISORY + "GHSA-q8m4-xhhv-38mg",
                    AUTHENTICATION,
                    "several calls need no permission",
                    "3.4.42",
                    "3.5.28",
                    "3.6.9"),
            new SecurityAdvisory(
                    "CVE-2026-33343",
                    ADVISORY + "GHSA-rfx7-8w68-q57q",
                    AUTHENTICATION,
                    "a nested transaction needs no permission",
                    "3.4.42",
                    "3.5.28",
                    "3.6.9"),
            new SecurityAdvisory(
                    "CVE-2023-32082",
                    ADVISORY + "GHSA-3p4g-rcw5-8298",
                    AUTHENTICATION,
                    "any user can list the keys of a lease",
                    "3.4.26",
                    "3.5.9"),
            new SecurityAdvisory(
                    "CVE-2021-28235",
                    "https://github.com/advisories/GHSA-gmph-wf7j-9gcm",
                    AUTHENTICATION,
                    "etcd's debugging output can reveal a password",
                    "3.4.25",
                    "3.5.8"));

    private KnownReleases() {}

    static Optional<Line> findLine(int major, int minor) {
        return LINES.stream()
                .filter(line -> line.newest().major() == major && line.newest().minor() == minor)
                .findFirst();
    }
}
