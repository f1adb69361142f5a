package dev.quorate.host.script;

import dev.quorate.core.assessment.hosts.Repairs;
import dev.quorate.core.cluster.hosts.Container;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Validates the arguments of scripts. Quoting already protects the shell. These rules protect the command from
/// options, patterns and paths that lead upwards.
public final class ScriptArguments {
    private static final int MAX_UNIT_LENGTH = 200;
    private static final int MAX_PATH_LENGTH = 1000;
    private static final int MAX_FLAG_CHARACTERS = 16_000;
    private static final String IMAGE = "\\w[\\w./:@-]{0,400}";

    private ScriptArguments() {}

    public static boolean isUnit(String text) {
        return text.endsWith(".service")
                && text.length() <= MAX_UNIT_LENGTH
                && text.length() > ".service".length()
                && isLetterOrDigit(text.charAt(0))
                && isAlphanumericOr(text, ":_.@-");
    }

    /// Accepts a unit of any type. systemd writes unusual characters of a name as `\x2d`.
    public static boolean isAnyUnit(String text) {
        return text.matches("\\w[\\w:.@\\\\-]{0,250}\\.[a-z]{4,9}");
    }

    /// Accepts an absolute path of plain names that is not `/` and contains no `..`.
    public static boolean isPath(String text) {
        return text.startsWith("/")
                && text.length() > 1
                && text.length() <= MAX_PATH_LENGTH
                && !text.endsWith("/")
                && !text.contains("//")
                && !text.contains("/../")
                && !text.endsWith("/..")
                && !text.contains("/./")
                && isAlphanumericOr(text, "._/@:+-");
    }

    /// Accepts a snapshot restore tool: a bare name, a path where look.sh finds it, or a tool in an image.
    public static boolean isEtcdTool(String text) {
        return text.matches(
                "(/usr/bin/|/usr/local/bin/|/opt/bin/|(ctr|docker|podman):\\w[\\w./:@-]{0,400}#)?etcd(ctl|utl)");
    }

    public static boolean isImage(String engine, String image) {
        return engine.matches("ctr|docker|podman") && image.matches(IMAGE);
    }

    /// Accepts a path of etcd on the host, or an image and etcd's name in it.
    public static boolean isEtcdProgram(String text) {
        return text.matches("((docker|podman) " + IMAGE + " ([\\w./-]{0,200}/)?|/([\\w./@:+-]{0,900}/)?)etcd2?");
    }

    /// Accepts words for an etcd that must not start. `--version=false` would overrule the flag in front of them, and
    /// `--` would hide those behind them.
    public static boolean areFlags(List<String> words) {
        return words.stream().mapToInt(word -> word.length() + 2).sum() <= MAX_FLAG_CHARACTERS
                && words.stream().noneMatch(word -> word.matches("(?s)-+version.*|--|.*\\p{Cntrl}.*"));
    }

    public static boolean isNameSuffix(String text) {
        return !text.isEmpty()
                && text.length() <= 100
                && isLetterOrDigit(text.charAt(0))
                && isAlphanumericOr(text, "._-");
    }

    /// Accepts what follows `member.` in any directory that the bot can read, such as the output of `date -Iseconds`.
    public static boolean isBackupSuffix(String text) {
        return !text.isEmpty() && !text.contains("/") && isPath("/member." + text);
    }

    /// Accepts only our own drop-ins of this unit, which vanish at the next boot. We write and remove no others.
    public static boolean isOurDropIn(String path, String unit) {
        var start = "/run/systemd/system/" + unit + ".d/zz-quorate-";
        return isPath(path)
                && path.startsWith(start)
                && path.endsWith(".conf")
                && path.length() > start.length() + ".conf".length()
                && path.indexOf('/', start.length()) < 0;
    }

    /// Accepts our own settings files, which our drop-ins name and which vanish at the next boot.
    public static boolean isOurSettingsFile(String path) {
        return isPath(path)
                && Stream.of(Repairs.SETTINGS, Repairs.FORMER_SETTINGS)
                        .map(directory -> directory + "/" + Repairs.PREFIX)
                        .anyMatch(start -> path.startsWith(start)
                                && path.length() > start.length()
                                && path.indexOf('/', start.length()) < 0);
    }

    /// Accepts a file in kubelet's folder other than etcd's manifest, and our name for it in the folder above.
    public static boolean isManifestMove(String inside, String aside) {
        var rival = new Container.Rival(inside, true);
        var start = Container.ASIDE + "/" + rival.name() + ".quorate-";
        return inside.equals(Container.MANIFESTS + "/" + rival.name())
                && !inside.equals(Container.MANIFEST)
                && !rival.name().startsWith(".")
                && rival.canBeMoved()
                && aside.startsWith(start)
                && isNameSuffix(aside.substring(start.length()));
    }

    public static boolean isUser(String text) {
        return !text.isEmpty() && text.length() <= 64 && text.charAt(0) != '-' && isAlphanumericOr(text, "._-");
    }

    /// Accepts a name, a member list or a token in etcd's syntax.
    public static boolean isEtcdFlagValue(String text) {
        return !text.isEmpty() && text.charAt(0) != '-' && isAlphanumericOr(text, "._-=:/,[]");
    }

    /// Accepts a snapshot name in a data directory, unless etcd or one of our plans uses that name for data.
    public static boolean isSnapshotName(String text) {
        return isNameSuffix(text)
                && Stream.of("member", "proxy").noneMatch(name -> text.equals(name) || text.startsWith(name + "."));
    }

    public static boolean isSha256(String text) {
        return text.length() == 64 && text.chars().allMatch(c -> "0123456789abcdef".indexOf(c) >= 0);
    }

    public static boolean isCursor(String text) {
        return text.length() <= 500 && isAlphanumericOr(text, "=;");
    }

    /// Accepts paths separated by spaces.
    public static boolean arePaths(String text) {
        return text.length() <= 10 * MAX_PATH_LENGTH
                && Arrays.stream(text.split(" ", -1)).allMatch(ScriptArguments::isPath);
    }

    public static boolean isFileStamp(String text) {
        return text.length() <= 200 && isAlphanumericOr(text, ".-");
    }

    private static boolean isAlphanumericOr(String text, String punctuation) {
        return text.chars().allMatch(c -> isLetterOrDigit(c) || punctuation.indexOf(c) >= 0);
    }

    private static boolean isLetterOrDigit(int c) {
        return c < 128 && Character.isLetterOrDigit(c);
    }
}
