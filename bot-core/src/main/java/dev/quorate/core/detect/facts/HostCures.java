package dev.quorate.core.detect.facts;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.HostView.UnitFacts;
import dev.quorate.core.cluster.StartLock;
import dev.quorate.core.cluster.StartRequest;
import dev.quorate.core.cluster.StartSafety;
import dev.quorate.core.cluster.StartVerdict;
import dev.quorate.core.cluster.StopAdvice;
import dev.quorate.core.finding.Cure;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Words the cures that several causes on a host share, for the way that etcd is installed there.

public record HostCures(ObservedHost host) {
    public static final String DATA_IS_FINE =
            "The member's data is not the cause. A new member on this host would fail in the same" + " way.";

    /// Returns a repair by hand, and the start that follows it. A unit that restarts by itself would start as soon as
    /// the repair is made, so it is stopped first unless that start is known to be harmless.
    public List<Cure> repairByHand(String what, String... lines) {
        var needsStop = host.hasUnit(unit -> !unit.stopped()) && !mayStartByItself();
        var repair = needsStop
                ? new StopAdvice(host.address(), host.seen())
                        .before("etcd must not start before I have checked its data.", what + ".", List.of(lines))
                : List.<Cure>of(new Cure.ByHand("On " + host.address() + ", " + what + ".", lines));
        return Stream.concat(repair.stream(), adviseStartAfterRepair(needsStop).stream())
                .toList();
    }

    /// Returns a repair of etcd's settings.
    public List<Cure> editSettings(String what) {
        return repairByHand(
                what + " in " + settingsFiles()
                        + (reloadCommands().length == 0 ? "" : ", and only then reload systemd"),
                reloadCommands());
    }

    /// Returns a repair that overrides one setting of the unit with a drop-in.
    public List<Cure> overrideUnit(UnitFacts unit, String what, String setting) {
        return repairByHand(what, dropInCommands(unit, setting));
    }

    /// Returns the commands that write such a drop-in.
    public static String[] dropInCommands(UnitFacts unit, String setting) {
        var name = setting.substring(0, setting.indexOf('=')).toLowerCase(Locale.ROOT);
        return dropInCommands(unit, name, List.of("[Service]", setting));
    }

    /// Returns the commands that write a drop-in with these lines, none of which may have a quote or a percent sign.
    public static String[] dropInCommands(UnitFacts unit, String name, List<String> lines) {
        var directory = "/etc/systemd/system/" + unit.name() + ".d";
        return new String[] {
            "mkdir -p " + directory,
            "printf '" + String.join("\\n", lines) + "\\n' > " + directory + "/zz-" + name + ".conf",
            "systemctl daemon-reload"
        };
    }

    public Cure startMember(String words) {
        return new Cure.Command(words, BotCommand.start(host.address()));
    }

    /// Names the files that hold etcd's settings.
    public String settingsFiles() {
        return host.unit()
                .map(unit -> unit.supervisor().settingsFile().orElseGet(() -> String.join(" or ", listUnitFiles(unit))))
                .orElse("etcd's settings");
    }

    public String[] reloadCommands() {
        return host.unit().stream()
                .flatMap(unit -> unit.supervisor().reloadCommands().stream())
                .toArray(String[]::new);
    }

    /// Lists the environment files, the drop-ins and the unit file.
    public static List<String> listUnitFiles(UnitFacts unit) {
        return Stream.of(
                        unit.environmentFiles().stream(),
                        unit.dropIns().stream().map(HostView.DropIn::path).filter(path -> !StartLock.isLockFile(path)),
                        Stream.of(unit.fragmentPath()))
                .flatMap(files -> files)
                .toList();
    }

    private Optional<Cure> adviseStartAfterRepair(boolean stoppedByHand) {
        return host.unit()
                .filter(_ -> host.isMember() && host.hasWal())
                .map(_ -> startMember(
                        stoppedByHand
                                ? "When that is done, let me check the data and start etcd."
                                : "Then start etcd, if it does not come back by itself."));
    }

    /// No gate stands before a start by systemd.
    private boolean mayStartByItself() {
        return new StartSafety(host.seen(), StartRequest.toRejoin(host.address(), host.seen())).verdict()
                instanceof StartVerdict.Safe;
    }
}
