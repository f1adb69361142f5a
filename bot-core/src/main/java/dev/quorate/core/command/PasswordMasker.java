package dev.quorate.core.command;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Takes the passwords out of a pasted etcdctl command, before the message is stored or quoted.
public final class PasswordMasker {
    private static final String HIDDEN = "[hidden]";

    /// One word of a shell, with the quotes that a chat may have curled.
    private static final String VALUE =
            "(?:\"[^\"]{0,200}\"|'[^']{0,200}'|[\u201c\u201e][^\u201c\u201d]{0,200}[\u201c\u201d]|\u2018[^\u2019]{0,200}\u2019|\\\\.|\\S)++";

    private static final String DASHES = "(?<![\\w-])[-\u2013\u2014]{1,2}";
    private static final String THEN = "(?:=|[\\s\\u00a0\\\\]++)";
    private static final Pattern PASSWORD = Pattern.compile(
            "(?i)((?:" + DASHES + "(?:new-user-)?password|ETCDCTL_PASSWORD)" + THEN + ")(" + VALUE + ")");

    /// `name:password`; a name alone is no secret.
    private static final Pattern USER = Pattern.compile(
            "(?i)((?:" + DASHES + "(?:user(?:name)?|u)|ETCDCTL_USER(?:NAME)?|\\buser add)" + THEN + ")(" + VALUE + ")");

    private static final Pattern IN_URL = Pattern.compile("(?<=://)[^\\s/:@]{1,200}:[^\\s/]{1,200}@");

    private PasswordMasker() {}

    public static String mask(String text) {
        if (!text.toLowerCase(Locale.ROOT).contains("etcdctl")) {
            return text;
        }
        var users = USER.matcher(PASSWORD.matcher(text).replaceAll("$1" + HIDDEN))
                .replaceAll(found ->
                        found.group(2).contains(":") ? "$1" + HIDDEN : Matcher.quoteReplacement(found.group()));
        return IN_URL.matcher(users).replaceAll(HIDDEN + "@");
    }

    /// Whether [#mask] has taken something out of this text.
    static boolean wasMasked(String hidden) {
        return hidden.contains(HIDDEN);
    }
}
