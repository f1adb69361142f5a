package dev.quorate.core.command;

import java.util.regex.Pattern;

/// Recognizes what a machine wrote about a failure: an alert, an error, a line of a log. Its words are not a request,
/// even if it says `restart`, `version` or `snapshot`. The bot does not interpret it either, but runs a diagnosis.
final class PastedErrorMatcher {
    private static final int MAX_TYPED_LINES = 3;

    /// `etcdMembersDown` of the etcd mixin, `KubeAPIDown` and `TargetDown` of kube-prometheus, and their like.
    private static final Pattern ALERT_NAME =
            Pattern.compile("(?<![A-Za-z])(?:[Ee]tcd|Kube(?:let)?|Node|Target|Patroni|Host)[A-Z][A-Za-z]{3}");

    private static final Pattern ERROR_MARKERS = Pattern.compile(
            String.join(
                    "|",
                    "\\[(?:firing|resolved|alerting|triggered)|\\balertname\\b|\\bseverity\\W{0,3}[=:]|runbook_url",
                    "\\b(?:etcdserver|etcdmain|mvcc|rafthttp|raft|wal|x509|tls|grpc|panic|bbolt):",
                    "\\b(?:error|fatal|warning|critical):|\\berror from server|\\brpc error|\"level\" ?:|\\blevel=",
                    "deadline ?exceeded|connection (?:refused|reset)|was refused|\\bdial tcp|i/o timeout|no route to"
                            + " host",
                    "unable to connect|failed with result|\\bexited, |took too long|no space left|\\btraceback\\b",
                    "\\bdcs\\b|\\burllib3\\b|\\w(?:exception|error)\\b",
                    "\ud83d\udd25|\ud83d\udea8|\ud83c\udd98|\ud83d\ude31|:(?:fire|rotating_light|sos|scream):|^[?!]{2,}+$"),
            Pattern.CASE_INSENSITIVE);

    private PastedErrorMatcher() {}

    static boolean containsError(String text) {
        return ALERT_NAME.matcher(text).find() || ERROR_MARKERS.matcher(text).find();
    }

    /// Whether it is too long to have been typed.
    static boolean isLongPaste(String text) {
        return text.length() > CommandWords.MAX_LINE_LENGTH / 4 || text.lines().count() > MAX_TYPED_LINES;
    }
}
