package dev.quorate.core.detect.facts;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Words the cures that several causes on a host share, for the way that etcd is installed there.

public record HostCures(ObservedHost host) {
    public static final String DATA_IS_FINE =
            "The member's data is not the cause. A new member on this host would fail in the same" + " way.";

    /// Returns a repair by hand, and the start that follows it. A unit that restarts by itself would start as soon as
    /// the repair is made, so it is stopped first unless that start is known to be harmless.
    public List<Cure> repairByHand(String what, String... lines) {
        var needsStop = needsStop();
        var repair = needsStop
                ? new StopAdvice(host.address(), host.seen())
                        .before("etcd must not start before I have checked its data.", what + ".", List.of(lines))
                : List.<Cure>of(new Cure.ByHand("On " + host.address() + ", " + what + ".", lines));
        return Stream.concat(repair.stream(), adviseStartAfterRepair(needsStop).stream())
                .toList();
    }

    /// Returns a repair of etcd's settings. `edit` gets them as they are when the repair is made.
    public List<Cure> editSettings(Function<HostSettings, SettingEdit> edit) {
        var found = edit.apply(settings());
        return repairByHand(found.introduceCommands(), found.commands().toArray(String[]::new));
    }

    /// Returns the settings as they are during [#repairByHand].
    public HostSettings settings() {
        return needsStop() ? host.settings().afterStop() : host.settings();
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

    /// Returns the commands that write a drop-in with these lines.
    public static String[] dropInCommands(UnitFacts unit, String name, List<String> lines) {
        var directory = "/etc/systemd/system/" + unit.name() + ".d";
        var format = lines.stream()
                .map(line -> line.replace("\\", "\\\\").replace("%", "%%") + "\\n")
                .collect(Collectors.joining());
        return new String[] {
            command("mkdir -p", directory),
            command("printf", format) + command(" >", directory + "/zz-" + name + ".conf"),
            "systemctl daemon-reload"
        };
    }

    public Cure startMember(String words) {
        return new Cure.Command(words, BotCommand.start(host.address()));
    }

    private Optional<Cure> adviseStartAfterRepair(boolean stoppedByHand) {
        if (host.unit().isEmpty() || !host.isMember()) {
            return Optional.empty();
        }
        if (host.findUnstartedMember().isPresent()) {
            return Optional.of(startMember("When that is done, let me join it to the cluster."));
        }
        var words = stoppedByHand
                ? "When that is done, let me check the data and start etcd."
                : "Then start etcd, if it does not come back by itself.";
        return host.hasWal() ? Optional.of(startMember(words)) : Optional.empty();
    }

    private boolean needsStop() {
        return host.hasUnit(unit -> !unit.stopped()) && !mayStartByItself();
    }

    /// No gate stands before a start by systemd.
    private boolean mayStartByItself() {
        return new StartSafety(host.seen(), StartRequest.toRejoin(host.address(), host.seen())).verdict()
                instanceof StartVerdict.Safe;
    }
}
