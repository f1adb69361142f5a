package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.settings.ShellWords;
import java.util.Optional;

/// etcd refuses its data directory, although the data in it may be whole.
public final class RefusedDataDirCause implements HostCause {
    static final LogPattern BAD_MODE_LINE = LogPattern.from(
            "etcd v3.4.10 pkg/fileutil/fileutil.go",
            "cannot access data directory.{0,400}without desired file permission");
    static final LogPattern PROXY_DIR_LINE = LogPattern.of("[Bb]oth member and proxy directories exist");
    private static final Code BAD_DIRECTORY_MODE = new Code("data-directory-mode", Layer.HOST, Severity.WARNING);
    private static final Code MEMBER_AND_PROXY = new Code("member-and-proxy", Layer.HOST, Severity.WARNING);

    /// Without a log, `member` is the leftover, and the host may be meant as a proxy.
    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var errors = new StartErrorMatcher(host);
        return host.data().map(HostView.DataDirectory::path).flatMap(path -> {
            var extra = host.hasWal() ? "proxy" : "member";
            return errors.findHostFault(
                            BAD_MODE_LINE,
                            BAD_DIRECTORY_MODE,
                            "this version requires mode 700 on " + path,
                            "set that mode on the directory",
                            "chmod 700 " + ShellWords.quote(path))
                    .or(() -> errors.findHostFault(
                            PROXY_DIR_LINE,
                            MEMBER_AND_PROXY,
                            path + " holds both a member's and a proxy's directory",
                            "rename the directory " + extra + ", which holds no write-ahead log",
                            "mv -nT " + ShellWords.quote(path + "/" + extra) + " "
                                    + ShellWords.quote(path + "/unused-" + extra)));
        });
    }
}
