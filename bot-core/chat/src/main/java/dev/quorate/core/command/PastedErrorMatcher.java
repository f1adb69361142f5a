package dev.quorate.core.command;

import java.util.regex.Pattern;

/// Recognizes what a machine wrote about a failure: an alert, an error, a line of a log. Its words are not a request,
/// even if it says `restart`, `version` or `snapshot`. It gets a diagnosis, and [ErrorPaste] reads its errors.
final class PastedErrorMatcher {
    private static final int MAX_TYPED_LINES = 3;

    /// `etcdMembersDown` of the etcd mixin, `KubeAPIDown` and `TargetDown` of kube-prometheus, and their like.
    private static final Pattern ALERT_NAME =
            Pattern.compile("(?<![A-Za-z])(?:[Ee]tcd|Kube(?:let)?|Node|Target|Patroni|Host)[A-Z][A-Za-z]{3}");

    private static final Pattern ALERT_MARKERS = Pattern.compile(
            "\\[(?:firing|resolved|alerting|triggered)|\\balertname\\b|\\bseverity\\W{0,3}[=:]|runbook_url",
            Pattern.CASE_INSENSITIVE);

    /// What only a program writes about an error.
    private static final Pattern ERROR_SYNTAX = Pattern.compile(
            String.join(
                    "|",
                    "\\b(?:etcdserver|mvcc|x509|tls|grpc|panic|bbolt|error|fatal):|\\w(?:exception|error)[:(]",
                    "\\berror from server|\\brpc error|\\bdial tcp|\\btraceback\\b",
                    "\\blevel(?:\" ?: ?\"|=)(?:warn|error|fatal|panic)"),
            Pattern.CASE_INSENSITIVE);

    /// What people also write when they complain, and other lines of a log.
    private static final Pattern TROUBLE_MARKERS = Pattern.compile(
            String.join(
                    "|",
                    "\\b(?:etcdmain|rafthttp|raft|wal|warning|critical):|\"level\" ?:|\\blevel=",
                    "deadline ?exceeded|connection (?:refused|reset)|was refused|i/o timeout|no route to host",
                    "unable to connect|failed with result|\\bexited, |took too long|no space left",
                    "\\bdcs\\b|\\burllib3\\b|\\w(?:exception|error)\\b",
                    "\ud83d\udd25|\ud83d\udea8|\ud83c\udd98|\ud83d\ude31|:(?:fire|rotating_light|sos|scream):|^[?!]{2,}+$"),
            Pattern.CASE_INSENSITIVE);

    private PastedErrorMatcher() {}

    static boolean containsError(String text) {
        return ALERT_NAME.matcher(text).find()
                || isAlert(text)
                || hasErrorSyntax(text)
                || TROUBLE_MARKERS.matcher(text).find();
    }

    static boolean isAlert(String text) {
        return ALERT_MARKERS.matcher(text).find();
    }

    static boolean hasErrorSyntax(String text) {
        return ERROR_SYNTAX.matcher(text).find();
    }

    /// Whether it is too long to have been typed.
    static boolean isLongPaste(String text) {
        return text.length() > CommandWords.MAX_LINE_LENGTH / 4 || text.lines().count() > MAX_TYPED_LINES;
    }
}
