package dev.quorate.core.rehearsal;

/// Something that happens to a host or its etcd without any action of ours.
enum Fault {
    KILL,
    WIPE,
    FREEZE,
    THAW,
    REVIVE,
    UNREACHABLE,
    REBOOT,
    BREAK,
    MEND,
    POWER_OFF,
    POWER_ON,
    CORRUPT,
    HEAL,
    UNMOUNT,
    GIVE_TO_ROOT;

    void inject(SimulatedHost host) {
        switch (this) {
            case KILL -> {
                host.stopEtcd();
                host.shouldRun = false;
            }
            case WIPE -> host.wipeData();
            case FREEZE -> host.frozen = true;
            case THAW -> host.frozen = false;
            case REVIVE -> host.shouldRun = !host.masked;
            case UNREACHABLE -> host.reachable = false;
            case REBOOT -> reboot(host);
            case BREAK -> host.failsAtStart = true;
            case MEND -> host.failsAtStart = false;
            case POWER_OFF -> {
                KILL.inject(host);
                host.reachable = false;
            }
            case CORRUPT -> host.corrupt = true;
            case HEAL -> host.corrupt = false;
            case UNMOUNT -> {
                host.stopEtcd();
                host.mounted = false;
            }
            case GIVE_TO_ROOT -> {
                host.stopEtcd();
                host.dataOwner = "root";
            }
            case POWER_ON -> {
                host.reachable = true;
                reboot(host);
            }
        }
    }

    /// Clears /run. The unit then starts according to its remaining files.
    private static void reboot(SimulatedHost host) {
        host.bootCount++;
        host.masked = false;
        host.dropIns.keySet().removeIf(path -> path.startsWith("/run/"));
        host.settingsFiles.clear();
        host.reloadSystemd();
        host.stopEtcd();
        host.shouldRun = host.enabled;
        host.dependents.values().forEach(unit -> SimulatedUnits.restart(unit, host));
    }
}
