package dev.quorate.core.question;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.certificates.CertificateExpiry;
import dev.quorate.core.detect.certificates.CertificateExpiry.Kind;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `certificates`: the days left for each certificate that the cluster depends on, and what to do about the first.
record CertificatesQuestion() implements Question {
    @Override
    public Phrase phrase() {
        return Phrase.of("certificates");
    }

    @Override
    public String summary() {
        return "the days left for each certificate";
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.CERTIFICATES);
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        var all = CertificateExpiry.listAll(seen);
        var unread = describeUnread(seen, all);
        var rows = new ArrayList<>(List.of(Row.headline(buildHeadline(seen, all, unread))));
        rows.addAll(listRows(all, seen));
        unread.forEach(words -> rows.add(Row.text(words)));
        var due = new Advisor(planner, seen)
                .advise().findings().stream()
                        .filter(CertificateExpiry::isExpiryFinding)
                        .toList();
        due.stream().findFirst().ifPresent(first -> {
            rows.add(Row.GAP);
            rows.addAll(FindingText.whole(first));
        });
        var buttons = Stream.concat(
                due.stream().limit(1).flatMap(first -> first.commands().stream()),
                Stream.of("diagnose").filter(_ -> !unread.isEmpty()));
        return Report.of(rows).about(due).offering(buttons.toList());
    }

    private static String buildHeadline(ClusterState seen, List<CertificateExpiry> all, List<String> unread) {
        if (all.isEmpty()) {
            return unread.isEmpty()
                    ? seen.name() + " uses no TLS."
                    : "I cannot read the certificates of " + seen.name() + ".";
        }
        var expired = all.stream().filter(one -> one.daysLeft(seen.at()) < 0).count();
        if (expired > 0) {
            return Amounts.plural(expired, "A certificate of ", expired + " certificates of ") + seen.name()
                    + Amounts.plural(expired, " has", " have") + " expired.";
        }
        return "The next certificate of " + seen.name() + (unread.isEmpty() ? "" : " that I can read") + " expires in "
                + formatTimeLeft(all.getFirst(), seen.at()) + ", on "
                + LocalDate.ofInstant(all.getFirst().notAfter(), ZoneOffset.UTC) + ".";
    }

    /// What is alike on all members gets one row. The next to expire comes first.
    private static List<Row> listRows(List<CertificateExpiry> all, ClusterState seen) {
        var members = Stream.concat(
                        TrustedMemberList.voterHosts(seen).stream(),
                        ObservedMember.all(seen).stream().map(ObservedMember::host))
                .map(Address::value)
                .collect(Collectors.toSet());
        var placesByText = new LinkedHashMap<String, List<String>>();
        all.forEach(one -> placesByText
                .computeIfAbsent(describe(one, seen.at()), _ -> new ArrayList<>())
                .add(one.where().word()));
        placesByText.replaceAll(
                (_, places) -> places.size() > 1 && members.equals(Set.copyOf(places)) ? List.of("members") : places);
        var width = placesByText.values().stream()
                .flatMap(List::stream)
                .mapToInt(String::length)
                .max()
                .orElse(0);
        var rows = new ArrayList<Row>();
        placesByText.forEach((text, places) -> places.forEach(
                place -> rows.add(Row.columns(String.format(Locale.ROOT, "%-" + width + "s  %s", place, text)))));
        return rows;
    }

    private static String describe(CertificateExpiry one, Instant now) {
        return String.format(
                Locale.ROOT,
                "%-11s  %9s  %s  %s",
                one.what().words(),
                formatTimeLeft(one, now),
                LocalDate.ofInstant(one.notAfter(), ZoneOffset.UTC),
                one.name());
    }

    private static String formatTimeLeft(CertificateExpiry one, Instant now) {
        var days = one.daysLeft(now);
        if (days < 0) {
            return "EXPIRED";
        }
        return days < 2 ? Duration.between(now, one.notAfter()).toHours() + " h" : days + " days";
    }

    /// A port that is left out must not pass for one that is in order.
    private static List<String> describeUnread(ClusterState seen, List<CertificateExpiry> all) {
        var members = TrustedMemberList.of(seen).members();
        var words = new LinkedHashSet<String>();
        for (var view : seen.endpoints()) {
            var host = seen.nameOf(view);
            var isTls = view.endpoint().scheme().equals("https");
            if (isTls && isMissing(all, host, Kind.CLIENT_PORT)) {
                words.add("I could not read the certificate of the client port on " + host + ".");
            }
            var peersUseTls = members.isEmpty()
                    ? isTls
                    : members.stream()
                            .filter(one -> one.isCalled(host))
                            .flatMap(one -> one.peerUrls().stream())
                            .anyMatch(url -> url.scheme().equals("https"));
            if (peersUseTls && isMissing(all, host, Kind.PEER_PORT)) {
                words.add(
                        seen.exam().of(view.endpoint()).orElse(Vitals.NONE).peerPort() instanceof Contact.Tls
                                ? host + " uses a self-signed certificate on its peer port, as with --peer-auto-tls."
                                : "I could not read the certificate of the peer port on " + host + ".");
            }
        }
        members.stream()
                .filter(one -> !seen.asked(one) && !all.isEmpty())
                .forEach(one -> words.add("I could not read the certificates on " + one.where() + "."));
        return List.copyOf(words);
    }

    private static boolean isMissing(List<CertificateExpiry> all, Address host, Kind kind) {
        return all.stream().noneMatch(one -> one.what() == kind && one.where().equals(new Subject.Host(host)));
    }
}
