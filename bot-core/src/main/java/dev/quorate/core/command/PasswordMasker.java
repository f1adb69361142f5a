package dev.quorate.core.command;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Takes the passwords out of a pasted etcdctl command, before the message is stored or quoted.
public final class PasswordMasker {
    private static final String MASK = "[hidden]";

    /// One word of a shell, with the quotes that a chat may have curled.
    private static final String SHELL_WORD =
            "(?:\"[^\"]{0,200}\"|'[^']{0,200}'|[\u201c\u201e][^\u201c\u201d]{0,200}[\u201c\u201d]|\u2018[^\u2019]{0,200}\u2019|\\\\.|\\S)++";

    private static final String DASHES = "(?<![\\w-])[-\u2013\u2014]{1,2}";
    private static final String SEPARATOR = "(?:=|[\\s\\u00a0\\\\]++)";
    private static final Pattern PASSWORD_OPTION = Pattern.compile(
            "(?i)((?:" + DASHES + "(?:new-user-)?password|ETCDCTL_PASSWORD)" + SEPARATOR + ")(" + SHELL_WORD + ")");

    /// `name:password`; a name alone is no secret.
    private static final Pattern USER_OPTION = Pattern.compile("(?i)((?:" + DASHES
            + "(?:user(?:name)?|u)|ETCDCTL_USER(?:NAME)?|\\buser add)" + SEPARATOR + ")(" + SHELL_WORD + ")");

    private static final Pattern URL_CREDENTIALS = Pattern.compile("(?<=://)[^\\s/:@]{1,200}:[^\\s/]{1,200}@");

    private PasswordMasker() {}

    public static String mask(String text) {
        if (!text.toLowerCase(Locale.ROOT).contains("etcdctl")) {
            return text;
        }
        var users = USER_OPTION
                .matcher(PASSWORD_OPTION.matcher(text).replaceAll("$1" + MASK))
                .replaceAll(
                        found -> found.group(2).contains(":") ? "$1" + MASK : Matcher.quoteReplacement(found.group()));
        return URL_CREDENTIALS.matcher(users).replaceAll(MASK + "@");
    }

    /// Whether [#mask] has taken something out of this text.
    static boolean wasMasked(String hidden) {
        return hidden.contains(MASK);
    }
}
