package dev.quorate.core.notice;

import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.cluster.Fingerprint.Difference;
import dev.quorate.core.cluster.Url;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// What has changed since a plan was made, with members named by their hosts.
public final class DriftText {
    /// Only a quorum tells these. Without one they are all missing, which is no news.
    private static final Set<String> OF_MEMBERS = Set.of("member", "health", "version");

    private DriftText() {}

    public static String of(List<Difference> differences, Fingerprint before) {
        var isLost = differences.stream().anyMatch(DriftText::isLoss);
        return differences.stream()
                .filter(one -> !(isLost && OF_MEMBERS.contains(one.kind())))
                .filter(one -> !(one.kind().equals("version")
                        && one.is().isEmpty()
                        && differences.stream().anyMatch(other -> other.key().equals("health/" + one.subject()))))
                .filter(one -> one.kind().equals("machine")
                        || differences.stream()
                                .noneMatch(other ->
                                        isUnreached(other) && other.subject().equals(one.subject())))
                .map(one -> words(one, before))
                .collect(Collectors.joining("; "));
    }

    private static String words(Difference one, Fingerprint before) {
        if (isLoss(one)) {
            return "it has no quorum";
        }
        if (isUnreached(one)) {
            return one.subject() + " cannot be reached";
        }
        return one.kind().equals("health") || one.kind().equals("version")
                ? new Difference(one.kind() + " of " + host(before, one.subject()), one.was(), one.is()).words()
                : one.words();
    }

    private static boolean isUnreached(Difference one) {
        return one.kind().equals("machine") && one.is().equals(Fingerprint.NOT_REACHED);
    }

    private static boolean isLoss(Difference one) {
        return one.key().equals("cluster") && one.is().equals(Fingerprint.NO_QUORUM);
    }

    /// The fact of a member begins with its peer URLs.
    static String host(Fingerprint seen, String id) {
        return Url.parse(seen.facts().getOrDefault("member/" + id, "").replaceFirst("^\\[(.*?)(,|] ).*", "$1"))
                .map(Url::host)
                .orElse(id);
    }
}
